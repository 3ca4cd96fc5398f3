package io.barnabas.feature.tier.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.coordination.TierRegistry;
import io.barnabas.coordination.TierRegistry.Entry;
import io.barnabas.coordination.broker.StoreConfigStore;
import io.barnabas.coordination.broker.StoreTierRegistry;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.feature.tier.store.StoreCalls.Watch;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.StoreSettings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link GuardedStoreCallsTest} has the histories of whole clusters. */
class StoreClaimTest {
    private final MetadataStore zooKeeper = new InMemoryMetadataServer(Runnable::run, () -> 0).connect();
    private final TierRegistry registry = new StoreTierRegistry(zooKeeper);
    private final StoreClaim claim = new StoreClaim(registry, new StoreConfigStore(zooKeeper, Time.SYSTEM), 1, 60_000);
    private StoreSettings settings;
    private BuiltInStore store;

    @BeforeEach
    void openStore(@TempDir Path folder) throws IOException {
        settings = StoreSettings.parse(Map.of("url", folder.toUri()), "");
        store = BuiltInStore.open(settings, "cluster");
    }

    @Test
    void shouldKnowAStoreOnlyAfterItsClaim() throws IOException {
        assertTrue(claim.isMissing());
        assertFalse(claim.isKnown(settings));

        claim.claim(store, settings);

        assertFalse(claim.isMissing());
        assertTrue(claim.isKnown(settings));
    }

    @Test
    void shouldWriteOnlyBesideTheClaimedMarker() throws IOException {
        store.deleteMarker(claim.claim(store, settings));
        store.putMarker("another");

        assertThrows(IOException.class, () -> store.putGeneration(1));
    }

    @Test
    void shouldRaiseOnlyTheGenerationOfTheRecordedStoreAndNeverLowerIt() throws IOException {
        String marker = claim.claim(store, settings);

        assertEquals(OptionalLong.of(5), claim.raise(marker, 5));
        assertEquals(OptionalLong.of(5), claim.raise(marker, 4));
        assertEquals(OptionalLong.empty(), claim.raise("another", 9));
        assertEquals(OptionalLong.of(5), claim.generation(marker));
    }

    @Test
    void shouldTakeOnlyItselfOffTheBrokersThatReachTheStore() throws IOException {
        registry.update(none -> Optional.of(new Entry("marker", List.of(), List.of(1, 2), 0)))
                .join();

        claim.report(Optional.of("another"));

        assertEquals(List.of(2), registry.read().join().orElseThrow().brokers());
    }

    @Test
    void shouldNameTheLastLocationAndTheMarkerOfTheStoreThatHasTheSegments() {
        Optional<Entry> entry = Optional.of(new Entry("marker", List.of("s3://old", "s3://new"), List.of(), 0));

        String refusal = assertThrows(
                        ConfigException.class,
                        () -> StoreClaim.choose(store, settings, entry, () -> Optional.of("orders")))
                .getMessage();

        assertTrue(refusal.contains("it lacks cluster/markers/marker. Its segments are in s3://new."), refusal);
    }

    @Test
    void shouldAdoptTheMarkerOfAnotherStoreWhileNoTopicIsTiered() throws IOException {
        claim.claim(store, settings);
        registry.update(now -> Optional.of(new Entry("another", List.of("s3://old"), List.of(), 0)))
                .join();
        String marker = store.markers().first();

        assertEquals(marker, claim.claim(store, settings));
        assertEquals(Set.of(marker), store.markers());
    }

    @Test
    void shouldAcceptAKnownLocationWithoutItsMarkerOnlyIfItHasAnotherAndNoTopicIsTiered() throws IOException {
        Optional<Entry> entry = Optional.of(new Entry("marker", List.of(settings.location()), List.of(), 0));
        assertThrows(IOException.class, () -> StoreClaim.choose(store, settings, entry, Optional::empty));

        store.putMarker("another");

        assertThrows(IOException.class, () -> StoreClaim.choose(store, settings, entry, () -> Optional.of("orders")));
        assertEquals(Optional.of("another"), StoreClaim.choose(store, settings, entry, Optional::empty));
    }

    @Test
    void shouldStopWaitingForZooKeeperAndStayInterrupted() {
        MetadataStore silent = new InMemoryMetadataServer(response -> {}, () -> 0).connect();
        StoreClaim waiting = new StoreClaim(new StoreTierRegistry(silent), claim.configs(), 1, 60_000);

        Thread.currentThread().interrupt();

        assertThrows(InterruptedIOException.class, waiting::isMissing);
        assertTrue(Thread.interrupted());
    }

    @Test
    void shouldWatchTheStoreForTwoRoundsAfterAMismatchBeforeItDeletesAgain() throws IOException {
        // Given
        String marker = claim.claim(store, settings);
        StoreGeneration generation = new StoreGeneration(store, claim);
        generation.round(marker);
        assertTrue(generation.allowsDeletions(), "a new store has no past");
        generation.round(marker);
        store.putGeneration(2);
        generation.round(marker);
        assertEquals(StoreGeneration.State.AHEAD, generation.state());

        // When
        claim.raise(marker, 2);

        // Then
        generation.round(marker);
        assertFalse(generation.allowsDeletions());
        generation.round(marker);
        assertTrue(generation.allowsDeletions());
        assertEquals(Set.of(2L, 3L), store.generations());
    }

    @Test
    void shouldDoubtAStoreThatHasFallenBehindZooKeeper() throws IOException {
        // Given
        String marker = claim.claim(store, settings);
        StoreGeneration generation = new StoreGeneration(store, claim);
        generation.compare(marker);
        assertNotEquals(Watch.IN_DOUBT, generation.period());

        // When
        claim.raise(marker, 2);
        generation.compare(marker);

        // Then
        assertEquals(Watch.IN_DOUBT, generation.period());
    }

    @Test
    void shouldBeginAnotherPeriodIfTheStoreLosesTheGenerationJustWritten() throws IOException {
        // Given
        String marker = claim.claim(store, settings);
        StoreGeneration generation = new StoreGeneration(store, claim);
        generation.round(marker);
        generation.round(marker);
        long period = generation.period();

        // When
        store.deleteGeneration(1);
        generation.compare(marker);

        // Then
        assertEquals(StoreGeneration.State.MATCHING, generation.state());
        assertNotEquals(period, generation.period());
    }

    @Test
    void shouldDoubtAtOnceAStoreThatLosesItsGenerationDuringARound() throws IOException {
        // Given a store that loses generation 1 when ZooKeeper gets generation 2
        String marker = claim.claim(store, settings);
        TierRegistry losing = (TierRegistry) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {TierRegistry.class}, (proxy, method, args) -> {
                    Object result = method.invoke(registry, args);
                    if (claim.generation(marker).orElseThrow() == 2) {
                        store.deleteGeneration(1);
                    }
                    return result;
                });
        StoreGeneration generation = new StoreGeneration(store, new StoreClaim(losing, claim.configs(), 1, 60_000));
        generation.round(marker);
        generation.round(marker);

        // When
        generation.round(marker);

        // Then
        assertEquals(Watch.IN_DOUBT, generation.period());
        assertEquals(Set.of(), store.generations());
    }
}
