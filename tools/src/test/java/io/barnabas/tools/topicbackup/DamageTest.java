package io.barnabas.tools.topicbackup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tools.CapturedResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DamageTest {
    @TempDir
    Path folder;

    private final FakeLog log = new FakeLog();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private Backups backups;

    @BeforeEach
    void openStore() throws IOException {
        backups = new Backups(folder);
    }

    /** Saves the offsets 0 to 5 in three objects, with the timestamps 10 to 60. Returns the middle one. */
    private Chunk save(String topic) throws Exception {
        for (long run = 1; run <= 3; run++) {
            backups.run(run * 20 + 5, Map.of(topic, List.of(log.write(run * 20 - 10, run * 20))));
        }
        return backups.last.get(topic).chunks().get(1);
    }

    private void flipBit(Chunk chunk) throws IOException {
        byte[] bytes = Files.readAllBytes(folder.resolve(chunk.key()));
        bytes[bytes.length / 2] ^= 1;
        Files.write(folder.resolve(chunk.key()), bytes);
    }

    private void expect(int code, String options, String... texts) {
        printed.reset();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        List<String> args = new ArrayList<>(List.of("--from", folder.toString()));
        args.addAll(List.of(options.split(" ")));
        args.replaceAll(arg -> arg.equals("PLAN") ? folder.resolve("plan").toString() : arg);
        assertEquals(
                code,
                new TopicBackupCommand(out, out, false).run(args.toArray(String[]::new)),
                () -> printed.toString(UTF_8));
        for (String text : texts) {
            assertTrue(printed.toString(UTF_8).contains(text), () -> printed.toString(UTF_8));
        }
    }

    private static String plan(String options) {
        return "--plan-cluster --plan PLAN --brokers 1 --execute " + options;
    }

    private List<String> planned() throws Exception {
        return backups.values(ClusterPlan.read(folder.resolve("plan"))
                .topics()
                .get(0)
                .partitions()
                .get(0));
    }

    @Test
    void shouldRestoreAllButTheRecordsOfADamagedObject() throws Exception {
        flipBit(save("orders"));

        expect(0, plan("--skip-damaged"), "LOST: orders-0, offsets 2 to 3, with 2 records");

        assertEquals(List.of("0@0", "1@0", "4@0", "5@0"), planned());
    }

    @Test
    void shouldRestoreNothingAfterATimeThatIsInADamagedObject() throws Exception {
        flipBit(save("orders"));
        String until = "--until 1970-01-01T00:00:00.035Z";

        expect(1, plan(until), "add --skip-damaged.");
        expect(0, plan(until + " --skip-damaged"), "offsets 2 to 3");

        assertEquals(List.of("0@0", "1@0"), planned());
    }

    @ParameterizedTest
    @CsvSource({"_schemas, delete, ids of the lost schemas", "people, compact, Deleted keys"})
    void shouldNeedItsOwnConsentWhereALossChangesOtherRecords(String topic, String policy, String risk)
            throws Exception {
        Files.delete(folder.resolve(save(topic).key()));
        backups.store.finish(
                backups.runs.get(2), List.of(backups.last.get(topic).with("cleanup.policy", policy)));

        expect(1, plan("--skip-damaged"), risk, "add --skip-damaged-in " + topic);
        expect(0, plan("--skip-damaged-in " + topic), risk);

        assertEquals(4, planned().size());
    }

    @ParameterizedTest
    @CsvSource({
        "runs/3-0000abcd, false",
        "data/3-0000abcd/index, false",
        "data/3-0000abcd/index, true",
        "data/3-0000abcd/spare-index, false"
    })
    void shouldLoseNoRecordWithOneCopyOfASummaryOrAnIndex(String name, boolean isMissing) throws Exception {
        save("orders");
        expect(0, "--prune --keep 0s --execute");
        Path object = Files.writeString(folder.resolve(name + ".json.gz"), "garbage");
        if (isMissing) {
            Files.delete(object);
        }

        expect(1, "--verify", "cost no records", name);
        expect(0, "--prune --keep 0s --execute", "and 0 objects");
        expect(0, plan("--topic orders"));

        assertEquals(6, planned().size());
        assertEquals(Set.of(), copiedAgain());
    }

    @Test
    void shouldSayThatOnlyOlderRunsAreDamaged() throws Exception {
        flipBit(save("orders"));
        expect(1, "--verify", "The next --backup saves these records again");
        backups.last.clear();
        backups.run(100, log);

        expect(1, "--verify", "The newest copy of each topic is intact.");
    }

    @Test
    void shouldNotTakeAnObjectThatCannotBeReadNowForDamaged() throws Exception {
        Path object = folder.resolve(save("orders").key());
        Files.delete(object);
        Files.createDirectory(object);

        expect(1, plan("--skip-damaged"));
        expect(1, "--verify");

        assertFalse(printed.toString(UTF_8).contains("DAMAGED") || Files.exists(folder.resolve("plan")));
    }

    /** Returns the topics that a backup would copy from their start. */
    private Set<String> copiedAgain() throws IOException {
        BackupReport report = new BackupReport(CapturedResult.ignored());
        new BackupBases(new TopicBackupOptions(), new Backups(folder).store, report).begin("cluster", Set.of("orders"));
        return report.fullCopies.keySet();
    }

    @Test
    void shouldTellBackupsAndRestoresOfVerifiedDamageUntilItIsRepaired() throws Exception {
        Chunk chunk = save("orders");
        flipBit(chunk);
        assertEquals(Set.of(), copiedAgain());

        expect(1, "--verify", "orders-0, offsets 2 to 3, in the runs 2-0000abcd, 3-0000abcd: ");
        expect(0, "--prune --keep 0s --execute");

        assertEquals(Set.of("orders"), copiedAgain());
        expect(1, plan("--topic orders"), "add --skip-damaged.");
        expect(1, "--check --max-age 99999d", "orders: none");
        flipBit(chunk);
        assertEquals(Set.of(), copiedAgain());
        expect(0, "--check --max-age 99999d");
    }

    @Test
    void shouldVerifyAlthoughItCannotWriteANote() throws Exception {
        Chunk chunk = save("orders");
        flipBit(chunk);
        Files.createDirectories(folder.resolve(chunk.noteKey() + ".tmp/in-the-way"));

        expect(1, "--verify", "orders-0, offsets 2 to 3", "run that with --full");
    }
}
