package io.barnabas.tools.admin;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.VersionRange;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.BrokerApiVersions;
import io.barnabas.clients.admin.BrokerApiVersions.ApiVersion;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.common.Node;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessageType.ListenerType;
import io.barnabas.tools.SharedHelp;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-broker-api-versions.sh}: prints the API versions that each broker supports. */
@UsesCluster
@Command(
        name = "kafka-broker-api-versions.sh",
        description = "Prints the requests that each broker understands, with their versions.",
        footer = {
            "# List the brokers and their requests",
            "kafka-broker-api-versions.sh --bootstrap-server localhost:9092",
            "# Check that a client can log in with its settings",
            "kafka-broker-api-versions.sh --bootstrap-server localhost:9093 --command-config client.properties"
        })
public final class BrokerApiVersionsCommand extends AdminTool {
    @Heading("Connection")
    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            required = true,
            description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    BrokerApiVersionsCommand(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        exit(new BrokerApiVersionsCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException, IOException {
        try (Admin admin = connect(bootstrapServer, commandConfig, null)) {
            return describe(admin);
        }
    }

    private int describe(Admin admin) throws ExecutionException, InterruptedException {
        List<Node> brokers = new ArrayList<>(admin.describeCluster().get().nodes());
        brokers.sort(Comparator.comparingInt(Node::id));
        Map<Node, CompletableFuture<BrokerApiVersions>> answers =
                admin.describeApiVersions(brokers, CallOptions.DEFAULT);
        int exitCode = SUCCESS;
        for (Node broker : brokers) {
            try {
                out.print(broker + " -> " + text(answers.get(broker).get()) + "\n");
            } catch (ExecutionException e) {
                if (e.getCause() instanceof BootstrapException) {
                    throw e;
                }
                out.print(broker + " -> ERROR: " + kafkaText(e.getCause()) + "\n");
                exitCode = FAILURE;
            }
        }
        return exitCode;
    }

    private static String text(BrokerApiVersions broker) {
        Map<Short, String> lines = new TreeMap<>();
        for (ApiVersion version : broker.versions()) {
            // Apache's command is not told about them, and scripts compare the outputs.
            if (!ApiKeys.hasId(version.apiKey())
                    || !ApiKeys.forId(version.apiKey()).isPrivate()) {
                lines.put(version.apiKey(), text(version));
            }
        }
        for (ApiKeys api : ApiKeys.values()) {
            if (api.messageType.listeners().contains(ListenerType.ZK_BROKER)
                    || api.messageType.listeners().contains(ListenerType.BROKER)) {
                lines.putIfAbsent(api.id, api.name + "(" + api.id + "): UNSUPPORTED");
            }
        }
        return "(\n\t" + String.join(",\n\t", lines.values()) + "\n)";
    }

    private static String text(ApiVersion version) {
        boolean known = ApiKeys.hasId(version.apiKey());
        StringBuilder text = new StringBuilder(known ? ApiKeys.forId(version.apiKey()).name : "UNKNOWN");
        text.append('(').append(version.apiKey()).append("): ").append(version.minVersion());
        if (version.minVersion() != version.maxVersion()) {
            text.append(" to ").append(version.maxVersion());
        }
        if (known) {
            ApiKeys api = ApiKeys.forId(version.apiKey());
            short newest = api.messageType.latestVersionUnstable()
                    ? api.latestVersion()
                    : VersionRange.of(api).max();
            if (newest < version.minVersion()) {
                text.append(" [unusable: node too new]");
            } else if (version.maxVersion() < api.oldestVersion()) {
                text.append(" [unusable: node too old]");
            } else {
                text.append(" [usable: ")
                        .append(Math.min(newest, version.maxVersion()))
                        .append(']');
            }
        }
        return text.toString();
    }
}
