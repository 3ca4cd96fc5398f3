package io.barnabas.tools.groups;

import io.barnabas.clients.admin.DeleteConsumerGroupOffsetsResult;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Columns;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** {@code --delete} and {@code --delete-offsets}. */
final class GroupDeleter {
    private static final String DELETE_CALL = "deleteConsumerGroups(api=FIND_COORDINATOR)";
    private static final String DELETE_OFFSETS_CALL = "offsetDelete(api=FIND_COORDINATOR)";
    private static final int TOPIC_WIDTH = 30;
    private static final int WIDTH = 15;
    private static final int NO_PARTITION = -1;

    private final Cluster cluster;
    private final PrintStream out;

    GroupDeleter(Cluster cluster, PrintStream out) {
        this.cluster = cluster;
        this.out = out;
    }

    /** Deletes groups; returns why some were not, by their names. */
    Map<String, Throwable> delete(Collection<String> groups) throws InterruptedException {
        // DeleteGroups deletes groups of any type.
        cluster.throwIfShareGroup(groups);
        Map<String, Throwable> failed = new TreeMap<>();
        Set<String> deleted = new TreeSet<>();
        for (Map.Entry<String, CompletableFuture<Void>> each :
                cluster.admin().deleteConsumerGroups(groups).entrySet()) {
            try {
                each.getValue().get();
                deleted.add(each.getKey());
            } catch (ExecutionException e) {
                failed.put(each.getKey(), e.getCause());
            }
        }
        if (failed.isEmpty()) {
            out.println("Deletion of requested consumer groups ('" + String.join(", ", deleted) + "') was successful.");
            return failed;
        }
        out.println("\nError: Deletion of some consumer groups failed:");
        failed.forEach((group, failure) -> out.println("* Group '" + group + "' could not be deleted due to: "
                + GroupCommandException.text(failure, DELETE_CALL)));
        if (!deleted.isEmpty()) {
            // The odd quotes are Apache's.
            out.println("\nThese consumer groups were deleted successfully: '" + String.join("'", deleted) + "', '");
        }
        return failed;
    }

    /** Deletes offsets. Returns the failure of the request or of a topic, or null if all were deleted. */
    Throwable deleteOffsets(String group, List<String> topics) throws InterruptedException {
        Map<TopicPartition, String> outcomes = new HashMap<>();
        Map<TopicPartition, Throwable> undescribed = new TreeMap<>();
        Set<TopicPartition> partitions = partitions(topics, undescribed);
        undescribed.forEach((topic, cause) -> outcomes.put(topic, GroupCommandException.text(cause, "describeTopics")));
        DeleteConsumerGroupOffsetsResult result = cluster.admin().deleteConsumerGroupOffsets(group, partitions);
        Throwable failure = null;
        try {
            result.all().get();
        } catch (ExecutionException e) {
            failure = e.getCause();
        }
        for (TopicPartition partition : partitions) {
            try {
                result.partitions().get(partition).get();
                outcomes.put(partition, null);
            } catch (ExecutionException e) {
                outcomes.put(partition, GroupCommandException.text(e.getCause(), DELETE_OFFSETS_CALL));
            }
        }
        printOutcome(group, topics, failure);
        printOutcomes(outcomes);
        return failure != null
                ? failure
                : undescribed.values().stream().findFirst().orElse(null);
    }

    /** Returns the selected partitions. A topic that cannot be described gets an entry in {@code undescribed}. */
    private Set<TopicPartition> partitions(List<String> topics, Map<TopicPartition, Throwable> undescribed)
            throws InterruptedException {
        Set<TopicPartition> partitions = new HashSet<>();
        Set<String> whole = new HashSet<>();
        for (String topic : topics) {
            if (topic.indexOf(':') >= 0) {
                partitions.addAll(TopicArguments.partitions(topic));
            } else {
                whole.add(topic);
            }
        }
        for (Map.Entry<String, CompletableFuture<TopicDescription>> each :
                cluster.requestTopics(whole).entrySet()) {
            try {
                for (TopicPartitionInfo partition : each.getValue().get().partitions()) {
                    partitions.add(new TopicPartition(each.getKey(), partition.partition()));
                }
            } catch (ExecutionException e) {
                undescribed.put(new TopicPartition(each.getKey(), NO_PARTITION), e.getCause());
            }
        }
        return partitions;
    }

    private void printOutcome(String group, List<String> topics, Throwable failure) {
        if (failure == null) {
            out.println(
                    "Request succeed for deleting offsets with topic " + String.join(", ", topics) + " group " + group);
            return;
        }
        Errors error = GroupCommandException.error(failure);
        out.println("\nError: "
                + switch (error) {
                    case INVALID_GROUP_ID -> "'" + group + "' is not valid.";
                    case GROUP_ID_NOT_FOUND -> "'" + group + "' does not exist.";
                    case GROUP_AUTHORIZATION_FAILED -> "Access to '" + group + "' is not authorized.";
                    case NON_EMPTY_GROUP ->
                        "Deleting offsets of a consumer group '" + group + "' is forbidden if the group is not empty.";
                    case GROUP_SUBSCRIBED_TO_TOPIC, TOPIC_AUTHORIZATION_FAILED, UNKNOWN_TOPIC_OR_PARTITION ->
                        "Encounter some partition level error, see the follow-up details:";
                    default -> "Encounter some unknown error: " + error;
                });
    }

    private void printOutcomes(Map<TopicPartition, String> outcomes) {
        List<TopicPartition> sorted = new ArrayList<>(outcomes.keySet());
        // Apache's command sorts partition numbers as text.
        sorted.sort(Comparator.comparing(partition -> partition.topic() + partition.partition()));
        StringBuilder text = new StringBuilder("\n");
        text.append(line("TOPIC", "PARTITION", "STATUS"));
        for (TopicPartition partition : sorted) {
            String failure = outcomes.get(partition);
            boolean known = partition.partition() >= 0;
            text.append(line(
                    partition.topic(),
                    known ? Integer.toString(partition.partition()) : "Not Provided",
                    failure == null ? "Successful" : "Error: :" + failure));
        }
        // Everything is on one line without a line break, as in Apache Kafka 3.9.1.
        out.print(text);
    }

    private static String line(String topic, String partition, String status) {
        return Columns.pad(topic, TOPIC_WIDTH) + " " + Columns.pad(partition, WIDTH) + " " + Columns.pad(status, WIDTH);
    }
}
