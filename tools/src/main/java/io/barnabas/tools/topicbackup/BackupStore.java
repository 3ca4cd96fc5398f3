package io.barnabas.tools.topicbackup;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.TimestampType;
import io.barnabas.common.record.compression.Zstd;
import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.tools.TerseException;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The objects of a backup. Each is written once, under a key with the id of its run. Thread-safe.
 *
 * <pre>
 * started/RUN.json.gz      the {@link Marker}, written first
 * data/RUN/N.log.zst       the records of one {@link Chunk}
 * data/RUN/index.json.gz   all {@link SavedTopic}s of the run
 * runs/RUN.json.gz         the {@link Run}, written last
 * </pre>
 */
final class BackupStore implements Closeable {
    static final String DATA = "data/";
    private static final String STARTED = "started/";
    private static final String RUNS = "runs/";
    private static final String JSON = ".json.gz";
    private static final Pattern RUN_KEY = Pattern.compile("\\w+/(" + Run.ID + ")\\.json\\.gz");
    private static final Pattern DATA_KEY =
            Pattern.compile(DATA + "(" + Run.ID + ")/(\\d+\\.log\\.zst|index\\.json\\.gz)(\\.tmp)?");

    private final ObjectStore objects;
    private final String url;

    /**
     * Announces a run, so that pruning spares its objects while it is unfinished.
     *
     * @param bases the ids of the runs whose objects it may refer to
     */
    record Marker(@JsonProperty("clusterId") String clusterId, @JsonProperty("bases") Set<String> bases) {}

    private record Index(@JsonProperty("topics") List<SavedTopic> topics) {}

    /** Receives batches that are valid until it drops them, and that it may change. */
    @FunctionalInterface
    interface BatchConsumer {
        void accept(RecordBatch batch) throws IOException, InterruptedException;
    }

    BackupStore(ObjectStore objects, String url) {
        this.objects = objects;
        this.url = url;
    }

    String url() {
        return url;
    }

    static String markerKey(String run) {
        return STARTED + run + JSON;
    }

    static String summaryKey(String run) {
        return RUNS + run + JSON;
    }

    static String indexKey(String run) {
        return DATA + run + "/index" + JSON;
    }

    /** Lists the runs that have started, finished or not, in their order. */
    NavigableMap<String, ObjectStore.Entry> started() throws IOException {
        return byRun(STARTED);
    }

    /** Lists the ids of the finished runs, in their order. */
    NavigableSet<String> finished() throws IOException {
        return byRun(RUNS).navigableKeySet();
    }

    private NavigableMap<String, ObjectStore.Entry> byRun(String folder) throws IOException {
        NavigableMap<String, ObjectStore.Entry> entries = new TreeMap<>(Run.ORDER);
        objects.list(folder, entry -> {
            Matcher key = RUN_KEY.matcher(entry.key());
            if (key.matches()) {
                entries.put(key.group(1), entry);
            }
        });
        return entries;
    }

    /** Lists the records and indexes, each with the id of its run. It leaves out files that this command has not written. */
    void listData(BiConsumer<String, ObjectStore.Entry> consumer) throws IOException {
        objects.list(DATA, entry -> {
            Matcher key = DATA_KEY.matcher(entry.key());
            if (key.matches()) {
                consumer.accept(key.group(1), entry);
            }
        });
    }

    /** Reads the summaries of the finished runs, the oldest first. Unusable ones go to the handler instead. */
    List<Run> runs(Consumer<UnusableException> onUnusable) throws IOException {
        List<Run> runs = new ArrayList<>();
        for (String id : finished()) {
            try {
                runs.add(summary(id));
            } catch (UnusableException e) {
                // A run that is gone now has been pruned since the listing.
                if (finished().contains(id)) {
                    onUnusable.accept(e);
                }
            }
        }
        return runs;
    }

    Run summary(String run) throws IOException {
        return read(summaryKey(run), Run.class);
    }

    Marker marker(String run) throws IOException {
        return read(markerKey(run), Marker.class);
    }

    /** @throws UnusableException if the marker or index with this key is missing, damaged or of a newer release */
    void check(String key) throws IOException {
        read(key, Void.class);
    }

    /** Reads the topics of a run, by name. */
    SortedMap<String, SavedTopic> topics(String run) throws IOException {
        SortedMap<String, SavedTopic> topics = new TreeMap<>();
        read(indexKey(run), Index.class).topics().forEach(topic -> topics.put(topic.name(), topic));
        return topics;
    }

    void begin(String run, Marker marker) throws IOException {
        put(markerKey(run), GzipJson.encode(marker));
    }

    /**
     * Makes a run visible.
     *
     * @throws TerseException if pruning has given the run up, and so may have deleted its objects
     */
    void finish(Run run, List<SavedTopic> topics) throws IOException {
        put(indexKey(run.id()), GzipJson.encode(new Index(topics)));
        if (!started().containsKey(run.id())) {
            throw new TerseException(
                    "The marker of run " + run.id() + " is gone from " + url + ", so the run was not saved.",
                    "--prune removes a run that has written nothing for a day. Or the folder's volume was unmounted.");
        }
        put(summaryKey(run.id()), GzipJson.encode(run));
    }

    void put(String key, byte[] bytes) throws IOException {
        objects.put(key, bytes.length, () -> new ByteArrayInputStream(bytes));
    }

    void delete(String key) throws IOException {
        objects.delete(key);
    }

    private <T> T read(String key, Class<T> type) throws IOException {
        try (InputStream in = open(key, Integer.MAX_VALUE)) {
            return GzipJson.decode(nameOf(key), in.readAllBytes(), type);
        }
    }

    private InputStream open(String key, long length) throws IOException {
        try {
            return objects.get(key, 0, length);
        } catch (NoSuchFileException e) {
            throw new UnusableException(nameOf(key), "it is missing");
        }
    }

    private String nameOf(String key) {
        return url + "/" + key;
    }

    /**
     * Reads the batches of a chunk, without the records outside its range.
     *
     * @throws UnusableException before the first batch, if the object is missing or has changed
     */
    void read(Chunk chunk, BatchConsumer consumer) throws IOException, InterruptedException {
        for (RecordBatch batch : new MemoryRecords(load(chunk)).batches()) {
            if (batch.baseOffset() >= chunk.from() && batch.lastOffset() < chunk.to()) {
                consumer.accept(batch);
            } else if (batch.lastOffset() >= chunk.from() && batch.baseOffset() < chunk.to()) {
                RecordBatch part = cut(batch, Math.max(chunk.from(), batch.baseOffset()), chunk.to());
                if (part != null) {
                    consumer.accept(part);
                }
            }
        }
    }

    private ByteBuffer load(Chunk chunk) throws IOException {
        byte[] stored = new byte[chunk.storedBytes()];
        try (InputStream in = open(chunk.key(), stored.length + 1L)) {
            if (in.readNBytes(stored, 0, stored.length) < stored.length || in.read() >= 0) {
                throw new UnusableException(nameOf(chunk.key()), "its size is wrong");
            }
        }
        if (checksum(stored) != chunk.checksum()) {
            throw new UnusableException(nameOf(chunk.key()), "its checksum is wrong");
        }
        byte[] batches = new byte[chunk.objectBytes()];
        try (InputStream in = Zstd.decompress(ByteBuffer.wrap(stored))) {
            new DataInputStream(in).readFully(batches);
        }
        return ByteBuffer.wrap(batches);
    }

    static long checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return checksum.getValue();
    }

    /** Returns a batch of the records in a range of offsets, or null if there are none. */
    private static RecordBatch cut(RecordBatch batch, long from, long to) {
        RecordBatchBuilder part = new RecordBatchBuilder(Compression.of(batch.compressionType())).baseOffset(from);
        if (batch.timestampType() == TimestampType.LOG_APPEND_TIME) {
            part.logAppendTime(batch.maxTimestamp());
        }
        for (Record record : batch) {
            if (record.offset() >= from && record.offset() < to) {
                part.append(record);
            }
        }
        return part.build().firstBatch();
    }

    @Override
    public void close() {
        objects.close();
    }
}
