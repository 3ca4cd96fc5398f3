package io.barnabas.storage.log.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.barnabas.common.Time;
import io.barnabas.common.files.Inode;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransactionIndexTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Test
    void shouldNotPutTheWholeIndexOnTheHeapForAFetch(@TempDir Path dir) throws IOException {
        // Given
        List<AbortedTxn> all = LongStream.range(0, 30_000)
                .mapToObj(i -> new AbortedTxn(7, 2 * i, 2 * i + 1, 2 * i + 2))
                .toList();
        ByteBuffer bytes = ByteBuffer.allocate(all.size() * AbortedTxn.SIZE);
        all.forEach(txn -> txn.writeTo(bytes));
        TransactionIndex index = new TransactionIndex(Files.write(dir.resolve("0.txnindex"), bytes.array()));
        assertEquals(all, index.allAbortedTxns());
        List<AbortedTxn> found = new ArrayList<>();

        // When
        long before = THREADS.getCurrentThreadAllocatedBytes();
        index.collectAbortedTxns(500, 520, found);
        long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;

        // Then
        assertEquals(all.subList(250, 260), found);
        assertTrue(allocated < bytes.capacity() / 4, "allocated: " + allocated);
    }

    @Test
    void shouldTakeAnAppendDuringAnFsyncAndForceItWithTheNextFlush() throws IOException {
        // Given
        SimVolume volume = new SimVolume(Time.SYSTEM);
        TransactionIndex index = new TransactionIndex(new SimFileSystem(volume).getPath("/0.txnindex"));
        index.append(new AbortedTxn(7, 0, 1, 2));
        List<Boolean> blocksAppends = new ArrayList<>();
        volume.setListener(new SimVolume.Listener() {
            @Override
            public void onForced(Inode file) throws IOException {
                blocksAppends.add(Thread.holdsLock(index));
                if (index.entries() == 1) {
                    index.append(new AbortedTxn(7, 2, 3, 4));
                }
            }
        });

        // When
        index.flush();
        index.flush();
        index.flush();

        // Then the third flush has nothing to force
        assertEquals(List.of(false, false), blocksAppends);
    }
}
