package io.barnabas.tools.topicbackup;

import static io.barnabas.common.record.ControlRecordType.COMMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CutCheckTest {
    private static final Map<String, SavedPartition.Commit> AT_TWO = Map.of("app", new SavedPartition.Commit(2, ""));

    @TempDir
    Path folder;

    private final FakeLog log = new FakeLog();
    private Backups backups;

    @BeforeEach
    void openStore() throws IOException {
        backups = new Backups(folder);
    }

    private CutCheck.Outcome check(String topic, SavedPartition saved, long end, Map<Long, Long> open)
            throws InterruptedException {
        TopicPartition name = new TopicPartition(topic, 0);
        FakeTransactions cluster = new FakeTransactions(new Random(1));
        cluster.logs.put(name, log);
        var moment = new CutSearch.Moment(Map.of(name, end), Map.of(name, open), Map.of(name, AT_TWO));
        Map<String, String> settings = Map.of("cleanup.policy", topic.endsWith("-changelog") ? "compact" : "delete");
        return new CutCheck(cluster, new CutSearch.Result(Map.of(name, 0L), moment, moment, null))
                .apply(List.of(Backups.topic(topic, settings, List.of(saved))));
    }

    @Test
    void shouldRecordTheCutAndItsOffsetsAndKeepAllRecords() throws Exception {
        SavedPartition saved = backups.copy(log.transaction(COMMIT, 1).transaction(COMMIT, 1), null);

        CutCheck.Outcome outcome = check("orders", saved, 3, Map.of(FakeLog.PRODUCER, 2L));

        assertEquals(
                saved.withGroups(AT_TWO).withCut(new SavedPartition.Cut(3, Map.of(FakeLog.PRODUCER, 2L))),
                outcome.topics().get(0).partitions().get(0));
        assertNull(outcome.cut().obstacle());
    }

    @Test
    void shouldGiveTheCutUpOnlyIfAnOpenTransactionHidesOtherRecords() throws Exception {
        SavedPartition saved = backups.copy(log.write(1), null);
        Map<Long, Long> open = Map.of(FakeLog.PRODUCER, 1L);

        log.transaction(COMMIT, 1).truncate(2);
        assertNull(check("orders", saved, 2, open).cut().obstacle());

        log.write(1);
        Run.Cut cut = check("orders", saved, 3, open).cut();
        assertTrue(cut.obstacle().contains("from records of orders"), cut.obstacle());
        assertEquals(Set.of("orders"), cut.heldBack());
    }

    @ParameterizedTest
    @CsvSource({"2, true", "3, false"})
    void shouldGiveTheCutUpIfStreamsHasPurgedRecordsThatWereUnprocessedAtIt(long start, boolean hasCut)
            throws Exception {
        log.write(1).write(1).write(1).write(1).start = start;

        Run.Cut cut =
                check("app-repartition", backups.copy(log, null), 4, Map.of()).cut();

        assertEquals(hasCut, cut.obstacle() == null);
        assertEquals(hasCut, cut.heldBack().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"0, true", "2, false"})
    void shouldGiveTheCutUpIfCompactionHasPassedIt(long removed, boolean hasCut) throws Exception {
        log.transaction(COMMIT, 1).transaction(COMMIT, 1).transaction(COMMIT, 1).compactAway(removed);

        Run.Cut cut =
                check("app-changelog", backups.copy(log, null), 2, Map.of()).cut();

        assertEquals(hasCut, cut.obstacle() == null);
    }

    @ParameterizedTest
    @CsvSource({"orders, true", "app-repartition, false"})
    void shouldNotTakeTheEmptyingOfARepartitionTopicForAnAccident(String name, boolean isAccident) throws Exception {
        backups.topic = name;
        SavedPartition before = backups.copy(log.write(1).write(1), null);
        log.write(1).start = 3;

        SavedPartition after = backups.copy(log, before);

        Optional<String> accident = Accidents.between(
                Backups.topic(name, Map.of(), List.of(before)),
                Backups.topic(name, Map.of(), List.of(after)),
                2,
                backups.store);
        assertEquals(List.of(isAccident, isAccident), List.of(accident.isPresent(), !backups.warnings.isEmpty()));
    }
}
