package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestorePointTest {
    @TempDir
    Path folder;

    private final FakeLog log = new FakeLog();
    private Backups backups;

    @BeforeEach
    void openStore() throws IOException {
        backups = new Backups(folder);
    }

    private RestorePoint point(long untilMs, String... topics) throws Exception {
        return new RestorePoint(backups.store, backups.runs, new Selection(Set.of(topics), null, null), null, untilMs);
    }

    private List<SavedPartition> orders(long untilMs) throws Exception {
        return point(untilMs, "orders").topics().get(0).partitions();
    }

    @Test
    void shouldTakeTheEarlierRunWholeAndLaterRecordsUpToTheFirstLaterTimestamp() throws Exception {
        backups.groups = Map.of("readers", new SavedPartition.Commit(1, ""));
        backups.run(100, log.write(999, 10));
        backups.groups = Map.of("readers", new SavedPartition.Commit(6, ""));
        backups.run(200, log.write(110));
        backups.run(300, log.write(150, 151, 20));

        SavedPartition cut = orders(150).get(0);

        assertEquals(List.of("0@0", "1@0", "2@0", "3@0"), backups.values(cut));
        assertEquals(4, cut.end());
        assertEquals(1, cut.groups().get("readers").offset());
        assertTrue(point(150).notes().toString().contains("TIMESTAMPS AFTER --until ARE RESTORED"));
    }

    @Test
    void shouldNotTakeARunWholeWhoseClockWasBehind() throws Exception {
        backups.groups = Map.of("readers", new SavedPartition.Commit(1, ""));
        backups.run(1, log.write(110));
        backups.groups = Map.of("readers", new SavedPartition.Commit(4, ""));
        backups.run(2, log.write(140, 160, 170));
        backups.run(3, log);

        SavedPartition cut = orders(150).get(0);

        assertEquals(List.of("0@0", "1@0"), backups.values(cut));
        assertEquals(1, cut.groups().get("readers").offset());
        assertTrue(point(150).notes().toString().contains("count as later runs: 2-0000abcd, 3-0000abcd"));
    }

    @Test
    void shouldFindATopicThatTheNextRunHasNotSelectedAndNameOneThatNoLaterRunHas() throws Exception {
        backups.run(100, Map.of("orders", List.of(log.write(10)), "rare", List.of(log)));
        backups.unselected = Map.of("rare", false);
        backups.run(200, log);
        backups.run(300, Map.of("orders", List.of(log), "young", List.of(new FakeLog().write(120))));

        RestorePoint point = point(150);

        assertEquals(List.of("orders", "rare", "young"), RestorePoint.names(point.topics(), any -> true));
        assertTrue(
                point.notes().toString().contains("no later run has all their records: rare."),
                point.notes()::toString);
    }

    @Test
    void shouldNotBlameTheClockOfARunForOneProducer() throws Exception {
        backups.run(100, log.write(10, 999), new FakeLog().write(10), new FakeLog().write(10));

        assertEquals(2, orders(150).get(0).records());
    }

    @Test
    void shouldCutTheFirstRunIfNoneEndedBeforeTheTime() throws Exception {
        backups.run(100, log.write(10, 20, 30));

        assertEquals(List.of("0@0", "1@0"), backups.values(orders(20).get(0)));
        assertThrows(TerseException.class, () -> orders(5));
        assertTrue(point(101).notes().get(0).contains("run --backup first"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAddNoRecordsOfAnotherHistory(boolean haveRunsOverlapped) throws Exception {
        backups.run(50, log.write(10));
        SavedTopic common = backups.last.get("orders");
        backups.run(100, log.write(20));
        if (haveRunsOverlapped) {
            backups.last.put("orders", common);
        }
        backups.run(200, log.truncate(1).elect().write(110).write(120));

        assertEquals(List.of("0@0", "1@0"), backups.values(orders(150).get(0)));
        assertTrue(point(150).notes().toString().contains("does not continue orders-0"));
    }

    @Test
    void shouldAddPartitionsOnlyIfOneHasARecordBeforeTheCut() throws Exception {
        backups.run(100, log.write(10));
        backups.run(200, log, new FakeLog().write(150), new FakeLog());

        assertEquals(List.of(1, 3), List.of(orders(149).size(), orders(150).size()));
    }

    @Test
    void shouldNeverCutTheSchemas() throws Exception {
        FakeLog schemas = new FakeLog();
        backups.run(100, Map.of("orders", List.of(log.write(10)), "_schemas", List.of(schemas.write(10))));
        backups.run(200, Map.of("orders", List.of(log.write(110, 190)), "_schemas", List.of(schemas.write(180))));

        assertEquals(
                List.of(2L, 2L),
                point(150).topics().stream().map(SavedTopic::records).toList());
    }

    @Test
    void shouldRestoreADeletedTopicOnlyByName() throws Exception {
        backups.run(100, log.write(10));
        backups.run(200, Map.of("other", List.of(new FakeLog())));

        RestorePoint all = point(RestorePoint.NO_CUT);

        assertEquals(List.of("other"), RestorePoint.names(all.topics(), any -> true));
        assertTrue(all.notes().toString().contains("only if --topic names them: orders"));
        assertEquals(1, orders(RestorePoint.NO_CUT).get(0).records());
    }

    @Test
    void shouldCountAnOlderCopyAsEncryptedIfTheNewestRunHasSkippedTheTopicForThat() throws Exception {
        backups.run(100, log.write(10));
        backups.run(200, Map.of()).skipped().put("orders", Run.ENCRYPTED);

        RestorePoint point = point(RestorePoint.NO_CUT);

        assertEquals("true", point.topics().get(0).overrides(1).get("barnabas.encryption"));
        assertTrue(point.notes().get(0).contains("could not save orders"), point.notes()::toString);
    }

    @Test
    void shouldRestoreATopicThatTheNewestRunHasNotSelectedAndKnowOfItsEncryption() throws Exception {
        backups.run(100, log.write(10));
        backups.unselected = Map.of("orders", true);
        backups.run(200, Map.of("other", List.of(new FakeLog())));

        RestorePoint all = point(RestorePoint.NO_CUT);

        assertEquals(List.of("orders", "other"), RestorePoint.names(all.topics(), any -> true));
        assertEquals(List.of("orders"), RestorePoint.names(all.topics(), SavedTopic::wasEncrypted));
        assertTrue(all.notes().get(0).contains("has not selected these topics"), all.notes()::toString);
        var ofRun = new RestorePoint(
                backups.store,
                backups.runs,
                new Selection(Set.of(), null, null),
                backups.runs.get(1),
                RestorePoint.NO_CUT);
        assertTrue(ofRun.notes().toString().contains("so they are not restored: orders."));
    }

    @Test
    void shouldPointToAnOlderRunWithMuchMoreData() throws Exception {
        backups.run(100, log.write(10, 10, 10));
        log.start = 2;
        backups.run(200, log);

        assertTrue(point(RestorePoint.NO_CUT).notes().get(0).contains("--run 1-0000abcd restores it"));
    }

    @Test
    void shouldKnowWhichCopiesAreOlderThanAnErasure() throws Exception {
        backups.run(100, log.write(10));
        backups.erasures = Map.of("orders", 170L);
        backups.run(200, log);

        assertEquals(List.of("orders"), point(150).erased(Map.of()));
        assertEquals(List.of(), point(250).erased(Map.of("orders", 170L)));
        assertEquals(List.of("orders"), point(250).erased(Map.of("orders", 171L)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldContinueAnOlderRunIfTheLastOneLacksTheSameTopic(boolean wasCreatedAgain) throws Exception {
        backups.run(100, log.write(10));
        backups.run(120, Map.of("other", List.of(new FakeLog())));
        if (wasCreatedAgain) {
            SavedTopic old = backups.last.get("orders");
            backups.last.put(
                    "orders",
                    new SavedTopic("orders", new Uuid(9, 9).toString(), 3, Map.of(), Set.of(), old.partitions()));
        }
        log.write(130).write(160).start = 1;
        backups.run(200, log);

        assertEquals(
                wasCreatedAgain ? List.of("1@0") : List.of("0@0", "1@0"),
                backups.values(orders(150).get(0)));
    }
}
