package io.barnabas.feature.tier.store;

import static io.barnabas.feature.tier.store.StoreCalls.Watch.IN_DOUBT;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.TierRegistry;
import io.barnabas.coordination.TierRegistry.Entry;
import io.barnabas.coordination.broker.StoreTierRegistry;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.feature.tier.store.StoreCalls.Kind;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.storage.tier.StoreSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts the stores of brokers on real folders. */
class GuardedStoreCallsTest {
    private static final long ROUND_MS = 30_000;

    @TempDir
    Path temp;

    private final TierRegistry registry =
            new StoreTierRegistry(new InMemoryMetadataServer(Runnable::run, () -> 0).connect());
    private final ManualLoop timer = new ManualLoop();
    private final Topics topics = new Topics();
    private Path mount;

    private CompletableFuture<Boolean> storeIsReady = CompletableFuture.completedFuture(true);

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
        assertEquals(2, timer.armed(), "one retry, and the next round");
        Files.move(away, mount);
        timer.advance(1_000);
        assertWorks(calls);
    }

    @Test
    void shouldNotTakeTheBrokersShutdownForAnOutage() throws IOException {
        // Given
        KafkaConfig config = KafkaConfig.of(Map.of("zookeeper.connect", "localhost:1"));
        PluginHost host = new PluginHost(1, "cluster", config, new Metrics(), Time.SYSTEM);
        BuiltInStore store = BuiltInStore.open(settings(mount), "cluster");
        StoreCalls pooled = new PooledStoreCalls(store, "Store", host, new Metrics(), Time.SYSTEM);
        host.close();

        // When
        new GuardedStoreCalls(pooled, store, settings(mount), claim(1), new Loop(timer, Time.SYSTEM), ROUND_MS).start();

        // Then
        assertEquals(1, timer.armed(), "the next round, but no retry");
    }

    @Test
    void shouldRunOneTestAtATime() throws IOException {
        StoreCalls calls = start(1, mount);
        storeIsReady = new CompletableFuture<>();

        List<CompletableFuture<?>> tests = List.of(calls.test(), calls.test(), calls.test());

        assertEquals(1, storeIsReady.getNumberOfDependents());
        assertFalse(tests.stream().anyMatch(CompletableFuture::isDone));
        storeIsReady.complete(true);
        assertTrue(tests.stream().allMatch(CompletableFuture::isDone));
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

            @Override
            public CompletableFuture<Void> checkOnlyOurs() {
                return registry.checkOnlyOurs();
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

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void shouldLetTheOriginalDeleteAndNotItsClone(int ageInRounds) throws IOException {
        // Given
        List<StoreCalls> original = List.of(start(1, mount), start(2, mount));
        rounds(5);
        TierRegistry copied = copyOfZooKeeper();
        rounds(ageInRounds);

        // When
        StoreCalls clone = start(new StoreClaim(copied, topics, 1, 60_000), mount);
        CompletableFuture<Boolean> early = clone.submit(Kind.DELETE, 0, store -> true);
        rounds(5);

        // Then
        assertTrue(early.isCompletedExceptionally());
        assertFalse(reachesStore(clone, Kind.DELETE));
        assertTrue(clone.problem().orElseThrow().contains("is a clone"));
        original.forEach(GuardedStoreCallsTest::assertWorks);
        assertEquals(3, filesIn(mount).size(), "the marker and two generations");
    }

    @Test
    void shouldCopyButNotDeleteAfterARestoreOfZooKeeperUntilItIsConfirmed() throws IOException {
        // Given
        List<StoreCalls> brokers = List.of(start(1, mount), start(2, mount));
        topics.tier();
        rounds(5);
        Entry backup = entry();
        rounds(2);
        registry.update(now -> Optional.of(backup)).join();
        rounds(5);
        for (StoreCalls broker : brokers) {
            assertTrue(reachesStore(broker, Kind.COPY));
            assertFalse(reachesStore(broker, Kind.DELETE));
        }

        // When
        registry.update(deleted -> Optional.empty()).join();
        rounds(4);

        // Then
        brokers.forEach(GuardedStoreCallsTest::assertWorks);
        assertEquals(List.of(1, 2), entry().brokers());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldWriteNothingToABackupInThePlaceOfTheStore(boolean isOriginalLost) throws IOException {
        // Given
        StoreCalls running = start(1, mount);
        topics.tier();
        rounds(5);
        Path backup = copyOfStore();
        BuiltInStore.open(settings(backup), "cluster").putGeneration(entry().generation());
        rounds(2);

        // When
        Path original = Files.move(mount, temp.resolve("original"));
        Files.move(backup, mount);
        StoreCalls started = start(2, mount);

        // Then
        assertSuspended(started, "is a backup");
        rounds(3);
        assertSuspended(running, "is a backup");
        assertEquals(List.of(IN_DOUBT, IN_DOUBT), List.of(period(running), period(started)));
        if (isOriginalLost) {
            registry.update(deleted -> Optional.empty()).join();
        } else {
            Files.move(mount, backup);
            Files.move(original, mount);
        }
        rounds(4);
        assertWorks(running);
        assertWorks(started);
    }

    @Test
    void shouldDoubtAndReportAStoreWhileItLacksItsMarker() throws IOException {
        // Given
        StoreCalls calls = start(1, mount);
        long before = period(calls);
        rounds(25);
        assertEquals(before, period(calls));

        // When
        Path marker = mount.resolve("cluster/markers/" + entry().marker());
        Files.delete(marker);
        rounds(25);

        // Then
        assertEquals(IN_DOUBT, period(calls));
        assertTrue(calls.problem().orElseThrow().contains("lacks cluster/markers/"));
        Files.createFile(marker);
        rounds(1);
        assertTrue(period(calls) > before);
    }

    @Test
    void shouldNoticeABackupThatIsConfirmedBeforeTheNextRound() throws IOException {
        // Given
        StoreCalls calls = start(1, mount);
        rounds(5);
        long before = period(calls);

        // When
        Path backup = copyOfStore();
        Files.move(mount, temp.resolve("lost"));
        Files.move(backup, mount);
        registry.update(deleted -> Optional.empty()).join();
        rounds(3);

        // Then
        assertEquals(before + 1, period(calls));
    }

    @Test
    void shouldNoticeABackupThatReplacesTheStoreInTheMiddleOfARound() throws IOException {
        // Given
        Path backup = temp.resolve("copy");
        AtomicBoolean swaps = new AtomicBoolean();
        TierRegistry swapping = new TierRegistry() {
            @Override
            public CompletableFuture<Optional<Entry>> read() {
                return registry.read();
            }

            @Override
            public CompletableFuture<Optional<Entry>> update(UnaryOperator<Optional<Entry>> change) {
                if (swaps.getAndSet(false)) {
                    assertDoesNotThrow(() -> Files.move(mount, temp.resolve("lost")));
                    assertDoesNotThrow(() -> Files.move(backup, mount));
                }
                return registry.update(change);
            }

            @Override
            public CompletableFuture<Void> checkBrokers() {
                return registry.checkBrokers();
            }

            @Override
            public CompletableFuture<Void> checkOnlyOurs() {
                return registry.checkOnlyOurs();
            }
        };
        StoreCalls calls = start(new StoreClaim(swapping, topics, 1, 60_000), mount);
        assertEquals(backup, copyOfStore());
        rounds(5);

        // When
        swaps.set(true);
        rounds(3);

        // Then
        assertSuspended(calls, "is a backup");
    }

    private static long period(StoreCalls calls) {
        return calls.watch().orElseThrow().period();
    }

    @Test
    void shouldRecordTheStoreAgainOnRequestIfItsEntryWasDeletedWithoutAMismatch() throws IOException {
        // Given
        List<StoreCalls> brokers = List.of(start(1, mount), start(2, mount));
        topics.tier();
        rounds(5);
        registry.update(deleted -> Optional.empty()).join();

        // When
        brokers.forEach(broker -> broker.test().join());

        // Then
        assertEquals(List.of(1, 2), entry().brokers());
        brokers.forEach(GuardedStoreCallsTest::assertWorks);
    }

    @Test
    void shouldDelayTheDeletionsOfARestartedBrokerInsteadOfFailingThem() throws IOException {
        start(1, mount);
        rounds(5);

        CompletableFuture<Boolean> deletion = start(2, mount).submit(Kind.DELETE, 0, store -> true);

        assertFalse(deletion.isDone());
        rounds(2);
        assertTrue(deletion.getNow(false));
    }

    /** Other brokers run whole rounds between any two steps of a round, and any write may fail. */
    @Test
    void shouldSeeNoMismatchInAnyRaceOfOneCluster() throws IOException {
        String marker = claim(1).claim(BuiltInStore.open(settings(mount), "cluster"), settings(mount));
        Random random = new Random(62);
        List<StoreGeneration> idle = new ArrayList<>();
        Runnable others = () -> {
            while (!idle.isEmpty() && random.nextInt(3) == 0) {
                StoreGeneration broker = idle.remove(random.nextInt(idle.size()));
                try {
                    broker.round(marker);
                } catch (IOException e) {
                    assertEquals("played", e.getMessage());
                }
                assertEquals(StoreGeneration.State.MATCHING, broker.state());
                idle.add(broker);
            }
        };
        Set<String> keys = new HashSet<>(Set.of("cluster/markers/" + marker));
        ObjectStore bucket = new ObjectStore() {
            @Override
            public void put(String key, long sizeBytes, Content content) throws IOException {
                others.run();
                if (random.nextInt(4) == 0) {
                    throw new IOException("played");
                }
                keys.add(key);
            }

            @Override
            public InputStream get(String key, long position, long length) {
                throw new UnsupportedOperationException();
            }

            @Override
            public void delete(String key) {
                others.run();
                keys.remove(key);
            }

            @Override
            public void list(String folder, Consumer<ObjectStore.Entry> consumer) {
                others.run();
                keys.stream()
                        .filter(key -> key.startsWith(folder))
                        .forEach(key -> consumer.accept(new ObjectStore.Entry(key, 0, 0)));
                others.run();
            }
        };
        for (int id = 1; id <= 3; id++) {
            idle.add(new StoreGeneration(new BuiltInStore(bucket, "url", "cluster"), claim(id)));
        }

        for (int i = 0; i < 300; i++) {
            others.run();
        }

        assertTrue(entry().generation() > 30, entry().toString());

        // A lifecycle rule takes the marker, and the brokers put it back.
        keys.remove("cluster/markers/" + marker);
        for (int i = 0; i < 600; i++) {
            others.run();
        }
        assertTrue(keys.contains("cluster/markers/" + marker));
    }

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            timer.advance(ROUND_MS);
        }
    }

    private TierRegistry copyOfZooKeeper() {
        TierRegistry copy = new StoreTierRegistry(new InMemoryMetadataServer(Runnable::run, () -> 0).connect());
        copy.update(none -> Optional.of(entry())).join();
        return copy;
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
        return start(claim(brokerId), folder);
    }

    private StoreCalls start(StoreClaim claim, Path folder) throws IOException {
        BuiltInStore store = BuiltInStore.open(settings(folder), "cluster");
        StoreCalls direct = new StoreCalls() {
            @Override
            public <T> CompletableFuture<T> submit(Kind kind, long bytes, Call<T> call) {
                return storeIsReady.thenCompose(ready -> {
                    try {
                        return CompletableFuture.completedFuture(call.run(store));
                    } catch (IOException e) {
                        return CompletableFuture.failedFuture(e);
                    }
                });
            }
        };
        var calls =
                new GuardedStoreCalls(direct, store, settings(folder), claim, new Loop(timer, Time.SYSTEM), ROUND_MS);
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
