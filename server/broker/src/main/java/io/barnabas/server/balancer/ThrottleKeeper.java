package io.barnabas.server.balancer;

import static io.barnabas.metadata.ReplicationThrottles.FOLLOWER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.FOLLOWER_REPLICAS;
import static io.barnabas.metadata.ReplicationThrottles.LEADER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.LEADER_REPLICAS;
import static io.barnabas.metadata.ReplicationThrottles.LOG_DIRS_RATE;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.BalancerState.ThrottledReplica;
import io.barnabas.balancer.Move;
import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.store.Futures;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.ReplicationThrottles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the throttles as the running moves need them, and leaves the operator's as they are. It writes the settings to the store, so
 * it also cleans up on a broker that is down. An entry in a topic's list is the balancer's if it was not there before. A rate is the
 * balancer's if it ends in 777: it must notice that an operator has replaced it, and its own value changes.
 */
final class ThrottleKeeper {
    private static final List<String> RATES = List.of(LEADER_RATE, FOLLOWER_RATE, LOG_DIRS_RATE);
    private static final long MARK = 777;
    private static final long MARK_MODULUS = 1_000;
    /** The writes are added in steps of this share of the throttle, so that a rate does not change with every measurement. */
    private static final int STEPS = 20;

    private final StoredState stored;
    private final ConfigStore configs;
    private final Loop loop;

    ThrottleKeeper(StoredState stored, ConfigStore configs, Loop loop) {
        this.stored = stored;
        this.configs = configs;
        this.loop = loop;
    }

    /**
     * Sets what the stored moves need, and removes the rest of its own.
     *
     * @param writeRate of a move's partition, bytes per second
     * @param reassigned partitions that somebody moves. They keep their entries, because an operator may have set the same ones
     * @return whether it has changed a setting
     */
    CompletableFuture<Boolean> reconcile(ToLongFunction<Move> writeRate, Set<TopicPartition> reassigned) {
        BalancerState state = stored.get();
        Map<Integer, Map<String, Long>> writes = writes(state.moves(), writeRate);
        SortedSet<ThrottledReplica> wanted = entries(state.moves());
        SortedSet<Integer> brokers = new TreeSet<>(state.throttledBrokers());
        brokers.addAll(writes.keySet());
        Set<ConfigEntity> entities = new LinkedHashSet<>();
        brokers.forEach(id -> entities.addAll(List.of(ConfigEntity.defaultBroker(), ConfigEntity.broker(id))));
        Stream.concat(wanted.stream(), state.throttledReplicas().stream()).forEach(each -> entities.add(topicOf(each)));
        return read(entities).thenCompose(current -> {
            SortedSet<ThrottledReplica> own = new TreeSet<>(state.throttledReplicas());
            wanted.stream()
                    .filter(each -> !isListed(each, current.apply(topicOf(each))))
                    .forEach(own::add);
            SortedSet<ThrottledReplica> kept = new TreeSet<>(own);
            kept.removeIf(each -> !wanted.contains(each) && !reassigned.contains(each.partition()));

            Map<ConfigEntity, UnaryOperator<Map<String, String>>> changes = new LinkedHashMap<>();
            Map<String, String> defaults = current.apply(ConfigEntity.defaultBroker());
            brokers.forEach(id -> changes.put(
                    ConfigEntity.broker(id),
                    before ->
                            withRates(before, defaults, state.orders().throttle(), writes.getOrDefault(id, Map.of()))));
            own.stream()
                    .collect(Collectors.groupingBy(ThrottleKeeper::topicOf, LinkedHashMap::new, Collectors.toList()))
                    .forEach((topic, ofTopic) ->
                            changes.put(topic, before -> withEntries(before, ofTopic, wanted, kept)));
            changes.entrySet().removeIf(change -> change.getValue()
                    .apply(current.apply(change.getKey()))
                    .equals(current.apply(change.getKey())));

            return stored.change(latest -> latest.withThrottles(brokers, own))
                    .thenCompose(nothing -> alter(changes))
                    .thenCompose(nothing ->
                            stored.change(latest -> latest.withThrottles(new TreeSet<>(writes.keySet()), kept)))
                    .thenApply(nothing -> !changes.isEmpty());
        });
    }

    private CompletableFuture<Function<ConfigEntity, Map<String, String>>> read(Set<ConfigEntity> entities) {
        Map<ConfigEntity, CompletableFuture<Map<String, String>>> reads = new HashMap<>();
        entities.forEach(entity -> reads.put(entity, configs.read(entity)));
        return loop.adopt(Futures.all(reads.values()))
                .thenApply(nothing ->
                        entity -> reads.containsKey(entity) ? reads.get(entity).join() : Map.of());
    }

    private CompletableFuture<Void> alter(Map<ConfigEntity, UnaryOperator<Map<String, String>>> changes) {
        return Futures.all(changes.entrySet().stream()
                .map(change -> stored.alterConfig(change.getKey(), change.getValue()))
                .toList());
    }

    /**
     * For each broker and rate that is needed, the bytes per second that count against it besides the old data. A leader counts
     * what it sends to the in-sync replicas too.
     */
    private static Map<Integer, Map<String, Long>> writes(List<Move> moves, ToLongFunction<Move> writeRate) {
        Map<Integer, Map<String, Long>> writes = new TreeMap<>();
        for (Move move : moves) {
            long rate = writeRate.applyAsLong(move);
            List<Integer> added = move.added();
            add(writes, added, FOLLOWER_RATE, rate);
            add(writes, move.betweenDirs(), LOG_DIRS_RATE, rate);
            add(
                    writes,
                    added.isEmpty() ? List.of() : move.from(),
                    LEADER_RATE,
                    rate * (move.from().size() - 1 + added.size()));
        }
        return writes;
    }

    private static void add(Map<Integer, Map<String, Long>> writes, List<Integer> brokers, String name, long rate) {
        brokers.forEach(
                id -> writes.computeIfAbsent(id, each -> new HashMap<>()).merge(name, rate, Long::sum));
    }

    private static SortedSet<ThrottledReplica> entries(List<Move> moves) {
        SortedSet<ThrottledReplica> entries = new TreeSet<>();
        for (Move move : moves) {
            for (int added : move.added()) {
                entries.add(new ThrottledReplica(move.partition(), added, false));
                move.from().forEach(source -> entries.add(new ThrottledReplica(move.partition(), source, true)));
            }
        }
        return entries;
    }

    private static Map<String, String> withRates(
            Map<String, String> before, Map<String, String> defaults, long throttle, Map<String, Long> writes) {
        Map<String, String> after = new TreeMap<>(before);
        for (String name : RATES) {
            if (!before.getOrDefault(name, "" + MARK).endsWith("" + MARK)) {
                continue;
            }
            Long written = writes.get(name);
            if (written == null || defaults.containsKey(name)) {
                after.remove(name);
            } else {
                long step = throttle / STEPS;
                long rate = throttle + (written + step / 2) / step * step;
                after.put(name, Long.toString((rate - MARK) / MARK_MODULUS * MARK_MODULUS + MARK));
            }
        }
        return after;
    }

    private static Map<String, String> withEntries(
            Map<String, String> before,
            List<ThrottledReplica> own,
            Set<ThrottledReplica> wanted,
            Set<ThrottledReplica> kept) {
        Map<String, String> after = new TreeMap<>(before);
        for (ThrottledReplica replica : own) {
            List<String> list = list(after, replica);
            boolean changed = wanted.contains(replica)
                    ? !isListed(replica, after) && list.add(entry(replica))
                    : !kept.contains(replica) && list.remove(entry(replica));
            if (changed) {
                after.compute(nameOfList(replica), (name, old) -> list.isEmpty() ? null : String.join(",", list));
            }
        }
        return after;
    }

    private static boolean isListed(ThrottledReplica replica, Map<String, String> settings) {
        List<String> list = list(settings, replica);
        return list.contains("*") || list.contains(entry(replica));
    }

    private static List<String> list(Map<String, String> settings, ThrottledReplica replica) {
        return Stream.of(settings.getOrDefault(nameOfList(replica), "").split(",", -1))
                .map(String::trim)
                .filter(entry -> !entry.isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static String nameOfList(ThrottledReplica replica) {
        return replica.leader() ? LEADER_REPLICAS : FOLLOWER_REPLICAS;
    }

    private static String entry(ThrottledReplica replica) {
        return ReplicationThrottles.entry(replica.partition().partition(), replica.broker());
    }

    private static ConfigEntity topicOf(ThrottledReplica replica) {
        return ConfigEntity.topic(replica.partition().topic());
    }
}
