package io.barnabas.feature.tier.reads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.ManualTime;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Timer;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.feature.tier.metadata.SegmentSource;
import io.barnabas.feature.tier.rules.MetadataReplay;
import io.barnabas.feature.tier.rules.PartitionSegments;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.feature.tier.store.TierMetrics;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogContext;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.LogLoader;
import io.barnabas.storage.log.LogTier;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.space.DiskSpace;
import io.barnabas.storage.space.Volume;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import io.barnabas.storage.tier.RemoteStore;
import io.barnabas.storage.tier.SegmentFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.function.Executable;

/** A real log with a store in memory, whose calls run when the test says so. The record at offset N has the time 1000 + N. */
final class RemoteReadFixture implements AutoCloseable, StoreCalls, SegmentSource, RemoteStore, Volume {
    private static final int CHUNK_BYTES = 1020;
    static final String RECORDS = "RECORDS";
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final Uuid TOPIC_ID = new Uuid(7, 7);

    final ManualTime time = new ManualTime();
    final ManualLoop thread = new ManualLoop();
    final Loop loop = new Loop(thread, time);
    final TierMetrics metrics = new TierMetrics(new Metrics());
    final List<RemoteSegment> segments = new ArrayList<>();

    /** The part of each read of the store. */
    final List<String> reads = new ArrayList<>();

    final Queue<Runnable> calls = new ArrayDeque<>();
    final List<CompletableFuture<?>> callResults = new ArrayList<>();
    final LogDir dir;
    final UnifiedLog log;
    final RemoteReader reader;
    MetadataReplay replay = new MetadataReplay();
    MetadataReplay caughtUp = replay;
    boolean isLoaded = true;

    /** Whether a copy says if its transaction index is empty. Those of Apache Kafka 3.9 do not. */
    boolean marksTxnIndexes;

    long usableBytes = 1L << 40;
    int notifications;
    int catchUps;

    private final Map<String, byte[]> objects = new HashMap<>();
    private final Map<Long, Integer> sequences = new HashMap<>();
    private KafkaConfig config = KafkaConfig.of(Map.of("zookeeper.connect", "localhost:2181"));
    private boolean rollsNext;
    private int epoch;

    RemoteReadFixture(Path root) throws IOException {
        dir = new LogDir(root, new DiskSpace(root.toString(), this, 0, time), (name, threads) -> thread);
        LogContext context =
                new LogContext(PARTITION, dir, new ManualLoop(), time, () -> 86_400_000, new Timer(), () -> null);
        Path folder = Files.createDirectories(root.resolve("orders-0"));
        log = new LogLoader(context, folder, logConfig(1 << 20), LogLoader.Checkpoint.NEW).load();
        log.assignTopicId(TOPIC_ID);
        log.setReadListener(() -> notifications++);
        reader = new RemoteReader(() -> config, loop, time, name -> thread, this, this, metrics, CHUNK_BYTES);
    }

    private static LogConfig logConfig(int segmentBytes) {
        return LogConfig.of(Map.of("remote.log.storage.system.enable", "true"))
                .withOverrides(Map.of(
                        "remote.storage.enable", "true",
                        "retention.ms", "-1",
                        "local.retention.bytes", "0",
                        "index.interval.bytes", "100",
                        "segment.index.bytes", "8192",
                        "segment.bytes", Integer.toString(segmentBytes)));
    }

    void set(String key, long value) {
        config = config.with(Map.of(key, Long.toString(value)));
    }

    /** Returns a batch of one record. It has 170 bytes for a value of 100. */
    RecordBatchBuilder batch(long offset, int valueBytes) {
        return new RecordBatchBuilder(Compression.NONE)
                .baseOffset(offset)
                .partitionLeaderEpoch(epoch)
                .append(1000 + offset, (byte[]) null, new byte[valueBytes]);
    }

    /** Appends batches with one write, as a follower does. */
    void append(MemoryRecords... batches) {
        ByteBuffer all = ByteBuffer.allocate(
                List.of(batches).stream().mapToInt(MemoryRecords::sizeInBytes).sum());
        List.of(batches).forEach(batch -> all.put(batch.buffer()));
        log.updateConfig(logConfig(rollsNext ? all.capacity() : 1 << 20));
        rollsNext = false;
        log.appendAsFollower(new MemoryRecords(all.flip()));
        log.updateHighWatermark(log.logEndOffset());
    }

    RemoteReadFixture append(int batches) {
        for (int i = 0; i < batches; i++) {
            append(batch(log.logEndOffset(), 100).build());
        }
        return this;
    }

    RemoteReadFixture appendInTransaction(long producerId) {
        long offset = log.logEndOffset();
        append(new RecordBatchBuilder(Compression.NONE)
                .baseOffset(offset)
                .partitionLeaderEpoch(epoch)
                .producerState(producerId, (short) 0, sequences.merge(producerId, 1, Integer::sum) - 1)
                .transactional(true)
                .append(1000 + offset, (byte[]) null, new byte[100])
                .build());
        return this;
    }

    RemoteReadFixture end(long producerId, ControlRecordType type) {
        long offset = log.logEndOffset();
        MemoryRecords marker = MemoryRecords.withEndTransactionMarker(
                offset, 1000 + offset, producerId, (short) 0, new EndTransactionMarker(type, 0));
        marker.firstBatch().setPartitionLeaderEpoch(epoch);
        append(marker);
        return this;
    }

    /** The next append begins a segment. */
    RemoteReadFixture roll() {
        rollsNext = true;
        return this;
    }

    RemoteReadFixture nextEpoch() {
        epoch++;
        return this;
    }

    /** Rolls the log with one more record, and moves all segments before that one into the tier. */
    void tier() {
        roll().append(1);
        tierRolled();
    }

    void tierRolled() {
        long next = log.localStartOffset();
        for (LogTier.SegmentCopy copy; (copy = log.tier().prepareCopy(next)) != null; next = copy.endOffset() + 1) {
            RemoteSegment segment = new RemoteSegment(
                    TOPIC_ID,
                    PARTITION,
                    new Uuid(1, segments.size() + 1),
                    copy.startOffset(),
                    copy.endOffset(),
                    copy.maxTimestampMs(),
                    0,
                    0,
                    copy.epochs(),
                    copy.sizeBytes(),
                    null,
                    State.COPY_STARTED,
                    marksTxnIndexes ? copy.files().transactionIndex() == null : null);
            copy(segment, copy.files());
            publish(segment);
        }
        log.tier().setCopiedEnd(next, log.truncations());
        log.deleteOldSegments();
        assertEquals(next, log.localStartOffset());
        notifications = 0;
    }

    /** Removes the last batches from a segment, as if compaction had done that before the copy. */
    void compactEnd(int index, int batches) {
        RemoteSegment whole = segments.get(index);
        segments.set(index, like(whole, whole.id(), whole.endOffset(), whole.sizeBytes() - 170 * batches));
        replay = new MetadataReplay();
        segments.forEach(segment -> publish(segment, replay));
    }

    private static RemoteSegment like(RemoteSegment model, Uuid id, long endOffset, int sizeBytes) {
        return new RemoteSegment(
                TOPIC_ID,
                PARTITION,
                id,
                model.startOffset(),
                endOffset,
                model.maxTimestampMs(),
                1,
                0,
                model.epochs(),
                sizeBytes,
                null,
                State.COPY_STARTED,
                model.txnIndexEmpty());
    }

    /** Adds a second copy of a segment, which claims the given end. */
    void copyAgain(int index, long endOffset) {
        RemoteSegment first = segments.get(index);
        RemoteSegment second = like(first, new Uuid(1, segments.size() + 1), endOffset, first.sizeBytes());
        Map.copyOf(objects).forEach((name, bytes) -> {
            if (name.startsWith(first.id().toString())) {
                objects.put(name.replace(first.id().toString(), second.id().toString()), bytes);
            }
        });
        publish(second);
    }

    private void publish(RemoteSegment segment) {
        segments.add(segment);
        publish(segment, replay);
    }

    static void publish(RemoteSegment segment, MetadataReplay to) {
        to.apply(MetadataRecord.of(segment));
        to.apply(MetadataRecord.of(segment.with(State.COPY_FINISHED, null, 0, 0)));
    }

    /** Changes a part of a segment, and returns what undoes that. */
    Runnable damage(int segment, Object part, UnaryOperator<byte[]> change) {
        String name = segments.get(segment).id() + "/" + part;
        byte[] intact = objects.get(name);
        objects.put(name, change.apply(intact.clone()));
        return () -> objects.put(name, intact);
    }

    static UnaryOperator<byte[]> add(int position, int amount) {
        return bytes -> {
            bytes[position] = (byte) (bytes[position] + amount);
            return bytes;
        };
    }

    /** Runs all calls of the store, and their consequences. */
    void settle() {
        thread.run();
        while (!calls.isEmpty()) {
            calls.remove().run();
            thread.run();
        }
    }

    void pass(long ms) {
        time.pass(ms, TimeUnit.MILLISECONDS);
        thread.advance(ms);
    }

    FetchDataInfo tryRead(long offset, int maxBytes) {
        return reader.tryRead(log, offset, maxBytes, FetchIsolation.HIGH_WATERMARK, true, Integer.MAX_VALUE);
    }

    /** Reads, and tries again after each notification. */
    FetchDataInfo read(long offset, int maxBytes, FetchIsolation isolation) {
        while (true) {
            FetchDataInfo read = reader.tryRead(log, offset, maxBytes, isolation, true, Integer.MAX_VALUE);
            if (read.pending() == null) {
                return read;
            }
            int before = notifications;
            settle();
            if (notifications == before) {
                throw new AssertionError("Nothing wakes the reader of offset " + offset);
            }
        }
    }

    FetchDataInfo read(long offset, int maxBytes) {
        return read(offset, maxBytes, FetchIsolation.HIGH_WATERMARK);
    }

    /** Reads the remote records like a consumer, and adds their offsets to the list. */
    List<Long> consume(long from, int maxBytes, List<Long> offsets) {
        for (long next = from; next < log.localStartOffset(); next = offsets.get(offsets.size() - 1) + 1) {
            offsets.addAll(offsets(read(next, maxBytes)));
        }
        return offsets;
    }

    static List<Long> offsets(FetchDataInfo read) {
        List<Long> offsets = new ArrayList<>();
        try {
            MemoryRecords records = ((FileRecords) read.records()).toMemory();
            assertEquals(records.sizeInBytes(), records.validBytes());
            for (Record record : records.records()) {
                offsets.add(record.offset());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return offsets;
    }

    long readsOf(Object part) {
        return reads.stream().filter(part.toString()::equals).count();
    }

    static void assertError(Errors expected, Executable call) {
        assertEquals(expected, assertThrows(ApiException.class, call).error());
    }

    @Override
    public <T> CompletableFuture<T> submit(Kind kind, long bytes, Call<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        callResults.add(result);
        calls.add(() -> {
            try {
                result.complete(call.run(this));
            } catch (IOException | RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    @Override
    public PartitionSegments segments(Uuid topicId, int partition) {
        return isLoaded ? replay.segments(topicId, partition) : null;
    }

    @Override
    public CompletableFuture<PartitionSegments> catchUp(Uuid topicId, int partition) {
        catchUps++;
        replay = caughtUp;
        return CompletableFuture.completedFuture(replay.segments(topicId, partition));
    }

    @Override
    public ByteBuffer copy(RemoteSegment segment, SegmentFiles files) {
        String prefix = segment.id() + "/";
        byte[] epochs = new byte[files.leaderEpochs().remaining()];
        files.leaderEpochs().duplicate().get(epochs);
        objects.put(prefix + Index.LEADER_EPOCH, epochs);
        objects.put(prefix + RECORDS, bytesOf(files.log()));
        objects.put(prefix + Index.OFFSET, bytesOf(files.offsetIndex()));
        objects.put(prefix + Index.TIMESTAMP, bytesOf(files.timeIndex()));
        objects.put(prefix + Index.TRANSACTION, bytesOf(files.transactionIndex()));
        objects.put(prefix + Index.PRODUCER_SNAPSHOT, bytesOf(files.producerSnapshot()));
        return null;
    }

    private static byte[] bytesOf(Path file) {
        try {
            return file == null ? new byte[0] : Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public InputStream readLog(RemoteSegment segment, int position, int length) {
        reads.add(RECORDS);
        return new ByteArrayInputStream(objects.get(segment.id() + "/" + RECORDS), position, length);
    }

    @Override
    public InputStream readIndex(RemoteSegment segment, Index index) throws IOException {
        reads.add(index.name());
        byte[] bytes = objects.get(segment.id() + "/" + index);
        if (bytes == null) {
            throw new IOException("No such object");
        }
        return new ByteArrayInputStream(bytes);
    }

    @Override
    public void delete(RemoteSegment segment) {
        throw new AssertionError("Readers delete nothing");
    }

    @Override
    public long usableBytes() {
        return usableBytes;
    }

    @Override
    public long totalBytes() {
        return 1L << 40;
    }

    @Override
    public void close() {
        reader.stop();
        log.lifecycle().closeHandlers();
    }
}
