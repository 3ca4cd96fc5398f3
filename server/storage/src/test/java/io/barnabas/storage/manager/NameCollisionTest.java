package io.barnabas.storage.manager;

import static io.barnabas.storage.manager.ManagedLogs.ID;
import static io.barnabas.storage.manager.ManagedLogs.TP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.barnabas.common.Await;
import io.barnabas.common.ManualTime;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.log.NameCollisionException;
import io.barnabas.storage.log.UnifiedLog;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Tests topics whose names differ only in case. */
class NameCollisionTest {
    private static final TopicPartition TYPO = new TopicPartition("Orders", 0);

    private final SimVolume volume = SimVolume.ignoringCase(new ManualTime());
    private ManagedLogs logs = new ManagedLogs(new SimFileSystem(volume).getPath("/logs"));

    @AfterEach
    void close() {
        logs.close();
    }

    private UnifiedLog typoIn(String dir) {
        logs.manager.preferLogDir(TYPO, logs.dir(dir));
        return logs.manager.getOrCreateLog(TYPO, Optional.of(new Uuid(3, 4)), true);
    }

    private String expectCollision(Executable action) {
        ApiException refusal = assertThrows(NameCollisionException.class, action);
        assertEquals(Errors.KAFKA_STORAGE_ERROR, refusal.error());
        logs.manager.logDirs().forEach(dir -> assertFalse(dir.isOffline()));
        return refusal.getMessage();
    }

    @Test
    void shouldKeepTheRecordsWhenAMistypedTopicIsCreatedAndDeleted() throws IOException {
        UnifiedLog orders = logs.append(logs.start("a").log(), 0, 0);

        String message = expectCollision(() -> typoIn("a"));
        logs.manager.asyncDelete(TYPO);
        logs.append(orders, 0);

        assertTrue(message.startsWith("Orders-0 collides with /logs/a/orders-0, because"), message);
        assertEquals(3, logs.start("a").log().logSegments().size());
    }

    @Test
    void shouldRefuseTheNameWithoutTopicIds() throws IOException {
        logs.start("a").manager.getOrCreateLog(TP, Optional.empty(), true);

        expectCollision(() -> logs.manager.getOrCreateLog(TYPO, Optional.empty(), true));
    }

    @Test
    void shouldKeepALogThatIsNotLoadedYet() throws IOException {
        logs.append(logs.start("a").log(), 0, 0);
        logs.startPostponed("a");

        expectCollision(() -> typoIn("a"));
        logs.manager.asyncDelete(TYPO);

        logs.hook = LoadHook.NONE;
        assertEquals(2, logs.start("a").log().logEndOffset());
    }

    @Test
    void shouldRefuseTheNameOfAFolderThatIsBeingCreated() throws IOException {
        logs.start("a");
        FutureTask<UnifiedLog> typo = new FutureTask<>(() -> typoIn("a"));
        Thread other = new Thread(typo);

        logs.dir("a").takeName("orders-0", () -> {
            other.start();
            Await.until(
                    "the other creation waits or ends",
                    () -> typo.isDone() || other.getState() == Thread.State.BLOCKED);
            logs.createDirectory("a/orders-0");
        });

        assertInstanceOf(
                NameCollisionException.class,
                assertThrows(ExecutionException.class, typo::get).getCause());
    }

    @Test
    void shouldRequestTheRefusedRoleOnceWhenTheOtherTopicIsDeleted() throws IOException {
        logs.append(logs.start("a").log(), 0);
        AtomicInteger requests = new AtomicInteger();
        logs.manager.setFreeSpaceListener(requests::incrementAndGet);
        expectCollision(() -> typoIn("a"));

        logs.manager.asyncDelete(TP);

        assertEquals(1, requests.get());
        assertEquals(0, typoIn("a").logEndOffset());
        logs.manager.asyncDelete(TYPO);
        assertEquals(1, requests.get());
    }

    @Test
    void shouldRefuseAMoveToTheDirectoryOfTheOtherTopic() throws IOException {
        logs.start("a", "b").log();
        UnifiedLog typo = typoIn("b");

        expectCollision(() -> logs.manager.createFutureLog(typo, logs.dir("a")));
    }

    @Test
    void shouldNotFinishAMoveIfTheOtherTopicHasTakenTheNameMeanwhile() throws IOException {
        UnifiedLog orders = logs.start("a", "b").log();
        UnifiedLog future = logs.manager.createFutureLog(orders, logs.dir("b"));
        UnifiedLog typo = typoIn("b");

        expectCollision(() -> logs.manager.replaceCurrentWithFutureLog(future, () -> fail("replaced")));
        logs.manager.abandonFutureLog(TP);

        assertEquals(1, logs.append(orders, 0).logEndOffset());
        assertEquals(2, logs.append(typo, 0, 0).logEndOffset());
    }

    @Test
    void shouldKeepTheCopyIfAStrayLogCannotGetItsNameBack() throws IOException {
        UnifiedLog orders = logs.append(logs.start("a", "b").log(), 0);
        new ReplacedLog(0, 1, 0).write(logs.manager.setAside(orders), ID);
        typoIn("a");
        KeptLog kept = logs.manager.strays().keptFor(logs.log()).orElseThrow();

        expectCollision(() -> logs.manager.strays().putBack(kept, () -> fail("removed the copy")));
    }

    @Test
    void shouldAllowBothNamesOnADiskThatDistinguishesThem() throws IOException {
        logs = new ManagedLogs(new SimFileSystem(new SimVolume(new ManualTime())).getPath("/logs"));
        logs.append(logs.start("a").log(), 0, 0);
        // A creation that failed has left this folder.
        logs.createDirectory("a/Orders-0");

        assertEquals(0, typoIn("a").logEndOffset());
        logs.manager.asyncDelete(TYPO);

        assertEquals(2, logs.start("a").log().logEndOffset());
    }
}
