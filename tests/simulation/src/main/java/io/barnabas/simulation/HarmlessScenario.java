package io.barnabas.simulation;

import io.barnabas.common.TopicPartition;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimProducer;
import io.barnabas.simulation.invariant.DelaysAreHarmless;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * One run with nothing but the {@link Delays} that Apache Kafka sits out. The time-outs are the defaults of brokers and producers,
 * because the fixed thresholds of the broker's protections are chosen for those.
 */
final class HarmlessScenario {
    static final int SESSION_TIMEOUT_MS = 18_000;
    private static final int TIMEOUT_MS = 30_000;
    static final Map<String, String> DEFAULT_TIMEOUTS = Map.of(
            "zookeeper.session.timeout.ms", Integer.toString(SESSION_TIMEOUT_MS),
            "replica.lag.time.max.ms", Integer.toString(TIMEOUT_MS),
            "replica.socket.timeout.ms", Integer.toString(TIMEOUT_MS),
            "controller.socket.timeout.ms", Integer.toString(TIMEOUT_MS),
            "barnabas.log.dir.timeout.ms", Integer.toString(TIMEOUT_MS));

    private static final List<Integer> ACKS = List.of(0, 1, -1);
    private static final int PACE_MS = 600;
    private static final int EPISODES = 2;

    /** The followers catch up in this time. Otherwise the delays of two episodes would add up to a time-out. */
    private static final long REST_MS = 4_000;

    private static final long WAIT_LIMIT_MS = 60_000;

    private final long seed;
    private final SimulatedCluster cluster;
    private final List<TopicPartition> partitions =
            IntStream.range(0, 3).mapToObj(i -> new TopicPartition("orders", i)).toList();
    private final List<Integer> clientNodes = new ArrayList<>();

    /**
     * The result of a run.
     *
     * @param records written with any acks
     * @param delays the kinds that have occurred
     * @param stalls frozen directories that their brokers have noticed
     */
    record Result(long traceHash, long records, Set<Delays.Kind> delays, int stalls) {
        @Override
        public String toString() {
            return String.format("trace %016x: %d records, %d stalls, %s", traceHash, records, stalls, delays);
        }
    }

    HarmlessScenario(long seed, Hooks hooks) {
        Map<String, String> settings = new TreeMap<>(DEFAULT_TIMEOUTS);
        settings.putAll(hooks.settings());
        this.seed = seed;
        this.cluster = new SimulatedCluster(seed, Math.floorMod(seed, 4) == 0 ? 4 : 3, settings, hooks);
    }

    /** @throws SimulationFailure when a rule is broken */
    Result play() {
        List<Result> result = new ArrayList<>();
        try {
            Watchdog.run(
                    () -> result.add(run()),
                    cluster.queue()::happened,
                    Scenario.EVENT_LIMIT_MS,
                    Scenario.SEED_LIMIT_MS);
        } catch (RuntimeException e) {
            throw new SimulationFailure(seed, Simulate.HARMLESS + " " + seed, cluster, e);
        }
        return result.get(0);
    }

    private Result run() {
        SimAdmin admin = startCluster();
        DelaysAreHarmless rules = cluster.checker().addHarmless(cluster.network());
        Cast cast = new Cast(cluster, this::clientNode, partitions, false);
        List<SimProducer> producers = new ArrayList<>();
        for (int acks : ACKS) {
            SimProducer producer = cast.addProducer(
                    partitions, PACE_MS + cluster.queue().random().nextInt(PACE_MS));
            producer.expectNoFailure(acks, TIMEOUT_MS, rules::onFailedWrite);
            producers.add(producer);
        }
        cast.addConsumer();
        cast.start(true);
        await("the group commits", () -> cluster.witness().commits() > 0 && isWhole());
        rules.begin();

        Delays delays = new Delays(cluster, clientNodes, SESSION_TIMEOUT_MS);
        // It creates and deletes other topics.
        admin.start();
        for (int i = 0; i < EPISODES; i++) {
            cluster.run(delays.beginEpisode() + REST_MS);
        }
        admin.stop();
        cast.stop();
        Liveness liveness = new Liveness(cluster, cast);
        if (!cluster.runUntil(liveness::isReached, WAIT_LIMIT_MS)) {
            throw liveness.violation();
        }
        // No producer waits for the last records with acks=0.
        cluster.run(REST_MS);
        long records = rules.audit(producers, partitions);
        return new Result(cluster.queue().traceHash(), records, delays.occurred(), delays.stalls());
    }

    private SimAdmin startCluster() {
        cluster.brokers().forEach(SimBroker::start);
        await("all brokers start", () -> cluster.brokers().stream().allMatch(SimBroker::isServing));
        SimAdmin admin = new SimAdmin(
                cluster.network(),
                clientNode(),
                cluster.brokers().stream().map(SimBroker::id).toList());
        String topic = partitions.get(0).topic();
        admin.create(topic, partitions.size(), 3);
        await("the topic is made", () -> cluster.histories().topics().containsKey(topic) && isWhole());
        return admin;
    }

    private boolean isWhole() {
        return cluster.histories().notWhole().isEmpty();
    }

    private int clientNode() {
        clientNodes.add(Scenario.FIRST_CLIENT_NODE + clientNodes.size());
        return clientNodes.get(clientNodes.size() - 1);
    }

    private void await(String what, BooleanSupplier condition) {
        if (!cluster.runUntil(condition, WAIT_LIMIT_MS)) {
            throw new IllegalStateException("it does not come about that " + what);
        }
    }
}
