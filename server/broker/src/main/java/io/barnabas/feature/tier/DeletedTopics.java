package io.barnabas.feature.tier;

import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.rules.Expiry;
import io.barnabas.feature.tier.rules.Inventory;
import io.barnabas.feature.tier.rules.PartitionSegments;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the remote segments of topics whose deletion the metadata records, and lists those of topics that are merely missing. It belongs
 * to the loop, apart from {@link #start} and the accessors.
 */
final class DeletedTopics {
    private static final Logger LOG = LoggerFactory.getLogger(DeletedTopics.class);

    private record Key(Uuid topicId, int partition) {}

    /** The deletion of the segments of one partition. */
    private static final class Purge {
        int segments;
        int idleRounds;
        boolean isRunning;

        @Nullable
        String problem;
    }

    private final TierContext context;
    private final RemoteDeleter deleter;
    private final DeletionRecorder recorder;
    private Map<Key, Purge> purges = new HashMap<>();
    private volatile List<TierStatus.UnknownTopic> unknownTopics = List.of();
    private volatile List<String> problems = List.of();

    DeletedTopics(TierContext context, RemoteDeleter deleter) {
        this.context = context;
        this.deleter = deleter;
        this.recorder = new DeletionRecorder(context, deleter);
    }

    void start() {
        recorder.start();
    }

    List<TierStatus.UnknownTopic> unknownTopics() {
        return unknownTopics;
    }

    List<String> problems() {
        return problems;
    }

    /** Looks for the segments of topics that the cluster does not have. */
    void round() {
        recorder.round();
        MetadataImage image = context.broker().metadataCache().image();
        if (image.brokers().isEmpty()) {
            return;
        }
        Map<Key, Purge> current = new HashMap<>();
        Map<Uuid, TierStatus.UnknownTopic> unknown = new LinkedHashMap<>();
        Map<Uuid, String> failures = new LinkedHashMap<>();
        for (PartitionSegments segments : context.metadata().all()) {
            if (image.topicName(segments.topicId()) != null) {
                continue;
            }
            if (segments.isDeleted()) {
                Key key = new Key(segments.topicId(), segments.partition().partition());
                Purge purge = current.computeIfAbsent(key, absent -> purges.getOrDefault(key, new Purge()));
                advance(purge, segments, image);
                if (purge.problem != null) {
                    failures.put(segments.topicId(), purge.problem);
                }
            } else if (!recorder.resume(segments.topicId())) {
                unknown.compute(segments.topicId(), (id, sum) -> add(sum, segments));
            }
        }
        purges = current;
        unknownTopics = List.copyOf(unknown.values());
        problems = List.copyOf(failures.values());
    }

    private static TierStatus.UnknownTopic add(TierStatus.@Nullable UnknownTopic sum, PartitionSegments segments) {
        return new TierStatus.UnknownTopic(
                segments.topicId(),
                segments.partition().topic(),
                segments.all().size() + (sum == null ? 0 : sum.segments()),
                Inventory.bytes(segments.all()) + (sum == null ? 0 : sum.bytes()));
    }

    /**
     * Deletes the segments if it is this broker's turn. That is at once for the leader of their metadata. It may be an Apache broker, or
     * lack access to the store. So the others take over one by one while nothing happens.
     */
    private void advance(Purge purge, PartitionSegments segments, MetadataImage image) {
        purge.idleRounds = segments.all().size() == purge.segments ? purge.idleRounds + 1 : 0;
        purge.segments = segments.all().size();
        long rank = image.brokers().keySet().stream()
                .filter(id -> id < context.broker().brokerId())
                .count();
        boolean isTurn = purge.idleRounds > rank + 1
                || context.metadata()
                        .leadsMetadataOf(
                                segments.topicId(), segments.partition().partition());
        long nowMs = context.broker().time().milliseconds();
        List<RemoteSegment> due = purge.isRunning || !isTurn
                ? List.of()
                : segments.all().stream()
                        .filter(each ->
                                each.state() != State.COPY_STARTED || Expiry.hasFailed(each, context.copyMs(), nowMs))
                        .toList();
        if (!due.isEmpty()) {
            purge(purge, segments, due);
        }
    }

    private void purge(Purge purge, PartitionSegments segments, List<RemoteSegment> due) {
        purge.isRunning = true;
        Uuid topicId = segments.topicId();
        // A backup of ZooKeeper may have brought the topic back.
        CompletableFuture<Void> deleted = deleter.lookUp(topicId, segments.partition())
                .thenCompose(stored -> deleter.delete(
                        due,
                        () -> stored.isEmpty()
                                && context.broker().metadataCache().image().topicName(topicId) == null));
        context.finish(deleted, (nothing, failure) -> {
            purge.isRunning = false;
            if (failure != null && purge.problem == null) {
                LOG.warn(
                        "Could not delete a remote segment of the deleted partition {}: {}. Retrying",
                        segments.partition(),
                        failure);
            }
            purge.problem = failure == null
                    ? null
                    : "Could not delete the remote segments of the deleted topic with the id " + segments.topicId()
                            + ": " + failure + ".";
        });
    }
}
