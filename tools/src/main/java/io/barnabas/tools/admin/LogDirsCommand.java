package io.barnabas.tools.admin;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.LogDirDescription;
import io.barnabas.common.Node;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-log-dirs.sh}: prints the log directories of brokers and their partitions as JSON. */
@UsesCluster
@Command(
        name = "kafka-log-dirs.sh",
        description = "Shows which replicas are in each of the brokers' log directories, and their sizes.",
        footer = {
            "# Show all replicas on all brokers",
            "kafka-log-dirs.sh --bootstrap-server localhost:9092 --describe",
            "# Show one topic on one broker, as JSON alone and with the free space",
            "kafka-log-dirs.sh --bootstrap-server localhost:9092 --describe --broker-list 0 --topic-list orders --json"
        })
public final class LogDirsCommand extends AdminTool {
    private static final String CLIENT_ID = "log-dirs-tool";

    @Heading("Action")
    @Option(
            names = "--describe",
            required = true,
            description = "Print the directories as JSON in the last line. Sizes are in bytes. Required.")
    boolean describe;

    @Heading("Connection")
    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            required = true,
            description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Heading("Which replicas")
    @Option(
            names = "--broker-list",
            paramLabel = "IDS",
            description = "Ids of brokers, separated by commas. Default: all that run.")
    String brokerList = "";

    @Option(
            names = "--topic-list",
            paramLabel = "NAMES",
            description = "Names of topics, separated by commas. Default: all.")
    String topicList = "";

    @Mixin
    final JsonOption json = new JsonOption();

    LogDirsCommand(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        exit(new LogDirsCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException, IOException {
        Set<Integer> wanted = brokers();
        try (Admin admin = connect(bootstrapServer, commandConfig, CLIENT_ID)) {
            describe(admin, wanted);
        }
        return SUCCESS;
    }

    @Override
    protected int failed(Exception failure) {
        if (failure instanceof TerseException) {
            err.println(failure.getMessage());
            return FAILURE;
        }
        return super.failed(failure);
    }

    private void describe(Admin admin, Set<Integer> wanted) throws ExecutionException, InterruptedException {
        Set<String> topics = new HashSet<>(list(topicList));
        Set<Integer> existing = new TreeSet<>();
        for (Node node : admin.describeCluster().get().nodes()) {
            existing.add(node.id());
        }
        Set<Integer> missing = new TreeSet<>(wanted);
        missing.removeAll(existing);
        if (!missing.isEmpty()) {
            throw new TerseException("ERROR: The given brokers do not exist from --broker-list: " + joined(missing)
                    + ". Current existent brokers: " + joined(existing));
        }
        Set<Integer> asked = wanted.isEmpty() ? existing : wanted;
        PrintStream messages = json.messages(out, err);
        messages.println("Querying brokers for log directories information");
        Map<Integer, Map<String, LogDirDescription>> answers = new TreeMap<>();
        for (Map.Entry<Integer, CompletableFuture<Map<String, LogDirDescription>>> each :
                admin.describeLogDirs(asked).entrySet()) {
            answers.put(each.getKey(), each.getValue().get());
        }
        messages.println("Received log directory information from brokers " + joined(asked));
        json.print(new LogDirs(answers, topics), out);
    }

    private static List<String> list(String words) {
        return Arrays.stream(words.split(",")).filter(word -> !word.isEmpty()).toList();
    }

    private Set<Integer> brokers() {
        Set<Integer> brokers = new TreeSet<>();
        try {
            list(brokerList).forEach(broker -> brokers.add(Integer.valueOf(broker)));
        } catch (NumberFormatException e) {
            throw new UsageException(
                    "Cannot parse argument '" + brokerList + "' of option broker-list",
                    "write ids of brokers, such as 0,1.");
        }
        return brokers;
    }

    private static String joined(Set<Integer> brokers) {
        StringJoiner joined = new StringJoiner(",");
        brokers.forEach(broker -> joined.add(broker.toString()));
        return joined.toString();
    }
}
