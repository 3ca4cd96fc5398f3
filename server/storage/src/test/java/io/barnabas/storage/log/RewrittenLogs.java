package io.barnabas.storage.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.encryption.FakeMasterKey;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.log.cleaner.SegmentRewriter;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A log manager with a master key and a rewriter, on one log directory. Every value has its key and the word MARK in it. */
public final class RewrittenLogs implements AutoCloseable {
    public static final TopicPartition TP = new TopicPartition("orders", 0);

    public final Path root;
    public final FakeMasterKey master = new FakeMasterKey();
    public final SegmentRewriter rewriter = new SegmentRewriter(Double.MAX_VALUE, Time.SYSTEM);
    final Map<String, String> settings =
            new HashMap<>(Map.of("segment.bytes", "1000", "index.interval.bytes", "100", "retention.ms", "-1"));
    public LogManager manager;
    public Keyring ring;

    public RewrittenLogs(Path root) {
        this.root = root;
    }

    public RewrittenLogs start() throws IOException {
        prepare();
        load();
        return this;
    }

    /** The first half of {@link #start}, which does not touch the disk. */
    public void prepare() {
        manager = new LogManager(
                LogManagers.settings(List.of(root)), LogConfig.of(Map.of()), new ManualLoop(), Time.SYSTEM);
        ring = new Keyring(master, new Random(), Time.SYSTEM);
        manager.keys().use(ring);
    }

    public void load() throws IOException {
        LogManagers.start(manager, topic -> settings);
    }

    /** Closes the files as they are. */
    RewrittenLogs kill() throws IOException {
        manager.allLogs().forEach(log -> log.lifecycle().closeHandlers());
        for (LogDir dir : manager.logDirs()) {
            dir.close();
        }
        return this;
    }

    public UnifiedLog log() {
        return manager.getOrCreateLog(TP, Optional.empty(), true);
    }

    public void encrypt(boolean on) {
        settings.put(LogConfigKeys.ENCRYPTION, Boolean.toString(on));
        if (manager != null) {
            manager.updateTopicConfig(TP.topic(), settings);
        }
    }

    /**
     * Gives the broker tiered storage, and the log a topic id.
     *
     * @param on the topic's setting
     * @param mayHaveSegments the state of the tier
     */
    public void tier(boolean on, boolean mayHaveSegments) {
        log().assignTopicId(new Uuid(7, 7));
        manager.useTier((RemoteTier) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {RemoteTier.class},
                (proxy, method, args) -> mayHaveSegments));
        manager.reconfigureDefaultLogConfig(LogConfig.of(Map.of(LogConfigKeys.REMOTE_STORAGE_SYSTEM_ENABLE, "true")));
        settings.put(LogConfigKeys.REMOTE_STORAGE_ENABLE, Boolean.toString(on));
        manager.updateTopicConfig(TP.topic(), settings);
    }

    void recode() throws IOException {
        while (rewriter.recode(log())) {
            // One segment each time.
        }
    }

    static RecordBatchBuilder batch(Compression compression, String... keys) {
        return with(new RecordBatchBuilder(compression), keys);
    }

    static RecordBatchBuilder with(RecordBatchBuilder builder, String... keys) {
        for (String key : keys) {
            builder.append(
                    1_000,
                    key == null ? null : key.getBytes(ISO_8859_1),
                    ("MARK " + key).repeat(5).getBytes(ISO_8859_1));
        }
        return builder;
    }

    void append(RecordBatchBuilder builder) {
        log().appendAsLeader(builder.build(), 0, AppendContext.CLIENT);
        log().updateHighWatermark(log().logEndOffset());
    }

    /** Appends one batch to another log, and returns that log. */
    public UnifiedLog append(UnifiedLog other, String key) {
        other.appendAsLeader(batch(Compression.NONE, key).build(), 0, AppendContext.CLIENT);
        other.updateHighWatermark(other.logEndOffset());
        return other;
    }

    /** Adds a version to the master key, and takes it into use. */
    public void rotate() {
        master.rotate();
        ring.rotate();
    }

    public void append(int batches, String... keys) {
        for (int i = 0; i < batches; i++) {
            append(batch(Compression.NONE, keys));
        }
    }

    /** The batches that a reader gets. */
    List<RecordBatch> batches(FetchIsolation isolation) throws IOException {
        List<RecordBatch> batches = new ArrayList<>();
        for (long next = log().logStartOffset(), before = -1; next > before; ) {
            before = next;
            for (RecordBatch batch : LogFixture.memory(log().read(next, 100_000, isolation, true))
                    .batches()) {
                batches.add(new RecordBatch(
                        ByteBuffer.allocate(batch.sizeInBytes())
                                .put(batch.buffer())
                                .flip(),
                        0));
                next = batch.nextOffset();
            }
        }
        return batches;
    }

    /** As OFFSET:KEY. */
    List<String> records() throws IOException {
        List<String> records = new ArrayList<>();
        for (RecordBatch batch : batches(FetchIsolation.LOG_END)) {
            for (Record record : batch) {
                records.add(record.offset() + ":"
                        + (batch.isControlBatch()
                                ? "marker"
                                : record.hasKey() ? ISO_8859_1.decode(record.key()) : null));
            }
        }
        return records;
    }

    /** The base offsets of the batches in stray directories. */
    public List<Long> strayOffsets() throws IOException {
        List<Long> offsets = new ArrayList<>();
        manager.copies().sweep(TP.topic(), stray -> {
            for (LogSegment segment : stray.logSegments()) {
                segment.records().toMemory().batches().forEach(batch -> offsets.add(batch.baseOffset()));
            }
        });
        return offsets;
    }

    /** The content of all files below a directory. */
    static Map<Path, String> files(Path directory) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            // Active indexes are sparse files of 10 MB.
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    files.put(file, new String(in.readNBytes(100_000), ISO_8859_1));
                }
            }
        }
        return files;
    }

    public boolean isOnDisk(String text) throws IOException {
        return files(root).values().stream().anyMatch(content -> content.contains(text));
    }

    @Override
    public void close() {
        manager.close();
    }
}
