package io.barnabas.tools.admin;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.LogDirDescription;
import io.barnabas.clients.admin.LogDirDescription.ReplicaInfo;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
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
import picocli.CommandLine.Option;

/** {@code kafka-log-dirs.sh}: prints the log directories of brokers and their partitions as JSON. */
@UsesCluster
@Command(
        name = "kafka-log-dirs.sh",
        description = "Shows which replicas are in each of the brokers' log directories, and their sizes.",
        footer = {
            "# Show all replicas on all brokers",
            "kafka-log-dirs.sh --bootstrap-server localhost:9092 --describe",
            "# Show one topic on one broker, and keep only the JSON",
            "kafka-log-dirs.sh --bootstrap-server localhost:9092 --describe --broker-list 0 --topic-list orders | tail -n 1"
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
        out.println("Querying brokers for log directories information");
        Map<Integer, Map<String, LogDirDescription>> answers = new TreeMap<>();
        for (Map.Entry<Integer, CompletableFuture<Map<String, LogDirDescription>>> each :
                admin.describeLogDirs(asked).entrySet()) {
            answers.put(each.getKey(), each.getValue().get());
        }
        out.println("Received log directory information from brokers " + joined(asked));
        out.println(json(answers, topics));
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

    private static JsonObject json(Map<Integer, Map<String, LogDirDescription>> answers, Set<String> topics) {
        List<JsonObject> brokers = new ArrayList<>();
        answers.forEach((broker, dirs) -> {
            List<JsonObject> logDirs = new ArrayList<>();
            new TreeMap<>(dirs).forEach((path, dir) -> logDirs.add(json(path, dir, topics)));
            brokers.add(new JsonObject().with("broker", broker).with("logDirs", logDirs));
        });
        return new JsonObject().with("brokers", brokers).with("version", 1);
    }

    private static JsonObject json(String path, LogDirDescription dir, Set<String> topics) {
        Map<TopicPartition, ReplicaInfo> replicas = new TreeMap<>();
        dir.replicaInfos().forEach((partition, info) -> {
            if (topics.isEmpty() || topics.contains(partition.topic())) {
                replicas.put(partition, info);
            }
        });
        List<JsonObject> partitions = new ArrayList<>();
        replicas.forEach((replica, info) -> partitions.add(new JsonObject()
                .with("partition", replica.toString())
                .with("size", info.size())
                .with("offsetLag", info.offsetLag())
                .with("isFuture", info.isFuture())));
        return new JsonObject()
                .with("partitions", partitions)
                .with("error", dir.error() == null ? null : kafkaName(dir.error()))
                .with("logDir", path);
    }
}
