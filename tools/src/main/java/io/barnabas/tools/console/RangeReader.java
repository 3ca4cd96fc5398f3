package io.barnabas.tools.console;

import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.consumer.ConsumerRecords;
import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.TerseException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Reads a range of offsets in each partition. It never skips a part of one without saying so. */
final class RangeReader {
    /** The end of a range that waits for new records. */
    static final long ENDLESS = Long.MAX_VALUE;

    /** A poll that passes only markers and aborted records returns nothing, and takes this long. */
    private static final Duration POLL = Duration.ofMillis(50);

    /** @param to the offset after the last one */
    record Range(long from, long to) {}

    private final Consumer<byte[], byte[]> consumer;
    private final Duration stallLimit;
    private final BiConsumer<TopicPartition, Range> onDeleted;
    /** What is left to read. No range is empty. */
    private final Map<TopicPartition, Range> ranges = new HashMap<>();
    /** The first id that each topic had. The offsets mean nothing in a later topic of the same name. */
    private final Map<String, Uuid> topicIds = new HashMap<>();
    /** The time in polls since an offset was last passed. The wait for a slow reader of the output does not count. */
    private long stalledNs;

    /**
     * @param consumer has {@code auto.offset.reset=none}, because a reset would skip records
     * @param stallLimit how long a range with an end may make no progress
     * @param onDeleted gets the offsets that were deleted before they could be read
     */
    RangeReader(Consumer<byte[], byte[]> consumer, Duration stallLimit, BiConsumer<TopicPartition, Range> onDeleted) {
        this.consumer = consumer;
        this.stallLimit = stallLimit;
        this.onDeleted = onDeleted;
    }

    /** Reads these ranges, too. They replace those of the same partitions. */
    void add(Map<TopicPartition, Range> added) {
        checkTopicIds(added.keySet());
        ranges.putAll(added);
        ranges.values().removeIf(range -> range.from() >= range.to());
        consumer.assign(ranges.keySet());
        added.forEach((partition, range) -> {
            if (ranges.containsKey(partition)) {
                consumer.seek(partition, range.from());
            }
        });
    }

    boolean isDone() {
        return ranges.isEmpty();
    }

    /** The parts of the ranges that are not read yet. */
    Map<TopicPartition, Range> left() {
        return Collections.unmodifiableMap(ranges);
    }

    /**
     * Returns the next records, or none after a short wait.
     *
     * @throws TerseException if a partition cannot be read to the end of its range
     */
    List<ConsumerRecord<byte[], byte[]>> read() {
        long beganNs = System.nanoTime();
        ConsumerRecords<byte[], byte[]> polled = poll();
        stalledNs += System.nanoTime() - beganNs;
        checkTopicIds(polled.isEmpty() ? ranges.keySet() : polled.partitions());
        int unfinished = ranges.size();
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>(polled.count());
        for (TopicPartition partition : polled.partitions()) {
            long to = ranges.get(partition).to();
            List<ConsumerRecord<byte[], byte[]>> all = polled.records(partition);
            for (ConsumerRecord<byte[], byte[]> record : all) {
                if (record.offset() < to) {
                    records.add(record);
                }
            }
            advance(partition, all.get(all.size() - 1).offset() + 1);
        }
        if (polled.isEmpty()) {
            passOffsetsWithoutRecords();
        }
        if (ranges.size() < unfinished) {
            // A paused partition would keep its fetched records in memory.
            consumer.assign(ranges.keySet());
        }
        return records;
    }

    /** The consumer fetches by id, so it knows the id of a new topic before it returns any of its records. */
    private void checkTopicIds(Set<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            Uuid id = consumer.topicId(partition.topic());
            if (!id.equals(Uuid.ZERO_UUID) && !id.equals(topicIds.computeIfAbsent(partition.topic(), topic -> id))) {
                throw new TerseException(
                        "The topic '" + partition.topic() + "' was deleted and created again during the search.",
                        "no record of the new topic was printed. Run the command again to search it.");
            }
        }
    }

    private ConsumerRecords<byte[], byte[]> poll() {
        try {
            return consumer.poll(POLL);
        } catch (ApiException e) {
            if (e.error() != Errors.OFFSET_OUT_OF_RANGE) {
                throw e;
            }
            skipDeleted();
            return ConsumerRecords.empty();
        }
    }

    /** It may find nothing to do, because several responses can report the same deletion. */
    private void skipDeleted() {
        Map<TopicPartition, Long> ends = consumer.endOffsets(ranges.keySet());
        checkTopicIds(ranges.keySet());
        consumer.beginningOffsets(ranges.keySet()).forEach((partition, first) -> {
            Range range = ranges.get(partition);
            long next = position(partition);
            if (next < first) {
                if (next < range.to()) {
                    onDeleted.accept(partition, new Range(next, Math.min(first, range.to())));
                }
                consumer.seek(partition, first);
            } else if (next > Math.max(first, ends.get(partition))) {
                throw new TerseException(partition + " ends before offset " + next
                        + " now. It has lost records, or its topic was created again.");
            }
        });
    }

    /** Markers, aborted records and compaction move a position although no record is returned, also at the end of a range. */
    private void passOffsetsWithoutRecords() {
        for (TopicPartition partition : List.copyOf(ranges.keySet())) {
            if (ranges.get(partition).to() != ENDLESS) {
                advance(partition, position(partition));
            }
        }
        if (stalledNs > stallLimit.toNanos()) {
            ranges.forEach((partition, range) -> {
                if (range.to() != ENDLESS) {
                    throw new TerseException(
                            "Nothing has come from " + partition + " at offset " + range.from() + " for "
                                    + stallLimit.toMillis() + " ms.",
                            "kafka-topics.sh --describe shows whether the partition still exists and has a leader.");
                }
            });
            stalledNs = 0;
        }
    }

    private long position(TopicPartition partition) {
        try {
            return consumer.position(partition, Duration.ZERO);
        } catch (TimeoutException e) {
            // A new leader has yet to confirm the position.
            return ranges.get(partition).from();
        }
    }

    private void advance(TopicPartition partition, long next) {
        Range range = ranges.get(partition);
        if (next > range.from()) {
            stalledNs = 0;
            ranges.compute(partition, (same, old) -> next < range.to() ? new Range(next, range.to()) : null);
        }
    }
}
