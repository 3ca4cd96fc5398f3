package io.barnabas.tools.topicbackup;

import static io.barnabas.common.record.ControlRecordType.COMMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.record.RecordBatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreCutTest {
    private static final Run.Cut FOUND = new Run.Cut(null, Set.of());
    private static final String UNTIL = "--until=" + Instant.ofEpochMilli(150);

    @TempDir
    Path folder;

    private final FakeLog input = new FakeLog();
    private final FakeLog output = new FakeLog();
    private Backups backups;
    private Path plan;

    @BeforeEach
    void openStore() throws IOException {
        backups = new Backups(folder);
        plan = folder.resolve("plan");
    }

    private void run(long endedMs, Run.Cut cut, long committed, String outputName) throws Exception {
        backups.cut = cut;
        backups.groups = Map.of("app", new SavedPartition.Commit(committed, ""));
        backups.run(endedMs, Map.of("input", List.of(input), outputName, List.of(output)));
    }

    private String plan(int exitCode, List<String> options, String... texts) throws IOException {
        Files.deleteIfExists(plan);
        List<String> all = new ArrayList<>(
                List.of("--from", "" + folder, "--plan-cluster", "--brokers", "1", "--plan", "" + plan, "--execute"));
        all.addAll(options);
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        int code = new TopicBackupCommand(out, out, false).run(all.toArray(String[]::new));
        String said = bytes.toString(UTF_8);
        assertEquals(exitCode, code, said);
        for (String text : texts) {
            assertTrue(said.contains(text), () -> text + " is not in: " + said);
        }
        return said;
    }

    private SavedPartition planned(String name) throws IOException {
        return ClusterPlan.read(plan).topics().stream()
                .filter(topic -> topic.name().equals(name))
                .findFirst()
                .orElseThrow()
                .partitions()
                .get(0);
    }

    private List<String> values(String topic) throws IOException {
        List<RecordBatch> batches = new ArrayList<>();
        backups.store.readUpToCut(planned(topic), batches::add);
        return FakeLog.values(batches);
    }

    private long committed() throws IOException {
        return planned("input").groups().get("app").offset();
    }

    @Test
    void shouldStopAtTheCutAndCountWhatItLeavesOut() throws Exception {
        // Given a transaction that was open at the cut, with a plain record behind its first one
        output.transaction(COMMIT, 1).transaction(COMMIT, 1, 1).write(1).transaction(COMMIT, 1);
        backups.partitionCuts = Map.of("output", new SavedPartition.Cut(6, Map.of(FakeLog.PRODUCER, 2L)));
        input.write(1, 1);
        run(100, FOUND, 1, "output");

        // When, then
        plan(0, List.of(), "LEAVES OUT 3 saved records of output", "--ignore-cut");
        assertEquals(List.of("0@0", "5@0"), values("output"));
        assertEquals(
                List.of(6L, 2L),
                List.of(planned("output").end(), planned("output").records()));
        assertNull(ClusterPlan.read(plan).inconsistency());

        // When, then
        plan(0, List.of("--ignore-cut"), "DOES NOT STOP AT A CUT");
        assertEquals(5, values("output").size());
    }

    @Test
    void shouldNeedConsentWithoutACutAndNameTheOlderRunThatHasOne() throws Exception {
        // Given
        input.write(1);
        output.transaction(COMMIT, 1);
        run(100, FOUND, 1, "output");
        input.write(1);
        output.transaction(COMMIT, 1, 1);
        run(200, new Run.Cut("it was busy", Set.of()), 2, "output");

        // When, then
        plan(
                1,
                List.of("--run", "2"),
                "because it was busy",
                "a transaction in output.",
                "twice: app.",
                "--execute --run 2 --allow-inconsistent",
                "would lose about 3 newer records",
                "--execute --run 1-0000abcd");
        assertFalse(Files.exists(plan));
        plan(0, List.of("--topic", "input"));
        plan(0, List.of("--allow-inconsistent"));
        assertEquals(2, committed());
        assertTrue(ClusterPlan.read(plan).inconsistency().contains("it was busy"));
    }

    @Test
    void shouldMoveGroupsBackWhoseResultsWereHeldBack() throws Exception {
        input.write(1, 1, 1);
        run(100, new Run.Cut("it was held back", Set.of("output")), 1, "output");
        plan(0, List.of("--allow-inconsistent"), "GO BACK to the start");
        assertEquals(0, committed());

        run(200, FOUND, 2, "output");
        run(300, new Run.Cut("it was held back", Set.of("output")), 3, "output");
        plan(1, List.of());
        plan(0, List.of("--allow-inconsistent"), "GO BACK to their offsets in run 2-");
        assertEquals(2, committed());
    }

    @Test
    void shouldNotTakeOffsetsFromANewerRunThanATransactionalTopic() throws Exception {
        output.transaction(COMMIT, 1);
        input.write(1, 1);
        run(100, FOUND, 1, "output");
        backups.groups = Map.of("app", new SavedPartition.Commit(2, ""));
        backups.unselected = Map.of("output", false);
        backups.run(200, Map.of("input", List.of(input)));

        plan(1, List.of(), "come from different runs", "--run 1-0000abcd");
        plan(0, List.of("--allow-inconsistent"));
        assertEquals(1, committed());
    }

    @Test
    void shouldNameTheTransactionalTopicsThatAreNotRestored() throws Exception {
        backups.cut = FOUND;
        backups.run(100, Map.of("debits", List.of(output.transaction(COMMIT, 1)), "credits", List.of(output)));

        plan(0, List.of("--topic", "debits"), "comes back only in part: credits.");
    }

    @Test
    void shouldAddNoLaterTransactionsUntilATime() throws Exception {
        input.write(10);
        output.transaction(COMMIT, 10);
        run(100, FOUND, 1, "output");
        input.write(110, 160);
        output.transaction(COMMIT, 110).transaction(COMMIT, 160);
        run(200, FOUND, 3, "output");

        plan(0, List.of(UNTIL), "LEAVES OUT about");

        assertEquals(List.of("0@0"), values("output"));
        assertEquals(List.of("0@0", "1@0"), values("input"));
        assertEquals(1, committed());
    }

    @Test
    void shouldKeepTheStateOfStreamsAtTheTimeOfItsOffsetsEvenWithoutTransactions() throws Exception {
        input.write(10);
        output.write(10);
        run(100, FOUND, 1, "app-changelog");
        input.write(110);
        output.write(110);
        run(200, FOUND, 2, "app-changelog");

        plan(0, List.of(UNTIL), "LEAVES OUT about 1 saved record of app-changelog");

        assertEquals(List.of("0@0"), values("app-changelog"));
        assertEquals(List.of("0@0", "1@0"), values("input"));
        assertEquals(1, committed());
    }

    @Test
    void shouldNeedConsentForTransactionsThatAnOlderReleaseHasSaved() throws Exception {
        output.transaction(COMMIT, 1);
        run(100, null, 0, "output");

        plan(1, List.of(), "an older release has made it", "CAN ALSO SKIP", "No older run has a cut");
    }
}
