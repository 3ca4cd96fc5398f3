package io.barnabas.feature.balancer;

import static io.barnabas.metadata.ReplicationThrottles.FOLLOWER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.FOLLOWER_REPLICAS;
import static io.barnabas.metadata.ReplicationThrottles.LEADER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.LEADER_REPLICAS;
import static io.barnabas.metadata.ReplicationThrottles.LOG_DIRS_RATE;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.BalancerState.ThrottledReplica;
import io.barnabas.balancer.Move;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.ReplicationThrottles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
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
 * balancer's while it has the value that the balancer has stored. These values end in 777, so that an operator's never equal them.
 */
final class ThrottleKeeper {
    static final List<String> RATES = List.of(LEADER_RATE, FOLLOWER_RATE, LOG_DIRS_RATE);

    private static final long MARK = 777;
    private static final long MARK_MODULUS = 1_000;
    /** The number of steps per throttle to which the added writes are rounded, so that a rate does not change with every measurement. */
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
     * @param writeRate returns the write rate of a move's partition, in bytes per second
     * @param reassigned partitions that somebody moves. They keep their entries where the operator has a rate, who may have
     *     set the same ones. Elsewhere their writes would use up the balancer's rate, and no move would end
     * @return whether it has changed a setting
     */
    CompletableFuture<Boolean> reconcile(ToLongFunction<Move> writeRate, Set<TopicPartition> reassigned) {
        BalancerState state = stored.get();
        Map<Integer, Map<String, String>> rates =
                rates(state.moves(), state.orders().throttle(), writeRate);
        SortedSet<ThrottledReplica> wanted = entries(state.moves());
        SortedSet<Integer> brokers = new TreeSet<>(state.throttleRates().keySet());
        brokers.addAll(rates.keySet());
        state.throttledReplicas().forEach(each -> brokers.add(each.broker()));
        Set<ConfigEntity> entities = new LinkedHashSet<>();
        brokers.forEach(id -> entities.addAll(List.of(ConfigEntity.defaultBroker(), ConfigEntity.broker(id))));
        Stream.concat(wanted.stream(), state.throttledReplicas().stream()).forEach(each -> entities.add(topicOf(each)));
        return read(entities).thenCompose(current -> {
            Map<ConfigEntity, UnaryOperator<Map<String, String>>> changes = new LinkedHashMap<>();
            Map<String, String> defaults = current.apply(ConfigEntity.defaultBroker());
            SortedMap<Integer, Set<String>> ownRates = new TreeMap<>();
            SortedMap<Integer, Set<String>> keptRates = new TreeMap<>();
            rates.forEach((id, ofBroker) -> keptRates.put(id, Set.copyOf(ofBroker.values())));
            for (int id : brokers) {
                Map<String, String> ofBroker = rates.getOrDefault(id, Map.of());
                Set<String> values = new HashSet<>(state.throttleRates().getOrDefault(id, Set.of()));
                values.retainAll(current.apply(ConfigEntity.broker(id)).values());
                values.addAll(ofBroker.values());
                if (!values.isEmpty()) {
                    ownRates.put(id, values);
                }
                changes.put(ConfigEntity.broker(id), before -> withRates(before, defaults, values, ofBroker));
            }

            SortedSet<ThrottledReplica> own = new TreeSet<>(state.throttledReplicas());
            own.addAll(wanted.stream()
                    .filter(each -> !isListed(each, current.apply(topicOf(each))))
                    .toList());
            SortedSet<ThrottledReplica> kept = new TreeSet<>(own);
            kept.removeIf(each -> !wanted.contains(each)
                    && !(reassigned.contains(each.partition()) && hasOperatorsRate(each, current, ownRates)));
            own.stream()
                    .collect(Collectors.groupingBy(ThrottleKeeper::topicOf, LinkedHashMap::new, Collectors.toList()))
                    .forEach((topic, ofTopic) ->
                            changes.put(topic, before -> withEntries(before, ofTopic, wanted, kept)));

            return stored.change(latest -> latest.withThrottles(ownRates, own))
                    .thenCompose(nothing -> alter(changes, current))
                    .thenCompose(changed -> stored.change(latest -> latest.withThrottles(keptRates, kept))
                            .thenApply(nothing -> changed));
        });
    }

    private static boolean hasOperatorsRate(
            ThrottledReplica replica,
            Function<ConfigEntity, Map<String, String>> current,
            Map<Integer, Set<String>> ownRates) {
        String name = replica.leader() ? LEADER_RATE : FOLLOWER_RATE;
        String rate = current.apply(ConfigEntity.broker(replica.broker())).get(name);
        return current.apply(ConfigEntity.defaultBroker()).containsKey(name)
                || (rate != null
                        && !ownRates.getOrDefault(replica.broker(), Set.of()).contains(rate));
    }

    private CompletableFuture<Function<ConfigEntity, Map<String, String>>> read(Set<ConfigEntity> entities) {
        Map<ConfigEntity, CompletableFuture<Map<String, String>>> reads = new HashMap<>();
        entities.forEach(entity -> reads.put(entity, configs.read(entity)));
        return loop.adopt(Futures.all(reads.values()))
                .thenApply(nothing ->
                        entity -> reads.containsKey(entity) ? reads.get(entity).join() : Map.of());
    }

    private CompletableFuture<Boolean> alter(
            Map<ConfigEntity, UnaryOperator<Map<String, String>>> changes,
            Function<ConfigEntity, Map<String, String>> current) {
        List<CompletableFuture<?>> writes = new ArrayList<>();
        changes.forEach((entity, change) -> {
            if (!change.apply(current.apply(entity)).equals(current.apply(entity))) {
                writes.add(stored.alterConfig(entity, change));
            }
        });
        return Futures.all(writes).thenApply(nothing -> !writes.isEmpty());
    }

    /**
     * The settings for each broker: the throttle, plus the writes that count against it. Otherwise a copy might never catch up. A
     * leader also counts what it sends to the in-sync replicas.
     */
    private static Map<Integer, Map<String, String>> rates(
            List<Move> moves, long throttle, ToLongFunction<Move> writeRate) {
        Map<Integer, Map<String, Long>> writes = new HashMap<>();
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
        long step = Math.max(1, throttle / STEPS);
        Map<Integer, Map<String, String>> rates = new HashMap<>();
        writes.forEach((broker, byName) -> byName.forEach((name, written) -> {
            long rate = throttle + (written + step / 2) / step * step;
            long marked = (rate - MARK) / MARK_MODULUS * MARK_MODULUS + MARK;
            // Rounding down must not take most of a low throttle, or the copy would hardly gain on the writes.
            marked += rate - marked > throttle / 2 ? MARK_MODULUS : 0;
            rates.computeIfAbsent(broker, id -> new HashMap<>()).put(name, Long.toString(marked));
        }));
        return rates;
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
            Map<String, String> before, Map<String, String> defaults, Set<String> own, Map<String, String> wanted) {
        Map<String, String> after = new TreeMap<>(before);
        for (String name : RATES) {
            after.compute(
                    name,
                    (same, value) -> value != null && !own.contains(value)
                            ? value
                            : defaults.containsKey(name) ? null : wanted.get(name));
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
