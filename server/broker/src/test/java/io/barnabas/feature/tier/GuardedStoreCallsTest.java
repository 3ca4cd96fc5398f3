package io.barnabas.feature.tier;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.config.ConfigException;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.TierRegistry;
import io.barnabas.coordination.TierRegistry.Entry;
import io.barnabas.coordination.broker.StoreTierRegistry;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.feature.tier.StoreCalls.Kind;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.replica.ManualLoop;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.StoreSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Starts the stores of brokers on real folders. */
class GuardedStoreCallsTest {
    @TempDir
    Path temp;

    private final TierRegistry registry =
            new StoreTierRegistry(new InMemoryMetadataServer(Runnable::run, () -> 0).connect());
    private final ManualLoop timer = new ManualLoop();
    private final Topics topics = new Topics();
    private Path mount;

    @BeforeEach
    void createMount() throws IOException {
        mount = folder("mount");
    }

    @Test
    void shouldUseAnEmptyFolderAtOnce() throws IOException {
        assertWorks(start(1, mount));
        assertWorks(start(2, mount));

        assertEquals(List.of(1, 2), entry().brokers());
        assertEquals(List.of(entry().marker()), filesIn(mount));
    }

    @Test
    void shouldStartWithoutItsMountAndWriteNothingUntilItIsBack() throws IOException {
        start(1, mount);
        Path away = Files.move(mount, temp.resolve("away"));

        StoreCalls calls = start(1, Files.createDirectory(mount));

        assertSuspended(calls, "Mount the folder");
        assertEquals(List.of(), entry().brokers());
        Files.delete(mount);
        Files.move(away, mount);
        timer.advance(1_000);
        assertWorks(calls);
        assertEquals(List.of(1), entry().brokers());
    }

    @Test
    void shouldTestTheStoreOnRequestAndKeepDeleting() throws IOException {
        StoreCalls calls = start(1, mount);
        Path away = Files.move(mount, temp.resolve("away"));

        calls.test().join();
        calls.test().join();

        assertFalse(reachesStore(calls, Kind.COPY));
        assertTrue(reachesStore(calls, Kind.DELETE));
        assertEquals(List.of(), entry().brokers());
        assertEquals(1, timer.armed());
        Files.move(away, mount);
        timer.advance(1_000);
        assertWorks(calls);
    }

    @Test
    void shouldWaitForAFolderThatDoesNotExist() throws IOException {
        StoreCalls calls = start(1, temp.resolve("later"));
        assertSuspended(calls, "does not exist");

        folder("later");
        timer.advance(1_000);

        assertWorks(calls);
    }

    @Test
    void shouldFindItsDataAtAnotherMountPoint() throws IOException {
        start(1, mount);
        topics.tier();

        assertWorks(start(1, Files.move(mount, temp.resolve("new"))));
    }

    @Test
    void shouldWriteNothingToACopyOfTheStoreUntilItReplacesTheOriginal() throws IOException {
        start(1, mount);
        topics.tier();
        Path copy = copyOfStore();

        assertSuspended(start(2, copy), "is only a copy");
        assertEquals(List.of(1), entry().brokers());
        assertEquals(List.of(entry().marker()), filesIn(copy));

        Files.delete(mount.resolve("cluster/markers/" + entry().marker()));
        timer.advance(1_000);
        assertEquals(List.of(1, 2), entry().brokers());
        assertSuspended(start(3, mount), "lacks the marker");
    }

    @Test
    void shouldWriteNothingToTheOriginalAfterACopyHasReplacedIt() throws IOException {
        start(1, mount);
        topics.tier();
        Path copy = copyOfStore();
        registry.update(deleted -> Optional.empty()).join();

        assertWorks(start(1, copy));
        assertSuspended(start(2, mount), "is only a copy");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void shouldUseOneStoreAtTwoMountPoints() throws IOException {
        start(1, mount);
        topics.tier();

        assertWorks(start(2, Files.createSymbolicLink(temp.resolve("second"), mount)));
        assertEquals(List.of(entry().marker()), filesIn(mount));
    }

    @Test
    void shouldNotAcceptTheStoreAndItsCopyIfTwoBrokersRecordThemAtOnce() throws IOException {
        start(1, mount);
        Path copy = copyOfStore();
        registry.update(lost -> Optional.empty()).join();
        TierRegistry slow = new TierRegistry() {
            private boolean isFirst = true;

            @Override
            public CompletableFuture<Optional<Entry>> read() {
                return registry.read();
            }

            @Override
            public CompletableFuture<Optional<Entry>> update(UnaryOperator<Optional<Entry>> change) {
                if (isFirst) {
                    isFirst = false;
                    assertDoesNotThrow(() -> start(1, mount));
                }
                return registry.update(change);
            }

            @Override
            public CompletableFuture<Void> checkBrokers() {
                return registry.checkBrokers();
            }
        };
        StoreClaim second = new StoreClaim(slow, topics, 2, 60_000);

        assertThrows(
                IOException.class, () -> second.claim(BuiltInStore.open(settings(copy), "cluster"), settings(copy)));
        assertEquals(List.of(settings(mount).location()), entry().locations());
    }

    private Path copyOfStore() throws IOException {
        Path markers = Files.createDirectories(temp.resolve("copy/cluster/markers"));
        Files.createFile(markers.resolve(entry().marker()));
        return temp.resolve("copy");
    }

    @Test
    void shouldRefuseAnotherStoreOnlyWhileATopicIsTiered() throws IOException {
        Path used = folder("used");
        start(1, used);
        start(2, mount);
        assertEquals(List.of(2), entry().brokers());
        topics.tier();

        for (Path other : List.of(folder("empty"), used)) {
            String refusal =
                    assertThrows(ConfigException.class, () -> start(1, other)).getMessage();
            assertTrue(
                    refusal.contains("history is tiered")
                            && refusal.contains(settings(mount).url()),
                    refusal);
        }
        assertEquals(List.of(), filesIn(temp.resolve("empty")));
        assertWorks(start(1, mount));
    }

    @Test
    void shouldSuspendAnotherStoreThatAppearsAfterTheStart() throws IOException {
        start(1, mount);
        topics.tier();
        StoreCalls calls = start(1, temp.resolve("later"));

        Path later = folder("later");
        timer.advance(1_000);

        assertSuspended(calls, "is not the store of this cluster");
        assertEquals(List.of(), filesIn(later));
    }

    @Test
    void shouldRecognizeTheStoreAfterZooKeeperHasLostIt() throws IOException {
        start(1, mount);
        topics.tier();
        Entry before = entry();
        registry.update(lost -> Optional.empty()).join();

        assertThrows(ConfigException.class, () -> start(1, folder("unmounted")));
        assertWorks(start(1, mount));
        assertEquals(before, entry());
    }

    @Test
    void shouldAllowAPluginOnlyWithoutTieredTopics() throws IOException {
        start(1, mount);
        topics.tier();
        assertThrows(ConfigException.class, claim(1)::release);

        topics.all.clear();
        claim(1).release();
        topics.tier();
        claim(1).release();

        assertThrows(ConfigException.class, () -> start(1, folder("instead of the plugin")));
    }

    @Test
    void shouldAgreeOnOneMarkerIfTwoBrokersStartAtOnce() throws IOException {
        // Broker 1 has found no marker when broker 2 runs.
        topics.duringNextRead = () -> start(2, mount);

        assertWorks(start(1, mount));

        assertEquals(List.of(2, 1), entry().brokers());
        assertEquals(List.of(entry().marker()), filesIn(mount));
    }

    private static void assertWorks(StoreCalls calls) {
        assertEquals(Optional.empty(), calls.problem());
        for (Kind kind : Kind.values()) {
            assertTrue(reachesStore(calls, kind));
        }
    }

    private static void assertSuspended(StoreCalls calls, String reason) {
        assertTrue(
                calls.problem().orElseThrow().contains(reason), calls.problem().orElseThrow());
        assertFalse(reachesStore(calls, Kind.COPY));
        assertFalse(reachesStore(calls, Kind.DELETE));
        assertTrue(reachesStore(calls, Kind.READ));
    }

    private static boolean reachesStore(StoreCalls calls, Kind kind) {
        return calls.submit(kind, 0, store -> true)
                .exceptionally(thrown -> false)
                .join();
    }

    private StoreCalls start(int brokerId, Path folder) throws IOException {
        BuiltInStore store = BuiltInStore.open(settings(folder), "cluster");
        StoreCalls direct = new StoreCalls() {
            @Override
            public <T> CompletableFuture<T> submit(Kind kind, long bytes, Call<T> call) {
                try {
                    return CompletableFuture.completedFuture(call.run(store));
                } catch (IOException e) {
                    return CompletableFuture.failedFuture(e);
                }
            }
        };
        var calls =
                new GuardedStoreCalls(direct, store, settings(folder), claim(brokerId), new Loop(timer, Time.SYSTEM));
        calls.start();
        return calls;
    }

    private static StoreSettings settings(Path folder) {
        return StoreSettings.parse(Map.of("url", folder.toUri()), "");
    }

    private StoreClaim claim(int brokerId) {
        return new StoreClaim(registry, topics, brokerId, 60_000);
    }

    private Entry entry() {
        return registry.read().join().orElseThrow();
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectory(temp.resolve(name));
    }

    private static List<String> filesIn(Path folder) throws IOException {
        try (Stream<Path> tree = Files.walk(folder)) {
            return tree.filter(Files::isRegularFile)
                    .map(file -> file.getFileName().toString())
                    .toList();
        }
    }

    private static final class Topics implements ConfigStore {
        final Map<ConfigEntity, Map<String, String>> all = new HashMap<>();
        AutoCloseable duringNextRead = () -> {};

        void tier() {
            all.put(ConfigEntity.topic("history"), Map.of("remote.storage.enable", "true"));
        }

        @Override
        public CompletableFuture<Map<ConfigEntity, Map<String, String>>> readAll(String type) {
            try (AutoCloseable step = duringNextRead) {
                duringNextRead = () -> {};
            } catch (Exception e) {
                throw new AssertionError(e);
            }
            return CompletableFuture.completedFuture(all);
        }

        @Override
        public CompletableFuture<Map<String, String>> read(ConfigEntity entity) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Map<String, String>> alter(
                ConfigEntity entity, UnaryOperator<Map<String, String>> change) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void addListener(ConfigChangeListener listener) {
            throw new UnsupportedOperationException();
        }
    }
}
