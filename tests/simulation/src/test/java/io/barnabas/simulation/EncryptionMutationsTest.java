package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimLoad;
import io.barnabas.simulation.disk.SimMasterKey;
import io.barnabas.simulation.invariant.EncryptionRules;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.encryption.MasterKey;
import io.barnabas.storage.encryption.SegmentKey;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fails each check of {@link EncryptionRules} on purpose. */
@Tag("slow")
class EncryptionMutationsTest {
    private static final TopicPartition SECRET = new TopicPartition("secret", 0);

    private interface Damage {
        void to(Path segment) throws IOException;
    }

    private static void expect(String invariant, String finding, Hooks hooks) {
        Mutations.expect(invariant, finding, hooks, Focus.ALL, Scenario.FIRST_PROTECTION_SEED + 1, 2);
    }

    /** Does damage after each append of a leader to a log that has a key. */
    private static Hooks afterAppend(Damage damage) {
        return Mutations.log("", log -> new BrokenLog(log) {
            @Override
            public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
                LogAppendInfo info = log.appendAsLeader(records, leaderEpoch, context);
                Path segment = log.real().logSegments().get(0).logFile();
                try {
                    if (Files.exists(segment.resolveSibling(TopicKeyFile.NAME))) {
                        damage.to(segment);
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                return info;
            }
        });
    }

    private static Path copyOf(Path segment) {
        return segment.resolveSibling(segment.getFileName() + ".cleaned");
    }

    @Test
    void shouldNoticeASegmentWithoutAHeader() {
        expect("NoPlaintext", "without a header", afterAppend(segment -> Files.write(copyOf(segment), new byte[100])));
    }

    @Test
    void shouldNoticeAReadableValueInAnyFile() {
        byte[] value = "producer-0".getBytes(StandardCharsets.US_ASCII);
        expect("NoPlaintext", "readable", afterAppend(segment -> Files.write(segment.resolveSibling("tmp"), value)));
    }

    @Test
    void shouldNoticeACopyThatKeepsTheHeader() {
        expect(
                "KeystreamsAreUsedOnce",
                "has the header of",
                afterAppend(segment -> Files.write(copyOf(segment), Files.readAllBytes(segment))));
    }

    @Test
    void shouldNoticeASegmentThatIsRewrittenUnderItsKey() {
        expect(
                "KeystreamsAreUsedOnce",
                "again under one key",
                afterAppend(segment -> Files.write(segment, Files.readAllBytes(segment))));
    }

    /** A keyring whose random numbers are the same everywhere. */
    private static Keyring keyring() {
        return new Keyring(new SimMasterKey(), new Random(0), Time.SYSTEM);
    }

    private static void createSegment(Path file, TopicKey key) throws IOException {
        if (!Files.exists(file)) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                SegmentKey.create(channel, key);
            }
        }
    }

    @Test
    void shouldNoticeSegmentsWithTheSameKey() {
        expect("KeystreamsAreUsedOnce", "a key that was used before", afterAppend(segment -> {
            TopicKeyFile stored = TopicKeyFile.read(segment.getParent()).orElseThrow();
            createSegment(copyOf(segment), keyring().open("any", stored));
        }));
    }

    @Test
    void shouldNoticeADirectoryThatLosesItsMark() {
        expect("EncryptedMeansMarked", "", afterAppend(segment -> {
            Path logDirectory = segment.getParent().getParent();
            // The change forces a file, and the append runs on an event loop.
            ThreadRules.runBlocking(
                    () -> assertDoesNotThrow(() -> new BrokerMetadataCheckpoint(logDirectory).mark(false)));
        }));
    }

    @Test
    void shouldNoticeASegmentWhoseTopicKeyIsNotStored() {
        expect("SegmentsKeepTheirKeys", "", afterAppend(segment -> {
            Path swap = segment.resolveSibling(segment.getFileName() + ".swap");
            createSegment(swap, keyring().forNewLog("any"));
        }));
    }

    @Test
    void shouldNoticeBrokersThatIgnoreARotation() {
        expect("Liveness", "has the key file", new Hooks() {
            @Override
            public MasterKey masterKey(MasterKey key) {
                return new SimMasterKey();
            }
        });
    }

    @Test
    void shouldNoticeSegmentsAndMarksThatOutlastTheEncryption() {
        // Given an encrypted topic with records
        SimulatedCluster cluster = new SimulatedCluster(1, 3, Map.of("log.segment.bytes", "1000000"), Hooks.NONE);
        EncryptionRules rules = new EncryptionRules(cluster.histories(), cluster.queue(), topic -> false);
        SimMasterKey masterKey = new SimMasterKey();
        for (SimBroker each : cluster.brokers()) {
            each.setMasterKey(masterKey);
            each.setEncrypted(SECRET.topic(), true);
            each.start();
        }
        List<Integer> ids = List.of(0, 1, 2);
        new SimAdmin(cluster.network(), 10, ids).create(SECRET.topic(), List.of(ids));
        new SimLoad(cluster.network(), 11, ids, SECRET, SimLoad.Kind.PRODUCE, 1).start();
        assertTrue(cluster.runUntil(() -> cluster.histories().committedEnd(SECRET) > 0, 60_000));
        SimBroker broker = cluster.brokers().get(0);
        assertEquals(List.of(), rules.unsettled(broker, topic -> true, masterKey.newest()));

        // When the setting is off, and the broker only deletes the key
        Path keyFile = broker.logs().log(SECRET).real().directory().resolve(TopicKeyFile.NAME);
        String unrewritten =
                rules.unsettled(broker, topic -> false, masterKey.newest()).toString();
        broker.disk().volumes().forEach(volume -> volume.erase(keyFile.toString()));
        String marked =
                rules.unsettled(broker, topic -> false, masterKey.newest()).toString();

        // Then
        assertTrue(unrewritten.contains("is not rewritten"), unrewritten);
        assertTrue(marked.contains("has a mark, but no key"), marked);
    }
}
