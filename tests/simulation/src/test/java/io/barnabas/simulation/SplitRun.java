package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.simulation.Split.Direction;
import io.barnabas.simulation.Split.Reaction;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimProbe;
import io.barnabas.simulation.disk.LogFiles;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.store.SimZooKeeper;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimNetwork;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plays one {@link Split} with the default timeouts. After the reaction, the operator gives the small side up, and asks for unclean
 * elections. The usual invariants are not checked, because some of these cases lose records with Apache Kafka's rules too.
 */
final class SplitRun implements Hooks {
    /** Longer than replica.lag.time.max.ms plus the interval of its check, so that followers can leave the ISR. */
    private static final long SETTLE_MS = 55_000;

    /** Longer than a ZooKeeper session, which is the only way to notice that a machine was switched off. */
    private static final long SESSION_END_MS = 20_000;

    /** The time for which the candidates for the controller are collected, before the favorite among them wins. */
    private static final long ELECTION_MS = 1_000;

    private final Split split;
    private final EventQueue queue = new EventQueue(new Random(1));
    private final SimNetwork network = new SimNetwork(queue);
    private final SimZooKeeper zooKeeper = new SimZooKeeper(network, HarmlessScenario.SESSION_TIMEOUT_MS);
    private final List<SimBroker> brokers = new ArrayList<>();
    private final List<TopicPartition> busy = new ArrayList<>();
    private final List<TopicPartition> all = new ArrayList<>();
    private final Map<TopicPartition, String> names = new HashMap<>();
    private final Set<Integer> candidates = new HashSet<>();
    private final SimAdmin admin;
    private final SimProbe probe;
    private long electionBeganMs;

    /**
     * The partitions, each with its replicas.
     *
     * @param down those that take no writes with acks=all after the reaction
     * @param lost those that lack an acknowledged record in the end
     */
    record Result(Set<String> down, Set<String> lost) {}

    SplitRun(Split split, boolean detectsFailures) {
        this.split = split;
        Map<String, String> settings = new TreeMap<>(HarmlessScenario.DEFAULT_TIMEOUTS);
        settings.put("barnabas.failure.detection.enable", Boolean.toString(detectsFailures));
        settings.put("leader.imbalance.check.interval.seconds", "30");
        settings.put("log.retention.ms", "-1");
        settings.put("log.segment.bytes", "16384");
        settings.put("log.index.size.max.bytes", "480");
        settings.put("log.cleaner.enable", "false");
        List<Integer> ids = Split.ids(0, split.size());
        ids.forEach(id -> brokers.add(new SimBroker(id, network, zooKeeper, settings, this)));
        this.admin = new SimAdmin(network, Scenario.FIRST_CLIENT_NODE, ids);
        this.probe = new SimProbe(network, Scenario.FIRST_CLIENT_NODE + 1, this::leader);
    }

    /** Makes the elections of the controller depend on the candidates alone, so that two runs have the same luck. */
    @Override
    public MetadataStore store(int brokerId, MetadataStore store) {
        return new BrokenStore(
                store,
                writes -> writes.get(0) instanceof Write.Create create
                                && create.path().equals(ControllerZNode.PATH)
                                && !wins(brokerId)
                        ? List.of(Write.check(ControllerEpochZNode.PATH, Integer.MAX_VALUE), writes.get(1))
                        : writes,
                (path, data) -> data);
    }

    private boolean wins(int brokerId) {
        if (controller() >= 0) {
            return false;
        }
        if (candidates.isEmpty()) {
            electionBeganMs = queue.nowMs();
        }
        candidates.add(brokerId);
        int favorite = candidates.stream()
                .filter(id -> brokers.get(id).isAlive())
                .min(Comparator.comparing((Integer id) -> split.small().contains(id) != split.smallWins())
                        .thenComparing(id -> id))
                .orElse(-1);
        boolean wins = favorite == brokerId && queue.nowMs() - electionBeganMs >= ELECTION_MS;
        if (wins) {
            candidates.clear();
        }
        return wins;
    }

    Result play() {
        begin();
        for (int small : split.small()) {
            for (int large : split.large()) {
                switch (split.direction()) {
                    case BOTH -> network.firewall().separate(small, large);
                    case FROM_SMALL -> network.firewall().closePort(small, large);
                    case FROM_LARGE -> network.firewall().closePort(large, small);
                }
            }
        }
        run(SETTLE_MS);
        react();
        probe.writeTo(all);
        run(SETTLE_MS);
        Set<String> down = select(partition -> !isServed(partition));
        probe.writeTo(List.of());
        if (split.reaction() == Reaction.RESTART_SMALL || split.reaction() == Reaction.RESTART_LARGE) {
            replaceSmallSide();
        }
        run(5_000);
        probe.electUncleanly(controller());
        run(5_000);
        return new Result(down, select(partition -> !hasAllRecords(partition)));
    }

    private void begin() {
        brokers.get(split.controller()).start();
        run(2_000);
        brokers.forEach(SimBroker::start);
        run(1_000);
        for (int replicas = 2; replicas <= 3; replicas++) {
            for (int minIsr = 1; minIsr <= 2; minIsr++) {
                busy.addAll(createTopic("busy", replicas, minIsr));
                createTopic("quiet", replicas, minIsr);
            }
        }
        probe.writeTo(all);
        run(2 * SimProbe.INTERVAL_MS);
        probe.writeTo(busy);
        run(2_000);
        assertEquals(split.controller(), controller());
        assertTrue(all.stream().allMatch(this::isServed), "all partitions are served before the fault");
    }

    private List<TopicPartition> createTopic(String kind, int replicas, int minIsr) {
        String topic = kind + "-" + replicas + "-replicas-min-isr-" + minIsr;
        Map<String, String> settings = Map.of("min.insync.replicas", Integer.toString(minIsr));
        List<List<Integer>> assignments = split.assignments(replicas);
        brokers.forEach(broker -> broker.setTopicSettings(topic, settings));
        admin.create(topic, assignments, settings);
        List<TopicPartition> partitions = Scenario.partitions(topic, assignments.size());
        for (TopicPartition partition : partitions) {
            all.add(partition);
            names.put(partition, kind + " " + assignments.get(partition.partition()) + " min ISR " + minIsr);
        }
        return partitions;
    }

    private void react() {
        switch (split.reaction()) {
            case RESTART_SMALL -> split.small().forEach(this::restart);
            case RESTART_LARGE -> split.large().forEach(this::restart);
            case STOP_SMALL -> split.small().forEach(this::stop);
            case REPLACE_SMALL -> replaceSmallSide();
        }
    }

    private void restart(int id) {
        stop(id);
        run(2_000);
        brokers.get(id).start();
        run(10_000);
    }

    private void stop(int id) {
        SimBroker broker = brokers.get(id);
        if (canConnect(id, controller())) {
            admin.shutDown(id, broker.brokerEpoch());
        }
        run(500);
        broker.stopTakingRequests();
        broker.broker().recordStop();
        run(500);
        broker.stop();
        broker.session().expire();
    }

    private boolean canConnect(int from, int to) {
        boolean fromSmall = split.small().contains(from) && split.large().contains(to);
        boolean fromLarge = split.large().contains(from) && split.small().contains(to);
        return !(fromSmall && split.direction() != Direction.FROM_LARGE)
                && !(fromLarge && split.direction() != Direction.FROM_SMALL);
    }

    /** The new machines have empty disks and working links. */
    private void replaceSmallSide() {
        List<SimBroker> replaced = split.small().stream().map(brokers::get).toList();
        replaced.forEach(SimBroker::losePower);
        run(SESSION_END_MS);
        network.firewall().clear();
        replaced.forEach(broker -> broker.disk().wipe());
        replaced.forEach(SimBroker::start);
    }

    private boolean isServed(TopicPartition partition) {
        return probe.acknowledged(partition).stream().anyMatch(ms -> ms > queue.nowMs() - 2 * SimProbe.INTERVAL_MS);
    }

    private boolean hasAllRecords(TopicPartition partition) {
        int leader = leader(partition);
        LogFiles log = leader < 0 ? null : brokers.get(leader).disk().log(partition);
        return log != null
                && log.batches().stream()
                        .map(StoredBatch::maxTimestamp)
                        .toList()
                        .containsAll(probe.acknowledged(partition));
    }

    private Set<String> select(Predicate<TopicPartition> condition) {
        return all.stream().filter(condition).map(names::get).collect(Collectors.toCollection(TreeSet::new));
    }

    private int controller() {
        MetadataStore.Node node = zooKeeper.server().peek(ControllerZNode.PATH);
        return node == null ? -1 : ControllerZNode.decode(node.data());
    }

    private int leader(TopicPartition partition) {
        MetadataStore.Node node = zooKeeper.server().peek(TopicPartitionZNode.statePath(partition));
        return node == null
                ? -1
                : TopicPartitionZNode.decode(partition, node.data(), node.stat().version())
                        .leaderAndIsr()
                        .leader();
    }

    private void run(long ms) {
        long untilMs = queue.nowMs() + ms;
        while (queue.nowMs() < untilMs) {
            queue.step();
        }
    }
}
