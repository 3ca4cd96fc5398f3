package io.barnabas.feature.erasure;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Failures;
import io.barnabas.common.NewerFormatException;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.ErasureStore;
import io.barnabas.coordination.ErasureStore.Progress;
import io.barnabas.coordination.SessionListener;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.Erasure.Receipt;
import io.barnabas.metadata.Erasure.Report;
import io.barnabas.metadata.FinishedErasures;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.cleaner.LogRewrites;
import io.barnabas.storage.manager.LoadHook;
import io.barnabas.storage.tier.MetadataRecords;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the open erasures of the cluster. In each round it starts the work that is due and takes one step in the store: it pins end
 * offsets, writes this broker's receipts, reconfirms them when all replicas have one, or ends the erasure when all have reconfirmed.
 * Without open erasures it has no timer.
 */
public final class ErasureRunner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ErasureRunner.class);
    /** The shortest time between rounds. It bounds the load on the store, because every write makes every broker read. */
    private static final long MIN_ROUND_MS = 100;
    /** The interval of the rounds. They poll, because no event reports that a high watermark has risen. */
    private static final long ROUND_MS = 500;

    private static final long REREAD_MS = 30_000;
    /** The time for which only the broker that has taken a request pins its end offsets. The others help afterwards. */
    private static final long HEAD_START_MS = 5_000;

    private final int brokerId;
    private final ErasureStore store;
    private final LogRewrites rewrites;
    private final LogAges ages;
    private final Loop loop;
    private final Map<Uuid, OpenErasure> open = new ConcurrentSkipListMap<>();
    private final Map<Uuid, Pinning> pinning = new HashMap<>();
    private final Set<Uuid> takenHere = new HashSet<>();
    private final Set<String> erasedTopics = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Cluster cluster;
    private boolean inRound;
    private boolean woken;
    private boolean stale = true;
    private long readMs;
    private final Loop.Timer timer;

    private record Cluster(MetadataCache metadata, BrokerClient brokers) {}

    private record Stored(List<OpenErasure> open, Map<String, FinishedErasures> finished) {}

    /** The search for the end offsets of one erasure. It runs beside the rounds, because a leader may take seconds to respond. */
    private static final class Pinning {
        final EndOffsets offsets;
        long nextMs;
        boolean running;

        Pinning(EndOffsets offsets, long nextMs) {
            this.offsets = offsets;
            this.nextMs = nextMs;
        }
    }

    /**
     * Registers the metrics and the hook that withholds the logs which may have erased records.
     *
     * @param executor runs light work that does not block
     */
    public ErasureRunner(
            int brokerId,
            ErasureStore store,
            LogRewrites rewrites,
            ScheduledExecutorService executor,
            Metrics metrics) {
        this.brokerId = brokerId;
        this.store = store;
        this.rewrites = rewrites;
        this.ages = new LogAges(rewrites.logs());
        this.loop = new Loop(executor, rewrites.time());
        this.timer = loop.timer(this::round);
        metrics.gauge(MetricName.of("kafka.server", "Erasure", "OpenErasures"), open::size);
        metrics.gauge(MetricName.of("kafka.server", "Erasure", "OldestOpenErasureMs"), () -> open.values().stream()
                .mapToLong(each -> rewrites.time().milliseconds()
                        - each.progress().erasure().createdMs())
                .reduce(0, Math::max));
        rewrites.logs().loading().setHook(new AtStart());
    }

    /**
     * Reads the erasures. Wait for it before the logs are loaded, so that a replica that was away erases before it serves. Do not call it
     * after {@link #start}.
     */
    public CompletableFuture<Void> load() {
        return read(future -> future)
                .thenCompose(nothing -> fenceEndOffsets())
                .thenCompose(nothing -> readErasedTopics());
    }

    /**
     * Fences the end offsets that were read before this start, so that they cannot be pinned any more. A log without an end offset is
     * erased completely.
     */
    private CompletableFuture<Void> fenceEndOffsets() {
        List<CompletableFuture<Void>> raised = open.values().stream()
                .filter(each -> !each.unpinned().isEmpty())
                .map(each -> store.raiseVersion(each.progress()))
                .toList();
        return raised.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : Futures.all(raised).thenCompose(nothing -> read(future -> future));
    }

    /**
     * Collects the topics of all stored erasures. An erasure does not wait for an absent broker that is no replica, although that may still
     * have an old log.
     */
    private CompletableFuture<Void> readErasedTopics() {
        return store.all().thenAccept(all -> all.forEach(each -> erasedTopics.addAll(each.topicNames())));
    }

    /** Starts the rounds. Call it once, when the broker is registered. */
    public void start(MetadataCache metadata, BrokerClient brokers, ClusterCoordination coordination) {
        cluster = new Cluster(metadata, brokers);
        ages.onRegistered();
        store.onChange(this::reread);
        metadata.addListener((image, delta) -> {
            if (!open.isEmpty()) {
                reread();
            }
        });
        coordination.addSessionListener(new SessionListener() {
            @Override
            public void onReregistered(long brokerEpoch) {
                ages.onRegistered();
                reread();
                readErasedTopics().exceptionally(thrown -> {
                    LOG.warn("Could not read the erasures that have ended meanwhile: {}", thrown.toString());
                    return null;
                });
            }
        });
        reread();
    }

    ErasureStore store() {
        return store;
    }

    LogAges ages() {
        return ages;
    }

    private boolean clusterHasTier() {
        return requireNonNull(cluster).metadata().image().topic(MetadataRecords.TOPIC) != null;
    }

    boolean leads(TopicPartition name) {
        PartitionImage partition = requireNonNull(cluster).metadata().image().partition(name);
        return partition != null && partition.leader() == brokerId;
    }

    /** Called when this broker has stored a request, so that it pins the end offsets at once. */
    void onTaken(Uuid id) {
        loop.execute(() -> {
            Pinning known = pinning.get(id);
            if (known == null) {
                takenHere.add(id);
            } else {
                known.nextMs = loop.nowMs();
            }
        });
        reread();
    }

    private void reread() {
        loop.execute(() -> {
            stale = true;
            wake();
        });
    }

    private void wake() {
        assert loop.inLoop();
        if (!woken) {
            woken = true;
            if (!inRound) {
                timer.set(MIN_ROUND_MS);
            }
        }
    }

    private void round() {
        assert loop.inLoop();
        inRound = true;
        woken = false;
        boolean reads = stale || loop.nowMs() - readMs >= REREAD_MS;
        stale = false;
        readMs = reads ? loop.nowMs() : readMs;
        (reads ? read(loop::adopt) : CompletableFuture.<Void>completedFuture(null))
                .thenCompose(nothing ->
                        Futures.all(open.values().stream().map(this::step).toList()))
                .whenComplete((nothing, thrown) -> {
                    inRound = false;
                    pinning.keySet().retainAll(open.keySet());
                    if (thrown != null) {
                        // Mostly another broker has written first.
                        LOG.debug(
                                "The erasures are read again",
                                Futures.cause(thrown) instanceof Error error ? Failures.triage(error) : thrown);
                        stale = true;
                    }
                    if (thrown != null && Futures.cause(thrown) instanceof NewerFormatException) {
                        timer.set(REREAD_MS);
                    } else if (woken || stale || !open.isEmpty()) {
                        timer.set(woken && thrown == null ? MIN_ROUND_MS : ROUND_MS);
                    }
                });
    }

    private CompletableFuture<Void> read(UnaryOperator<CompletableFuture<Stored>> onThread) {
        return onThread.apply(store.open()
                        .thenCompose(ids ->
                                Futures.values(ids.stream().map(this::read).toList()))
                        .thenApply(found ->
                                found.stream().flatMap(Optional::stream).toList())
                        .thenCompose(found -> store.finished().thenApply(finished -> new Stored(found, finished))))
                .thenAccept(stored -> {
                    List<OpenErasure> found = stored.open();
                    ages.update(found.stream().map(OpenErasure::progress).toList(), stored.finished());
                    open.values().stream()
                            .filter(known -> !found.contains(known))
                            .forEach(OpenErasure::end);
                    open.values().retainAll(found);
                    found.forEach(each -> open.put(each.progress().erasure().id(), each));
                });
    }

    private CompletableFuture<Optional<OpenErasure>> read(Uuid id) {
        OpenErasure known = open.get(id);
        return store.read(id)
                .thenCompose(found -> {
                    if (found.isEmpty() || found.get().erasure().state() != Erasure.State.OPEN) {
                        return CompletableFuture.completedFuture(Optional.<OpenErasure>empty());
                    }
                    if (known != null) {
                        known.update(found.get());
                        return CompletableFuture.completedFuture(Optional.of(known));
                    }
                    return store.keys(id)
                            .thenApply(keys -> keys.map(each -> new OpenErasure(
                                    brokerId, found.get(), each, rewrites, ages, this::clusterHasTier)));
                })
                .exceptionally(thrown -> {
                    Supplier<OpenErasure> failure = () -> {
                        throw Futures.cause(thrown) instanceof IllegalArgumentException invalid
                                ? invalid
                                : new CompletionException(Futures.cause(thrown));
                    };
                    // One invalid node must not hold up the other erasures, or the start of the broker. An erasure of a
                    // newer release stays open without this broker's receipt. It fails the start, because the broker
                    // cannot tell which logs it must withhold.
                    return cluster == null ? Unreadable.skipUnlessNewer(failure) : Unreadable.skip(failure);
                });
    }

    private CompletableFuture<Void> step(OpenErasure erasure) {
        Progress seen = erasure.progress();
        pinEndOffsets(erasure);
        // After the progress was read: a reconfirmation says that the receipts held when all others had confirmed.
        boolean clean = erasure.work(() -> loop.execute(this::wake));
        SortedMap<TopicPartition, Receipt> receipts = erasure.receipts();
        Report stored = seen.report(brokerId);
        if (!receipts.equals(stored.receipts())) {
            return written(store.report(seen, brokerId, new Report(receipts, stored.revision() + 1, -1)));
        }
        if (!seen.isConfirmedByAll() || !clean) {
            return CompletableFuture.completedFuture(null);
        }
        if (stored.reconfirmedRevision() != seen.revision()) {
            return written(store.report(seen, brokerId, new Report(receipts, stored.revision(), seen.revision())));
        }
        if (!seen.isReconfirmedByAll()) {
            return CompletableFuture.completedFuture(null);
        }
        return written(store.end(seen, Erasure.State.DONE, rewrites.time().milliseconds()))
                .thenRun(() -> LOG.info(
                        "Erasure {} is done: every replica has signed",
                        seen.erasure().id()));
    }

    private CompletableFuture<Void> written(CompletableFuture<Void> write) {
        return loop.adopt(write).whenComplete((nothing, thrown) -> stale = true);
    }

    private void pinEndOffsets(OpenErasure erasure) {
        Cluster known = requireNonNull(cluster);
        Progress seen = erasure.progress();
        MetadataImage image = known.metadata().image();
        Pinning search = pinning.computeIfAbsent(
                seen.erasure().id(),
                id -> new Pinning(
                        new EndOffsets(new PartitionOffsets(known.brokers(), known.metadata()::image), loop),
                        loop.nowMs() + (takenHere.remove(id) ? 0 : HEAD_START_MS)));
        List<TopicPartition> unpinned = erasure.unpinned();
        if (search.running || loop.nowMs() < search.nextMs || unpinned.isEmpty()) {
            return;
        }
        search.running = true;
        search.offsets
                .find(image, unpinned, store.version(seen))
                .thenCompose(found -> found.isEmpty()
                        ? CompletableFuture.completedFuture(null)
                        : written(store.pinEndOffsets(seen, found)))
                .whenComplete((nothing, thrown) -> {
                    search.running = false;
                    search.nextMs = loop.nowMs() + ROUND_MS;
                });
    }

    @Override
    public void close() {
        loop.close();
        Cluster known = cluster;
        if (known != null) {
            known.brokers().close();
        }
    }

    private final class AtStart implements LoadHook {
        @Override
        public void onLoaded(TopicPartition partition) {
            open.values().forEach(each -> each.onLoaded(partition));
        }

        @Override
        public boolean mustErase(TopicPartition partition) {
            return open.values().stream().anyMatch(each -> each.withholds(partition));
        }

        @Override
        public boolean mayHaveErasedRecords(String topic) {
            return erasedTopics.contains(topic);
        }

        @Override
        public boolean isOutdated(UnifiedLog log) throws IOException {
            return ages.isOutdated(log);
        }
    }
}
