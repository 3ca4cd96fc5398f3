package io.barnabas.tools.topicbackup;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.tools.Report;
import io.barnabas.tools.topicbackup.CutSearch.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks after a run's copy whether it has all records of the cut that the {@link CutSearch} has found. */
final class CutCheck {
    /** Limits what is read behind an open transaction, in each partition, to about 32 MB. */
    private static final int MAX_FETCHES = 16;

    private final CutSource source;
    private final CutSearch.Result found;

    /** A run's topics, with the cut and the groups' offsets of that moment if it has one. */
    record Outcome(List<SavedTopic> topics, Run.Cut cut) {}

    CutCheck(CutSource source, CutSearch.Result found) {
        this.source = source;
        this.found = found;
    }

    Outcome apply(List<SavedTopic> topics) throws InterruptedException {
        Map<TopicPartition, SavedPartition> partitions = new TreeMap<>();
        for (SavedTopic topic : topics) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                partitions.put(
                        new TopicPartition(topic.name(), index),
                        topic.partitions().get(index));
            }
        }
        String obstacle = found.cut() == null ? found.obstacle() : obstacle(topics, partitions);
        if (obstacle != null) {
            return new Outcome(topics, new Run.Cut(obstacle, lacking(partitions, found.first())));
        }
        List<SavedTopic> withCut = new ArrayList<>();
        for (SavedTopic topic : topics) {
            List<SavedPartition> cut = new ArrayList<>();
            for (SavedPartition saved : topic.partitions()) {
                TopicPartition name = new TopicPartition(topic.name(), cut.size());
                cut.add(saved.withGroups(found.cut().offsets().getOrDefault(name, Map.of()))
                        .withCut(cutOf(name, saved)));
            }
            withCut.add(topic.with(cut));
        }
        return new Outcome(withCut, new Run.Cut(null, Set.of()));
    }

    /** A partition without transactions stays whole. Its later records are input that no group has read at the cut. */
    private SavedPartition.Cut cutOf(TopicPartition name, SavedPartition saved) {
        long end = Math.min(found.cut().ends().get(name), saved.end());
        Map<Long, Long> later = new TreeMap<>(found.cut().openIn(name));
        later.values().removeIf(start -> start >= end);
        return saved.history().hasTransactions() && (end < saved.end() || !later.isEmpty())
                ? new SavedPartition.Cut(end, later)
                : null;
    }

    private String obstacle(List<SavedTopic> topics, Map<TopicPartition, SavedPartition> partitions)
            throws InterruptedException {
        List<SavedTopic> compacted = topics.stream()
                .filter(topic -> topic.hasPolicy("compact") && topic.hasTransactions())
                .toList();
        Map<TopicPartition, Long> endsNow = compacted.isEmpty() ? Map.of() : source.highWatermarks();
        for (SavedTopic topic : compacted) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                TopicPartition name = new TopicPartition(topic.name(), index);
                if (endsNow.containsKey(name) && isCompactedAfterCut(name, endsNow.get(name))) {
                    return "compaction has passed it in " + name
                            + " during the run, which a longer min.compaction.lag.ms prevents";
                }
            }
        }
        Set<String> lacking = lacking(partitions, found.cut());
        for (SavedTopic topic : topics) {
            String failure = source.failures().get(topic.name());
            if (failure != null) {
                return "a request for " + topic.name() + " has failed (" + failure + ")";
            }
        }
        return lacking.isEmpty()
                ? null
                : "an open transaction or a deletion has kept it from records of " + Report.some(List.copyOf(lacking));
    }

    /** Compaction keeps the newest value of a key, so beyond the cut it can have removed the value that the cut needs. */
    private boolean isCompactedAfterCut(TopicPartition name, long endNow) throws InterruptedException {
        long next =
                new SavedPartition.Cut(found.cut().ends().get(name), found.cut().openIn(name)).firstLater();
        if (next < endNow) {
            for (RecordBatch batch : source.fetch(name, next)) {
                if (batch.baseOffset() > next || batch.count() <= batch.lastOffsetDelta()) {
                    return true;
                }
                next = batch.nextOffset();
            }
        }
        return false;
    }

    /** Returns the topics of which the run lacks records that were committed at a moment. */
    private Set<String> lacking(Map<TopicPartition, SavedPartition> partitions, Moment moment)
            throws InterruptedException {
        Set<String> topics = new TreeSet<>();
        for (var each : partitions.entrySet()) {
            TopicPartition name = each.getKey();
            if (moment.ends().containsKey(name)
                    && !topics.contains(name.topic())
                    && (isPurged(name, each.getValue(), moment) || isHeldBack(name, each.getValue(), moment))) {
                topics.add(name.topic());
            }
        }
        return topics;
    }

    /** Whether Kafka Streams has deleted records, before they were copied, that it had not processed at the moment. */
    private boolean isPurged(TopicPartition name, SavedPartition saved, Moment moment) {
        long processed = moment.offsets().getOrDefault(name, Map.of()).values().stream()
                .mapToLong(SavedPartition.Commit::offset)
                .max()
                .orElse(0);
        return SavedTopic.isRepartition(name.topic())
                && Math.max(processed, found.starts().get(name))
                        < Math.min(saved.start(), moment.ends().get(name));
    }

    /** Whether the log has other records than those of open transactions between the copy's end and the moment. */
    private boolean isHeldBack(TopicPartition name, SavedPartition saved, Moment moment) throws InterruptedException {
        var cut = new SavedPartition.Cut(moment.ends().get(name), moment.openIn(name));
        long next = saved.end();
        for (int fetches = 0; next < cut.end() && fetches < MAX_FETCHES; fetches++) {
            long before = next;
            for (RecordBatch batch : source.fetch(name, next)) {
                if (!batch.isControlBatch() && cut.has(batch)) {
                    return true;
                }
                next = batch.nextOffset();
            }
            if (next == before) {
                break;
            }
        }
        return next < cut.end();
    }
}
