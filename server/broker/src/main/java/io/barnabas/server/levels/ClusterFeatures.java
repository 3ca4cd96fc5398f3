package io.barnabas.server.levels;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.ConfigStore.ConfigChangeListener;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.metadata.MetadataCache;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This broker's view of the features. It enables the features of groups by itself once every broker that is registered or has a replica
 * offers them. It never disables one, because that would end running consumers.
 *
 * <p>With {@code transaction.version} it is the other way round. Producers fail at a broker that lacks it, and survive when it goes off.
 *
 * <p>Any thread may call it.
 */
public final class ClusterFeatures implements ConfigChangeListener {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterFeatures.class);

    /** The interval of the periodic check. No event announces that the last replica has left a broker that is down. */
    private static final long CHECK_INTERVAL_MS = 30_000;

    private static final long REFUSAL_LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    /** Finds the groups of a feature that this broker coordinates. */
    @FunctionalInterface
    public interface Groups {
        void list(ClusterFeature feature, Consumer<List<String>> groupIds);
    }

    private final ClusterCoordination coordination;
    private final MetadataCache metadata;
    private final ScheduledExecutorService scheduler;
    private final Time time;
    private final List<String> offered;
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();
    private final AtomicLong refusalLoggedNs;

    private volatile FeatureLevels levels = FeatureLevels.NONE;
    /** The reason why each feature cannot be on, by its name, as the last check has found it. */
    private volatile Map<String, String> obstacles = Map.of();
    /** The obstacles of enabled features that the log has named. */
    @GuardedBy("this")
    private Map<String, String> warned = Map.of();

    public ClusterFeatures(
            KafkaConfig config,
            ClusterCoordination coordination,
            MetadataCache metadata,
            ScheduledExecutorService scheduler,
            Time time) {
        this.coordination = coordination;
        this.metadata = metadata;
        this.scheduler = scheduler;
        this.time = time;
        this.offered = ClusterFeature.offeredWith(config);
        this.refusalLoggedNs = new AtomicLong(time.nanoseconds() - REFUSAL_LOG_INTERVAL_NS);
    }

    /** Reads the levels and starts the checks that enable features. Call once, when this broker is registered. */
    public void start(Groups groups) {
        coordination.configStore().addListener(this);
        AtomicReference<Set<Integer>> brokerIds = new AtomicReference<>(Set.of());
        metadata.addListener((image, delta) -> {
            if (delta.hasBrokerChanges()) {
                // Only a broker that joins can endanger groups. So a failover causes no reads in the store.
                boolean joined = !brokerIds
                        .getAndSet(image.brokers().keySet())
                        .containsAll(image.brokers().keySet());
                scheduler.execute(() -> {
                    checkWaiting();
                    if (joined) {
                        checkTransactions();
                        warnOfObstacles(groups);
                    }
                });
            }
        });
        scheduler.scheduleWithFixedDelay(this::check, CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
        onMissedChanges().thenCompose(nothing -> check()).whenComplete((nothing, thrown) -> {
            if (thrown == null) {
                loaded.complete(null);
            } else {
                loaded.completeExceptionally(thrown);
            }
        });
    }

    /**
     * Returns a future that completes after the first check, or fails if the levels cannot be read. Clients must wait for it, because they
     * give up when a feature is off.
     */
    public CompletableFuture<Void> loaded() {
        return loaded;
    }

    public FeatureLevels levels() {
        return levels;
    }

    public boolean isOn(ClusterFeature feature) {
        return levels.of(feature) > 0 && offered.contains(feature.featureName());
    }

    /**
     * Refuses a request that needs a feature that is off. It logs the reason too, because not all clients show it.
     *
     * @throws ApiException UNSUPPORTED_VERSION
     */
    public void throwIfOff(ClusterFeature feature, String clientId) {
        if (isOn(feature)) {
            return;
        }
        ApiException refusal = refusal(feature);
        long last = refusalLoggedNs.get();
        long now = time.nanoseconds();
        if (now - last >= REFUSAL_LOG_INTERVAL_NS && refusalLoggedNs.compareAndSet(last, now)) {
            LOG.warn(
                    "Refusing a request of client {} for a {} group. {}",
                    clientId,
                    feature.groupType(),
                    refusal.getMessage());
        }
        throw refusal;
    }

    /** The error of a request that needs a feature that is off. */
    public ApiException refusal(ClusterFeature feature) {
        return new ApiException(
                Errors.UNSUPPORTED_VERSION,
                "The feature " + feature.featureName() + " is off, because " + whyOff(feature) + ".");
    }

    private String whyOff(ClusterFeature feature) {
        String name = feature.featureName();
        if (levels.levels().containsKey(feature) && levels.of(feature) == 0) {
            return "it was disabled. To enable it, run kafka-features.sh upgrade --feature " + name + "="
                    + feature.maxLevel();
        }
        return obstacles.getOrDefault(name, "not all brokers are known to offer it");
    }

    /**
     * Changes a level.
     *
     * @param level the new level, from 0 to the feature's maximum
     * @return fails with INVALID_UPDATE_VERSION if the level rises and a broker does not offer the feature
     */
    public CompletableFuture<Void> update(ClusterFeature feature, short level, boolean validateOnly) {
        CompletableFuture<Map<String, String>> found = level > levels.of(feature)
                ? coordination.featureObstacles(List.of(feature.featureName()), true)
                : CompletableFuture.completedFuture(Map.of());
        return found.thenCompose(reasons -> {
            if (!reasons.isEmpty()) {
                throw new ApiException(
                        Errors.INVALID_UPDATE_VERSION,
                        "The feature needs all brokers, but " + reasons.get(feature.featureName()) + ".");
            }
            return validateOnly
                    ? CompletableFuture.completedFuture(null)
                    : store(stored -> FeatureLevels.change(stored, Map.of(feature, level), time.milliseconds()));
        });
    }

    private CompletableFuture<Void> store(UnaryOperator<Map<String, String>> change) {
        return coordination.configStore().alter(ConfigEntity.features(), change).thenAccept(this::apply);
    }

    /** Never fails: the next check tries again. */
    private CompletableFuture<Void> check() {
        return CompletableFuture.allOf(checkTransactions(), checkWaiting());
    }

    /**
     * Disables {@code transaction.version} if a registered broker does not offer it. It also runs periodically, because a broker can join
     * during an operator's change, or take an id that the controller has never announced as gone.
     */
    private CompletableFuture<Void> checkTransactions() {
        if (levels.of(ClusterFeature.TRANSACTIONS) == 0) {
            return CompletableFuture.completedFuture(null);
        }
        String name = ClusterFeature.TRANSACTIONS.featureName();
        return coordination
                .featureObstacles(List.of(name), false)
                .thenCompose(found -> {
                    String obstacle = found.get(name);
                    return obstacle == null
                            ? CompletableFuture.completedFuture(null)
                            : store(stored -> FeatureLevels.withoutTransactions(stored, obstacle, time.milliseconds()));
                })
                .exceptionally(thrown -> {
                    LOG.warn("Could not check whether {} can stay on. Trying again later: {}", name, thrown.toString());
                    return null;
                });
    }

    /** Enables the features that have never been on, if nothing is in their way. */
    private CompletableFuture<Void> checkWaiting() {
        List<String> waiting =
                names(feature -> feature.isAutomatic() && !levels.levels().containsKey(feature));
        if (waiting.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        // While a broker with replicas is known to be down, it is not worth reading all topics from the store.
        Optional<String> down = brokerThatIsDown();
        return coordination
                .featureObstacles(waiting, down.isEmpty())
                .thenCompose(found -> {
                    Map<String, String> all = new HashMap<>(found);
                    down.ifPresent(reason -> waiting.forEach(name -> all.putIfAbsent(name, reason)));
                    obstacles = all;
                    List<String> possible = waiting.stream()
                            .filter(name -> !all.containsKey(name))
                            .toList();
                    return possible.isEmpty()
                            ? CompletableFuture.completedFuture(null)
                            : store(stored -> enable(stored, possible));
                })
                .exceptionally(thrown -> {
                    LOG.warn("Could not check whether {} can be enabled: {}", waiting, thrown.toString());
                    return null;
                });
    }

    /**
     * Returns the levels with these features enabled. It skips those that have a level: an operator may have disabled one since the check
     * began.
     */
    private Map<String, String> enable(Map<String, String> stored, List<String> names) {
        Map<ClusterFeature, Short> changes = new EnumMap<>(ClusterFeature.class);
        for (ClusterFeature feature : ClusterFeature.values()) {
            if (names.contains(feature.featureName()) && !stored.containsKey(feature.featureName())) {
                changes.put(feature, feature.maxLevel());
            }
        }
        return FeatureLevels.change(stored, changes, time.milliseconds());
    }

    private Optional<String> brokerThatIsDown() {
        MetadataImage image = metadata.image();
        Set<Integer> down = new TreeSet<>();
        image.forEachTopic(topic -> topic.partitions().forEach(partition -> down.addAll(partition.replicas())));
        down.removeAll(image.brokers().keySet());
        return down.stream().findFirst().map(id -> "broker " + id + " is down and has replicas");
    }

    private void warnOfObstacles(Groups groups) {
        List<String> enabled = names(feature -> feature.isAutomatic() && levels.of(feature) > 0);
        if (enabled.isEmpty()) {
            return;
        }
        coordination.featureObstacles(enabled, false).thenAccept(found -> {
            obstacles = Map.copyOf(found);
            if (isNew(found)) {
                found.forEach((name, reason) -> groups.list(
                        ClusterFeature.named(name).orElseThrow(),
                        ids -> LOG.warn(
                                "The feature {} is on, but {}. Its groups stop when that broker coordinates them or"
                                        + " leads their partitions. The groups of this coordinator: {}."
                                        + " See docs/migrate/from-kafka.md",
                                name,
                                reason,
                                ids)));
            }
        });
    }

    private synchronized boolean isNew(Map<String, String> found) {
        boolean changed = !found.equals(warned);
        warned = found;
        return changed;
    }

    private static List<String> names(Predicate<ClusterFeature> filter) {
        return Stream.of(ClusterFeature.values())
                .filter(filter)
                .map(ClusterFeature::featureName)
                .toList();
    }

    @Override
    public void onConfigChange(ConfigEntity entity, Map<String, String> configs) {
        if (entity.equals(ConfigEntity.features())) {
            apply(configs);
        }
    }

    @Override
    public CompletableFuture<Void> onMissedChanges() {
        return coordination.configStore().read(ConfigEntity.features()).thenAccept(this::apply);
    }

    private synchronized void apply(Map<String, String> stored) {
        FeatureLevels next = FeatureLevels.decode(stored);
        // The result of this broker's own write can arrive after the notification of a later one.
        if (next.epoch() > levels.epoch()) {
            boolean setsTransactions = next.transactionsEpoch() != levels.transactionsEpoch();
            levels = next;
            LOG.info("The levels of the cluster's features are {}", new TreeMap<>(stored));
            if (setsTransactions && next.transactionsObstacle() != null) {
                LOG.warn(
                        "The feature transaction.version was switched off, because {}. A delayed request can tear a"
                                + " transaction until an operator switches it on again. See docs/migrate/from-kafka.md",
                        next.transactionsObstacle());
            }
        }
    }
}
