package io.barnabas.feature.encryption;

import static io.barnabas.storage.log.RewrittenLogs.TP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.ManualTime;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.coordination.EncryptionRules.KeySample;
import io.barnabas.coordination.TopicAdminConfig;
import io.barnabas.coordination.broker.StoreClusterCoordination;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.log.RewrittenLogs;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.cleaner.LogRewrites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The master key changes only by a rotation, and the broker proves that it can unwrap what it has stored. */
class MasterKeyInUseTest {
    private final ManualTime time = new ManualTime();
    private EncryptionRules zooKeeper = emptyZooKeeper();
    private ManualLoop thread;
    private Metrics metrics;
    private RewrittenLogs logs;
    private EncryptionReconciler encryption;

    @BeforeEach
    void write(@TempDir Path root) throws IOException {
        logs = new RewrittenLogs(root);
        logs.encrypt(true);
        start();
        logs.append(3, "a");
        passFiveMinutes();
    }

    @AfterEach
    void close() {
        logs.close();
    }

    private void start() throws IOException {
        logs.prepare();
        thread = new ManualLoop();
        metrics = new Metrics();
        LogRewrites rewrites = new LogRewrites(logs.manager, logs.rewriter, thread, time);
        encryption = new EncryptionReconciler(logs.ring, rewrites, metrics);
        encryption.load(zooKeeper).join();
        logs.load();
        rewrites.start();
        encryption.start();
    }

    private static EncryptionRules emptyZooKeeper() {
        CoordinationEnvironment environment = new CoordinationEnvironment(
                Time.SYSTEM,
                bound -> 0,
                Uuid::randomUuid,
                null,
                new NoRegistrationMemory(),
                name -> new ManualLoop(),
                new Metrics());
        return new StoreClusterCoordination(
                        new InMemoryMetadataServer(Runnable::run, () -> 0).connect(),
                        environment,
                        new TopicAdminConfig(1, (short) 1, true, (topic, configs) -> {}))
                .encryptionRules();
    }

    private void rotateToANewKey() {
        logs.master.rotate();
        encryption.rotate();
        work();
    }

    private void assertOnlyKeyInUse(String masterKey) throws IOException {
        work();
        assertCheck(false);
        assertEquals(masterKey, status().masterKey());
        assertEquals(masterKey, create("new").encryption().masterKey());
        assertEquals(
                masterKey,
                TopicKeyFile.read(keyFile().getParent()).orElseThrow().masterKey());
        assertEquals(masterKey, keyInZooKeeper());
        assertEquals(3, logs.log().logEndOffset());
    }

    private String keyInZooKeeper() {
        return zooKeeper.masterKey().join().orElseThrow().inUse().masterKey();
    }

    private void restart() throws IOException {
        logs.close();
        start();
    }

    private void passFiveMinutes() {
        time.pass(5, TimeUnit.MINUTES);
        work();
    }

    private void work() {
        thread.periodic.forEach(Runnable::run);
        while (thread.waiting() > 0) {
            thread.runAll();
        }
    }

    private DescribeEncryptionResponseData status() {
        return encryption.describe(topic -> true);
    }

    private void assertCheck(boolean fails) {
        assertEquals(fails, status().masterKeyProblem() != null, status()::toString);
        Gauge gauge = (Gauge) metrics.get(MetricName.of("kafka.server", "Encryption", "KeyCheckFailed"));
        assertEquals(fails ? 1 : 0, ((Number) gauge.value()).intValue());
    }

    private UnifiedLog create(String topic) {
        return logs.manager.getOrCreateLog(new TopicPartition(topic, 0), Optional.empty(), true);
    }

    private Path keyFile() {
        return logs.root.resolve(TP.toString()).resolve(TopicKeyFile.NAME);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTakeANewerKeyIntoUseOnlyAtARotation(boolean restarts) throws IOException {
        // When
        logs.master.rotate();
        if (restarts) {
            restart();
        }
        passFiveMinutes();

        // Then
        assertEquals("test:1", logs.log().encryption().masterKey());
        assertEquals("test:1", create("new").encryption().masterKey());
        assertCheck(false);

        // When
        assertNull(encryption.rotate().oldKeyProblem());
        assertTrue(status().rotating());
        work();

        // Then
        assertFalse(status().rotating());
        assertFalse(logs.isOnDisk("test:1"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStoreNothingUnderAWrongFile(boolean restarts) throws IOException {
        // When
        byte[] right = logs.master.versions.remove("test:1");
        logs.master.rotate();
        if (restarts) {
            restart();
        }
        assertThrows(ApiException.class, () -> create("new"));
        passFiveMinutes();

        // Then
        assertCheck(true);
        assertFalse(logs.isOnDisk("test:2"));

        // When the right file is back
        logs.master.versions.put("test:1", right);
        time.pass(5, TimeUnit.SECONDS);
        work();

        // Then
        assertCheck(false);
        assertEquals(3, logs.log().logEndOffset());
        assertEquals("test:1", create("new").encryption().masterKey());
    }

    @Test
    void shouldSaveTheKeysInMemoryWhenTheMasterKeyWasMadeAgain() throws IOException {
        // Given a log that is being moved, and one whose topic is deleted but has a stray directory
        UnifiedLog copy = logs.manager.createFutureLog(logs.log(), logs.log().logDir());
        UnifiedLog gone = logs.append(create("gone"), "b");
        gone.assignTopicId(new Uuid(1, 2));
        gone.doubtTail();
        gone.setAsideFrom(0);
        logs.manager.asyncDelete(gone.topicPartition());
        logs.manager.keys().forget("gone");

        // When
        logs.master.makeAgain();
        passFiveMinutes();

        // Then
        assertCheck(true);
        assertThrows(ApiException.class, () -> create("new"));

        // When
        assertNotNull(encryption.rotate().oldKeyProblem());
        work();

        // Then
        assertCheck(false);
        assertFalse(status().rotating());
        assertNotNull(TopicKey.read(copy.directory(), logs.master));
        assertNotNull(TopicKey.read(logs.manager.strays().all().get(0).path(), logs.master));
        restart();
        assertEquals(3, logs.log().logEndOffset());
    }

    @Test
    void shouldSaveTheKeyOfALogThatIsNoLongerEncryptedButCannotBeDecryptedYet() throws IOException {
        // Given that the broker does not know the topic
        logs.encrypt(false);

        // When
        logs.master.makeAgain();
        encryption.rotate();
        work();

        // Then
        assertNotNull(TopicKey.read(logs.log().directory(), logs.master));
    }

    @Test
    void shouldUseNoKeyThatCannotBeUnwrapped() throws IOException {
        // Given
        String before = Files.readString(keyFile());
        logs.master.rotate();

        // When
        logs.master.unwraps = false;
        assertThrows(KeyUnavailableException.class, encryption::rotate);
        assertThrows(ApiException.class, () -> create("new"));
        logs.master.unwraps = true;
        encryption.rotate();
        logs.master.unwraps = false;
        work();

        // Then
        assertCheck(true);
        assertTrue(status().rotating());
        assertEquals(before, Files.readString(keyFile()));
    }

    @Test
    void shouldProveTheKeysThatAnInterruptedRotationHasLeftOut() throws IOException {
        // Given
        UnifiedLog first = create("first");
        UnifiedLog second = create("second");
        logs.master.rotate();
        encryption.rotate();
        first.encryption().updateKey();
        second.encryption().updateKey();
        restart();
        work();
        assertEquals("test:2", status().masterKey());
        assertCheck(false);

        // When
        logs.master.versions.remove("test:1");
        passFiveMinutes();

        // Then
        assertCheck(true);
        encryption.rotate();
        work();
        assertCheck(false);
    }

    /** An interrupted rotation has left one log with the first key, and the second key is in use. */
    @ParameterizedTest
    @ValueSource(strings = {"test:1", "test:2"})
    void shouldNoticeALostKeyWhenAsked(String lost) throws IOException {
        // Given
        UnifiedLog first = create("first");
        UnifiedLog second = create("second");
        logs.master.rotate();
        encryption.rotate();
        first.encryption().updateKey();
        second.encryption().updateKey();
        restart();
        work();
        assertFalse(encryption.keyCheckFailsNow());

        // When
        logs.master.versions.remove(lost);

        // Then the status shows the cause too, without a wait for the periodic check
        assertTrue(encryption.keyCheckFailsNow());
        work();
        assertCheck(true);
    }

    private void restoreFromBeforeARotation() throws IOException {
        String backup = Files.readString(keyFile());
        rotateToANewKey();
        logs.close();
        Files.writeString(keyFile(), backup);
    }

    @Test
    void shouldNotTakeARetiredKeyIntoUseForRestoredLogs() throws IOException {
        restoreFromBeforeARotation();

        start();

        assertOnlyKeyInUse("test:2");
    }

    @Test
    void shouldNotFallBackToARetiredKeyIfTheKeyFileIsRestoredToo() throws IOException {
        // Given
        restoreFromBeforeARotation();
        byte[] present = logs.master.versions.remove("test:2");

        // When
        start();
        work();

        // Then
        assertCheck(true);
        assertThrows(ApiException.class, () -> create("new"));
        assertEquals(3, logs.log().logEndOffset());
        logs.master.versions.put("test:2", present);
        passFiveMinutes();
        assertOnlyKeyInUse("test:2");
    }

    @Test
    void shouldKeepTheKeyOfLogsThatAreNewerThanZooKeeper() throws IOException {
        // Given
        EncryptionRules backup = zooKeeper;
        zooKeeper = emptyZooKeeper();
        restart();
        rotateToANewKey();

        // When
        zooKeeper = backup;
        restart();

        // Then
        assertOnlyKeyInUse("test:2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLoseNothingToACrashInARotationThatZooKeeperHasNotSeen(boolean reachedMostLogs) throws IOException {
        // Given
        UnifiedLog first = logs.append(create("first"), "b");
        UnifiedLog second = create("second");
        String backup = Files.readString(keyFile());
        logs.master.rotate();
        encryption.rotate();
        first.encryption().updateKey();
        if (reachedMostLogs) {
            second.encryption().updateKey();
        }

        // When the operator repeats it, and restores a log later
        restart();
        work();
        assertCheck(false);
        encryption.rotate();
        work();
        logs.close();
        Files.writeString(keyFile(), backup);
        start();

        // Then
        assertOnlyKeyInUse("test:2");
        assertEquals(1, create("first").logEndOffset());
    }

    @Test
    void shouldReturnToARetiredKeyByARotation() throws IOException {
        // Given
        rotateToANewKey();

        // When
        logs.master.removeNewest();
        encryption.rotate();
        work();

        // Then
        assertOnlyKeyInUse("test:1");
    }

    @Test
    void shouldNotUndoTheRotationOfAnotherBrokerThatHasTheNewKeyFirst() {
        // Given
        zooKeeper
                .recordMasterKey(new KeySample("test:2", "00"), true, Set.of("test:1"))
                .join();

        // When
        encryption.rotate();
        work();

        // Then
        assertEquals("test:2", keyInZooKeeper());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0\ntest:1\n00\n"})
    void shouldWriteADamagedKeyFileAgain(String content) throws IOException {
        String before = Files.readString(keyFile());
        Files.writeString(keyFile(), content);

        passFiveMinutes();

        assertEquals(before, Files.readString(keyFile()));
    }
}
