package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.Records;
import io.barnabas.feature.share.rules.delivery.PendingDeadLetter;
import io.barnabas.feature.share.rules.state.DeliveryState;
import io.barnabas.feature.share.rules.state.StateBatch;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.network.SocketServerTest;
import io.barnabas.storage.encryption.FakeMasterKey;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.RemoteTier;
import io.barnabas.storage.log.TierStart;
import io.barnabas.storage.log.TieredLog;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The records that a share group gives up. */
class DeadLetterDeliveryTest extends ShareDeliveryFixture {
    private void useDeadLetters(String topic, boolean copy, Map<String, String> ofTopic) {
        Map<String, String> settings = new HashMap<>(ofTopic);
        settings.put(DeadLetterConfigs.GROUP_ENABLE, "true");
        broker.cluster.create(topic, 1);
        broker.cluster.alter(ConfigEntity.topic(topic), stored -> settings).join();
        broker.cluster
                .alter(
                        ConfigEntity.group("g"),
                        stored -> Map.of(
                                DeadLetterConfigs.TOPIC_NAME,
                                topic,
                                DeadLetterConfigs.COPY_RECORD,
                                "" + copy,
                                "share.delivery.count.limit",
                                "2"))
                .join();
    }

    private void awaitStartOffset(long offset) {
        SocketServerTest.await(() -> store.summary(key).join().startOffset() == offset);
    }

    /** For each letter its key, the size of its value, and the values of its headers. */
    private List<String> deadLetters() throws IOException {
        List<String> letters = new ArrayList<>();
        Records read = broker.replicaManager
                .partition("dlq.t", 0)
                .log()
                .read(0, 1 << 20, FetchIsolation.LOG_END, true)
                .records();
        for (FileBatchCursor cursor = ((FileRecords) read).batches(0); cursor.next(); ) {
            cursor.load(1 << 20)
                    .forEach(record ->
                            letters.add((record.hasKey() ? StandardCharsets.UTF_8.decode(record.key()) : "-") + " "
                                    + (record.hasValue() ? record.value().remaining() : -1) + " "
                                    + Stream.of(record.headers())
                                            .map(header -> new String(header.value(), StandardCharsets.UTF_8))
                                            .collect(Collectors.joining(","))));
        }
        return letters;
    }

    @Test
    void shouldWriteADeadLetterForEveryRecordThatIsGivenUp() throws IOException {
        useDeadLetters("dlq.t", true, Map.of("max.message.bytes", "1000"));
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
        batch.append(1, null, new byte[1])
                .append(1, new byte[] {'k'}, new byte[7], new Header("colour", new byte[] {'r'}));
        produce(0, 2, 2000, batch);
        a.fetch(500);
        broker.replicaManager.deleteRecords(new TopicPartition("t", 0), 1, 0, loop, (offset, error) -> {});

        a.acknowledge(0, 3, REJECT, RELEASE, RELEASE, ACCEPT);
        assertEquals("1-2x2", a.fetch(500));
        a.acknowledge(1, 2, RELEASE, REJECT);

        awaitStartOffset(4);
        assertEquals(
                List.of(
                        "- -1 deleted,t,0,0,g,1,Offset rejected by client.",
                        "k 7 r,t,0,1,g,2,Offset delivery count exceeded the threshold.",
                        "- -1 too large,t,0,2,g,2,Offset rejected by client."),
                deadLetters());
    }

    @Test
    void shouldWaitForTheDownloadOfARecordThatIsOnlyInTheTier() throws IOException {
        useDeadLetters("dlq.t", true, Map.of());
        produce(1);
        UnifiedLog log = broker.logManager.getLog(new TopicPartition("t", 0)).orElseThrow();
        SlowTier tier = new SlowTier(log.read(0, 1000, FetchIsolation.HIGH_WATERMARK, true), new AtomicInteger(1));
        broker.logManager.useTier(tier);
        log.updateConfig(LogConfig.of(Map.of("remote.log.storage.system.enable", "true"))
                .withOverrides(
                        Map.of("remote.storage.enable", "true", "local.retention.bytes", "1", "segment.bytes", "100")));
        produce(1);
        log.tier().setCopiedEnd(1, log.truncations());
        log.deleteOldSegments();
        assertEquals(1, log.localStartOffset());
        assertEquals("0-0x1", a.fetch(1));

        a.acknowledge(0, 0, REJECT);
        awaitStartOffset(1);

        assertEquals(List.of("- 10 t,0,0,g,1,Offset rejected by client."), deadLetters());
    }

    /** Has one batch. Reads of a single byte, as for a dead letter, first find it pending. */
    private record SlowTier(FetchDataInfo batch, AtomicInteger pendingReads) implements RemoteTier {
        @Override
        public CompletableFuture<Optional<String>> findRemains(Uuid topicId) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean mayHaveSegments(Uuid topicId, int partition) {
            return true;
        }

        @Override
        public FetchDataInfo tryRead(
                TieredLog log, long offset, int maxBytes, FetchIsolation isolation, boolean minOne, int prepareBytes) {
            return maxBytes == 1 && pendingReads.getAndDecrement() > 0 ? FetchDataInfo.notReady(1, false) : batch;
        }

        @Override
        public CompletableFuture<TimestampAndOffset> search(TieredLog log, long timestamp, long endOffset) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<TimestampAndOffset> searchMax(TieredLog log, long minTimestamp, long endOffset) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<TierStart> findStart(TieredLog log, int leaderId, int leaderEpoch) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void shouldArchiveARecordOnlyAfterItsDeadLetterAlsoWithAnotherLeader() throws IOException {
        useDeadLetters("dlq.t", false, Map.of());
        brokerPermissions = "cluster_Describe";
        produce(1);
        a.fetch(500);

        assertEquals(Errors.NONE, a.acknowledge(0, 0, REJECT));
        SocketServerTest.await(() -> deadLetterWrites.get() >= 2);
        assertEquals(
                List.of(new StateBatch(0, 0, DeliveryState.ARCHIVING, (short) 1)),
                store.read(key, 0).join().batches());

        elect(0, 2);
        brokerPermissions = "cluster_ClusterAction";
        assertEquals("", a.fetch(500));
        awaitStartOffset(1);
        assertEquals(List.of("- -1 t,0,0,g,1,Offset rejected by client."), deadLetters());
    }

    @Test
    void shouldNotWriteADeadLetterBeforeTheRejectIsStored() throws InterruptedException {
        useDeadLetters("dlq.t", false, Map.of());
        produce(1);
        a.fetch(500);
        holdsWrites = true;

        FakeContext reject = a.startAcknowledge(0, 0, REJECT);
        HeldWrite write = nextWrite();
        assertWaits(reject);
        assertEquals(0, deadLetterWrites.get());
        write.outcome().complete(null);
        assertEquals(1, nextWrite().change().startOffset());
    }

    @Test
    void shouldSplitManyDeadLettersAndGiveThemKeysInACompactedTopic() throws IOException {
        useDeadLetters("dlq.t", true, Map.of("max.message.bytes", "1000", "cleanup.policy", "compact"));
        produce(20);
        a.fetch(500);

        a.acknowledge(0, 19, REJECT);
        awaitStartOffset(20);
        assertEquals(20, deadLetters().size());
        assertEquals(
                "t-0@19 10 t,0,19,g,1,Offset rejected by client.", deadLetters().get(19));
    }

    @Test
    void shouldNotSendItsOwnDeadLetterInACircle() throws IOException {
        useDeadLetters("dlq.t", true, Map.of());
        Header own = new Header("__dlq.errors.group", new byte[] {'g'});
        for (int offset = 0; offset < 2; offset++) {
            produce(0, 0, 0, new RecordBatchBuilder(Compression.NONE).append(1, null, new byte[1], own));
            a.fetch(500);
            a.acknowledge(offset, offset, REJECT);
            awaitStartOffset(offset + 1);
            // The first one was put back into an ordinary topic, and needs a new letter.
            assertEquals(1, deadLetters().size());
            broker.cluster
                    .alter(ConfigEntity.topic("t"), stored -> Map.of(DeadLetterConfigs.GROUP_ENABLE, "true"))
                    .join();
        }
    }

    @Test
    void shouldHoldTheDeadLettersOfAnEncryptedTopicUntilTheirTopicIsEncrypted() throws IOException {
        useDeadLetters("dlq.t", false, Map.of());
        broker.logManager.keys().use(new Keyring(new FakeMasterKey(), new Random(1), Time.SYSTEM));
        encrypt("t", Map.of());
        produce(1);
        a.fetch(500);

        a.acknowledge(0, 0, REJECT);
        CompletableFuture<Integer> attempt = deadLetterWriter.write(
                "g", broker.replicaManager.partition("t", 0), List.of(new PendingDeadLetter(0, 1, true)));

        String warning = assertThrows(CompletionException.class, attempt::join).getMessage();
        assertTrue(warning.contains("kafka-encryption.sh --enable --topic dlq.t"), warning);
        assertEquals(0, deadLetterWrites.get());
        encrypt("dlq.t", Map.of(DeadLetterConfigs.GROUP_ENABLE, "true"));
        awaitStartOffset(1);
        assertEquals(1, deadLetters().size());
    }

    /** The test's broker has no thread that gives logs their keys. */
    private void encrypt(String topic, Map<String, String> others) throws IOException {
        Map<String, String> settings = new HashMap<>(others);
        settings.put("barnabas.encryption", "true");
        broker.cluster.alter(ConfigEntity.topic(topic), stored -> settings).join();
        UnifiedLog log = broker.logManager.getLog(new TopicPartition(topic, 0)).orElseThrow();
        SocketServerTest.await(() -> log.config().encrypted());
        log.encryption().updateKey();
    }
}
