package io.barnabas.feature.balancer;

import static io.barnabas.metadata.ReplicationThrottles.FOLLOWER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.LEADER_RATE;

import io.barnabas.balancer.BalancerState;
import io.barnabas.common.Quantities;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The throttle rates that an operator has set. {@link ThrottleKeeper} leaves them as they are, so they replace the balancer's.
 *
 * @param byName bytes per second, by the name of the setting and by broker
 * @param sentences texts that describe these rates and their source
 */
record OperatorRates(Map<String, SortedMap<Integer, Long>> byName, List<String> sentences) {
    static final OperatorRates NONE = new OperatorRates(Map.of(), List.of());

    private static final OperatorRates UNKNOWN = new OperatorRates(
            Map.of(), List.of("The brokers' settings could not be read from ZooKeeper, so other rates may apply."));
    /** Stands for the cluster-wide default among the broker ids. */
    private static final int DEFAULT = -1;

    /** The rate that applies to a broker, in bytes per second. */
    long of(int broker, String name, long throttle) {
        SortedMap<Integer, Long> rates = byName.get(name);
        return rates == null ? throttle : rates.getOrDefault(broker, rates.getOrDefault(DEFAULT, throttle));
    }

    private static List<String> describe(String name, SortedMap<Integer, Long> rates) {
        String copies = name.equals(LEADER_RATE)
                ? "Copies from "
                : name.equals(FOLLOWER_RATE) ? "Copies to " : "Copies between the log directories of ";
        Map<Long, List<Integer>> byRate = new TreeMap<>();
        rates.tailMap(0).forEach((id, rate) -> byRate.computeIfAbsent(rate, same -> new ArrayList<>())
                .add(id));
        List<String> sentences = new ArrayList<>();
        byRate.forEach((rate, ids) -> sentences.add(copies + (ids.size() == 1 ? "broker " : "brokers ")
                + ids.stream().map(String::valueOf).collect(Collectors.joining(", "))
                + limit(rate, name) + "there."));
        Long ofAll = rates.get(DEFAULT);
        if (ofAll != null) {
            sentences.add(copies + (byRate.isEmpty() ? "each broker" : "each other broker") + limit(ofAll, name)
                    + "as the cluster-wide default.");
        }
        return sentences;
    }

    private static String limit(long rate, String name) {
        return " are limited to " + Quantities.bytes(rate) + "/s instead of the throttle: " + name + " is set ";
    }

    /** Reads the rates for each report, because an operator can change them at any time. It runs on the loop. */
    static final class Reader {
        /** The time-out of a read. Operators need the status also while ZooKeeper is slow. */
        private static final long TIMEOUT_MS = 2_000;

        private final ConfigStore configs;
        private final Supplier<BalancerState> state;
        private final Loop loop;
        private @Nullable CompletableFuture<OperatorRates> reading;

        Reader(ConfigStore configs, Supplier<BalancerState> state, Loop loop) {
            this.configs = configs;
            this.state = state;
            this.loop = loop;
        }

        /**
         * Reads the operator's rates. Never fails: a sentence of the result says if the rates are unknown. Concurrent calls share one read.
         */
        CompletableFuture<OperatorRates> read(Collection<Integer> brokers) {
            if (reading == null || reading.isDone()) {
                reading = start(brokers);
            }
            return loop.adopt(reading, TIMEOUT_MS, "ZooKeeper").exceptionally(thrown -> UNKNOWN);
        }

        private CompletableFuture<OperatorRates> start(Collection<Integer> brokers) {
            BalancerState before = state.get();
            Map<Integer, CompletableFuture<Map<String, String>>> reads = new TreeMap<>();
            reads.put(DEFAULT, configs.read(ConfigEntity.defaultBroker()));
            brokers.forEach(id -> reads.put(id, configs.read(ConfigEntity.broker(id))));
            return loop.adopt(Futures.all(reads.values())).thenApply(nothing -> {
                Map<String, SortedMap<Integer, Long>> byName = new HashMap<>();
                List<String> sentences = new ArrayList<>();
                for (String name : ThrottleKeeper.RATES) {
                    SortedMap<Integer, Long> rates = new TreeMap<>();
                    reads.forEach((id, read) -> {
                        String value = read.join().get(name);
                        // The balancer may have set or removed a rate of its own during the read.
                        if (value != null && !isOwn(before, id, value) && !isOwn(state.get(), id, value)) {
                            rates.put(id, Long.parseLong(value.trim()));
                        }
                    });
                    byName.put(name, rates);
                    sentences.addAll(describe(name, rates));
                }
                return new OperatorRates(byName, sentences);
            });
        }

        private static boolean isOwn(BalancerState state, int broker, String value) {
            return state.throttleRates().getOrDefault(broker, Set.of()).contains(value);
        }
    }
}
