package io.barnabas.tools.clients;

import io.barnabas.cli.StandardStream;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.TerminalOutput;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.FeatureMetadata;
import io.barnabas.common.Node;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.clients.ClientList;
import io.barnabas.feature.clients.ClientList.Unseen;
import io.barnabas.feature.clients.ClientLoad;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.tools.Hints;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.admin.AdminTool;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-clients.sh}: lists the clients of all brokers by their load. */
@UsesCluster
@Command(
        name = "kafka-clients.sh",
        description = "Lists the clients of all brokers by the load that they have caused in the last seconds.",
        footer = {
            "# List the clients that cost the brokers the most time",
            "kafka-clients.sh --bootstrap-server localhost:9092",
            "# Find the machines that read the most",
            "kafka-clients.sh --bootstrap-server localhost:9092 --group-by address --sort out",
            "# List the clients that Kafka 4 would refuse",
            "kafka-clients.sh --bootstrap-server localhost:9092 --outdated"
        })
public final class ClientsCommand extends AdminTool {
    private static final CallOptions PER_BROKER = new CallOptions(5_000);
    private static final String CLEAR_SCREEN = "\033[H\033[2J";

    @Mixin
    final ClientsOptions options = new ClientsOptions();

    private final boolean isTerminal;

    ClientsCommand(PrintStream out, PrintStream err, boolean isTerminal) {
        super(Syntax.STANDARD, out, err);
        this.isTerminal = isTerminal;
    }

    public static void main(String[] args) {
        exit(new ClientsCommand(System.out, System.err, StandardStream.OUT.isTerminal()), args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        options.check(given());
        ClientsReport report = new ClientsReport(out, options);
        boolean refreshes = options.refreshSeconds != null;
        try (Admin admin = connect(options.bootstrapServer, options.commandConfig, "kafka-clients")) {
            Set<Integer> brokerIds = options.brokers.isEmpty() ? brokersWithReplicas(admin) : options.brokers;
            for (long iteration = 1; ; iteration++) {
                ClientList list = describe(admin, brokerIds);
                if (list.brokerIds().isEmpty() && iteration == 1) {
                    throw new TerseException(String.join("\n", list.warnings()));
                }
                List<ClientLoad> rows = list.rows(options.fields(), options::selects, options.sort);
                if (refreshes && !options.json) {
                    TerminalOutput.control(
                            out, isTerminal ? CLEAR_SCREEN : iteration > 1 ? System.lineSeparator() : "");
                }
                report.print(list, rows, options.exposed && hasSafeTransactions(admin));
                // checkError flushes, and tells whether the reader of a pipe has gone.
                if (out.checkError() || !refreshes || iteration == options.iterations) {
                    return options.isCheck()
                                    && !(rows.isEmpty() && list.unseen().isEmpty())
                            ? PROBLEMS
                            : SUCCESS;
                }
                TimeUnit.SECONDS.sleep(options.refreshSeconds);
            }
        }
    }

    private static boolean hasSafeTransactions(Admin admin) throws ExecutionException, InterruptedException {
        FeatureMetadata.LevelRange level = admin.describeFeatures(CallOptions.DEFAULT)
                .get()
                .finalizedFeatures()
                .get(ClusterFeature.TRANSACTIONS.featureName());
        return level != null && level.maxVersion() >= ClusterFeature.TRANSACTIONS.maxLevel();
    }

    /** Finds brokers that are not running, too. The metadata names them only as replicas. */
    private static Set<Integer> brokersWithReplicas(Admin admin) throws ExecutionException, InterruptedException {
        Set<Integer> ids = new TreeSet<>();
        for (var topic :
                admin.describeTopics(admin.listTopics(true).get().keySet()).values()) {
            // A topic may be deleted in the meantime.
            topic.thenApply(found -> found.partitions())
                    .exceptionally(failure -> List.of())
                    .get()
                    .forEach(partition -> partition.replicas().forEach(replica -> ids.add(replica.id())));
        }
        return ids;
    }

    /** @param brokerIds the brokers to describe. Without {@code --broker}, the running ones are added */
    private ClientList describe(Admin admin, Set<Integer> brokerIds) throws ExecutionException, InterruptedException {
        List<Integer> running =
                admin.describeCluster().get().nodes().stream().map(Node::id).toList();
        if (options.brokers.isEmpty()) {
            brokerIds.addAll(running);
        }
        ClientList list = new ClientList();
        Map<Integer, CompletableFuture<DescribeClientsResponseData>> responses = new TreeMap<>();
        for (int id : brokerIds) {
            if (running.contains(id)) {
                responses.put(id, admin.privateCalls().describeClients(id, options.outdated, PER_BROKER));
            } else {
                list.addUnseen(id, Unseen.NOT_RUNNING);
            }
        }
        for (int id : responses.keySet()) {
            try {
                list.add(id, responses.get(id).get());
            } catch (ExecutionException e) {
                list.addUnseen(id, whyUnseen(e));
            }
        }
        return list;
    }

    private static Unseen whyUnseen(ExecutionException failure) throws ExecutionException {
        Errors error = failure.getCause() instanceof ApiException api ? api.error() : Errors.UNKNOWN_SERVER_ERROR;
        if (error == Errors.UNSUPPORTED_VERSION) {
            return Unseen.UNSUPPORTED;
        } else if (error.retriable()) {
            return Unseen.NO_RESPONSE;
        } else if (error == Errors.CLUSTER_AUTHORIZATION_FAILED) {
            throw new TerseException("Listing clients needs Describe on the cluster.", Hints.of(error));
        }
        throw failure;
    }

    @Override
    protected int failed(Exception failure) {
        return failedPlainly("The cluster", failure);
    }
}
