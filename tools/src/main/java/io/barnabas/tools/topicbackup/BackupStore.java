package io.barnabas.tools.topicbackup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.tools.TerseException;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * The objects of a backup. Each has the id of its run in its key, and only pruning changes one. Thread-safe.
 *
 * <pre>
 * started/RUN.json.gz      the {@link Marker}, written first
 * data/RUN/N.log.zst       the records of one {@link Chunk}
 * data/RUN/N.damaged       an empty note that this object was found damaged
 * data/RUN/N.json.gz       a {@link Checkpoint} of a long run
 * data/RUN/index.json.gz   all {@link SavedTopic}s of the run
 * data/RUN/spare-*.json.gz copies of the index and the summary, without which all records of the run would be lost
 * runs/RUN.json.gz         the {@link Run}, written last
 * </pre>
 */
final class BackupStore implements Closeable {
    static final String DATA = "data/";
    private static final String STARTED = "started/";
    private static final String RUNS = "runs/";
    private static final String JSON = ".json.gz";
    private static final Pattern RUN_KEY = Pattern.compile("\\w+/(" + Run.ID + ")\\.json\\.gz");
    private static final Pattern DATA_KEY = Pattern.compile(DATA + "(" + Run.ID
            + ")/(\\d+\\.(log\\.zst|damaged|json\\.gz)|(index|spare-index|spare-summary)\\.json\\.gz)(\\.tmp)?");
    private static final Pattern CHECKPOINT_KEY = Pattern.compile(".*/(\\d{1,9})\\.json\\.gz");

    /** For more runs than these, one listing of all objects needs fewer requests than a listing of each run. */
    private static final int MAX_RUNS_LISTED_ALONE = 500;

    private final ObjectStore objects;
    private final String url;
    private final Downloads downloads = new Downloads();
    private final Map<String, String> damage = new ConcurrentHashMap<>();

    /**
     * Announces a run, so that pruning spares its objects while it is unfinished.
     *
     * @param bases the ids of the runs whose objects it may refer to
     * @param current the earlier runs that {@link CurrentRuns} must still read. Null in version 1
     * @param checkpoint the key of the checkpoint that it continues, and to whose objects it may refer too; or null
     */
    record Marker(
            @JsonProperty("clusterId") String clusterId,
            @JsonProperty("bases") Set<String> bases,
            @JsonProperty("current") Set<String> current,
            @JsonProperty("checkpoint") @JsonInclude(JsonInclude.Include.NON_NULL) String checkpoint) {}

    private record Index(@JsonProperty("topics") List<SavedTopic> topics) {
        SortedMap<String, SavedTopic> byName() {
            SortedMap<String, SavedTopic> byName = new TreeMap<>();
            topics.forEach(topic -> byName.put(topic.name(), topic));
            return byName;
        }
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

    /** Returns the key of the copy of a summary or an index. Version 1 has no copies. */
    static String spareKey(String key) {
        return key.startsWith(RUNS)
                ? DATA + key.substring(RUNS.length()).replace(JSON, "/spare-summary" + JSON)
                : key.replace("/index", "/spare-index");
    }

    static String checkpointKey(String run, int number) {
        return DATA + run + "/" + number + JSON;
    }

    /** Returns the key of a run's newest checkpoint, or null. */
    String lastCheckpoint(String run) throws IOException {
        NavigableSet<Integer> numbers = new TreeSet<>();
        objects.list(DATA + run + "/", entry -> {
            Matcher key = CHECKPOINT_KEY.matcher(entry.key());
            if (key.matches() && !entry.isArchived()) {
                numbers.add(Integer.valueOf(key.group(1)));
            }
        });
        return numbers.isEmpty() ? null : checkpointKey(run, numbers.last());
    }

    Checkpoint checkpoint(String key) throws IOException {
        return read(key, Checkpoint.class);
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

    /** Lists the objects of the runs that have written these chunks, and maybe further ones, by key. */
    Map<String, ObjectStore.Entry> listAround(Collection<Chunk> chunks) throws IOException {
        Set<String> folders =
                chunks.stream().map(chunk -> DATA + chunk.run() + "/").collect(Collectors.toSet());
        Map<String, ObjectStore.Entry> entries = new ConcurrentHashMap<>();
        downloads.inOrder(
                folders.size() > MAX_RUNS_LISTED_ALONE ? Set.of(DATA) : folders,
                folder -> 0,
                folder -> {
                    objects.list(folder, entry -> entries.put(entry.key(), entry));
                    return folder;
                },
                (folder, listed) -> listed.get());
        return entries;
    }

    /** Reads the summaries of the finished runs, the oldest first. Unusable ones go to the handler instead. */
    List<Run> runs(Consumer<UnusableException> onUnusable) throws IOException {
        return runs(finished(), onUnusable);
    }

    /** The same for some of the runs. */
    List<Run> runs(Collection<String> ids, Consumer<UnusableException> onUnusable) throws IOException {
        List<Run> runs = new ArrayList<>();
        Map<String, UnusableException> unusable = new TreeMap<>(Run.ORDER);
        readAll(ids, BackupStore::summaryKey, Run.class, (id, summary) -> {
            try {
                runs.add(summary.get());
            } catch (UnusableException e) {
                unusable.put(id, e);
            }
        });
        if (!unusable.isEmpty()) {
            // A run that is gone now has been pruned since the listing.
            unusable.keySet().retainAll(finished());
            unusable.values().forEach(onUnusable);
        }
        return runs;
    }

    Run summary(String run) throws IOException {
        return read(summaryKey(run), Run.class);
    }

    Marker marker(String run) throws IOException {
        return read(markerKey(run), Marker.class);
    }

    /** Returns those of the markers, summaries, indexes or spare copies that cannot be used, by key. */
    Map<String, UnusableException> check(Collection<String> keys) throws IOException {
        Map<String, UnusableException> unusable = new LinkedHashMap<>();
        downloads.inOrder(keys, key -> 0, this::load, (key, bytes) -> {
            try {
                GzipJson.decode(nameOf(key), bytes.get(), Void.class);
            } catch (UnusableException e) {
                unusable.put(key, e);
            }
        });
        return unusable;
    }

    /** Reads the topics of a run, by name. */
    SortedMap<String, SavedTopic> topics(String run) throws IOException {
        return read(indexKey(run), Index.class).byName();
    }

    /** The same for several runs, in their order. */
    void topics(Collection<String> runs, Downloads.Receiver<String, SortedMap<String, SavedTopic>> receiver)
            throws IOException {
        readAll(
                runs,
                BackupStore::indexKey,
                Index.class,
                (run, index) -> receiver.accept(run, () -> index.get().byName()));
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
        putTwice(indexKey(run.id()), new Index(topics));
        try {
            marker(run.id());
        } catch (UnusableException e) {
            throw new TerseException(
                    "The marker of run " + run.id() + " is gone from " + url + ", so the run was not saved.",
                    "--prune removes a run that has written nothing for a day. Or the folder's volume was unmounted.");
        }
        putTwice(summaryKey(run.id()), run);
    }

    /**
     * Takes topics out of a run's summary, so that their objects can be deleted. The index still lists them, because a
     * backup that has read the old summary may need it.
     */
    void giveUp(String run, Set<String> topics) throws IOException {
        ObjectNode summary = read(summaryKey(run), ObjectNode.class);
        summary.withObjectProperty("topics").remove(topics);
        topics.forEach(topic -> summary.withObjectProperty("skipped").put(topic, Run.PRUNED));
        putTwice(summaryKey(run), summary);
    }

    private void putTwice(String key, Object value) throws IOException {
        byte[] bytes = GzipJson.encode(value);
        put(spareKey(key), bytes);
        put(key, bytes);
    }

    /** Whether the store has kept an earlier version of an object that this command has deleted. */
    boolean hasKeptVersions() {
        return objects.hasKeptVersions();
    }

    void put(String key, byte[] bytes) throws IOException {
        objects.put(key, bytes.length, () -> new ByteArrayInputStream(bytes));
    }

    void put(Chunk chunk, ObjectStore.Content content) throws IOException {
        objects.put(chunk.key(), chunk.storedBytes(), content);
    }

    void delete(String key) throws IOException {
        objects.delete(key);
    }

    private <T> T read(String key, Class<T> type) throws IOException {
        return decode(key, () -> load(key), type);
    }

    private <T> T decode(String key, Downloads.Response<byte[]> bytes, Class<T> type) throws IOException {
        try {
            return GzipJson.decode(nameOf(key), bytes.get(), type);
        } catch (UnusableException e) {
            // A run without a summary is unfinished or pruned, so its spare copy must not bring it back.
            if (e.isNewer() || key.startsWith(STARTED) || (key.startsWith(RUNS) && e.isMissing())) {
                throw e;
            }
            try {
                return GzipJson.decode(nameOf(key), load(spareKey(key)), type);
            } catch (UnusableException alsoUnusable) {
                throw e;
            }
        }
    }

    /** Only the receiver's thread decodes, because a decoded index takes many times the memory of its object. */
    private <T> void readAll(
            Collection<String> ids, UnaryOperator<String> keys, Class<T> type, Downloads.Receiver<String, T> receiver)
            throws IOException {
        downloads.inOrder(
                ids,
                id -> 0,
                id -> load(keys.apply(id)),
                (id, bytes) -> receiver.accept(id, () -> decode(keys.apply(id), bytes, type)));
    }

    private byte[] load(String key) throws IOException {
        try (InputStream in = objects.get(key, 0, Integer.MAX_VALUE)) {
            return in.readAllBytes();
        } catch (NoSuchFileException e) {
            throw new UnusableException(nameOf(key), e);
        }
    }

    private String nameOf(String key) {
        return url + "/" + key;
    }

    /**
     * Reads the batches of chunks in their order, without the records outside their ranges.
     *
     * @throws UnusableException before the first batch of an object that is missing or has changed
     */
    void read(List<Chunk> chunks, ChunkReader.BatchConsumer consumer) throws IOException {
        downloads.inOrder(
                chunks,
                Chunk::storedBytes,
                this::load,
                (chunk, object) -> ChunkReader.read(chunk, object.get(), consumer));
    }

    /** Reads the batches of a partition that a restore writes. */
    void readUpToCut(SavedPartition partition, ChunkReader.BatchConsumer consumer) throws IOException {
        read(partition.chunks(), batch -> {
            if (partition.cut() == null || partition.cut().has(batch)) {
                consumer.accept(batch);
            }
        });
    }

    private byte[] load(Chunk chunk) throws IOException {
        byte[] stored = new byte[chunk.storedBytes()];
        try (InputStream in = objects.get(chunk.key(), 0, stored.length + 1L)) {
            if (in.readNBytes(stored, 0, stored.length) < stored.length || in.read() >= 0) {
                throw damaged(chunk, "its size is wrong");
            }
        } catch (NoSuchFileException e) {
            throw damaged(chunk, "it is missing");
        }
        if (checksum(stored) != chunk.checksum()) {
            throw damaged(chunk, "its checksum is wrong");
        }
        return stored;
    }

    private UnusableException damaged(Chunk chunk, String reason) {
        var failure = new UnusableException(
                nameOf(chunk.key()),
                reason,
                "if the cluster still has these records, run --verify and --backup, and restore the new run. Otherwise --restore or --plan-cluster with --skip-damaged restores the other records.");
        damage.put(chunk.key(), failure.getMessage());
        return failure;
    }

    /**
     * The objects with records that this command has found missing or changed: a sentence for each, by key. Any other
     * failure, such as a timeout or a denial, says nothing about the object.
     */
    Map<String, String> damage() {
        return Collections.unmodifiableMap(damage);
    }

    private static long checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return checksum.getValue();
    }

    @Override
    public void close() {
        downloads.close();
        objects.close();
    }
}
