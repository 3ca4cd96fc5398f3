package io.barnabas.tools.topicbackup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.tools.CapturedResult;
import io.barnabas.tools.Problem;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store has two runs. Both have the topic orders, and the first also has the topic old. */
class TopicBackupCommandTest {
    @TempDir
    Path folder;

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private Backups backups;

    @BeforeEach
    void saveTwoRuns() throws Exception {
        FakeLog log = new FakeLog();
        backups = new Backups(folder);
        backups.cut = new Run.Cut(null, Set.of());
        backups.run(1_000, Map.of("orders", List.of(log.write(10, 20)), "old", List.of(new FakeLog())));
        backups.run(9_000, log.write(30));
    }

    /** Returns standard output. */
    private String run(int exitCode, String options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<String> args = new ArrayList<>(List.of("--from", folder.toString()));
        args.addAll(List.of(options.split(" ")));
        args.replaceAll(arg -> arg.equals("PLAN") ? folder.resolve("plan").toString() : arg);
        var command =
                new TopicBackupCommand(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false);
        assertEquals(exitCode, command.run(args.toArray(String[]::new)), () -> err.toString(UTF_8));
        return out.toString(UTF_8).strip();
    }

    @Test
    void shouldListAndCheckAsJsonAlone() {
        assertEquals(
                """
                {"clusterId":"cluster","runs":[{"run":"1-0000abcd","startedMs":1000,"endedMs":1000,"topicCount":2,\
                "records":2,"addedBytes":0,"hasCut":true,"notSaved":[]},{"run":"2-0000abcd","startedMs":9000,\
                "endedMs":9000,"topicCount":1,"records":3,"addedBytes":0,"hasCut":true,"notSaved":[]}],\
                "onlyInOtherRuns":[{"topic":"old","run":"1-0000abcd"}],"topics":[{"topic":"orders",\
                "run":"2-0000abcd","partitionCount":1,"records":3,"sizeBytes":0,"accidents":[]}]}""",
                run(0, "--list --json"));
        assertEquals(
                """
                {"ok":false,"maxAgeMs":3600000,"topics":[{"topic":"orders","completeMs":9000,"tooOld":true}]}""",
                run(1, "--check --max-age 1h --json"));
        assertEquals("", err.toString(UTF_8));
    }

    @Test
    void shouldPrintDamagedOffsetsAsJson() throws Exception {
        Files.delete(folder.resolve(backups.last.get("orders").chunks().get(1).key()));

        assertEquals(
                """
                {"intact":false,"runs":["1-0000abcd","2-0000abcd"],"objectCount":2,"notVerified":[],\
                "notRestorable":[],"damagedCopies":[],"losses":[{"topic":"orders","partition":0,"firstOffset":2,\
                "lastOffset":2,"runs":["2-0000abcd"],"message":"OBJECT cannot be used: it is missing."}]}""",
                run(1, "--verify --json").replaceFirst("[^\"]*\\.zst", "OBJECT"));
        assertEquals("", run(1, "--plan-cluster --plan PLAN --brokers 1 --json"));
        assertEquals(
                """
                {"topics":[{"topic":"orders","run":"2-0000abcd","laterRecords":false,"restoredAs":"orders",\
                "partitionCount":1,"replicationFactor":1,"records":2,"sizeBytes":81}],"losses":[{"topic":"orders",\
                "partition":0,"firstOffset":2,"lastOffset":2}],"executed":false,"clusterId":null,\
                "brokers":[{"brokerId":1,"logCount":51,"sizeBytes":81}],"erased":[],"unencrypted":[],\
                "inconsistency":null}""",
                run(0, "--plan-cluster --plan PLAN --brokers 1 --skip-damaged --json")
                        .replaceFirst("\"notes\":\\[.*?\"],", ""));
    }

    @Test
    void shouldPrintThePlanAndTheResultOfPruningAsJson() {
        String plan = run(0, "--prune --keep 0s --json");
        assertEquals(
                """
                {"keptRunCount":2,"oldRuns":[],"abandonedRuns":[],"partlyKeptRuns":[{"run":"1-0000abcd",\
                "topics":["old"]}],"losesLastCut":false,"unfinishedRuns":[],"objectCount":0,"sizeBytes":0,\
                "versionsKept":null,"executed":false}""",
                plan);
        assertTrue(err.toString(UTF_8).contains("Nothing was changed."));

        assertEquals(
                """
                {"keptRunCount":1,"oldRuns":[{"run":"1-0000abcd","startedMs":1000,"endedMs":1000,"topicCount":2,\
                "records":2,"addedBytes":0,"hasCut":true}],"abandonedRuns":[],"partlyKeptRuns":[],\
                "losesLastCut":false,"unfinishedRuns":[],"objectCount":3,"versionsKept":false,"executed":true}""",
                run(0, "--prune --keep 0s --topic old --execute --json").replaceFirst("\"sizeBytes\":[1-9]\\d*,", ""));
    }

    @Test
    void shouldPrintWhatARunHasSavedAndLeftOutAsJson() {
        CapturedResult captured = new CapturedResult(err);
        BackupReport report = new BackupReport(captured.result);
        report.skipped.put("typo", Run.NONEXISTENT);
        report.transactions.put(new TopicPartition("orders", 0), OpenTransaction.HOLDING_BACK);
        report.warnings.add(Problem.of("old", "It was deleted."));

        report.print(backups.runs.get(1), "backup", List.of(backups.last.get("orders")), 1);

        assertEquals(
                """
                {"run":"2-0000abcd","startedMs":9000,"endedMs":9000,"topicCount":1,"records":3,"addedBytes":0,\
                "hasCut":true,"groupCount":0,"addedRecords":1,"resumedRuns":[],"topics":[{"topic":"orders",\
                "partitionCount":1,"records":3,"sizeBytes":152,"complete":false,"frozen":false,\
                "fullCopyReason":null}],"notSaved":[{"topic":"typo","partition":null,\
                "message":"It does not exist."}],"heldBack":[{"topic":"orders","partition":0}],"groupsNotSaved":[],\
                "warnings":[{"topic":"old","partition":null,"message":"It was deleted."}]}""",
                captured.json());
    }

    @Test
    void shouldSuggestAPatternOnlyWhereOneIsAllowed() {
        run(1, "--bootstrap-server 127.0.0.1:1 --restore --topic orders --as bad*name");
        assertTrue(err.toString(UTF_8).startsWith("bad*name is not the name of a topic. A name has"));
        assertFalse(err.toString(UTF_8).contains("--include"));

        run(1, "--list --topic orders.*");
        assertTrue(err.toString(UTF_8).contains("--include takes a regular expression"));
    }
}
