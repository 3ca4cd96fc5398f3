package com.example.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata.CustomMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteResourceNotFoundException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

/**
 * A remote store with a folder for each segment below {@code rsm.config.dir}. Each call first waits for {@code rsm.config.delay.ms}.
 *
 * <p>Tests control it with files in that directory. STEP is {@code copy}, {@code read}, {@code delete} or {@code close}.
 *
 * <ul>
 *   <li>{@code fail-STEP}: such calls fail. A copy fails when half of it is done.
 *   <li>{@code hang-STEP}: they wait at the same place until the file is gone, ignore interrupts, and create {@code hanging-BROKER}.
 *   <li>{@code slow-STEP}: they take a second longer.
 * </ul>
 */
public final class FolderStorageManager implements RemoteStorageManager {
    private static final String RECORDS = "RECORDS";

    private final CountDownLatch closed = new CountDownLatch(1);
    private Path root;
    private long delayMs;
    private int brokerId;
    private String password;

    @Override
    public void configure(Map<String, ?> settings) {
        throwIfForeignLoader();
        if (!(settings.get("dir") instanceof String dir)) {
            throw new ConfigException("dir is missing in " + settings);
        }
        root = Path.of(dir);
        delayMs = settings.get("delay.ms") instanceof String ms ? Long.parseLong(ms) : 0;
        brokerId = (Integer) settings.get("broker.id");
        password = (String) settings.get("password");
    }

    @Override
    public Optional<CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata segment, LogSegmentData data)
            throws RemoteStorageException {
        try {
            Path folder = Files.createDirectories(root.resolve(name(segment)));
            Files.copy(data.offsetIndex(), folder.resolve(IndexType.OFFSET.name()));
            Files.copy(data.timeIndex(), folder.resolve(IndexType.TIMESTAMP.name()));
            Files.copy(data.producerSnapshotIndex(), folder.resolve(IndexType.PRODUCER_SNAPSHOT.name()));
            if (data.transactionIndex().isPresent()) {
                Files.copy(data.transactionIndex().get(), folder.resolve(IndexType.TRANSACTION.name()));
            }
            byte[] epochs = new byte[data.leaderEpochIndex().remaining()];
            data.leaderEpochIndex().get(epochs);
            Files.write(folder.resolve(IndexType.LEADER_EPOCH.name()), epochs);
            obey("copy");
            if (Files.size(Files.copy(data.logSegment(), folder.resolve(RECORDS))) != segment.segmentSizeInBytes()) {
                throw new IOException("The file has another size than " + segment);
            }
            return Optional.of(new CustomMetadata(id(segment).getBytes(UTF_8)));
        } catch (IOException e) {
            throw new RemoteStorageException(e);
        }
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start) throws RemoteStorageException {
        return open(segment, RECORDS, start);
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start, int last)
            throws RemoteStorageException {
        // It streams like a real store. A buffer for each range would be most of the broker's garbage in a benchmark.
        return new FilterInputStream(open(segment, RECORDS, start)) {
            private long left = last + 1L - start;

            @Override
            public int read() throws IOException {
                return left-- > 0 ? in.read() : -1;
            }

            @Override
            public int read(byte[] target, int from, int length) throws IOException {
                int read = left <= 0 && length > 0 ? -1 : in.read(target, from, (int) Math.min(length, left));
                left -= Math.max(0, read);
                return read;
            }
        };
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        return open(segment, type.name(), 0);
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
        try {
            obey("delete");
            Path folder = root.resolve(name(segment));
            for (String file : Objects.requireNonNullElse(folder.toFile().list(), new String[0])) {
                Files.deleteIfExists(folder.resolve(file));
            }
            Files.deleteIfExists(folder);
        } catch (IOException e) {
            throw new RemoteStorageException(e);
        }
    }

    @Override
    public void close() throws IOException {
        obey("close");
        closed.countDown();
    }

    private InputStream open(RemoteLogSegmentMetadata segment, String file, int start) throws RemoteStorageException {
        try {
            obey("read");
            if (!segment.customMetadata()
                    .equals(Optional.of(new CustomMetadata(id(segment).getBytes(UTF_8))))) {
                throw new IOException("The custom metadata of the copy is lost: " + segment);
            }
            InputStream in = Files.newInputStream(root.resolve(name(segment)).resolve(file));
            in.skipNBytes(start);
            return in;
        } catch (NoSuchFileException e) {
            throw new RemoteResourceNotFoundException(e);
        } catch (IOException e) {
            throw new RemoteStorageException(e);
        }
    }

    private void obey(String step) throws IOException {
        throwIfForeignLoader();
        awaitClosed(delayMs + (Files.exists(root.resolve("slow-" + step)) ? 1_000 : 0));
        while (Files.exists(root.resolve("hang-" + step)) && !awaitClosed(50)) {
            Files.writeString(root.resolve("hanging-" + brokerId), step);
        }
        if (Files.exists(root.resolve("fail-" + step))) {
            throw new IOException("The store refuses the password " + password);
        }
    }

    private boolean awaitClosed(long ms) {
        try {
            return closed.await(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            // A read from a socket does not react to it either.
            return false;
        }
    }

    private void throwIfForeignLoader() {
        if (Thread.currentThread().getContextClassLoader() != getClass().getClassLoader()) {
            throw new IllegalStateException("The context class loader is not the plugin's");
        }
    }

    private static String id(RemoteLogSegmentMetadata segment) {
        return segment.remoteLogSegmentId().id().toString();
    }

    private static String name(RemoteLogSegmentMetadata segment) {
        return segment.topicIdPartition().topicPartition() + "." + segment.startOffset() + "." + id(segment);
    }
}
