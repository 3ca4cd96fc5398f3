package io.barnabas.tools.groups;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.TerminalOutput;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.MemberDescription;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import io.barnabas.tools.admin.AdminTool;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code kafka-streams-application-reset.sh}: lets a Kafka Streams application process its input again. It moves the offsets of
 * the input topics and deletes the internal topics.
 */
@UsesCluster(changedBy = UsesCluster.ALWAYS)
@Command(
        name = "kafka-streams-application-reset.sh",
        description = "Lets a stopped Kafka Streams application process its input again: it moves the offsets"
                + " and deletes the internal topics. The state directories of the application stay.",
        footer = {
            "# See what a reset would change",
            "kafka-streams-application-reset.sh --bootstrap-server localhost:9092"
                    + " --application-id totals --input-topics orders --dry-run",
            "# Process the records of the last hour again",
            "kafka-streams-application-reset.sh --bootstrap-server localhost:9092"
                    + " --application-id totals --input-topics orders --by-duration PT1H"
        })
public final class StreamsResetter extends AdminTool {
    private static final String ERROR = "ERROR: ";

    @Mixin
    final StreamsResetterOptions options = new StreamsResetterOptions();

    StreamsResetter(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        exit(new StreamsResetter(System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        options.check(given());
        try (Admin admin = connect(options.servers(), options.configFile, null)) {
            return reset(new Cluster(admin));
        }
    }

    @Override
    protected int failed(Exception failure) {
        err.println(
                ERROR + (failure instanceof GroupCommandException own ? own.kafkaText() : kafkaText(unwrap(failure))));
        hint(failure.getCause() instanceof BootstrapException unreachable ? unreachable : unwrap(failure));
        return FAILURE;
    }

    private int reset(Cluster cluster) throws InterruptedException, ExecutionException {
        String group = options.applicationId;
        removeMembers(cluster, group);
        if (options.dryRun) {
            out.println("----Dry run displays the actions which will be performed when running Streams Reset Tool----");
        }
        Set<String> topics = cluster.admin().listTopics(false).get().keySet();
        List<String> internal = StreamsInternalTopics.of(group, topics);
        if (options.internalTopics.isEmpty() && !internal.isEmpty()) {
            // This comes before any change, because it fails if a broker does not list its groups.
            internal = withoutThoseOfOthers(internal, new GroupLister(cluster.admin()).all());
        }
        boolean complete = moveOffsets(cluster, group, topics);
        deleteInternalTopics(cluster.admin(), internal);
        return complete ? SUCCESS : FAILURE;
    }

    /** Leaves out the topics that may hold the state of another application, and names them. Apache's command deletes those too. */
    private List<String> withoutThoseOfOthers(List<String> internal, List<String> groups) {
        List<String> own = new ArrayList<>();
        for (String topic : internal) {
            StreamsInternalTopics.otherOwner(options.applicationId, topic, groups)
                    .ifPresentOrElse(
                            other -> err.println(
                                    "Keeping the topic " + topic + ", because it may belong to the application "
                                            + other + ". If it belongs to " + options.applicationId
                                            + ", run this command again with --internal-topics " + topic),
                            () -> own.add(topic));
        }
        return own;
    }

    /**
     * Removes the group's members with {@code --force}, and otherwise fails if there are any. Like Apache's command, it does so even in a
     * dry run.
     */
    private void removeMembers(Cluster cluster, String group) throws InterruptedException, ExecutionException {
        ConsumerGroupDescription description =
                Cluster.get(cluster.requestDescriptions(List.of(group)).get(group), Cluster.DESCRIBE_CALL);
        if (description.members().isEmpty()) {
            return;
        }
        if (!options.force) {
            throw new ToolException(
                    "java.lang.IllegalStateException",
                    "Consumer group '" + group + "' is still active and has following members: "
                            + description.members().stream().map(this::text).toList()
                            + ". Stop the application and try again. --force removes members that were killed.");
        }
        out.println("Force deleting all active members in the group: " + group);
        if (!options.dryRun) {
            cluster.admin()
                    .removeAllMembersFromConsumerGroup(group, "kafka-streams-application-reset.sh --force")
                    .get();
        }
    }

    private String text(MemberDescription member) {
        String partitions = member.assignment().topicPartitions().stream()
                .sorted()
                .map(TopicPartition::toString)
                .collect(Collectors.joining(","));
        return "(memberId=" + member.consumerId() + ", groupInstanceId="
                + member.groupInstanceId().orElse(null) + ", clientId=" + member.clientId() + ", host=" + member.host()
                + ", assignment=(topicPartitions=" + partitions
                + (TerminalOutput.isTerminal(err) ? "))" : "), targetAssignment=Optional.empty)");
    }

    /** Returns whether all topics exist. */
    private boolean moveOffsets(Cluster cluster, String group, Set<String> topics) throws InterruptedException {
        List<String> input = new ArrayList<>(options.inputTopics);
        List<String> intermediate = new ArrayList<>(options.intermediateTopics);
        if (input.isEmpty() && intermediate.isEmpty()) {
            out.println("No input or intermediate topics specified. Skipping seek.");
            return true;
        }
        if (!input.isEmpty()) {
            out.println("Reset-offsets for input topics " + input);
        }
        if (!intermediate.isEmpty()) {
            out.println("Seek-to-end for intermediate topics " + intermediate);
        }
        boolean complete = reportMissing("input", "Topic: ", input, topics);
        complete &= reportMissing("intermediate", "Topic:", intermediate, topics);
        input.retainAll(topics);
        intermediate.retainAll(topics);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (!input.isEmpty()) {
            offsets.putAll(inputOffsets(cluster, group, partitions(cluster, input)));
        }
        if (!intermediate.isEmpty()) {
            out.println(
                    "Following intermediate topics offsets will be reset to end (for consumer group " + group + ")");
            intermediate.forEach(topic -> out.println("Topic: " + topic));
            offsets.putAll(cluster.offsets(partitions(cluster, intermediate), OffsetSpec.LATEST));
        }
        if (!offsets.isEmpty()) {
            if (!options.dryRun) {
                commit(cluster, group, offsets);
            }
            out.println("Done.");
        }
        return complete;
    }

    private boolean reportMissing(String kind, String label, List<String> wanted, Set<String> topics) {
        List<String> missing =
                wanted.stream().filter(topic -> !topics.contains(topic)).toList();
        if (!missing.isEmpty()) {
            out.println("Following " + kind + " topics are not found, skipping them");
            missing.forEach(topic -> out.println(label + topic));
        }
        return missing.isEmpty();
    }

    private static List<TopicPartition> partitions(Cluster cluster, List<String> topics) throws InterruptedException {
        List<TopicPartition> partitions = new ArrayList<>();
        for (var topic : cluster.requestTopics(topics).entrySet()) {
            for (TopicPartitionInfo partition :
                    cluster.topic(topic.getKey(), topic.getValue()).partitions()) {
                partitions.add(new TopicPartition(topic.getKey(), partition.partition()));
            }
        }
        partitions.sort(null);
        return partitions;
    }

    private Map<TopicPartition, Long> inputOffsets(Cluster cluster, String group, List<TopicPartition> partitions)
            throws InterruptedException {
        out.println("Following input topics offsets will be reset to (for consumer group " + group + ")");
        Map<TopicPartition, Long> offsets = new StreamsOffsets(cluster, group, out, err).of(partitions, options);
        if (TerminalOutput.isTerminal(out)) {
            out.println(GroupTables.ofPlans(Map.of(group, offsets)) + "\n");
        } else {
            for (TopicPartition partition : partitions) {
                out.println("Topic: " + partition.topic() + " Partition: " + partition.partition() + " Offset: "
                        + offsets.get(partition));
            }
        }
        return offsets;
    }

    private static void commit(Cluster cluster, String group, Map<TopicPartition, Long> offsets)
            throws InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
        offsets.forEach((partition, offset) -> committed.put(partition, new OffsetAndMetadata(offset)));
        for (CompletableFuture<Void> done :
                cluster.admin().alterConsumerGroupOffsets(group, committed).values()) {
            Cluster.get(done, "offsetCommit(api=FIND_COORDINATOR)");
        }
    }

    private void deleteInternalTopics(Admin admin, List<String> inferred) throws InterruptedException {
        List<String> topics = options.internalTopics;
        if (!inferred.containsAll(topics)) {
            throw ToolException.illegal("Invalid topic specified in the --internal-topics option."
                    + " The application's internal topics are " + inferred + ".");
        }
        boolean specified = !topics.isEmpty();
        Collection<String> deleted = specified ? topics : inferred;
        out.println("Deleting " + (specified ? "specified" : "inferred") + " internal topics " + deleted);
        if (!options.dryRun) {
            delete(admin, deleted);
        }
        out.println("Done.");
    }

    private void delete(Admin admin, Collection<String> topics) throws InterruptedException {
        boolean failed = false;
        for (var topic : admin.deleteTopics(topics).entrySet()) {
            try {
                topic.getValue().get();
            } catch (ExecutionException e) {
                failed = true;
                out.flush();
                err.println(ERROR + "deleting topic " + topic.getKey());
                err.println(Tool.kafkaText(e.getCause()));
                hint(e.getCause());
            }
        }
        if (failed) {
            throw new ToolException("java.lang.RuntimeException", "Encountered an error deleting one or more topics");
        }
    }
}
