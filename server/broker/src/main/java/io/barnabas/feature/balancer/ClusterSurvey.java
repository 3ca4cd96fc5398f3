package io.barnabas.feature.balancer;

import static java.util.Objects.requireNonNull;

import io.barnabas.balancer.BalancerState.Orders;
import io.barnabas.balancer.Demotions;
import io.barnabas.balancer.Move;
import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.EncryptionRules.Limits;
import io.barnabas.feature.balancer.SharedVolumes.Location;
import io.barnabas.feature.balancer.rules.Snapshot;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.ReplicaAssignment;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One measurement of the cluster, as a {@link Snapshot} and as sentences about what the planner has to leave alone. */
final class ClusterSurvey {
    private static final long MINUTE_MS = 60_000;

    private final MetadataImage image;
    private final Map<TopicPartition, ReplicaAssignment> reassignments;
    private final Map<Integer, LogDirs> logDirs;
    private final SharedVolumes volumes;
    private final Set<Integer> drained;
    private final Limits limits;
    private final TierLimits tierLimits;
    private final Set<Integer> brokerIds = new TreeSet<>();
    private final Set<Integer> restarting = new TreeSet<>();
    private final List<Snapshot.Broker> brokers = new ArrayList<>();
    private final List<Snapshot.Partition> partitions = new ArrayList<>();
    private final Map<Integer, Integer> operatorsCopies = new HashMap<>();
    private final Map<Integer, Map<String, Long>> strays = new HashMap<>();
    private final Map<Hold, Integer> held = new EnumMap<>(Hold.class);
    private final List<String> obstacles = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    /** The brokers that have restarted and caught up, each with the sentence about its wait. */
    private final SortedMap<Integer, String> caughtUp = new TreeMap<>();

    private final Set<String> movingTopics = new HashSet<>();
    private int leaderless;
    private @Nullable FactorReview factors;

    /** Why a partition cannot move for now. */
    private enum Hold {
        OPERATOR("Partitions that an operator moves are left alone: "),
        OUT_OF_SYNC("Partitions with replicas that are not in sync are left alone: "),
        AVOIDED("Partitions whose move was cancelled or refused are left alone for a while: ");

        final String sentence;

        Hold(String sentence) {
            this.sentence = sentence;
        }
    }

    /** The balancer's own knowledge of its moves, which needs no request to other brokers. */
    interface Own {
        /** Its running move of a partition. */
        @Nullable
        Move running(TopicPartition partition);

        boolean avoids(TopicPartition partition);

        Demotions demotions();
    }

    private ClusterSurvey(
            MetadataImage image,
            Map<TopicPartition, ReplicaAssignment> reassignments,
            Map<Integer, LogDirs> logDirs,
            Set<Integer> drained,
            Limits limits,
            TierLimits tierLimits) {
        this.image = image;
        this.reassignments = reassignments;
        this.logDirs = new TreeMap<>(logDirs);
        this.logDirs.keySet().retainAll(image.brokers().keySet());
        this.volumes = SharedVolumes.guess(this.logDirs, this::hostOf);
        this.drained = drained;
        this.limits = limits;
        this.tierLimits = tierLimits;
    }

    /** Surveys the cluster, with the write rates that were measured last. The future fails if the controller does not respond. */
    static CompletableFuture<ClusterSurvey> take(
            BalancerParts parts, Map<Integer, LogDirs> logDirs, WriteRates rates, Own own, Orders orders) {
        // First, so that a broker that does not respond does not make the other facts old.
        CompletableFuture<TierLimits> tiers = TierLimits.find(parts.calls(), parts.configs(), parts.loop());
        return MinIsrLimits.find(parts, orders.factors().keySet()).thenCompose(minIsrs -> tiers.thenCompose(
                        tierLimits -> measure(parts, logDirs, orders.drained(), tierLimits))
                .thenApply(survey -> {
                    survey.image.forEachTopic(topic -> topic.partitions()
                            .forEach(each -> survey.add(
                                    new TopicPartition(topic.name(), each.partitionIndex()), each, rates, own)));
                    survey.factors = new FactorReview(orders, survey.image, minIsrs, survey.partitions);
                    survey.finish(
                            parts.restarts(), rates, own, !orders.factors().isEmpty());
                    return survey;
                }));
    }

    private static CompletableFuture<ClusterSurvey> measure(
            BalancerParts parts, Map<Integer, LogDirs> logDirs, Set<Integer> drained, TierLimits tierLimits) {
        return parts.calls().reassignments().thenCompose(reassignments -> {
            MetadataImage image = parts.calls().metadata();
            return parts.loop()
                    .adopt(parts.encryption()
                            .limits(image.topicNames(), image.brokers().keySet()))
                    .thenApply(limits -> new ClusterSurvey(image, reassignments, logDirs, drained, limits, tierLimits));
        });
    }

    /** The brokers with a replica that is out of sync. The copies of the balancer's own moves do not count. */
    static Set<Integer> lagging(MetadataImage image, Own own) {
        Set<Integer> lagging = new TreeSet<>();
        image.forEachTopic(topic -> topic.partitions().forEach(partition -> {
            if (partition.isr().size() < partition.replicas().size()) {
                Move move = own.running(new TopicPartition(topic.name(), partition.partitionIndex()));
                (move == null ? partition.replicas() : move.from())
                        .stream().filter(id -> !partition.isr().contains(id)).forEach(lagging::add);
            }
        }));
        return lagging;
    }

    /**
     * Whether a move would not have to compete with a recovery. A replica on a drained broker need not be in sync: its disk may have
     * failed. The planner leaves out the partitions with other replicas that are down.
     */
    static boolean isHealthy(PartitionImage partition, Set<Integer> live, Set<Integer> drained) {
        return live.contains(partition.leader())
                && partition.replicas().stream()
                        .allMatch(id -> partition.isr().contains(id) || drained.contains(id) || !live.contains(id));
    }

    private void add(TopicPartition name, PartitionImage partition, WriteRates rates, Own own) {
        ReplicaAssignment reassignment = reassignments.get(name);
        Move move = own.running(name);
        List<Integer> replicas =
                reassignment != null ? reassignment.targetReplicas() : move != null ? move.to() : partition.replicas();
        long bytes = 0;
        boolean moving = reassignment != null;
        for (Integer id : partition.replicas()) {
            LogDirs dirs = logDirs.get(id);
            bytes = Math.max(bytes, dirs == null ? 0 : dirs.bytes(name));
            moving |= dirs != null && dirs.futures().containsKey(name);
        }
        List<String> dirs = new ArrayList<>(replicas.size());
        for (Integer id : replicas) {
            String found = logDirs.containsKey(id) ? logDirs.get(id).destination(name) : "";
            dirs.add(move == null ? found : move.copies().getOrDefault(id, found));
        }
        if (move == null && reassignment != null) {
            reassignment.addingReplicas().forEach(id -> operatorsCopies.merge(id, 1, Integer::sum));
        }
        if (move != null || moving) {
            movingTopics.add(name.topic());
        }
        boolean movable = move == null && isMovable(partition, moving, own.avoids(name));
        brokerIds.addAll(replicas);
        partitions.add(new Snapshot.Partition(
                name,
                replicas,
                dirs,
                bytes,
                rates.of(name),
                movable,
                tierLimits.barred(name.topic(), limits.barred(name.topic()).keySet())));
    }

    private boolean isMovable(PartitionImage partition, boolean moving, boolean avoided) {
        Set<Integer> live = image.brokers().keySet();
        if (!moving && !live.contains(partition.leader())) {
            // Time alone does not help it.
            leaderless++;
            return false;
        }
        Hold hold = moving
                ? Hold.OPERATOR
                : !isHealthy(partition, live, drained) ? Hold.OUT_OF_SYNC : avoided ? Hold.AVOIDED : null;
        if (hold != null) {
            held.merge(hold, 1, Integer::sum);
        }
        return hold == null;
    }

    private void finish(Restarts restarts, WriteRates rates, Own own, boolean changesFactors) {
        brokerIds.addAll(image.brokers().keySet());
        brokerIds.addAll(drained);
        logDirs.forEach(this::addStrays);
        Set<Integer> lagging = lagging(image, own);
        Demotions demotions = own.demotions();
        for (int id : brokerIds) {
            boolean inMaintenance =
                    demotions.demoted().contains(id) || demotions.returning().contains(id);
            addBroker(id, restarts.remainingMs(id), lagging.contains(id), inMaintenance);
            if (demotions.demoted().contains(id) && !drained.contains(id)) {
                notes.add("Broker " + id + " is demoted. It gives and gets no replicas until it is undemoted.");
            }
            if (changesFactors && inMaintenance && !drained.contains(id)) {
                obstacles.add(
                        "Replication factors that depend on broker " + id + " change when it has its leadership back.");
            }
        }
        factors().explain(obstacles, notes);
        held.forEach((hold, count) -> obstacles.add(hold.sentence + count + "."));
        if (leaderless > 0) {
            notes.add("Partitions without a leader cannot move: " + leaderless + ".");
        }
        limits.brokers().values().forEach(reason -> notes.add("Encrypted topics avoid a broker: " + reason + "."));
        tierLimits
                .brokers()
                .forEach(id -> notes.add("Tiered topics avoid broker " + id + ", which has no tiered storage."));
        if (rates.isBlind() && !partitions.isEmpty()) {
            notes.add(
                    "No write rates are known. With an authorizer, the brokers' principal needs Describe on the topics.");
        }
    }

    private void addBroker(int id, long graceMs, boolean lags, boolean inMaintenance) {
        BrokerRegistration registration = image.brokers().get(id);
        LogDirs described = logDirs.get(id);
        boolean silent = registration != null && described == null;
        if (silent) {
            obstacles.add("Broker " + id + " does not answer.");
        } else if (graceMs > 0 && !drained.contains(id)) {
            String wait = "Broker " + id + (registration == null ? " has stopped" : " has restarted")
                    + ", and is left alone for another " + (graceMs + MINUTE_MS - 1) / MINUTE_MS + " min.";
            if (registration == null || inMaintenance) {
                obstacles.add(wait);
            } else if (lags) {
                obstacles.add(wait + " Drains and new replication factors wait only until it has caught up.");
            } else {
                caughtUp.put(id, wait);
            }
        } else if (registration == null && !drained.contains(id)) {
            notes.add("Broker " + id + " is down. Its partitions stay as they are until it returns or is drained.");
        }
        if (silent || graceMs > 0) {
            restarting.add(id);
        }
        // A plan must neither hand it leaders, nor share out those that it is going to get back.
        boolean leftAlone = restarting.contains(id) || inMaintenance;
        List<Snapshot.LogDir> dirs = new ArrayList<>();
        if (described != null) {
            described.dirs().forEach((path, dir) -> dirs.add(logDir(new Location(id, path), dir)));
        }
        String rack = registration == null ? null : registration.rack().orElse(null);
        brokers.add(new Snapshot.Broker(id, rack, described != null, leftAlone, drained.contains(id), dirs));
    }

    private Snapshot.LogDir logDir(Location location, LogDirs.Dir dir) {
        List<Location> sharers = volumes.onVolumeOf(location);
        long otherBytes = dir.totalBytes() - dir.usableBytes();
        for (Location each : sharers) {
            LogDirs described = requireNonNull(logDirs.get(each.broker()));
            otherBytes -= requireNonNull(described.dirs().get(each.path())).logBytes()
                    - strayBytes(each.broker(), each.path());
        }
        return new Snapshot.LogDir(
                location.path(),
                dir.totalBytes(),
                Math.max(0, otherBytes),
                sharers.size() > 1 ? sharers.get(0).toString() : null);
    }

    private String hostOf(int broker) {
        return requireNonNull(image.brokers().get(broker)).endPoints().stream()
                .flatMap(endPoint -> Stream.ofNullable(endPoint.host()))
                .findFirst()
                .orElse("");
    }

    /** Sums up a broker's stray logs, which are no replicas. They take space, but no move can free it. */
    private void addStrays(int id, LogDirs described) {
        Map<String, Long> bytes = new HashMap<>();
        described.logs().forEach((name, log) -> {
            PartitionImage partition = image.partition(name);
            boolean assigned =
                    (partition != null && partition.replicas().contains(id)) || reassignments.containsKey(name);
            if (!assigned && log.bytes() > 0) {
                bytes.merge(log.dir(), log.bytes(), Long::sum);
            }
        });
        if (!bytes.isEmpty()) {
            strays.put(id, bytes);
            notes.add(
                    "Broker " + id + " has "
                            + bytes.values().stream().mapToLong(Long::longValue).sum()
                            + " bytes in logs that are no longer its replicas. If they stay, stop it and delete their folders.");
        }
    }

    /** The size of the logs in a log directory that are no replicas of its broker. */
    long strayBytes(int broker, String path) {
        return strays.getOrDefault(broker, Map.of()).getOrDefault(path, 0L);
    }

    /** Whether a broker has left or returned a short time ago, or does not respond. */
    boolean isRestarting(int broker) {
        return restarting.contains(broker);
    }

    Snapshot snapshot() {
        return new Snapshot(brokers, partitions, caughtUp.keySet(), factors().allowed());
    }

    /** The topics with running moves. The snapshot counts these moves as finished, but they may still be cancelled. */
    Set<String> movingTopics() {
        return movingTopics;
    }

    FactorReview factors() {
        return requireNonNull(factors);
    }

    /** The log directories by broker, without the brokers that have not responded. */
    Map<Integer, LogDirs> logDirs() {
        return logDirs;
    }

    SharedVolumes volumes() {
        return volumes;
    }

    /** The number of replicas that an operator's reassignments copy to each broker. */
    Map<Integer, Integer> operatorsCopies() {
        return operatorsCopies;
    }

    /**
     * Sentences about what limits the plan and passes with time.
     *
     * @param balances whether the plan also evens out the load, which waits for restarted brokers although they have caught up
     */
    List<String> obstacles(boolean balances) {
        return balances
                ? Stream.concat(caughtUp.values().stream(), obstacles.stream()).toList()
                : obstacles;
    }

    void addNote(String sentence) {
        notes.add(sentence);
    }

    /** Sentences about what limits the plan, and is no reason for a task to wait. */
    List<String> notes() {
        return notes;
    }
}
