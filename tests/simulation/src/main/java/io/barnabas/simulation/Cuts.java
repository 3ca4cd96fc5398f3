package io.barnabas.simulation;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimProducer;
import io.barnabas.simulation.invariant.CutsDoNoHarm;
import io.barnabas.simulation.invariant.InvariantViolation;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.Firewall;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** A lasting cut between brokers. ZooKeeper and the clients still reach all of them. */
final class Cuts {
    /** Of each thousand seeds, those from this one to the ones with tiered storage have a cut. */
    static final long FIRST_SEED = 228;

    /** In the seeds before this one, an operator restarts the isolated broker and then replaces it. */
    static final long FIRST_SEED_WITH_REPAIR = 240;

    /** The seeds since the first with a repair have each kind with three brokers, with and without transactions. */
    static final long FIRST_SEED_WITH_FIVE_BROKERS = FIRST_SEED_WITH_REPAIR + 2L * Kind.values().length;

    static final long FIRST_SEED_WITH_FAULTS = FIRST_SEED_WITH_FIVE_BROKERS + Kind.values().length;

    private static final int PACE_MS = 700;
    private static final int FLAPS = 4;

    /** What was acknowledged before the cut does not count as progress. */
    private static final long SETTLE_MS = 1_000;

    /** The time in which a client must make progress, if the cut lets it. */
    private static final long PROGRESS_MS = 15_000;

    /** How long a cut lasts. Longer than replica.lag.time.max.ms plus the interval of its check, so that followers can be removed. */
    private static final long LASTING_MS = 50_000;

    /** Longer than a ZooKeeper session, which is the only way to notice that an isolated broker was killed. */
    private static final long RESTART_MS = 25_000;

    /** A client whose transaction has timed out starts again, and aborts or stalls some transactions on purpose. */
    private static final long TRANSACTION_ALLOWANCE_MS = 10_000;

    enum Kind {
        ISOLATED_CONTROLLER,
        ISOLATED_BROKER,
        CLOSED_PORT,
        LINK_TO_CONTROLLER,
        /** A firewall drops the established connections. It is the only cut that the brokers end by themselves. */
        FORGOTTEN_CONNECTIONS,
        ONE_DIRECTION,
        /** A broker loses its links one after the other. */
        STAGGERED,
        /** A broker is isolated several times. */
        FLAPPING,
        /** A broker is isolated, and min.insync.replicas is 1. */
        MIN_ISR_ONE,
        /** A broker is isolated, and one runs no failure detector. */
        WITHOUT_DETECTOR,
        ALL_LINKS;

        static Kind of(long seed) {
            return isReplaced(seed) ? ISOLATED_BROKER : values()[Math.floorMod(seed, values().length)];
        }
    }

    private final SimulatedCluster cluster;
    private final EventQueue queue;
    private final Random random;
    private final Firewall firewall;
    private final Kind kind;
    private final boolean hasFaults;
    private final boolean isReplaced;
    private final boolean hasMinIsrOne;
    private final CutsDoNoHarm rules;
    private final Map<TopicPartition, SimProducer> producers = new LinkedHashMap<>();
    /** The clients that no cut may stop. */
    private final List<Progress> unreplicated = new ArrayList<>();
    /** The clients that wait for followers. */
    private final List<Progress> replicated = new ArrayList<>();

    /** A count that must grow within the limit. */
    private record Progress(String name, LongSupplier count, long limitMs) {}

    Cuts(SimulatedCluster cluster, long seed) {
        this.cluster = cluster;
        this.queue = cluster.queue();
        this.random = queue.random();
        this.firewall = cluster.network().firewall();
        this.kind = Kind.of(seed);
        this.hasFaults = hasFaults(seed);
        this.isReplaced = isReplaced(seed);
        this.hasMinIsrOne = hasMinIsrOne(seed);
        this.rules = cluster.checker().addCuts();
        if (kind == Kind.WITHOUT_DETECTOR) {
            anyOf(cluster.brokers()).configure("barnabas.failure.detection.enable", "false");
        }
    }

    static boolean isIn(long seed) {
        return Math.floorMod(seed, 1_000L) >= FIRST_SEED && Math.floorMod(seed, 1_000L) < Scenario.FIRST_TIER_SEED;
    }

    private static boolean hasFaults(long seed) {
        return Math.floorMod(seed, 1_000L) >= FIRST_SEED_WITH_FAULTS;
    }

    private static boolean isReplaced(long seed) {
        return Math.floorMod(seed, 1_000L) < FIRST_SEED_WITH_REPAIR;
    }

    /** Of the twelve seeds with a replacement, the first eight have min.insync.replicas=1, and the last eight have three brokers. */
    private static boolean hasMinIsrOne(long seed) {
        return isReplaced(seed)
                ? Math.floorMod(seed, 1_000L) < FIRST_SEED + 8
                : !hasFaults(seed) && Kind.of(seed) == Kind.MIN_ISR_ONE;
    }

    boolean hasFaults() {
        return hasFaults;
    }

    static int size(long seed, int usual) {
        if (hasFaults(seed)) {
            return usual;
        }
        long number = Math.floorMod(seed, 1_000L);
        return number >= FIRST_SEED + 4 && number < FIRST_SEED_WITH_FIVE_BROKERS ? 3 : 5;
    }

    static Map<String, String> settings(long seed) {
        if (hasFaults(seed)) {
            return Map.of();
        }
        Map<String, String> settings = new TreeMap<>(HarmlessScenario.DEFAULT_TIMEOUTS);
        if (hasMinIsrOne(seed)) {
            settings.put("min.insync.replicas", "1");
            // The simulated logs do not read the settings of these topics from ZooKeeper.
            settings.put("transaction.state.log.min.isr", "1");
            settings.put("share.coordinator.state.topic.min.isr", "1");
        }
        return settings;
    }

    /** Adds a topic and a producer for each way to write. Each broker leads one partition of each topic. */
    void addClients(SimAdmin admin, Cast cast, Consumer<String> awaitTopic) {
        record Topic(String name, int replicas, int acks) {}
        List<Topic> topics = new ArrayList<>(List.of(new Topic("acks-all", 3, -1), new Topic("acks-1", 3, 1)));
        if (hasMinIsrOne) {
            topics.addAll(List.of(new Topic("two-acks-all", 2, -1), new Topic("two-acks-1", 2, 1)));
        }
        if (!hasFaults && !isReplaced) {
            topics.addAll(List.of(new Topic("acks-0", 3, 0), new Topic("single", 1, 1)));
        }
        int size = cluster.brokers().size();
        for (Topic topic : topics) {
            admin.create(topic.name(), size, topic.replicas());
            awaitTopic.accept(topic.name());
            List<TopicPartition> partitions = Scenario.partitions(topic.name(), size);
            SimProducer producer = cast.addProducer(partitions, PACE_MS);
            producer.useAcks(topic.acks());
            for (TopicPartition partition : partitions) {
                // Records with acks=1 that only the isolated broker has are lost with it.
                if (!isReplaced || topic.acks() == -1) {
                    producers.put(partition, producer);
                }
                // It makes new records only when the former ones are acknowledged.
                if (topic.acks() != 0) {
                    (topic.acks() == 1 ? unreplicated : replicated)
                            .add(new Progress(
                                    "writes to " + partition,
                                    () -> producer.values(partition).size(),
                                    PROGRESS_MS));
                }
            }
        }
    }

    /** Cuts the links, and repairs them in the end. */
    void play(boolean transactional, Faults faults, SimAdmin admin, Cast cast) {
        replicated.add(
                transactional
                        ? new Progress(
                                "transactions",
                                cluster.transactions()::committed,
                                PROGRESS_MS + TRANSACTION_ALLOWANCE_MS)
                        : new Progress("commits of offsets", cluster.witness()::commits, PROGRESS_MS));
        cluster.run(2_000 + random.nextInt(2_000));
        if (hasFaults) {
            playWithFaults(faults, admin);
        } else if (isReplaced) {
            playWithReplacement(cast);
        } else {
            rules.allowMoves(false);
            cut();
            awaitProgress(unreplicated);
            if (kind == Kind.FORGOTTEN_CONNECTIONS) {
                awaitProgress(replicated);
            }
            Runnable resume = cast.pauseInput();
            cluster.run(LASTING_MS);
            awaitProgress(unreplicated);
            rules.allowMoves(true);
            resume.run();
        }
        repair();
    }

    /** The other brokers must serve everything after the restart. The empty disk excuses no loss, because they must have complete copies. */
    private void playWithReplacement(Cast cast) {
        SimBroker victim = cluster.brokers().get(cut());
        awaitProgress(unreplicated);
        Runnable resume = cast.pauseInput();
        cluster.run(LASTING_MS);
        queue.note("the operator restarts broker " + victim.id());
        victim.kill();
        cluster.run(RESTART_MS);
        victim.start();
        awaitProgress(unreplicated);
        awaitProgress(replicated);
        queue.note("the operator replaces broker " + victim.id());
        victim.losePower();
        victim.disk().wipe();
        repair();
        victim.start();
        resume.run();
    }

    private void playWithFaults(Faults faults, SimAdmin admin) {
        cut();
        admin.start();
        cluster.run(random.nextInt(20_000));
        faults.start();
        cluster.run(5_000 + random.nextInt(15_000));
    }

    /** Returns the id of the broker that loses its links. */
    private int cut() {
        List<Integer> others = new ArrayList<>(
                IntStream.range(0, cluster.brokers().size()).boxed().toList());
        int controller = ControllerZNode.decode(
                cluster.zooKeeper().server().peek(ControllerZNode.PATH).data());
        int victim =
                switch (kind) {
                    case ISOLATED_CONTROLLER -> controller;
                    case ISOLATED_BROKER, LINK_TO_CONTROLLER ->
                        anyOf(others.stream().filter(id -> id != controller).toList());
                    default -> anyOf(others);
                };
        others.removeIf(id -> id == victim);
        queue.note("a cut begins: " + kind + " at broker " + victim + ", with controller " + controller);
        Runnable isolate = () -> others.forEach(other -> firewall.separate(victim, other));
        switch (kind) {
            case ISOLATED_CONTROLLER, ISOLATED_BROKER, MIN_ISR_ONE, WITHOUT_DETECTOR -> isolate.run();
            case CLOSED_PORT -> others.forEach(other -> firewall.closePort(other, victim));
            case LINK_TO_CONTROLLER -> firewall.separate(victim, controller);
            case FORGOTTEN_CONNECTIONS ->
                others.forEach(other -> cluster.network().dropConnections(victim, other));
            case ONE_DIRECTION ->
                others.forEach(
                        random.nextBoolean()
                                ? other -> firewall.dropPackets(victim, other)
                                : other -> firewall.dropPackets(other, victim));
            case STAGGERED ->
                others.forEach(other -> {
                    cluster.run(random.nextInt(30_000 / others.size()));
                    queue.note("the cut reaches broker " + other);
                    firewall.separate(victim, other);
                });
            case FLAPPING -> flap(isolate);
            case ALL_LINKS -> {
                isolate.run();
                others.forEach(one ->
                        others.stream().filter(other -> other > one).forEach(other -> firewall.separate(one, other)));
            }
        }
        return victim;
    }

    private void flap(Runnable isolate) {
        isolate.run();
        for (int i = 1; i < FLAPS; i++) {
            cluster.run(6_000 + random.nextInt(12_000));
            repair();
            cluster.run(random.nextInt(6_000));
            queue.note("the cut is back");
            isolate.run();
        }
    }

    private void repair() {
        queue.note("the cut is repaired");
        firewall.clear();
    }

    private void awaitProgress(List<Progress> expected) {
        long sinceMs = queue.nowMs();
        cluster.run(SETTLE_MS);
        Map<Progress, Long> before = new LinkedHashMap<>();
        expected.forEach(progress -> before.put(progress, progress.count().getAsLong()));
        before.forEach((progress, count) -> {
            if (!cluster.runUntil(
                    () -> progress.count().getAsLong() > count, sinceMs + progress.limitMs() - queue.nowMs())) {
                throw new InvariantViolation(
                        "ProgressDuringCuts",
                        kind + " has stopped the " + progress.name() + " for " + progress.limitMs() + " ms");
            }
        });
        queue.note("all clients have made progress after " + (queue.nowMs() - sinceMs) + " ms");
    }

    /** Other faults may lose the records that were not written with acks=all. */
    void audit() {
        if (!hasFaults) {
            // No producer waits until its last records are committed.
            cluster.run(SETTLE_MS);
            producers.forEach((partition, producer) -> rules.audit(producer, partition));
        }
    }

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
