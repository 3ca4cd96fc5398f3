package io.barnabas.tools.compacted;

import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.record.Record;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * Compares the tables of one partition's replicas. A table has the last value of each key that a {@code read_committed} reader gets.
 *
 * <p>The logs change while they are read, so one pass proves nothing. A replica may drop a value because of a record after the end of
 * the pass. It may also drop a tombstone after the pass has read the deleted value. So a difference takes three passes:
 *
 * <ol>
 *   <li>A key is a <i>suspect</i> if some replica lacks its newest record before a cut-off offset.
 *   <li>A replica still ends with a value from before the cut-off. This pass reads as far as any cleaner can have got during the first.
 *   <li>That replica still has that value. Compaction removes the records of a key oldest first, so the second pass has missed no newer
 *       one. So no replica had a reason to drop the value.
 * </ol>
 *
 * <p>Only suspects take memory, as hashes. If there are too many, the passes are repeated for one range of hashes after another.
 */
final class TableComparison {
    private static final int MAX_EXAMPLES = 3;
    private static final int MAX_SHOWN_KEY_BYTES = 80;

    private final List<Replica> replicas;
    private final int maxSuspects;
    private final int fetchBytes;
    private final MessageDigest sha256;
    private final List<String> stuck = new ArrayList<>();

    /** By the groups of brokers that agree with each other. */
    private final Map<String, Difference> differences = new TreeMap<>();

    private static final class Difference {
        private final List<String> examples = new ArrayList<>();
        private long keys;
    }

    private record Value(long offset, int checksum) {
        static final Value NONE = new Value(-1, 0);

        static Value of(Record record) {
            if (!record.hasValue()) {
                return NONE;
            }
            CRC32C crc = new CRC32C();
            crc.update(record.value().duplicate());
            return new Value(record.offset(), (int) crc.getValue());
        }
    }

    /** The sorted hashes of all suspects in a range of hashes that ends with {@code lastHash}. */
    private record Suspects(long[] hashes, long lastHash) {}

    TableComparison(List<? extends Replica> replicas, int maxSuspects, int fetchBytes) {
        this.replicas = new ArrayList<>(replicas);
        this.maxSuspects = maxSuspects;
        this.fetchBytes = fetchBytes;
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }

    void run() throws IOException {
        long firstHash = Long.MIN_VALUE;
        while (replicas.size() > 1) {
            StableRange range = awaitRange();
            Suspects suspects = findSuspects(range, firstHash);
            if (suspects.hashes().length > 0) {
                examine(suspects.hashes(), range.end());
            }
            if (suspects.lastHash() == Long.MAX_VALUE) {
                return;
            }
            firstHash = suspects.lastHash() + 1;
        }
    }

    /** Describes the differences that were found, also if the run has failed later. */
    List<String> findings() {
        List<String> lines = new ArrayList<>(stuck);
        differences.forEach((groups, difference) -> {
            lines.add(difference.keys + (difference.keys == 1 ? " key differs" : " keys differ") + " between brokers "
                    + groups);
            lines.addAll(difference.examples);
        });
        return lines;
    }

    /** Leaves out stuck replicas from now on, so that the others are compared to their end. */
    private StableRange awaitRange() throws IOException {
        StableRange range = StableRange.await(replicas);
        range.stuck()
                .forEach((replica, offset) -> stuck.add("the last stable offset of broker " + replica.broker()
                        + " is stuck at " + offset + ", while another replica has reached " + range.end()));
        replicas.removeAll(range.stuck().keySet());
        return range;
    }

    private Suspects findSuspects(StableRange range, long firstHash) throws IOException {
        List<CommittedReader> readers = replicas.stream()
                .map(replica -> new CommittedReader(replica, range.end(), fetchBytes))
                .toList();
        TreeSet<Long> hashes = new TreeSet<>();
        long lastHash = Long.MAX_VALUE;
        List<Record> copies = nextCopies(readers, range.start());
        while (!copies.isEmpty()) {
            Record first = copies.get(0);
            if (copies.size() < readers.size() || !copies.stream().allMatch(copy -> isSame(first, copy))) {
                for (Record copy : copies) {
                    long hash = hash(copy);
                    if (hash >= firstHash && hash <= lastHash && hashes.add(hash) && hashes.size() > maxSuspects) {
                        lastHash = hashes.pollLast() - 1;
                    }
                }
            } else if (!hashes.isEmpty()) {
                hashes.remove(hash(first));
            }
            copies = nextCopies(readers, first.offset() + 1);
        }
        return new Suspects(hashes.stream().mapToLong(Long::longValue).toArray(), lastHash);
    }

    /** Finds the next offset at which any replica has a record, and returns the records of all replicas at that offset. */
    private static List<Record> nextCopies(List<CommittedReader> readers, long offset) throws IOException {
        List<Record> copies = new ArrayList<>();
        for (CommittedReader reader : readers) {
            Record record = reader.from(offset);
            if (record != null
                    && (copies.isEmpty() || record.offset() <= copies.get(0).offset())) {
                copies.removeIf(copy -> copy.offset() > record.offset());
                copies.add(record);
            }
        }
        return copies;
    }

    private static boolean isSame(Record one, Record other) {
        return one.key().equals(other.key()) && Objects.equals(one.value(), other.value());
    }

    private void examine(long[] suspects, long cutOff) throws IOException {
        Map<Replica, Value[]> second = lastValues(suspects);
        if (second.values().stream()
                .flatMap(Arrays::stream)
                .noneMatch(value -> !value.equals(Value.NONE) && value.offset() < cutOff)) {
            return;
        }
        Map<Replica, Value[]> third = lastValues(suspects);
        long start = StableRange.highest(replicas, PartitionData::logStartOffset);
        for (int i = 0; i < suspects.length; i++) {
            Map<Value, List<Integer>> brokers = new LinkedHashMap<>();
            Replica holder = null;
            for (Replica replica : replicas) {
                Value value = third.get(replica)[i];
                // A value that only one pass ends with has been deleted or replaced.
                boolean isConfirmed =
                        value.equals(second.get(replica)[i]) && value.offset() >= start && value.offset() < cutOff;
                brokers.computeIfAbsent(isConfirmed ? value : Value.NONE, any -> new ArrayList<>())
                        .add(replica.broker());
                if (isConfirmed) {
                    holder = replica;
                }
            }
            if (brokers.size() > 1) {
                addDifference(brokers, holder, third.get(holder)[i].offset());
            }
        }
    }

    /** Reads each replica to the present end. The values are in the order of the suspects. */
    private Map<Replica, Value[]> lastValues(long[] suspects) throws IOException {
        StableRange range = awaitRange();
        Map<Replica, Value[]> tables = new HashMap<>();
        for (Replica replica : replicas) {
            Value[] values = new Value[suspects.length];
            Arrays.fill(values, Value.NONE);
            CommittedReader reader = new CommittedReader(replica, range.end(), fetchBytes);
            for (Record record = reader.from(range.start());
                    record != null;
                    record = reader.from(record.offset() + 1)) {
                int index = Arrays.binarySearch(suspects, hash(record));
                if (index >= 0) {
                    values[index] = Value.of(record);
                }
            }
            tables.put(replica, values);
        }
        return tables;
    }

    private long hash(Record record) {
        sha256.update(record.key().duplicate());
        return ByteBuffer.wrap(sha256.digest()).getLong();
    }

    /** Counts a key. For an example, it reads the key from a replica that holds it at the offset. */
    private void addDifference(Map<Value, List<Integer>> brokers, Replica holder, long offset) throws IOException {
        String groups = brokers.values().stream().map(List::toString).collect(Collectors.joining(" and "));
        Difference difference = differences.computeIfAbsent(groups, any -> new Difference());
        if (++difference.keys <= MAX_EXAMPLES) {
            Record record = new CommittedReader(holder, offset + 1, 1).from(offset);
            String key = record == null ? "a key that has just been removed" : quote(record.key());
            StringJoiner example = new StringJoiner(", ", "  " + key + ": ", "");
            brokers.forEach((value, ids) ->
                    example.add((value.equals(Value.NONE) ? "no value" : "offset " + value.offset()) + " on " + ids));
            difference.examples.add(example.toString());
        }
    }

    private static String quote(ByteBuffer key) {
        StringBuilder text = new StringBuilder("\"");
        for (int i = 0; i < Math.min(key.remaining(), MAX_SHOWN_KEY_BYTES); i++) {
            byte next = key.get(key.position() + i);
            boolean isPlain = next >= ' ' && next <= '~' && next != '\\';
            text.append(
                    isPlain ? Character.toString(next) : "\\x" + HexFormat.of().toHexDigits(next));
        }
        return text + (key.remaining() > MAX_SHOWN_KEY_BYTES ? "\"..." : "\"");
    }
}
