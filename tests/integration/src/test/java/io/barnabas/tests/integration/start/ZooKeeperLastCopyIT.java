package io.barnabas.tests.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three ZooKeeper servers lose disks. */
@Tag("thorough")
class ZooKeeperLastCopyIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir
    Path work;

    private ZooKeeperEnsemble ensemble;

    @BeforeEach
    void configure() {
        ensemble = ZooKeeperEnsemble.stopped(work, 3, "syncLimit=25");
    }

    @AfterEach
    void stop() {
        ensemble.close();
    }

    @Test
    void shouldCopyTheDataOfASurvivorThatComesLate() throws Exception {
        // Given: a write without server 2 is certainly on server 1.
        startAndAwait(1, 2, 3);
        loseDisk(2);
        create("/kept");
        ensemble.kill(1);
        loseDisk(3);

        // When the empty servers meet, also after a restart
        startWithoutFirstServer();
        List.of(2, 3).forEach(ensemble::kill);
        startWithoutFirstServer();
        startAndAwait(1);

        // Then they get the data, and need the survivor no longer.
        ensemble.kill(1);
        ensemble.awaitServing();
        assertKept();
    }

    @Test
    void shouldNotHelpAnOutdatedServerToEraseTheLastCopyOfAWrite() throws Exception {
        // Given
        startAndAwait(1, 2, 3);
        ensemble.kill(2);
        create("/kept");
        ensemble.kill(1);
        loseDisk(3);

        // When
        startWithoutFirstServer();
        startAndAwait(1);

        // Then server 2 never had a majority. With one, it would erase the write only if the votes crossed in a rare
        // order.
        assertFalse(ensemble.process(2).said("LEADING - LEADER ELECTION TOOK"), ensemble::transcript);
        assertKept();
    }

    @Test
    void shouldFinishAnInterruptedInstallationAndReplaceOneDisk() throws Exception {
        // Given
        startWithoutFirstServer();
        assertFalse(ensemble.serves(3));
        assertTrue(ensemble.process(3).said("start a server without data in its place"), ensemble::transcript);
        ensemble.kill(3);
        startAndAwait(1, 3);
        create("/kept");

        // When
        loseDisk(3);
        startAndAwait(3);

        // Then
        assertKept();
    }

    @Test
    void shouldGoOnWithoutAServerIfTheProtectionIsOff() {
        ensemble = ZooKeeperEnsemble.stopped(work, 3, "barnabas.protectLastCopy=false");

        List.of(2, 3).forEach(ensemble::launch);

        Await.until("two serve", LIMIT, () -> ensemble.serves(2) && ensemble.serves(3), ensemble::transcript);
    }

    private void startAndAwait(int... ids) {
        IntStream.of(ids).forEach(ensemble::launch);
        Await.until("all serve", LIMIT, () -> IntStream.of(1, 2, 3).allMatch(ensemble::serves), ensemble::transcript);
    }

    private void startWithoutFirstServer() {
        List.of(2, 3).forEach(ensemble::launch);
        Await.until(
                "server 3 has the vote of server 2",
                LIMIT,
                () -> ensemble.process(3).said("or for the servers [1]") || ensemble.serves(3),
                ensemble::transcript);
    }

    private void loseDisk(int id) throws IOException {
        ensemble.kill(id);
        Files.move(ensemble.dataDir(id), work.resolve("lost-" + id));
    }

    private void create(String path) {
        ensemble.awaitServing();
        ensemble.shell("create", path);
    }

    private void assertKept() {
        List<String> lines = ensemble.shell("ls", "/");
        assertEquals("[kept, zookeeper]", lines.get(lines.size() - 1));
    }
}
