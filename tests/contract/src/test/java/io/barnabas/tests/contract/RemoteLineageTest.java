package io.barnabas.tests.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.rules.Lineage;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import kafka.log.remote.RemoteLogManager;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.junit.jupiter.api.Test;

/** Plays random histories with unclean elections, and compares {@link Lineage} with the records themselves and with Apache Kafka's rule. */
class RemoteLineageTest {
    private final Random random = new Random(Long.getLong("seed", 1));

    /** @param records the epoch of each offset */
    private record Log(List<Integer> records, List<EpochEntry> epochs) {
        /** Returns the epochs that a log has whose start has moved to the offset. */
        List<EpochEntry> epochsIn(int start, int end) {
            List<EpochEntry> cut = new ArrayList<>(List.of(new EpochEntry(records.get(start), start)));
            epochs.stream()
                    .filter(entry -> entry.startOffset() > start && entry.startOffset() <= end)
                    .forEach(cut::add);
            return cut;
        }
    }

    /** Each leader continues any part of an earlier log. Some write no record. */
    private List<Log> history() {
        List<Log> logs = new ArrayList<>(List.of(new Log(List.of(0, 0, 0), List.of(new EpochEntry(0, 0)))));
        for (int epoch = 1; epoch < 10; epoch++) {
            Log base = logs.get(random.nextBoolean() ? logs.size() - 1 : random.nextInt(logs.size()));
            int end = random.nextBoolean()
                    ? base.records().size()
                    : 1 + random.nextInt(base.records().size());
            Log log = new Log(new ArrayList<>(base.records().subList(0, end)), base.epochsIn(0, end));
            log.epochs().add(new EpochEntry(epoch, end));
            for (int count = random.nextInt(5); count > 0; count--) {
                log.records().add(epoch);
            }
            logs.add(log);
        }
        return logs;
    }

    private static Object callApache(String name, List<Class<?>> types, Object... arguments) throws Exception {
        Method method = RemoteLogManager.class.getDeclaredMethod(name, types.toArray(Class<?>[]::new));
        method.setAccessible(true);
        return method.invoke(null, arguments);
    }

    private static Object apacheContains(Lineage lineage, RemoteSegment segment) throws Exception {
        NavigableMap<Integer, Long> epochs = new TreeMap<>();
        lineage.epochs().forEach(entry -> epochs.put(entry.epoch(), entry.startOffset()));
        return callApache(
                "isRemoteSegmentWithinLeaderEpochs",
                List.of(RemoteLogSegmentMetadata.class, long.class, NavigableMap.class),
                RemoteLogMetadataTest.theirs(segment),
                lineage.logEndOffset(),
                callApache("buildFilteredLeaderEpochMap", List.of(NavigableMap.class), epochs));
    }

    @Test
    void shouldAcceptExactlyTheSegmentsThatHaveTheLogsRecords() throws Exception {
        int[] outcomes = new int[2];
        for (int round = 0; round < 5_000; round++) {
            // Given
            List<Log> logs = history();
            Log source = logs.get(random.nextInt(logs.size()));
            int start = random.nextInt(source.records().size());
            int end = random.nextInt(start, source.records().size());
            RemoteSegment segment = new RemoteSegment(
                    new Uuid(1, 1),
                    new TopicPartition("t", 0),
                    new Uuid(2, 2),
                    start,
                    end,
                    0,
                    1,
                    0,
                    source.epochsIn(start, end),
                    1,
                    null,
                    RemoteSegment.State.COPY_STARTED,
                    false);
            Log log = logs.get(random.nextInt(logs.size()));
            int logEnd = log.records().size();
            int logStart = random.nextInt(Math.min(end + 1, logEnd));
            Lineage lineage = new Lineage(log.epochsIn(logStart, logEnd), logStart, logEnd);

            // When
            boolean contains = lineage.contains(segment);

            // Then
            String text = lineage + " and " + segment + " with " + segment.epochs();
            assertEquals(
                    end < logEnd
                            && log.records()
                                    .subList(0, end + 1)
                                    .equals(source.records().subList(0, end + 1)),
                    contains,
                    text);
            assertEquals(apacheContains(lineage, segment), contains, text);
            outcomes[contains ? 1 : 0]++;
        }
        assertTrue(outcomes[0] > 500 && outcomes[1] > 500);
    }
}
