package io.barnabas.storage.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.storage.space.FileDescriptors.Usage;
import io.barnabas.storage.space.FileDescriptors.Use;
import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;

class FileDescriptorsTest {
    /** Null if there is no descriptor left to count with. */
    private Usage usage = new Usage(100, 1000);

    private int counts;
    private final FileDescriptors descriptors = new FileDescriptors(() -> {
        counts++;
        if (usage == null) {
            throw new FileSystemException("limits", null, "Too many open files");
        }
        return usage;
    });

    private int takeAll(Use use) {
        int taken = 0;
        while (taken < 10_000 && descriptors.tryTake(use)) {
            taken++;
        }
        return taken;
    }

    @Test
    void shouldRefuseLogsThenClientsThenBrokersWithoutCountingAgain() {
        descriptors.count();

        assertEquals(700, takeAll(Use.LOG));
        assertEquals(100, takeAll(Use.CLIENT_CONNECTION));
        assertEquals(50, takeAll(Use.BROKER_CONNECTION));
        descriptors.release();
        assertEquals(1, takeAll(Use.BROKER_CONNECTION));
        assertEquals(1, counts);
    }

    @Test
    void shouldKeepNoLargerReserveThanAtTheRecommendedLimit() {
        usage = new Usage(979_999, 1_000_000);
        descriptors.count();

        assertEquals(1, takeAll(Use.LOG));
    }

    @Test
    void shouldRetryLogsOnlyWhenThereIsRoomForSeveral() {
        usage = new Usage(799, 1000);
        descriptors.count();
        assertFalse(descriptors.hasRoomForLogs());

        usage = new Usage(799, 2000);
        descriptors.count();
        assertTrue(descriptors.hasRoomForLogs());
    }

    /** Outside Linux, each count finds no open descriptor, so older connections are released without being counted. */
    @Test
    void shouldRefuseNothingWithoutAKnownLimitAfterConnectionsHaveClosed() {
        usage = new Usage(0, Long.MAX_VALUE);
        descriptors.count();

        descriptors.release();
        descriptors.release();

        assertEquals(Long.MAX_VALUE, descriptors.free());
        assertTrue(descriptors.tryTake(Use.CLIENT_CONNECTION));
    }

    @Test
    void shouldRefuseEverythingIfCountingFindsNoDescriptor() {
        descriptors.count();

        usage = null;
        descriptors.count();

        assertFalse(descriptors.tryTake(Use.BROKER_CONNECTION));
    }
}
