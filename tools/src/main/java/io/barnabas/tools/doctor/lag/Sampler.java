package io.barnabas.tools.doctor.lag;

import io.barnabas.cli.Spelling;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.ConsumerGroupListing;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.ListOffsetsOptions;
import io.barnabas.clients.admin.OffsetInfo;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Hints;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.doctor.lag.Sample.Unseen;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Takes the samples of one group. */
final class Sampler {
    private final Admin admin;
    private final String groupId;
    private final int timeoutMs;
    private final MarkerProbe markers;
    private final Throttles throttles;

    /** A classic group shows no assignments during a rebalance, so a topic stays once it was seen. */
    private final Set<String> topics = new TreeSet<>();

    private Long firstNs;

    /** @param timeoutMs the wait for a leader */
    Sampler(Admin admin, String groupId, int timeoutMs, MarkerProbe markers, Throttles throttles) {
        this.admin = admin;
        this.groupId = groupId;
        this.timeoutMs = timeoutMs;
        this.markers = markers;
        this.throttles = throttles;
    }

    /** Returns the result of a call, or null if it has failed. */
    static <T> T orNull(CompletableFuture<T> call) {
        return call.exceptionally(failure -> null).join();
    }

    /** @throws TerseException if the group does not exist, or cannot be described */
    Sample take() throws ExecutionException, InterruptedException {
        ConsumerGroupDescription group = describe();
        Map<TopicPartition, OffsetAndMetadata> commits =
                admin.listConsumerGroupOffsets(groupId).get();
        long nowNs = System.nanoTime();
        firstNs = firstNs == null ? nowNs : firstNs;
        Sample sample = new Sample(
                TimeUnit.NANOSECONDS.toMillis(nowNs - firstNs),
                group,
                new TreeMap<>(),
                new TreeMap<>(),
                new HashMap<>());
        Set<TopicPartition> used = new HashSet<>(commits.keySet());
        used.addAll(sample.owners().keySet());
        used.forEach(partition -> topics.add(partition.topic()));

        Map<TopicPartition, Integer> leaders = new HashMap<>();
        Map<String, Uuid> topicIds = new HashMap<>();
        admin.describeTopics(topics).forEach((name, asked) -> {
            Errors error = Throttles.errorOf(asked);
            if (error == Errors.NONE) {
                topicIds.put(name, asked.join().topicId());
                addLeaders(asked.join(), leaders, sample);
            } else if (error != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                Unseen why = error == Errors.TOPIC_AUTHORIZATION_FAILED ? Unseen.FORBIDDEN : Unseen.NO_ANSWER;
                used.stream().filter(each -> each.topic().equals(name)).forEach(each -> sample.unseen()
                        .put(each, why));
            }
        });
        addPositions(leaders.keySet(), commits, sample);
        markers.addContents(sample.positions(), topicIds);
        sample.throttles().putAll(throttles.of(sample, leaders));
        return sample;
    }

    private static void addLeaders(TopicDescription topic, Map<TopicPartition, Integer> leaders, Sample sample) {
        for (TopicPartitionInfo info : topic.partitions()) {
            TopicPartition partition = new TopicPartition(topic.name(), info.partition());
            if (info.leader() == null) {
                sample.unseen().put(partition, Unseen.NO_LEADER);
            } else {
                leaders.put(partition, info.leader().id());
            }
        }
    }

    /** The commits were read first, so that no commit is beyond its end only because time has passed. */
    private void addPositions(
            Set<TopicPartition> partitions, Map<TopicPartition, OffsetAndMetadata> commits, Sample sample) {
        var starts = offsets(partitions, OffsetSpec.EARLIEST, false);
        var ends = offsets(partitions, OffsetSpec.LATEST, false);
        var stableEnds = offsets(partitions, OffsetSpec.LATEST, true);
        for (TopicPartition partition : partitions) {
            OffsetInfo start = orNull(starts.get(partition));
            OffsetInfo end = orNull(ends.get(partition));
            OffsetInfo stableEnd = orNull(stableEnds.get(partition));
            if (start == null || end == null || stableEnd == null) {
                sample.unseen().put(partition, Unseen.NO_ANSWER);
                continue;
            }
            OffsetAndMetadata commit = commits.get(partition);
            Position position = new Position(
                    commit == null ? Position.NO_COMMIT : commit.offset(),
                    start.offset(),
                    stableEnd.offset(),
                    Math.max(stableEnd.offset(), end.offset()),
                    Position.Content.UNKNOWN);
            sample.positions().put(partition, position);
        }
    }

    private Map<TopicPartition, CompletableFuture<OffsetInfo>> offsets(
            Set<TopicPartition> partitions, OffsetSpec spec, boolean stable) {
        return admin.listOffsets(
                partitions.stream().collect(Collectors.toMap(each -> each, each -> spec)),
                new ListOffsetsOptions(stable, timeoutMs));
    }

    private ConsumerGroupDescription describe() throws ExecutionException, InterruptedException {
        var asked = admin.describeConsumerGroups(List.of(groupId)).get(groupId);
        Errors error = Throttles.errorOf(asked);
        if (error == Errors.GROUP_AUTHORIZATION_FAILED) {
            throw new TerseException(
                    "The check needs the permission Describe on the group '" + groupId + "' and on its topics.",
                    Hints.of(error));
        } else if (error == Errors.REQUEST_TIMED_OUT) {
            throw new TerseException(
                    "The coordinator of the group '" + groupId + "' was not found, or did not answer in time.",
                    "run this command without --group, to check the connection and the cluster.");
        } else if (error == Errors.GROUP_ID_NOT_FOUND || asked.get().state() == ConsumerGroupState.DEAD) {
            throw missing();
        }
        return asked.get();
    }

    private TerseException missing() throws ExecutionException, InterruptedException {
        Collection<ConsumerGroupListing> all = admin.listGroups().valid().get();
        if (all.stream()
                .anyMatch(each ->
                        each.groupId().equals(groupId) && each.protocol().equals("share"))) {
            return new TerseException(
                    "'" + groupId + "' is a share group, and --group checks only consumer groups.",
                    "kafka-share-groups.sh --describe shows its lag.");
        }
        String meant = Spelling.nearest(
                groupId, all.stream().map(ConsumerGroupListing::groupId).toList());
        return new TerseException(
                "There is no group '" + groupId + "'.",
                meant == null ? Hints.of(Errors.GROUP_ID_NOT_FOUND) : "did you mean the group '" + meant + "'?");
    }
}
