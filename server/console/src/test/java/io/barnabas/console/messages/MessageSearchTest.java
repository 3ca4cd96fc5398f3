package io.barnabas.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.search.Filter;
import io.barnabas.common.search.Message;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.messages.MessageSearch.Query;
import io.barnabas.console.messages.MessageSearch.Result;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessageSearchTest {
    private static final String TOPIC = "orders";
    private static final Filter ALL = new Filter("", "");
    private static final int PARTITIONS = 3;

    private final FakeCluster cluster = new FakeCluster(1, 2).topic(TOPIC, List.of(1, 2), List.of(2, 1), List.of(1, 3));
    private final FakeLogs logs = new FakeLogs(cluster);
    private final Map<Integer, Long> ends = new HashMap<>();
    private long nowNs;
    private long pauseNs;
    private final MessageSearch search =
            new MessageSearch(cluster.brokers, cluster.metadata::image, cluster.offsets, new Time() {
                @Override
                public long milliseconds() {
                    throw new UnsupportedOperationException();
                }

                @Override
                public long nanoseconds() {
                    nowNs += pauseNs;
                    return nowNs;
                }
            });

    private static Record record(long offset, long timestamp, String key, String value, Header... headers) {
        return new Record(offset, timestamp, bytes(key), bytes(value), headers);
    }

    private static ByteBuffer bytes(String text) {
        return text == null ? null : ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    private void append(int partition, CompressionType type, Record... records) {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.of(type), List.of(records));
        logs.append(TOPIC, partition, batch);
        ends.put(partition, batch.firstBatch().nextOffset());
    }

    private Result search(boolean newestFirst, Filter filter, int max) {
        Map<Integer, Long> positions = new TreeMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            positions.put(partition, newestFirst ? Long.MAX_VALUE : 0);
        }
        return search.search(new Query(TOPIC, positions, newestFirst, filter, max, 100));
    }

    private static List<String> values(Result result) {
        return result.messages().stream()
                .map(message -> new String(message.value().bytes(), UTF_8))
                .toList();
    }

    @Test
    void shouldSortTheMessagesOfAllPartitionsByTime() {
        append(0, CompressionType.NONE, record(0, 10, "k", "a"), record(1, 40, "k", "d"));
        append(1, CompressionType.NONE, record(0, 20, "k", "b"), record(1, 50, "k", "e"));
        append(2, CompressionType.NONE, record(0, 30, "k", "c"));
        assertEquals(List.of("e", "d", "c"), values(search(true, ALL, 3)));
        assertEquals(List.of("a", "b", "c", "d", "e"), values(search(false, ALL, 10)));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1_000_000})
    void shouldSearchBackThroughBatchesThatFillAnAnswer(long gap) {
        // Given batches of 400 kB. Compaction can leave gaps between them
        for (int batch = 0; batch < 3; batch++) {
            long first = batch * (1_000 + gap);
            append(
                    0,
                    CompressionType.NONE,
                    LongStream.range(first, first + 1_000)
                            .mapToObj(offset -> record(offset, offset, "k", "a".repeat(400)))
                            .toArray(Record[]::new));
        }

        // When
        Result result = search(true, new Filter("", "b"), 50);

        // Then
        assertEquals(3_000, result.tally().total());
        assertEquals(Map.of(), result.next());
    }

    @Test
    void shouldAskAgainForAPartitionWhoseRecordsWereNotReady() {
        append(0, CompressionType.NONE, record(0, 10, "k", "a"));
        append(2, CompressionType.NONE, record(0, 20, "k", "b"));
        logs.makeCold(0);

        assertEquals(List.of("a", "b"), values(search(false, ALL, 10)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotTakeASlowRemoteStoreForTheEndOfAPartition(boolean newestFirst) {
        append(0, CompressionType.NONE, record(0, 10, "k", "a"));
        logs.moveToTier(1, 3);

        assertEquals(List.of("a"), values(search(newestFirst, ALL, 10)));
    }

    /** Batches of all sizes and codecs, gaps between offsets, and times that go back. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void shouldShowEachMessageOnExactlyOnePage(boolean newestFirst) {
        for (int seed = 0; seed < 10; seed++) {
            MessageSearchTest run = new MessageSearchTest();
            List<String> expected = run.appendRandomly(new Random(seed));
            List<String> found = new ArrayList<>();
            Map<Integer, Long> positions = new TreeMap<>();
            run.ends.forEach((partition, end) -> positions.put(partition, newestFirst ? end : 0));
            while (!positions.isEmpty()) {
                Result result = run.search.search(new Query(TOPIC, positions, newestFirst, ALL, 7, 100));
                result.messages().forEach(message -> found.add(message.partition() + "-" + message.offset()));
                positions.clear();
                positions.putAll(result.next());
            }
            assertEquals(expected.size(), found.size(), "seed " + seed);
            assertEquals(new TreeSet<>(expected), new TreeSet<>(found), "seed " + seed);
        }
    }

    private List<String> appendRandomly(Random random) {
        List<String> names = new ArrayList<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            long offset = random.nextInt(5);
            for (int batch = random.nextInt(20); batch >= 0; batch--) {
                Record[] records = new Record[1 + random.nextInt(10)];
                for (int i = 0; i < records.length; i++) {
                    byte[] value = new byte[random.nextInt(10) == 0 ? 300_000 : 10];
                    random.nextBytes(value);
                    names.add(partition + "-" + offset);
                    records[i] = new Record(offset, random.nextInt(1_000), null, ByteBuffer.wrap(value), new Header[0]);
                    offset += 1 + random.nextInt(3);
                }
                append(partition, CompressionType.forId(random.nextInt(5)), records);
            }
        }
        return names;
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void shouldFilterByKeyAndText(CompressionType type) {
        append(
                0,
                type,
                record(0, 1, "blue", "x", new Header("trace", "abc".getBytes(UTF_8))),
                record(1, 2, "blueish", "y", new Header("empty", null)),
                record(2, 3, null, null),
                record(3, 4, "red", "the blue ball"));
        assertEquals(List.of("x"), values(search(true, new Filter("blue", ""), 5)));
        assertEquals(List.of("the blue ball", "y", "x"), values(search(true, new Filter("", "blue"), 5)));
        assertEquals(List.of("x"), values(search(false, new Filter("", "abc"), 5)));
        assertEquals(List.of(), values(search(false, new Filter("red", "x"), 5)));
    }

    @Test
    void shouldSearchFarBackForAKey() {
        // Given
        append(0, CompressionType.NONE, record(0, 0, "rare", "found"));
        for (int i = 1; i < 100_000; i += 100) {
            Record[] records = new Record[100];
            for (int j = 0; j < 100; j++) {
                records[j] = record(i + j, i + j, "usual", "x");
            }
            append(0, CompressionType.NONE, records);
        }

        // When
        Result result = search(true, new Filter("rare", ""), 5);

        // Then
        assertEquals(List.of("found"), values(result));
        assertEquals(Map.of(), result.next());
        long backwards = logs.fetchedBytes;
        search(false, new Filter("rare", ""), 5);
        long everything = logs.fetchedBytes - backwards;
        assertTrue(backwards < 2 * everything, backwards + " of " + everything);
    }

    @Test
    void shouldShowTransactionMarkersOnlyAmongAllRecords() {
        logs.append(
                TOPIC,
                0,
                MemoryRecords.withEndTransactionMarker(
                        0, 5, 77, (short) 0, new EndTransactionMarker(ControlRecordType.ABORT, 1)));
        assertEquals(List.of(), search(true, ALL, 5).messages());
        Message marker = search(true, Filter.everything(), 5).messages().get(0);
        assertTrue(marker.note().contains("77 aborted"), marker.note());
        assertEquals(List.of(), search(true, new Filter("", "77"), 5).messages());
    }

    @Test
    void shouldNotDecompressHugeMessages() {
        append(
                0,
                CompressionType.ZSTD,
                record(0, 1, "k", "before"),
                new Record(1, 2, null, ByteBuffer.allocate(20 << 20), new Header[0]));
        append(0, CompressionType.NONE, record(2, 3, "k", "after"));
        List<Message> messages = search(false, ALL, 5).messages();
        assertEquals(3, messages.size());
        assertTrue(messages.get(1).note().startsWith("The messages from here to offset 1 cannot be shown"));
    }

    @Test
    void shouldShowThatABatchIsDamaged() {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, List.of(record(0, 1, "k", "v")));
        batch.buffer().put(batch.sizeInBytes() - 1, (byte) 99);
        logs.append(TOPIC, 0, batch);
        append(0, CompressionType.NONE, record(1, 2, "k", "w"));
        List<Message> messages = search(false, ALL, 5).messages();
        assertTrue(messages.get(0).note().contains("corrupt"), messages.get(0).note());
        assertEquals("w", new String(messages.get(1).value().bytes(), UTF_8));
    }

    @Test
    void shouldKeepTheBeginningOfLongFieldsOnly() {
        append(0, CompressionType.NONE, record(0, 1, "k", "v".repeat(1_000)));
        Message.Field value = search(true, ALL, 5).messages().get(0).value();
        assertEquals(100, value.bytes().length);
        assertEquals(1_000, value.size());
    }

    @Test
    void shouldStopWhenItsTimeIsOver() {
        // Given
        for (int i = 0; i < 1_000; i++) {
            append(0, CompressionType.NONE, record(i, i, "k", "v"));
        }
        pauseNs = TimeUnit.MILLISECONDS.toNanos(50);

        // When
        Result result = search(false, new Filter("none", ""), 5);

        // Then
        long position = result.next().get(0);
        assertTrue(position > 0 && position < 1_000, "stopped at " + position);
        assertTrue(search(false, ALL, 500).problems().toString().contains("The page was cut"));
    }

    @Test
    void shouldNameThePartitionsWithoutALeader() {
        cluster.topic(TOPIC, List.of(3), List.of(1));
        logs.append(TOPIC, 1, MemoryRecords.withRecords(Compression.NONE, List.of(record(0, 1, "k", "v"))));
        Result result = search.search(new Query(TOPIC, Map.of(0, 0L, 1, 0L), false, ALL, 5, 100));
        assertFalse(result.problems().isEmpty());
        assertEquals(List.of("v"), values(result));
    }
}
