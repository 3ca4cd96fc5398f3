package io.barnabas.simulation;

import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimOperator;
import io.barnabas.simulation.invariant.BalancerRules;
import io.barnabas.simulation.invariant.DemotionRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** The balancer's part of a scenario: its operator, its rules, and a topic that leaves some brokers empty. */
final class BalancerCast {
    static final String TOPIC = "uneven";

    static final List<List<Integer>> REPLICAS =
            List.of(List.of(0, 1), List.of(1, 0), List.of(0, 2), List.of(0, 1), List.of(1, 2), List.of(2, 0));

    /** Scaled down to logs of some kilobytes. Small fetches let the throttles stretch a move over seconds. */
    static final Map<String, String> SETTINGS = Map.of(
            "barnabas.balancer.min.bytes", "2000",
            "barnabas.balancer.interval.ms", "1000",
            "barnabas.balancer.restart.grace.ms", "1000",
            "replica.fetch.max.bytes", "1024");

    private static final int FILL_MS = 4_000;

    private final SimulatedCluster cluster;
    private final Random random;
    private final BalancerRules rules;
    private final DemotionRules demotions;
    private final SimOperator operator;

    /** The brokers must not have started yet. They get one, two or three racks. */
    BalancerCast(SimulatedCluster cluster, SimAdmin admin, int node) {
        this.cluster = cluster;
        this.random = cluster.queue().random();
        this.rules = cluster.checker().addBalancer();
        this.demotions = cluster.checker().addDemotions();
        List<Integer> ids = cluster.brokers().stream().map(SimBroker::id).toList();
        this.operator = new SimOperator(cluster.network(), node, ids, admin);
        cluster.network().observeCalls(rules::onCall);
        int racks = 1 + random.nextInt(3);
        if (racks > 1) {
            cluster.brokers().forEach(broker -> broker.setRack("rack-" + broker.id() % racks));
        }
    }

    /** Lets the logs grow, and starts the operator. Chance alone would seldom hit the balancer during a move. */
    void start(Faults faults) {
        operator.prepare(TOPIC);
        cluster.run(FILL_MS);
        rules.setListener((broker, partition) -> {
            switch (random.nextInt(16)) {
                case 0, 1, 2 -> faults.aimAt(cluster.brokers().get(broker));
                case 3, 4, 5, 6, 7 -> operator.aimAt(partition);
                default -> {}
            }
        });
        operator.start();
    }

    void stop() {
        operator.stop(() -> demotions.leftLeaders().isEmpty());
    }

    /** Describes why the balancer is not at rest. */
    List<String> missing() {
        List<String> missing = new ArrayList<>(operator.unrest());
        missing.addAll(demotions.leftLeaders());
        missing.addAll(rules.leftThrottles());
        missing.addAll(operator.wantsBalance() ? rules.leftReplicas() : List.of());
        return missing;
    }

    Map<String, Integer> counts() {
        Map<String, Integer> counts = new TreeMap<>(rules.counts());
        counts.putAll(demotions.counts());
        return counts;
    }
}
