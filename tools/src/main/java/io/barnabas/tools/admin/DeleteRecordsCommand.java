package io.barnabas.tools.admin;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.ToolException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.HashMap;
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

/** {@code kafka-delete-records.sh}: deletes the records before given offsets. */
@UsesCluster(changedBy = UsesCluster.ALWAYS)
@Command(
        name = "kafka-delete-records.sh",
        description = "Deletes the oldest records of partitions, up to an offset. This cannot be undone.",
        footer = {
            "# Write five records to try it on",
            "seq 5 | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic clicks",
            "# Delete the records at the offsets 0 and 1",
            "echo '{\"partitions\":[{\"topic\":\"clicks\",\"partition\":0,\"offset\":2}]}' > offsets.json && kafka-delete-records.sh --bootstrap-server localhost:9092 --offset-json-file offsets.json",
            "# Empty the partition",
            "echo '{\"partitions\":[{\"topic\":\"clicks\",\"partition\":0,\"offset\":-1}]}' > offsets.json && kafka-delete-records.sh --bootstrap-server localhost:9092 --offset-json-file offsets.json"
        })
public final class DeleteRecordsCommand extends AdminTool {
    private static final String HANDLER = "org.apache.kafka.clients.admin.internals.DeleteRecordsHandler";

    @Heading("What to delete")
    @Option(
            names = "--offset-json-file",
            paramLabel = "FILE",
            required = true,
            description =
                    "A JSON file with the first offset to keep in each partition, as in the examples. The offset -1 deletes all replicated records. Required.")
    String offsetFile;

    @Heading("Connection")
    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            required = true,
            description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    DeleteRecordsCommand(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        exit(new DeleteRecordsCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException, IOException {
        try (Admin admin = connect(bootstrapServer, commandConfig, null)) {
            return delete(admin, OffsetsFile.parse(content(offsetFile)));
        }
    }

    private int delete(Admin admin, Map<TopicPartition, List<Long>> offsets)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> before = new TreeMap<>();
        Set<TopicPartition> duplicates = new TreeSet<>();
        offsets.forEach((partition, each) -> {
            before.put(partition, each.get(0));
            if (each.size() > 1) {
                duplicates.add(partition);
            }
        });
        if (!duplicates.isEmpty()) {
            StringJoiner names = new StringJoiner(",");
            duplicates.forEach(each -> names.add(each.toString()));
            throw new ToolException(
                    "org.apache.kafka.server.common.AdminCommandFailedException",
                    "Offset json file contains duplicate topic partitions: " + names);
        }
        out.println("Executing records delete operation");
        Map<TopicPartition, ApiException> unknown = unknown(admin, before.keySet());
        Map<TopicPartition, Long> asked = new HashMap<>(before);
        asked.keySet().removeAll(unknown.keySet());
        Map<TopicPartition, CompletableFuture<Long>> deleted = admin.deleteRecords(asked);
        out.println("Records delete operation completed:");
        Set<Errors> failures = new HashSet<>();
        for (TopicPartition each : before.keySet()) {
            ApiException failure = print(each, deleted.get(each), unknown);
            if (failure != null && failures.add(failure.error())) {
                out.flush();
                hint(failure);
            }
        }
        return failures.isEmpty() ? SUCCESS : FAILURE;
    }

    private ApiException print(
            TopicPartition partition, CompletableFuture<Long> deleted, Map<TopicPartition, ApiException> unknown)
            throws ExecutionException, InterruptedException {
        ApiException failure = unknown.get(partition);
        if (failure == null) {
            try {
                out.println("partition: " + partition + "\tlow_watermark: " + deleted.get());
                return null;
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof ApiException api)) {
                    throw e;
                }
                failure = api;
                out.flush();
                new ClientLogger("[AdminClient clientId=adminclient-1] ")
                        .error(
                                HANDLER,
                                "DeleteRecords request for topic partition " + partition
                                        + " failed due to an unexpected error " + api.error());
            }
        }
        out.println("partition: " + partition + "\terror: " + kafkaText(failure));
        return failure;
    }

    /** Finds partitions that do not exist. Apache's command retries them for a minute, this one fails at once. */
    private static Map<TopicPartition, ApiException> unknown(Admin admin, Set<TopicPartition> partitions)
            throws ExecutionException, InterruptedException {
        Set<String> topics = new HashSet<>();
        partitions.forEach(each -> topics.add(each.topic()));
        Map<String, CompletableFuture<TopicDescription>> descriptions = admin.describeTopics(topics);
        Map<TopicPartition, ApiException> unknown = new HashMap<>();
        for (TopicPartition partition : partitions) {
            try {
                TopicDescription topic = descriptions.get(partition.topic()).get();
                boolean there = partition.partition() >= 0
                        && partition.partition() < topic.partitions().size();
                if (!there) {
                    unknown.put(partition, Errors.UNKNOWN_TOPIC_OR_PARTITION.exception());
                }
            } catch (ExecutionException e) {
                if (e.getCause() instanceof BootstrapException || !(e.getCause() instanceof ApiException)) {
                    throw e;
                }
                unknown.put(partition, (ApiException) e.getCause());
            }
        }
        return unknown;
    }
}
