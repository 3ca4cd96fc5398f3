package io.barnabas.tools.admin;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.BrokerApiVersions;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.common.Node;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.Result;
import io.barnabas.tools.SharedHelp;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

    @Mixin
    final JsonOption json = new JsonOption();

    private int exitCode = SUCCESS;

    BrokerApiVersionsCommand(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        exit(new BrokerApiVersionsCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException, IOException {
        try (Admin admin = connect(bootstrapServer, commandConfig, null)) {
            json.printEach("brokers", out, found -> describe(admin, found));
        }
        return exitCode;
    }

    private void describe(Admin admin, Consumer<Result> found) throws ExecutionException, InterruptedException {
        List<Node> brokers = new ArrayList<>(admin.describeCluster().get().nodes());
        brokers.sort(Comparator.comparingInt(Node::id));
        Map<Node, CompletableFuture<BrokerApiVersions>> answers =
                admin.describeApiVersions(brokers, CallOptions.DEFAULT);
        for (Node broker : brokers) {
            try {
                found.accept(new BrokerApis(broker, answers.get(broker).get().versions(), null));
            } catch (ExecutionException e) {
                if (e.getCause() instanceof BootstrapException) {
                    throw e;
                }
                BrokerApis failed = new BrokerApis(broker, List.of(), e.getCause());
                found.accept(failed);
                if (json.isOn()) {
                    err.print(failed.failureLine());
                }
                exitCode = FAILURE;
            }
        }
    }
}
