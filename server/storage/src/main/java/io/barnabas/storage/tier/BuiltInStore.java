package io.barnabas.storage.tier;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Uuid;
import io.barnabas.storage.tier.ObjectStore.Content;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The segments of one cluster in a bucket or folder. Each has two objects (see {@link ObjectKey}), and every byte that is read is checked
 * against its {@link Manifest}. Thread-safe.
 *
 * <p>A <i>marker</i>, the empty object {@code CLUSTER/markers/ID}, identifies the store under any URL. Without one no segment is written
 * or deleted, because the folder may be an empty mount point, or the URL may be wrong.
 */
public final class BuiltInStore implements RemoteStore, Closeable {
    private static final int CACHE_BYTES = 8 * 1024 * 1024;

    /** The heap for the objects of a cached manifest, besides its arrays. */
    private static final int CACHE_ENTRY_BYTES = 1024;

    private final ObjectStore objects;
    private final String url;
    private final String clusterId;

    /** In the order of use. */
    @GuardedBy("manifests")
    private final Map<ObjectKey, Manifest> manifests = new LinkedHashMap<>(16, 0.75f, true);

    @GuardedBy("manifests")
    private int cachedBytes;

    /** The marker that writes require. Until one is known, any marker will do. */
    private volatile @Nullable String marker;

    /** @param url names the store in messages */
    public BuiltInStore(ObjectStore objects, String url, String clusterId) {
        this.objects = objects;
        this.url = url;
        this.clusterId = clusterId;
    }

    /**
     * Opens the store without a request to it.
     *
     * @throws IOException if the component for S3 is not installed
     */
    public static BuiltInStore open(StoreSettings settings, String clusterId) throws IOException {
        return new BuiltInStore(openObjects(settings, false), settings.location(), clusterId);
    }

    /**
     * Opens the folder or bucket at the URL of the settings, without a request to it.
     *
     * @param isBackup if true, only their owner may read the new files of a folder, and S3 is retried for minutes
     * @throws IOException if the component for S3 is not installed
     */
    public static ObjectStore openObjects(StoreSettings settings, boolean isBackup) throws IOException {
        Optional<Path> folder = settings.folder();
        return folder.isPresent() ? new FolderStore(folder.get(), isBackup) : openS3(settings, isBackup);
    }

    private static ObjectStore openS3(StoreSettings settings, boolean retriesLong) throws IOException {
        String missing = settings.url()
                + " needs the AWS SDK, which is not on the class path. Install it with: bin/install-component.sh s3";
        try {
            return ServiceLoader.load(S3Provider.class, S3Provider.class.getClassLoader())
                    .findFirst()
                    .orElseThrow(() -> new IOException(missing))
                    .open(settings, retriesLong);
        } catch (NoClassDefFoundError e) {
            throw new IOException(missing, e);
        }
    }

    @Override
    public @Nullable ByteBuffer copy(RemoteSegment segment, SegmentFiles files) throws IOException {
        ObjectKey key = keyOf(segment);
        Content log = contentOf(files.log());
        Checksums logChecksums = Checksums.of(log);
        if (logChecksums.sizeBytes() != segment.sizeBytes()) {
            throw new IOException(
                    files.log() + " has " + logChecksums.sizeBytes() + " bytes, not " + segment.sizeBytes());
        }
        List<Content> parts = new ArrayList<>();
        List<Checksums> checksums = new ArrayList<>();
        for (Index index : Manifest.INDEXES) {
            Content part = contentOf(files, index);
            parts.add(part);
            checksums.add(Checksums.of(part));
        }
        byte[] manifest = Manifest.encode(segment, logChecksums, checksums);
        parts.add(0, () -> new ByteArrayInputStream(manifest));
        long size = manifest.length
                + checksums.stream().mapToLong(Checksums::sizeBytes).sum();

        requireMarker();
        objects.put(key.log(), segment.sizeBytes(), log);
        requireMarker();
        objects.put(key.indexes(), size, () -> new Concatenation(parts.iterator()));
        // The mount may have gone between the last check and the write.
        requireMarker();
        return null;
    }

    private static Content contentOf(SegmentFiles files, Index index) {
        return switch (index) {
            case OFFSET -> contentOf(files.offsetIndex());
            case TIMESTAMP -> contentOf(files.timeIndex());
            case PRODUCER_SNAPSHOT -> contentOf(files.producerSnapshot());
            case TRANSACTION -> contentOf(files.transactionIndex());
            case LEADER_EPOCH -> {
                byte[] text = new byte[files.leaderEpochs().remaining()];
                files.leaderEpochs().duplicate().get(text);
                yield () -> new ByteArrayInputStream(text);
            }
        };
    }

    private static Content contentOf(@Nullable Path file) {
        return () -> file == null ? InputStream.nullInputStream() : Files.newInputStream(file);
    }

    @Override
    public InputStream readLog(RemoteSegment segment, int position, int length) throws IOException {
        ObjectKey key = keyOf(segment);
        try {
            return cachedManifest(key, segment).log().open(objects, key.log(), 0, position, length);
        } catch (NoSuchFileException e) {
            throw explain(e);
        }
    }

    @Override
    public InputStream readIndex(RemoteSegment segment, Index index) throws IOException {
        ObjectKey key = keyOf(segment);
        try {
            return cachedManifest(key, segment).openIndex(objects, key, index);
        } catch (NoSuchFileException e) {
            throw explain(e);
        }
    }

    /** Whether the store has both objects of a segment now. It reads the manifest and the last byte of the records. */
    public boolean has(RemoteSegment segment) throws IOException {
        ObjectKey key = keyOf(segment);
        int size = segment.sizeBytes();
        try {
            Manifest.read(objects, key, size);
            try (InputStream last = objects.get(key.log(), Math.max(0, size - 1), 1)) {
                return size == 0 || last.read() >= 0;
            }
        } catch (NoSuchFileException | DamagedObjectException e) {
            requireMarker();
            return false;
        }
    }

    private NoSuchFileException explain(NoSuchFileException missing) throws IOException {
        requireMarker();
        return new NoSuchFileException(missing.getFile(), null, "the object is missing in " + url);
    }

    private Manifest cachedManifest(ObjectKey key, RemoteSegment segment) throws IOException {
        Manifest manifest;
        synchronized (manifests) {
            manifest = manifests.get(key);
        }
        if (manifest != null) {
            return manifest;
        }
        manifest = Manifest.read(objects, key, segment.sizeBytes());
        synchronized (manifests) {
            if (manifests.put(key, manifest) == null) {
                cachedBytes += CACHE_ENTRY_BYTES + manifest.sizeBytes();
            }
            for (Iterator<Manifest> oldest = manifests.values().iterator();
                    cachedBytes > CACHE_BYTES;
                    oldest.remove()) {
                cachedBytes -= CACHE_ENTRY_BYTES + oldest.next().sizeBytes();
            }
        }
        return manifest;
    }

    @Override
    public void delete(RemoteSegment segment) throws IOException {
        delete(keyOf(segment));
    }

    /** Deletes whatever the store has of a segment. */
    public void delete(ObjectKey key) throws IOException {
        requireMarker();
        objects.delete(key.indexes());
        objects.delete(key.log());
        requireMarker();
    }

    public ObjectKey keyOf(RemoteSegment segment) {
        return ObjectKey.of(clusterId, segment);
    }

    /**
     * Lists the objects of this cluster, without its markers and generations. {@link ObjectKey#parse} reads their keys.
     *
     * @throws IOException also if the store has no marker
     */
    public void list(Consumer<ObjectStore.Entry> consumer) throws IOException {
        requireMarker();
        objects.list(clusterId + "/", entry -> {
            if (!entry.key().startsWith(markerKey("")) && !entry.key().startsWith(generationFolder())) {
                consumer.accept(entry);
            }
        });
    }

    /**
     * Returns the segment of a partition that was stored first. It lists all objects of the partition.
     *
     * @throws IOException also if the store has no marker
     */
    public Optional<RemoteSegment> oldest(Uuid topicId, int partition) throws IOException {
        requireMarker();
        TreeMap<Long, ObjectKey> oldest = new TreeMap<>();
        objects.list(clusterId + "/" + topicId + "/" + partition + "/", entry -> {
            ObjectKey.parse(entry.key())
                    .filter(key -> key.indexes().equals(entry.key()))
                    .ifPresent(key -> oldest.put(entry.modifiedMs(), key));
            if (oldest.size() > 1) {
                oldest.pollLastEntry();
            }
        });
        return oldest.isEmpty()
                ? Optional.empty()
                : Optional.of(describe(oldest.firstEntry().getValue()));
    }

    /**
     * Reads the metadata record that was stored with a segment. Its state is that before the copy: COPY_STARTED.
     *
     * @throws NoSuchFileException if the copy has not finished, or the deletion has begun
     * @throws DamagedObjectException if the record cannot be trusted
     */
    public RemoteSegment describe(ObjectKey key) throws IOException {
        return Manifest.read(objects, key, 0).segment();
    }

    /**
     * Downloads both objects of a segment, and checks all their bytes.
     *
     * @return the same as {@link #describe}
     * @throws NoSuchFileException if an object is missing
     * @throws DamagedObjectException if an object is damaged
     */
    public RemoteSegment verify(ObjectKey key) throws IOException {
        Manifest manifest = Manifest.read(objects, key, 0);
        for (Index index : Manifest.INDEXES) {
            discard(manifest.openIndex(objects, key, index));
        }
        discard(manifest.log().open(objects, key.log(), 0, 0, manifest.log().sizeBytes()));
        return manifest.segment();
    }

    private static void discard(InputStream in) throws IOException {
        try (in) {
            in.transferTo(OutputStream.nullOutputStream());
        }
    }

    /**
     * Counts the objects of a topic, also unfinished ones.
     *
     * @throws IOException also if the store has no marker
     */
    public long countObjects(Uuid topicId) throws IOException {
        LongAdder count = new LongAdder();
        requireMarker();
        objects.list(clusterId + "/" + topicId + "/", entry -> count.increment());
        // A mount that has just gone would look empty.
        requireMarker();
        return count.sum();
    }

    /** Writes, reads and deletes a small object. Before a marker is known, the caller must know that no mount is missing. */
    public void probe() throws IOException {
        if (marker != null) {
            requireMarker();
        }
        probe(objects);
    }

    /**
     * Whether another location has a marker of this store, but does not show what is written here. Then one is a copy of the other.
     *
     * @throws IOException if either is away, unless the other is a folder that does not exist
     */
    public boolean hasCopyAt(StoreSettings location, String id) throws IOException {
        if (location.folder().filter(Files::notExists).isPresent()) {
            return false;
        }
        try (BuiltInStore other = open(location, clusterId)) {
            if (!other.markers().contains(id)) {
                return false;
            }
            try {
                probe(other.objects);
                return false;
            } catch (NoSuchFileException e) {
                return true;
            }
        }
    }

    private void probe(ObjectStore reader) throws IOException {
        String key = clusterId + "/probe-" + Uuid.randomUuid();
        byte[] bytes = key.getBytes(UTF_8);
        objects.put(key, bytes.length, () -> new ByteArrayInputStream(bytes));
        try (InputStream in = reader.get(key, 1, bytes.length - 2)) {
            if (!Arrays.equals(in.readAllBytes(), Arrays.copyOfRange(bytes, 1, bytes.length - 1))) {
                throw new IOException(
                        url + " has returned other bytes than were written. It must support ranged reads.");
            }
        } finally {
            objects.delete(key);
        }
    }

    /** Lists the ids of the markers. There is none before the first use, and more than one only after a race for it. */
    public SortedSet<String> markers() throws IOException {
        SortedSet<String> ids = new TreeSet<>();
        String folder = markerKey("");
        objects.list(folder, entry -> ids.add(entry.key().substring(folder.length())));
        ids.removeIf(id -> id.endsWith(FolderStore.UNFINISHED));
        return ids;
    }

    /** Writes a marker. The caller must know that this is the first use of the store. */
    public void putMarker(String id) throws IOException {
        objects.put(markerKey(id), 0, InputStream::nullInputStream);
    }

    /** Writes a bucket's marker again, so that no lifecycle rule takes it. Never a folder's, whose mount may have just gone. */
    public void renewMarker(String id) throws IOException {
        if (!objects.isMounted()) {
            putMarker(id);
        }
    }

    public void deleteMarker(String id) throws IOException {
        objects.delete(markerKey(id));
    }

    /** Requires this marker from now on. The caller has seen it. */
    public void useMarker(String id) {
        marker = id;
    }

    public String markerKey(String id) {
        return clusterId + "/markers/" + id;
    }

    /**
     * Lists the generations, the empty objects {@code CLUSTER/generations/NUMBER}.
     *
     * @throws IOException also if the store has no marker
     */
    public SortedSet<Long> generations() throws IOException {
        SortedSet<Long> numbers = new TreeSet<>();
        objects.list(generationFolder(), entry -> {
            String name = entry.key().substring(generationFolder().length());
            if (name.matches("\\d{1,18}")) {
                numbers.add(Long.parseLong(name));
            }
        });
        requireMarker();
        return numbers;
    }

    public void putGeneration(long number) throws IOException {
        requireMarker();
        objects.put(generationFolder() + number, 0, InputStream::nullInputStream);
    }

    public void deleteGeneration(long number) throws IOException {
        objects.delete(generationFolder() + number);
    }

    private String generationFolder() {
        return clusterId + "/generations/";
    }

    private void requireMarker() throws IOException {
        String known = marker;
        if (known != null && !objects.isMounted()) {
            return;
        }
        SortedSet<String> found = markers();
        if (known == null ? found.isEmpty() : !found.contains(known)) {
            throw new IOException(url + " lacks " + markerKey(known == null ? "*" : known)
                    + ", so it is not the store of this cluster. Check the URL, and that the folder is mounted.");
        }
        if (known == null) {
            marker = found.first();
        }
    }

    @Override
    public void close() {
        objects.close();
    }

    /** Opens each part only when the one before has ended. */
    private static final class Concatenation extends BulkStream {
        private final Iterator<Content> parts;
        private InputStream part = InputStream.nullInputStream();

        Concatenation(Iterator<Content> parts) {
            this.parts = parts;
        }

        @Override
        protected int readSome(byte[] target, int offset, int length) throws IOException {
            int read;
            while ((read = part.read(target, offset, length)) < 0 && parts.hasNext()) {
                part.close();
                part = parts.next().open();
            }
            return read;
        }

        @Override
        public void close() throws IOException {
            part.close();
        }
    }
}
