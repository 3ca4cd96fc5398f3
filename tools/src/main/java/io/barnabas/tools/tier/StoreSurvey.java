package io.barnabas.tools.tier;

import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.rules.PartitionSegments;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.storage.tier.ObjectKey;
import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Problem;
import io.barnabas.tools.tier.SurveyedPartition.Log;
import java.io.IOException;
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
import java.util.function.Predicate;

/**
 * Joins the listing of a store with the metadata and the leaders' logs. It lists the store first. A copy is recorded before its objects are
 * written, so a listed object that the metadata lacks is not from a running copy. The heap holds the listing, and one partition of the
 * metadata at a time.
 */
final class StoreSurvey {
    /** The work of the command for one partition. */
    interface Action {
        void apply(SurveyedPartition partition) throws IOException, InterruptedException;

        /** Returns the last line of the output. */
        String summary();

        /** Adds those numbers of the summary that are no sums of the report's rows. */
        default void addTotals(JsonObject json) {}
    }

    private record Key(Uuid topicId, int partition) {}

    private static final Comparator<Key> ORDER =
            Comparator.comparing(Key::topicId).thenComparingInt(Key::partition);
    private static final Comparator<ObjectKey> BY_OFFSET =
            Comparator.comparingLong(ObjectKey::startOffset).thenComparing(ObjectKey::segmentId);

    private final TierCluster cluster;
    private final TierReport report;
    private final Predicate<Uuid> selected;
    private final Map<Key, TreeMap<ObjectKey, StoredSegment>> listing = new HashMap<>();

    StoreSurvey(TierCluster cluster, TierReport report, Predicate<Uuid> selected) {
        this.cluster = cluster;
        this.report = report;
        this.selected = selected;
    }

    /** @param topics visited even if neither the store nor the metadata has anything of them */
    void run(BuiltInStore store, Collection<TopicDescription> topics, Action action)
            throws IOException, InterruptedException {
        store.list(this::add);
        Set<Key> known = new HashSet<>(listing.keySet());
        topics.forEach(
                topic -> topic.partitions().forEach(each -> known.add(new Key(topic.topicId(), each.partition()))));
        int count = cluster.metadataPartitions();
        Map<Integer, Set<Key>> byIndex = new HashMap<>();
        known.forEach(key -> byIndex.computeIfAbsent(
                        MetadataRecords.partitionFor(key.topicId(), key.partition(), count), index -> new HashSet<>())
                .add(key));
        for (int index = 0; index < count; index++) {
            report.progress(index, count);
            visit(store, index, byIndex.getOrDefault(index, Set.of()), action);
        }
    }

    private void add(ObjectStore.Entry object) {
        ObjectKey key = ObjectKey.parse(object.key()).orElse(null);
        if (key == null) {
            report.stray(object.key());
        } else if (selected.test(key.topicId())) {
            var stored =
                    listing.computeIfAbsent(new Key(key.topicId(), key.partition()), first -> new TreeMap<>(BY_OFFSET));
            // The keys of a partition share their ids, which saves a third of the heap.
            ObjectKey first = stored.isEmpty() ? key : stored.firstKey();
            stored.merge(
                    new ObjectKey(
                            first.clusterId(), first.topicId(), key.partition(), key.startOffset(), key.segmentId()),
                    StoredSegment.of(key, object),
                    StoredSegment::plus);
        }
    }

    private void visit(BuiltInStore store, int index, Set<Key> known, Action action)
            throws IOException, InterruptedException {
        Set<Uuid> storedIds = new HashSet<>();
        known.forEach(key -> stored(key).keySet().forEach(object -> storedIds.add(object.segmentId())));
        RecordedSegments recorded = new RecordedSegments(cluster, index, storedIds);
        Set<Key> keys = new TreeSet<>(ORDER);
        keys.addAll(known);
        recorded.replay.all().stream()
                .filter(segments -> !segments.all().isEmpty())
                .forEach(segments -> keys.add(
                        new Key(segments.topicId(), segments.partition().partition())));
        keys.removeIf(key -> !selected.test(key.topicId()) || lacksLeader(key));

        Map<Key, TopicPartition> existing = new HashMap<>();
        keys.forEach(key -> cluster.topic(key.topicId())
                .ifPresent(topic -> existing.put(key, new TopicPartition(topic.name(), key.partition()))));
        Map<TopicPartition, Long> localStarts = cluster.offsets(existing.values(), OffsetSpec.EARLIEST_LOCAL);
        recorded.catchUp();
        Map<TopicPartition, Long> starts = cluster.offsets(existing.values(), OffsetSpec.EARLIEST);

        // An action may read on, so all snapshots are taken first.
        List<SurveyedPartition> partitions = new ArrayList<>();
        for (Key key : keys) {
            PartitionSegments segments = recorded.replay.segments(key.topicId(), key.partition());
            String topic = existing.getOrDefault(key, segments.partition()).topic();
            partitions.add(new SurveyedPartition(
                    key.topicId(),
                    topic.isEmpty() ? storedName(store, key) : topic,
                    stored(key),
                    recorded,
                    segments,
                    existing.containsKey(key) ? log(key, existing.get(key), starts, localStarts) : null));
        }
        for (SurveyedPartition partition : partitions) {
            action.apply(partition);
        }
        known.forEach(listing::remove);
    }

    private Map<ObjectKey, StoredSegment> stored(Key key) {
        return listing.containsKey(key) ? listing.get(key) : Map.of();
    }

    /** Reads the name of a topic from one of its objects; empty if that fails. */
    private String storedName(BuiltInStore store, Key key) throws IOException {
        for (Map.Entry<ObjectKey, StoredSegment> each : stored(key).entrySet()) {
            if (each.getValue().hasIndexes()) {
                RemoteSegment segment =
                        StoreWorkers.inspect(each.getKey(), store::describe).segment();
                return segment == null ? "" : segment.partition().topic();
            }
        }
        return "";
    }

    private boolean lacksLeader(Key key) {
        TopicDescription topic = cluster.topic(key.topicId()).orElse(null);
        if (topic == null
                || (key.partition() < topic.partitions().size()
                        && topic.partitions().get(key.partition()).leader() != null)) {
            return false;
        }
        TopicPartition partition = new TopicPartition(topic.name(), key.partition());
        report.problem(Problem.of(partition, partition + " has no leader, and is left out."));
        return true;
    }

    private Log log(
            Key key,
            TopicPartition partition,
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> localStarts) {
        Map<Integer, Long> ends = new HashMap<>();
        return new Log(
                partition,
                starts.get(partition),
                localStarts.get(partition),
                epoch -> ends.computeIfAbsent(epoch, asked -> cluster.endOfEpoch(partition, asked)),
                () -> cluster.tiering(cluster.topic(key.topicId()).orElseThrow()));
    }
}
