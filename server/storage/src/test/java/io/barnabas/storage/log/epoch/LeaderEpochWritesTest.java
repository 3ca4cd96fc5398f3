package io.barnabas.storage.log.epoch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The writes and flushes of the checkpoint file, which has the epochs 1 and 2 from the offsets 10 and 20 on. */
class LeaderEpochWritesTest {
    private final Checkpoint file = new Checkpoint();
    private LeaderEpochFileCache cache;

    @BeforeEach
    void open() throws IOException {
        cache = new LeaderEpochFileCache(new TopicPartition("t", 0), file);
    }

    @Test
    void shouldNotTouchTheFileWithoutAChange() throws IOException {
        cache.onLoaded(10, 21);
        cache.assign(2, 20);
        cache.truncateFromStart(10);
        cache.truncateFromEnd(21);
        cache.flush();

        assertEquals(List.of(), file.calls);
    }

    @ParameterizedTest
    @CsvSource({"11, 21, 2, write 2", "10, 20, 1, write 1"})
    void shouldWriteWhatALoadHasCutOffWithTheNextAppend(long start, long end, int epoch, String write)
            throws IOException {
        cache.onLoaded(start, end);
        assertEquals(List.of(), file.calls);

        cache.assign(epoch, end);
        cache.assign(epoch, end + 1);

        assertEquals(List.of(write), file.calls);
    }

    @Test
    void shouldFlushEachChangeOnce() throws IOException {
        cache.assign(3, 30);
        cache.flush();
        cache.flush();
        cache.clearAndFlush();

        assertEquals(List.of("write 3", "flush", "write 0", "flush"), file.calls);
    }

    @Test
    void shouldReportAFailedWriteAndRepeatAFailedFlush() throws IOException {
        file.isBroken = true;
        assertThrows(IOException.class, () -> cache.assign(3, 30));
        assertThrows(IOException.class, cache::flush);
        file.isBroken = false;

        cache.flush();

        assertEquals(List.of("flush"), file.calls);
    }

    @Test
    void shouldNotRelyOnAFlushThatIsStillRunning() throws IOException {
        cache.assign(3, 30);
        file.duringFlush = () -> {
            file.duringFlush = () -> {};
            cache.flush();
            file.calls.add("second returned");
        };

        cache.flush();

        assertEquals(List.of("write 3", "flush", "second returned", "flush"), file.calls);
    }

    @ParameterizedTest
    @CsvSource({"false, false, write 1", "true, false, write 1", "true, true, delete"})
    void shouldDeleteTheFileOnlyIfItCannotGetTheNewStart(boolean wasFull, boolean isFull, String call)
            throws IOException {
        file.isFull = wasFull;
        cache.truncateFromStart(25);
        file.isFull = isFull;

        cache.writeOrDelete();

        assertEquals(List.of(call), file.calls);
    }

    @Test
    void shouldFollowARenamedDirectory() {
        cache.updateParent(Path.of("moved"));

        assertEquals(List.of("moved"), file.calls);
    }

    @ParameterizedTest
    @CsvSource({"3, 20", "2, 15"})
    void shouldReplaceAnEntryWithTheSameOffsetOrEpoch(int epoch, long offset) throws IOException {
        cache.assign(epoch, offset);

        assertEquals(List.of(new EpochEntry(1, 10), new EpochEntry(epoch, offset)), cache.epochEntries());
    }

    @Test
    void shouldAcceptEpochZeroAtOffsetZeroButNothingNegative() throws IOException {
        assertThrows(IllegalArgumentException.class, () -> cache.assign(-1, 0));
        assertThrows(IllegalArgumentException.class, () -> cache.assign(0, -1));

        cache.assign(0, 0);

        assertEquals(new EpochEndOffset(0, 5), cache.endOffsetFor(0, 5));
    }

    private static final class Checkpoint implements LeaderEpochCheckpoint {
        final List<String> calls = new ArrayList<>();
        boolean isBroken;
        boolean isFull;
        PlatformFiles.Change duringFlush = () -> {};

        @Override
        public List<Line> read() {
            return List.of(new Line(1, 10), new Line(2, 20));
        }

        @Override
        public void write(List<Line> entries) throws IOException {
            if (isFull) {
                throw new IOException("No space left on device");
            }
            call("write " + entries.size());
        }

        @Override
        public void flush() throws IOException {
            duringFlush.run();
            call("flush");
        }

        @Override
        public void delete() {
            calls.add("delete");
        }

        @Override
        public void updateParent(Path partitionDirectory) {
            calls.add(partitionDirectory.toString());
        }

        private void call(String name) throws IOException {
            if (isBroken) {
                throw new IOException("Input/output error");
            }
            calls.add(name);
        }
    }
}
