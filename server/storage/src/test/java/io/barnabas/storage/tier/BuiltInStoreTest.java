package io.barnabas.storage.tier;

import static io.barnabas.storage.tier.Checksums.BLOCK_BYTES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment.State;
import io.barnabas.storage.tier.RemoteStore.Index;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BuiltInStoreTest {
    private static final Uuid TOPIC = new Uuid(1, 2);
    private static final int SIZE = 3 * BLOCK_BYTES + 100;

    @TempDir
    Path temp;

    private final Random random = new Random(1);
    private final List<String> requests = new ArrayList<>();
    private final RemoteSegment segment = segment(7, 1);
    private Path root;
    private BuiltInStore store;
    private SegmentFiles files;
    private ObjectKey key;

    @BeforeEach
    void createStore() throws IOException {
        root = Files.createDirectory(temp.resolve("mount"));
        store = open();
        store.putMarker("one");
        files = files();
        key = store.keyOf(segment);
    }

    @Test
    void shouldWriteTheDocumentedLayout() throws IOException {
        store.copy(segment, files);

        String name = "cluster/AAAAAAAAAAEAAAAAAAAAAg/3/00000000000000000100-AAAAAAAAAAAAAAAAAAAABw";
        assertEquals(List.of(name + ".indexes", name + ".log"), listed());
        assertEquals(-1, Files.mismatch(files.log(), root.resolve(name + ".log")));
        assertEquals(segment, store.describe(ObjectKey.parse(name + ".log").orElseThrow()));
        assertEquals(segment, store.verify(key));
    }

    @Test
    void shouldDeleteTheLastObjectsOfAFolderAtTheSameTime() throws IOException {
        FolderStore folder = new FolderStore(root);
        for (int round = 0; round < 500; round++) {
            Files.createDirectories(root.resolve("a/b"));
            List<String> keys = List.of("a/b/1", "a/b/2", "a/b/3", "a/b/4");
            for (String each : keys) {
                Files.createFile(root.resolve(each));
            }

            keys.stream()
                    .map(each -> CompletableFuture.runAsync(() -> assertDoesNotThrow(() -> folder.delete(each))))
                    .toList()
                    .forEach(CompletableFuture::join);

            assertFalse(Files.exists(root.resolve("a")));
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void shouldKeepAndListAFolderThatIsALinkToAnotherVolume() throws IOException {
        RemoteSegment other = segment(8, 1);
        store.copy(segment, files);
        store.copy(other, files);
        Path topic = root.resolve("cluster/" + TOPIC);
        Files.createSymbolicLink(topic, Files.move(topic, temp.resolve("volume")));
        Path partition = topic.resolve("3");
        Files.createSymbolicLink(partition, Files.move(partition, temp.resolve("third")));

        store.delete(other);

        assertEquals(segment, store.verify(key));
        assertEquals(List.of(key.indexes(), key.log()), listed());
    }

    @Test
    void shouldHaveASegmentOnlyWithBothObjectsAndAllRecords() throws IOException {
        store.copy(segment, files);
        assertTrue(store.has(segment));

        Files.write(root.resolve(key.log()), new byte[SIZE - 1]);
        assertFalse(store.has(segment));
        for (String lost : List.of(key.log(), key.indexes())) {
            store.copy(segment, files);
            Files.delete(root.resolve(lost));
            assertFalse(store.has(segment), lost);
        }
        store.deleteMarker("one");
        assertNotMounted(assertThrows(IOException.class, () -> store.has(segment)));
    }

    @Test
    void shouldFindTheFirstCompleteSegmentOfAPartition() throws IOException {
        RemoteSegment other = segment(8, 1);
        store.copy(segment, files);
        store.copy(other, files);
        Files.setLastModifiedTime(root.resolve(key.log()), FileTime.fromMillis(1_000));
        Files.setLastModifiedTime(root.resolve(store.keyOf(other).indexes()), FileTime.fromMillis(2_000));

        assertEquals(Optional.of(other), store.oldest(TOPIC, 3));
        assertEquals(Optional.empty(), store.oldest(TOPIC, 4));
    }

    @Test
    void shouldParseOnlyItsOwnKeys() {
        assertEquals(Optional.of(key), ObjectKey.parse(key.indexes()));
        assertEquals(Optional.of(key), ObjectKey.parse(key.log() + ".tmp"));
        for (String other : List.of(
                key.log() + ".bak",
                "x/" + key.log(),
                key.log().replace("/3/", "/03/"),
                key.log().replace("/0000", "/9999"))) {
            assertEquals(Optional.empty(), ObjectKey.parse(other), other);
        }
    }

    @Test
    void shouldReadEveryRangeAndIndex() throws IOException {
        store.copy(segment, files);

        byte[] log = Files.readAllBytes(files.log());
        int[] edges = {0, 1, BLOCK_BYTES - 1, BLOCK_BYTES, BLOCK_BYTES + 1, 3 * BLOCK_BYTES, SIZE - 1, SIZE};
        for (int from : edges) {
            for (int to : IntStream.of(edges).filter(edge -> edge > from).toArray()) {
                assertArrayEquals(Arrays.copyOfRange(log, from, to), all(store.readLog(segment, from, to - from)));
            }
        }
        assertArrayEquals(Files.readAllBytes(files.offsetIndex()), all(store.readIndex(segment, Index.OFFSET)));
        assertArrayEquals(Files.readAllBytes(files.timeIndex()), all(store.readIndex(segment, Index.TIMESTAMP)));
        assertArrayEquals(
                Files.readAllBytes(files.producerSnapshot()), all(store.readIndex(segment, Index.PRODUCER_SNAPSHOT)));
        assertArrayEquals(new byte[0], all(store.readIndex(segment, Index.TRANSACTION)));
        assertEquals("epochs", new String(all(store.readIndex(segment, Index.LEADER_EPOCH)), UTF_8));
        assertThrows(IOException.class, () -> store.readLog(segment, 1, SIZE));
    }

    @Test
    void shouldNeedFewRequests() throws IOException {
        BuiltInStore counted = new BuiltInStore(new CountedBucket(new FolderStore(root)), "s3://bucket", "cluster");
        counted.useMarker("one");

        counted.copy(segment, files);
        all(counted.readIndex(segment, Index.OFFSET));
        all(counted.readIndex(segment, Index.TRANSACTION));
        all(counted.readLog(segment, 0, 10));
        all(counted.readLog(segment, 10, SIZE - 10));
        counted.delete(segment);

        assertEquals(List.of("put", "put", "get", "get", "get", "get", "delete", "delete"), requests);
    }

    @Test
    void shouldReadAManifestThatIsLargerThanUsual() throws IOException {
        RemoteSegment manyEpochs = segment(8, 1000);

        store.copy(manyEpochs, files);

        assertEquals(manyEpochs, store.verify(store.keyOf(manyEpochs)));
    }

    @Test
    void shouldNoticeEveryChangedByteOfTheIndexes() throws IOException {
        store.copy(segment, files);
        Path object = root.resolve(key.indexes());
        byte[] bytes = Files.readAllBytes(object);

        for (int at = 0; at < bytes.length; at++) {
            bytes[at] ^= 0x10;
            Files.write(object, bytes);
            assertThrows(IOException.class, () -> store.verify(key), "byte " + at);
            bytes[at] ^= 0x10;
        }
    }

    @Test
    void shouldNotTakeANewerManifestForDamaged() throws IOException {
        store.copy(segment, files);
        Path object = root.resolve(key.indexes());
        byte[] bytes = Files.readAllBytes(object);
        bytes[7] = 2;
        Files.write(object, bytes);

        IOException error = assertThrows(IOException.class, () -> store.has(segment));

        assertTrue(error.getMessage().contains("has format version 2,"), error.getMessage());
    }

    @Test
    void shouldReturnNoByteOfADamagedBlock() throws IOException {
        store.copy(segment, files);
        byte[] bytes = Files.readAllBytes(files.log());
        bytes[2 * BLOCK_BYTES - 1]++;
        Files.write(root.resolve(key.log()), bytes);

        try (InputStream in = store.readLog(segment, BLOCK_BYTES - 1, 2)) {
            assertEquals(bytes[BLOCK_BYTES - 1], (byte) in.read());
            assertThrows(DamagedObjectException.class, in::read);
        }
    }

    @Test
    void shouldNoticeTruncatedObjects() throws IOException {
        store.copy(segment, files);

        for (String name : List.of(key.log(), key.indexes())) {
            byte[] bytes = Files.readAllBytes(root.resolve(name));
            for (int size : new int[] {bytes.length - 1, 20, 0}) {
                Files.write(root.resolve(name), Arrays.copyOf(bytes, size));
                assertThrows(DamagedObjectException.class, () -> store.verify(key));
            }
            Files.write(root.resolve(name), bytes);
        }
    }

    @Test
    void shouldNoticeTheObjectsOfAnotherSegment() throws IOException {
        RemoteSegment other = segment(8, 1);
        store.copy(segment, files);
        store.copy(other, files());

        replace(key.log(), store.keyOf(other).log());
        assertThrows(DamagedObjectException.class, () -> all(open().readLog(segment, 0, 1)));
        replace(key.indexes(), store.keyOf(other).indexes());
        assertThrows(DamagedObjectException.class, () -> all(open().readLog(segment, 0, 1)));
    }

    @Test
    void shouldRefuseALogOfAnotherSize() throws IOException {
        Files.write(files.log(), new byte[SIZE - 1]);

        assertThrows(IOException.class, () -> store.copy(segment, files));
        assertEquals(List.of(), listed());
    }

    @Test
    void shouldDeleteWhatACrashHasLeftAndTheEmptyFolders() throws IOException {
        store.copy(segment, files);
        Files.write(root.resolve(key.log() + ".tmp"), new byte[1]);

        store.delete(segment);
        store.delete(segment);
        store.probe();

        assertEquals(List.of("", "cluster", "markers", "one"), namesBelow(root));
        assertThrows(NoSuchFileException.class, () -> store.readLog(segment, 0, 1));
    }

    @Test
    void shouldWriteNothingBelowAMissingMount() throws IOException {
        store.copy(segment, files);
        Path away = Files.move(root, temp.resolve("away"));
        Files.createDirectory(root);

        for (BuiltInStore each : List.of(store, open())) {
            assertNotMounted(assertThrows(IOException.class, () -> each.copy(segment(8, 1), files)));
            assertNotMounted(assertThrows(IOException.class, () -> each.delete(segment)));
            assertNotMounted(assertThrows(IOException.class, () -> each.readLog(segment, 0, 1)));
            assertNotMounted(assertThrows(IOException.class, () -> each.list(entry -> {})));
        }
        assertNotMounted(assertThrows(IOException.class, store::probe));
        assertEquals(List.of(""), namesBelow(root));

        Files.delete(root);
        Files.move(away, root);
        store.copy(segment(8, 1), files);
    }

    @Test
    void shouldNotAcceptAnotherMarkerLater() throws IOException {
        store.copy(segment, files);
        store.putMarker("two");
        store.deleteMarker("one");

        assertNotMounted(assertThrows(IOException.class, () -> store.delete(segment)));
    }

    @Test
    void shouldSayHowToGetTheComponentForS3() {
        StoreSettings settings = new StoreSettings("s3://bucket", "", "", false);

        IOException failure = assertThrows(IOException.class, () -> BuiltInStore.open(settings, "cluster"));

        assertTrue(failure.getMessage().endsWith("bin/install-component.sh s3"), failure.getMessage());
    }

    private static void assertNotMounted(IOException failure) {
        assertTrue(failure.getMessage().endsWith("that the folder is mounted."), failure.getMessage());
    }

    private BuiltInStore open() {
        return new BuiltInStore(new FolderStore(root), "file:///mount", "cluster");
    }

    private static RemoteSegment segment(int id, int epochs) {
        return new RemoteSegment(
                TOPIC,
                new TopicPartition("orders", 3),
                new Uuid(0, id),
                100,
                9999,
                5,
                1,
                6,
                IntStream.range(0, epochs)
                        .mapToObj(i -> new EpochEntry(i, 100 + i))
                        .toList(),
                SIZE,
                null,
                State.COPY_STARTED,
                true);
    }

    private SegmentFiles files() throws IOException {
        return new SegmentFiles(file(SIZE), file(16), file(24), null, file(10), UTF_8.encode("epochs"));
    }

    private Path file(int size) throws IOException {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return Files.write(Files.createTempFile(temp, "", ""), bytes);
    }

    private void replace(String name, String by) throws IOException {
        Files.copy(root.resolve(by), root.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }

    private List<String> listed() throws IOException {
        List<String> keys = new ArrayList<>();
        store.list(entry -> keys.add(entry.key()));
        return keys.stream().sorted().toList();
    }

    private static List<String> namesBelow(Path folder) throws IOException {
        try (Stream<Path> tree = Files.walk(folder)) {
            return tree.map(path -> folder.relativize(path).getFileName().toString())
                    .toList();
        }
    }

    private static byte[] all(InputStream in) throws IOException {
        try (in) {
            return in.readAllBytes();
        }
    }

    /** A store that is no mount, and records its requests. */
    private final class CountedBucket implements ObjectStore {
        private final ObjectStore objects;

        CountedBucket(ObjectStore objects) {
            this.objects = objects;
        }

        @Override
        public void put(String name, long sizeBytes, Content content) throws IOException {
            requests.add("put");
            objects.put(name, sizeBytes, content);
        }

        @Override
        public InputStream get(String name, long position, long length) throws IOException {
            requests.add("get");
            return objects.get(name, position, length);
        }

        @Override
        public void delete(String name) throws IOException {
            requests.add("delete");
            objects.delete(name);
        }

        @Override
        public void list(String folder, Consumer<Entry> consumer) throws IOException {
            requests.add("list");
            objects.list(folder, consumer);
        }
    }
}
