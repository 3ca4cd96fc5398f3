package io.barnabas.feature.tier.store;

import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.config.ConfigException;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.TierRegistry;
import io.barnabas.coordination.TierRegistry.Entry;
import io.barnabas.coordination.znode.TierStoreZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.StoreSettings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Decides whether a broker's built-in store is the cluster's, by comparing its markers with the {@link TierRegistry}. All methods block.
 *
 * <p>The metadata of segments can be read only after the start. So a tiered topic counts as segments. No other topic needs any.
 *
 * @param timeoutMs the time limit for each request to ZooKeeper
 */
public record StoreClaim(TierRegistry registry, ConfigStore configs, int brokerId, long timeoutMs) {
    private static final int MAX_ATTEMPTS = 3;

    /** Finds a tiered topic. It is called only if the answer matters, because it reads the settings of all topics. */
    @FunctionalInterface
    public interface TieredTopic {
        Optional<String> find() throws IOException;
    }

    /**
     * Returns the marker with which a broker may use the store, or nothing if it may write the first one. Leaves nothing in it. The first
     * case that applies decides:
     *
     * <ol>
     *   <li>The store has the marker that ZooKeeper records: that marker. At a new location, the store must not be a copy of the one at the
     *       last location.
     *   <li>ZooKeeper records none, and the store has markers: the first of them.
     *   <li>ZooKeeper knows the location, and the store has no marker or a topic is tiered: the store counts as away.
     *   <li>A topic is tiered: the settings name another store.
     *   <li>Otherwise no topic needs the old store: this store's first marker, if it has one.
     * </ol>
     *
     * @param entry read before this call, so that the store already has its marker
     * @throws IOException if the store is away, which includes a missing mount, or if it is only a copy
     * @throws ConfigException if the settings name another store than the one that has the cluster's segments
     */
    public static Optional<String> choose(
            BuiltInStore store, StoreSettings settings, Optional<Entry> entry, TieredTopic tiered) throws IOException {
        SortedSet<String> markers = store.markers();
        if (entry.isPresent() && markers.contains(entry.get().marker())) {
            if (!isKnown(settings, entry) && !entry.get().locations().isEmpty()) {
                throwIfCopy(store, settings, entry.get());
            }
            return entry.map(Entry::marker);
        }
        if (entry.isEmpty() && !markers.isEmpty()) {
            // ZooKeeper is older than the store, or another broker is about to record its marker.
            return Optional.of(markers.first());
        }
        Optional<String> topic = tiered.find();
        String marker = store.markerKey(entry.map(Entry::marker).orElse("ID"));
        if (isKnown(settings, entry) && (markers.isEmpty() || topic.isPresent())) {
            throw new IOException(settings.url() + " lacks the marker of this cluster's store. "
                    + (settings.folder().isPresent() ? "Mount the folder, which all brokers must share. " : "")
                    + "If the store was emptied on purpose, or has lost only its marker, create the empty file "
                    + marker + " in it.");
        }
        if (topic.isPresent()) {
            throw new ConfigException(
                    "The topic " + topic.get() + " is tiered, but " + settings.url()
                            + " is not the store of this cluster: it lacks " + marker + ". Its segments are "
                            + entry.map(known -> "in " + lastLocation(known)).orElse("elsewhere")
                            + ". Keep that store, or copy all of it to the new URL. If that is a folder, check that it is mounted.");
        }
        return markers.stream().findFirst();
    }

    /** A backup has the marker too. Segments that a broker wrote there would be missing for all others, and then leave the disks. */
    private static void throwIfCopy(BuiltInStore store, StoreSettings settings, Entry entry) throws IOException {
        String last = lastLocation(entry);
        String cure = "Correct barnabas.tier.url. To move the store, stop all brokers and delete the znode "
                + TierStoreZNode.PATH + ".";
        boolean isCopy;
        try {
            isCopy = store.hasCopyAt(settings.withLocation(last), entry.marker());
        } catch (IOException e) {
            throw new IOException(
                    settings.location() + " may be only a copy of the cluster's store " + last + ". " + cure + " "
                            + e.getMessage(),
                    e);
        }
        if (isCopy) {
            throw new IOException(settings.location() + " is only a copy of the cluster's store " + last + ". " + cure);
        }
    }

    /**
     * Checks that a broker may use a plugin instead of the built-in store.
     *
     * @throws ConfigException if that store has the cluster's segments
     */
    public static void throwIfInUse(Optional<Entry> entry, TieredTopic tiered) throws IOException {
        Optional<String> topic = entry.isPresent() ? tiered.find() : Optional.empty();
        if (topic.isPresent()) {
            throw new ConfigException("The topic " + topic.get() + " is tiered, and its segments are in "
                    + lastLocation(entry.orElseThrow())
                    + ", which a plugin cannot read. Keep barnabas.tier.url. If the plugin does have all segments,"
                    + " delete the znode " + TierStoreZNode.PATH + ".");
        }
    }

    private static String lastLocation(Entry entry) {
        return entry.locations().stream().reduce("the built-in store", (earlier, later) -> later);
    }

    private static boolean isKnown(StoreSettings settings, Optional<Entry> entry) {
        return entry.filter(known -> known.locations().contains(settings.location()))
                .isPresent();
    }

    /** Whether the cluster has used this location before. Then {@link #claim} refuses nothing. */
    boolean isKnown(StoreSettings settings) throws IOException {
        return isKnown(settings, await(registry.read()));
    }

    /** Whether ZooKeeper has no entry for any store. */
    boolean isMissing() throws IOException {
        return await(registry.read()).isEmpty();
    }

    /** Lets the store write, after marking and recording it if it is new. Returns its marker, and throws as {@link #choose}. */
    String claim(BuiltInStore store, StoreSettings settings) throws IOException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<Entry> seen = await(registry.read());
            Optional<String> found = choose(store, settings, seen, this::tieredTopic);
            String marker = found.orElseGet(() -> Uuid.randomUuid().toString());
            if (found.isEmpty()) {
                store.putMarker(marker);
            }
            Optional<Entry> stored = await(registry.update(now -> record(now, seen, marker, settings.location())));
            if (stored.map(Entry::marker).equals(Optional.of(marker)) && isKnown(settings, stored)) {
                store.useMarker(marker);
                return marker;
            }
            if (found.isEmpty()) {
                store.deleteMarker(marker);
            }
        }
        throw new IOException(
                "Other brokers keep recording other stores. Give all brokers the same barnabas.tier.url.");
    }

    private static Optional<Entry> record(Optional<Entry> now, Optional<Entry> seen, String marker, String location) {
        if (!now.map(Entry::marker).equals(seen.map(Entry::marker))) {
            // Another broker was faster, and its location has not been compared with this one.
            return now;
        }
        if (now.isPresent() && now.get().marker().equals(marker)) {
            return Optional.of(new Entry(
                    marker,
                    with(now.get().locations(), location),
                    now.get().brokers(),
                    now.get().generation()));
        }
        return Optional.of(new Entry(marker, List.of(location), List.of(), 0));
    }

    /** Records whether this broker can use the store that has this marker. */
    void report(Optional<String> usableMarker) throws IOException {
        await(registry.update(now -> now.map(entry -> new Entry(
                entry.marker(),
                entry.locations(),
                usableMarker.equals(Optional.of(entry.marker()))
                        ? with(entry.brokers(), brokerId)
                        : entry.brokers().stream().filter(id -> id != brokerId).toList(),
                entry.generation()))));
    }

    /** Reads the generation that ZooKeeper has for this marker. */
    OptionalLong generation(String marker) throws IOException {
        return generationOf(marker, await(registry.read()));
    }

    /** Raises that generation to at least this one, and returns the result. */
    OptionalLong raise(String marker, long generation) throws IOException {
        return generationOf(
                marker,
                await(registry.update(
                        now -> now.map(entry -> entry.marker().equals(marker) && entry.generation() < generation
                                ? new Entry(marker, entry.locations(), entry.brokers(), generation)
                                : entry))));
    }

    private static OptionalLong generationOf(String marker, Optional<Entry> entry) {
        return entry.stream()
                .filter(each -> each.marker().equals(marker))
                .mapToLong(Entry::generation)
                .findAny();
    }

    private static <T> List<T> with(List<T> list, T element) {
        return Stream.concat(list.stream(), Stream.of(element)).distinct().toList();
    }

    /** Forgets the built-in store, because this broker has a plugin. It throws as {@link #throwIfInUse}. */
    public void release() throws IOException {
        Optional<Entry> entry = await(registry.read());
        throwIfInUse(entry, this::tieredTopic);
        if (entry.isPresent()) {
            await(registry.update(now -> Optional.empty()));
        }
    }

    private Optional<String> tieredTopic() throws IOException {
        return TierRegistry.tieredTopic(await(configs.readAll(ConfigEntity.TOPICS)));
    }

    private <T> T await(CompletableFuture<T> request) throws IOException {
        assert ThreadRules.mayBlock();
        try {
            return request.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("Could not read or write the cluster's remote store in ZooKeeper: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for ZooKeeper");
        }
    }
}
