package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

/** The assertions that a log's state changes only under its lock. All other tests rely on them. */
class LogLockTest extends FiveSegments {
    @Test
    void shouldRefuseChangesWithoutTheLock() {
        assertThrows(AssertionError.class, () -> log.local.roll(5));
        assertThrows(AssertionError.class, () -> log.local.gaps().add(log.directory(), 1));
        assertThrows(AssertionError.class, () -> log.offsets.moveLogStartOffset(1));
        assertThrows(AssertionError.class, () -> log.leaderEpochCache().assign(5, 5));
        assertThrows(AssertionError.class, () -> log.producers.manager().truncateFullyAndStartAt(5));
    }
}
