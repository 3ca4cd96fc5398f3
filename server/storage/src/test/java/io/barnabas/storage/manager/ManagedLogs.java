package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.encryption.FakeMasterKey;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.DiskWatch;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.LogFixture;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.space.FileDescriptors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A log manager on log directories with short names. The unique ids in the names of directories count from 1 at each start. */
final class ManagedLogs implements AutoCloseable {
    static final TopicPartition TP = new TopicPartition("orders", 0);
    static final Uuid ID = new Uuid(1, 2);

    final Path root;
    final LogFixture fixture;
    final Map<String, String> settings = new HashMap<>(Map.of("segment.bytes", "1000", "segment.index.bytes", "120"));
    LoadHook hook = LoadHook.NONE;
    LogManager manager;

    /** The identity of the mount at the next start; null if it is unknown. */
    String mount;

    private final FakeMasterKey master = new FakeMasterKey();
    private long lastId;

    ManagedLogs(Path root) {
        this.root = root;
        this.fixture = new LogFixture(root);
    }

    /** Stops the running manager, and starts one on these directories. */
    ManagedLogs start(String... dirs) throws IOException {
        close();
        lastId = 0;
        manager = new LogManager(
                LogManagers.settings(Stream.of(dirs).map(root::resolve).toList()),
                LogConfig.of(Map.of()),
                fixture.scheduler,
                fixture.time,
                new LogEnvironment(
                        LogEnvironment.SYSTEM.pools(),
                        FileDescriptors.PROCESS,
                        () -> new Uuid(0, ++lastId),
                        file -> Optional.ofNullable(mount)));
        manager.keys().use(new Keyring(master, new Random(1), fixture.time));
        manager.loading().setHook(hook);
        LogManagers.start(manager, topic -> settings);
        return this;
    }

    /** Starts again, and leaves the logs waiting for their load. */
    void startPostponed(String... dirs) throws IOException {
        hook = new LoadHook() {
            @Override
            public void onLoaded(TopicPartition partition) {
                throw new KeyUnavailableException("The key is away.");
            }
        };
        start(dirs);
    }

    LogDir dir(String name) {
        return manager.logDir(root.resolve(name).toString()).orElseThrow();
    }

    UnifiedLog log() {
        return manager.getOrCreateLog(TP, Optional.of(ID), true);
    }

    /** Appends and commits one record for each leader epoch. Each record fills a segment. */
    UnifiedLog append(UnifiedLog log, int... epochs) {
        for (int epoch : epochs) {
            RecordBatchBuilder batch =
                    new RecordBatchBuilder(Compression.NONE).append(fixture.now, new byte[1], new byte[600]);
            log.appendAsLeader(batch.build(), epoch, AppendContext.CLIENT);
        }
        log.updateHighWatermark(log.logEndOffset());
        return log;
    }

    Path createDirectory(String path) throws IOException {
        return Files.createDirectories(root.resolve(path));
    }

    /** Takes the name that the next rename of the partition's directory would give it. */
    void blockRename(String dir, String mark) throws IOException {
        createDirectory(dir + "/orders-0." + "0".repeat(31) + (lastId + 1) + mark + "/obstacle");
    }

    /** Returns what the action finds while the directory's disk does not respond. */
    static <T> T whileStalled(LogDir dir, Supplier<T> action) {
        DiskWatch watch = dir.watch();
        List<Runnable> probes = new ArrayList<>();
        watch.begin();
        try {
            while (!watch.state().isStalled()) {
                watch.tick(Long.MAX_VALUE, probes::add, () -> {});
            }
            return action.get();
        } finally {
            watch.end();
            probes.forEach(Runnable::run);
            watch.tick(Long.MAX_VALUE, probes::add, () -> {});
        }
    }

    @Override
    public void close() {
        if (manager != null) {
            manager.close();
        }
    }
}
