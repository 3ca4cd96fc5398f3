package io.barnabas.simulation;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimEpochWriter;
import io.barnabas.simulation.client.TransactionLevel;
import io.barnabas.simulation.client.TransactionLevel.Clients;
import io.barnabas.simulation.disk.SimLogs;
import io.barnabas.simulation.invariant.ShareGroup;
import io.barnabas.simulation.tier.TieredTopic;
import io.barnabas.simulation.world.EventQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * One simulation run. The seed determines the cluster size, the topics, the clients and the faults. Its last three digits select the subject,
 * as the constants say, and its remainders select the clients:
 *
 * <ul>
 *   <li>Odd seeds have idempotent producers and a classic group. Those with the remainder 3 of 4 add consumers of KIP-848.
 *   <li>Even seeds have transactions, exactly-once processors and a {@code read_committed} reader. Multiples of 4 add a share group.
 *   <li>With the remainders 4 and 6 of 16, all transactions use version 2. With 12 and 14, old and new clients take turns with each
 *       transactional id, while {@code transaction.version} changes. Both kinds get {@link LateCopies}, and below the seeds with tiered
 *       storage their producer epochs start near the maximum, so that they overflow.
 * </ul>
 */
public final class Scenario {
    static final int FIRST_CLIENT_NODE = 10;
    private static final long START_LIMIT_MS = 60_000;
    private static final long MIN_CHAOS_MS = 8_000;
    private static final long MORE_CHAOS_MS = 22_000;
    private static final long ABSENCE_MS = 4_000;
    private static final long RECOVERY_LIMIT_MS = 180_000;

    /** In real time. An event takes microseconds. */
    static final long EVENT_LIMIT_MS = 120_000;

    /** In real time. A seed takes about a second. */
    static final long SEED_LIMIT_MS = 240_000;

    /** Of each thousand seeds, those from this one on have a balancer that moves replicas. */
    static final long FIRST_BALANCER_SEED = 800;

    /** Of each thousand seeds, those from this one to the balancer's encrypt and erase. So do the last fifty. */
    static final long FIRST_PROTECTION_SEED = 600;

    /** Of each thousand seeds, those from this one to the ones that encrypt end with an accident. */
    static final long FIRST_ACCIDENT_SEED = 400;

    /** Of each thousand seeds, those from this one to the ones with an accident have tiered storage. */
    static final long FIRST_TIER_SEED = 300;

    private static final long FIRST_SEED_WITH_BOTH = 950;

    private final long seed;
    private final SimulatedCluster cluster;
    private final EventQueue queue;
    private final Random random;
    private final List<Integer> ids = new ArrayList<>();
    private final List<Integer> clientNodes = new ArrayList<>();
    private final SimAdmin admin;
    private final Hooks hooks;
    private final boolean calm;
    private final boolean transactional;
    private final Clients clients;
    private final boolean hasMembers;
    private final boolean hasShareGroup;
    private final boolean restartsInTheEnd;
    private final BalancerCast balancer;
    private final ProtectionCast protection;
    private final Accidents accidents;
    private final TierCast tier;
    private final Cuts cuts;
    private Cast cast;

    /** @param calm true for a run without faults */
    public Scenario(long seed, Hooks hooks, boolean calm) {
        this.seed = seed;
        this.hooks = hooks;
        this.calm = calm;
        this.transactional = Math.floorMod(seed, 2L) == 0;
        Map<String, String> settings = new TreeMap<>(hooks.settings());
        // Kafka 4's groups and transactions are off with the old protocols.
        boolean offered = !settings.containsKey("inter.broker.protocol.version");
        this.clients = offered ? clients(seed) : Clients.OLD;
        this.hasMembers = offered && Math.floorMod(seed, 4L) == 3;
        this.hasShareGroup = offered && Math.floorMod(seed, 4L) == 0;
        if (hasMembers || hasShareGroup) {
            // The conversion of a group and a snapshot of a share partition do not fit into the smallest segments.
            settings.putIfAbsent("log.segment.bytes", Integer.toString(2_048 << Math.floorMod(seed, 3)));
        }
        boolean balances = Math.floorMod(seed, 1_000L) >= FIRST_BALANCER_SEED;
        boolean protects = Math.floorMod(seed, 1_000L) >= (balances ? FIRST_SEED_WITH_BOTH : FIRST_PROTECTION_SEED);
        int accident = (int) (Math.floorMod(seed, 1_000L) - FIRST_ACCIDENT_SEED);
        boolean hasAccident = accident >= 0 && !balances && !protects;
        if (hasAccident) {
            Accidents.settings(accident).forEach(settings::putIfAbsent);
        }
        boolean tiers = accident < 0 && Math.floorMod(seed, 1_000L) >= FIRST_TIER_SEED;
        if (tiers) {
            TierCast.settings(seed).forEach(settings::putIfAbsent);
        }
        this.restartsInTheEnd = hasMembers || balances || protects || hasAccident || tiers;
        // Derive the size from the seed, because the cluster's random generator does not exist yet.
        int size = 3 + (int) Math.floorMod(seed, 5L) / 3 + (Math.floorMod(seed, 7L) == 0 ? 1 : 0);
        if (balances) {
            // A partition with three replicas needs a fourth broker to move to.
            size = Math.max(4, size);
            BalancerCast.SETTINGS.forEach(settings::putIfAbsent);
        }
        if (Cuts.isIn(seed)) {
            size = Cuts.size(seed, size);
            Cuts.settings(seed).forEach(settings::putIfAbsent);
        }
        this.cluster = new SimulatedCluster(seed, size, settings, hooks);
        if (hasShareGroup && settings.get("log.segment.bytes").equals("2048")) {
            // With aborted records between the locked ones, a snapshot needs more. A real topic has 100 MiB.
            cluster.brokers()
                    .forEach(broker ->
                            broker.setTopicSettings(InternalTopics.SHARE_GROUP_STATE, Map.of("segment.bytes", "8192")));
        }
        this.queue = cluster.queue();
        this.random = queue.random();
        cluster.brokers().forEach(broker -> ids.add(broker.id()));
        this.admin = new SimAdmin(cluster.network(), clientNode(), ids);
        this.balancer = balances ? new BalancerCast(cluster, admin, clientNode()) : null;
        this.protection = protects ? new ProtectionCast(cluster, admin, clientNode()) : null;
        this.accidents = hasAccident ? new Accidents(cluster, admin, accident) : null;
        this.tier = tiers ? new TierCast(cluster, admin, clientNode(), hooks) : null;
        this.cuts = Cuts.isIn(seed) && !calm ? new Cuts(cluster, seed) : null;
    }

    /** Whether the plain producers compress: in twenty seeds without other features, and in a third of all seeds after the first thousand. */
    private static boolean compresses(long seed) {
        return seed < 1_000 ? seed >= 180 && seed < 200 : Math.floorMod(seed, 3L) == 1;
    }

    private static Clients clients(long seed) {
        return switch (Math.floorMod(seed, 16)) {
            case 4, 6 -> Clients.NEW;
            case 12, 14 -> Clients.MIXED;
            default -> Clients.OLD;
        };
    }

    private int clientNode() {
        clientNodes.add(FIRST_CLIENT_NODE + clientNodes.size());
        return clientNodes.get(clientNodes.size() - 1);
    }

    /**
     * Runs the scenario.
     *
     * @throws SimulationFailure when a rule is broken
     */
    public Outcome play() {
        return play(Focus.ALL);
    }

    Outcome play(Focus focus) {
        try {
            Watchdog.run(() -> run(focus), queue::happened, EVENT_LIMIT_MS, SEED_LIMIT_MS);
        } catch (RuntimeException e) {
            throw new SimulationFailure(seed, Long.toString(seed), cluster, e);
        }
        return outcome();
    }

    private void run(Focus focus) {
        begin();
        boolean repeats = clients != Clients.OLD || !hooks.exposedRequests().isEmpty();
        LateCopies copies = repeats ? new LateCopies(cluster, hooks.exposedRequests()) : null;
        Faults faults = new Faults(
                cluster, admin, clientNodes, 300 + random.nextInt(2_500), random.nextInt(3) == 0, focus, copies);
        Cleaners cleaners = new Cleaners(cluster, hooks, 100 + random.nextInt(1_500));
        cleaners.start();
        if (cuts == null) {
            runFaults(focus, faults, cleaners);
        } else {
            runCut(faults, cleaners);
        }
    }

    private void runCut(Faults faults, Cleaners cleaners) {
        cuts.play(transactional, faults, admin, cast);
        faults.stop();
        admin.stop();
        cast.calm();
        cast.stop();
        cast.stopStalling();
        recoverAndAudit(cleaners);
        cuts.audit();
    }

    private void runFaults(Focus focus, Faults faults, Cleaners cleaners) {
        if (balancer != null) {
            balancer.start(faults);
        }
        if (!calm) {
            faults.start();
            admin.start();
            if (protection != null) {
                protection.start(faults, erasableTopics());
            }
            if (tier != null) {
                tier.start(faults);
            }
        }
        // A scenario with transactions has several times as many events per second. An accident takes time too.
        int share = (transactional ? 2 : 1) * (accidents == null ? 1 : 2);
        cluster.run(
                focus == Focus.ABSENCE ? ABSENCE_MS / 2 : (MIN_CHAOS_MS + random.nextInt((int) MORE_CHAOS_MS)) / share);
        faults.stop();
        admin.stop();
        if (protection != null) {
            protection.stop();
        }
        if (tier != null) {
            tier.stop();
        }
        cast.calm();
        if (accidents != null && !calm) {
            accidents.play();
        }
        if (!calm && Math.floorMod(seed, 3L) == 0 && Math.floorMod(seed, 1_000L) < FIRST_TIER_SEED) {
            stayAway(cleaners);
        }
        cluster.run(500);
        cast.stop();
        if (balancer != null) {
            balancer.stop();
        }
        // The faults may have lost more than the guarantee allows.
        if (tier == null || !tier.isMetadataForgiven()) {
            recoverAndAudit(cleaners);
        }
    }

    /** One broker is away while the clients write and finish, and while the others compact as far as they may. */
    private void stayAway(Cleaners cleaners) {
        SimBroker absent = cluster.brokers().get(random.nextInt(ids.size()));
        if (transactional) {
            String topic = random.nextBoolean() ? "table" : "__consumer_offsets";
            cluster.runUntil(() -> hasOpenTransaction(absent, topic), ABSENCE_MS);
        }
        queue.note("broker " + absent.id() + " is away for a weekend");
        absent.setAway(true);
        absent.kill();
        cluster.run(ABSENCE_MS);
        cast.stop();
        cluster.run(ABSENCE_MS / 2);
        cleaners.dropTombstones();
        absent.setAway(false);
        absent.start();
    }

    private static boolean hasOpenTransaction(SimBroker broker, String topic) {
        return broker.isServing()
                && broker.logs().open().stream()
                        .anyMatch(log -> log.real().topicPartition().topic().equals(topic)
                                && log.lastStableOffset() < log.highWatermark());
    }

    private void recoverAndAudit(Cleaners cleaners) {
        recover();
        if (hasMembers) {
            topic(ConsumerCast.LATE_TOPIC, 1);
            recover();
        }
        cast.audit();
        cluster.checker().checkCompacted();
        if (restartsInTheEnd) {
            cleaners.dropTombstones();
            restartAll();
            recover();
            cast.audit();
        }
        if (accidents != null) {
            accidents.audit();
        }
        if (tier != null) {
            tier.readAll();
            recover();
            tier.awaitCleanUp();
        }
        queue.note("everything is well again");
    }

    private Outcome outcome() {
        return new Outcome(
                queue.traceHash(),
                queue.happened(),
                queue.nowMs(),
                cluster.witness().acknowledged(),
                cluster.witness().read(),
                cluster.witness().commits(),
                cluster.transactions().committed(),
                cluster.zooKeeper().server().requests(),
                cluster.brokers().stream().mapToInt(SimBroker::lives).sum(),
                cluster.histories().droppedTombstones(),
                cluster.histories().partitions(),
                cluster.histories().forgiven(),
                balancer == null ? Map.of() : balancer.counts(),
                protection == null ? Map.of() : protection.counts(),
                accidents == null ? Map.of() : accidents.counts(),
                tier == null ? Map.of() : tier.counts(),
                cluster.transactions().counts());
    }

    /** The rules of processors and share groups expect every record of their input. */
    private List<String> erasableTopics() {
        if (!transactional) {
            return List.of("orders", "events", "idle");
        }
        return hasShareGroup ? List.of("events", "table") : List.of("events", "table", "results");
    }

    /** Makes the coordinators load their state from the logs as they are now. */
    private void restartAll() {
        queue.note("all brokers restart");
        cluster.brokers().forEach(SimBroker::kill);
        cluster.brokers().forEach(SimBroker::start);
    }

    private void recover() {
        Liveness liveness = new Liveness(cluster, cast);
        if (cluster.runUntil(liveness::isReached, RECOVERY_LIMIT_MS / 2)) {
            return;
        }
        // With a large backlog, the processors' own pauses alone can use up the limit.
        cast.stopStalling();
        if (!cluster.runUntil(liveness::isReached, RECOVERY_LIMIT_MS / 2)) {
            throw liveness.violation();
        }
    }

    private void begin() {
        cluster.brokers().forEach(broker -> queue.afterMs(random.nextInt(300), "start", broker::start));
        awaitBrokers();
        if (clients != Clients.OLD && Math.floorMod(seed, 1_000L) < FIRST_TIER_SEED) {
            ageTransactionalIds();
        }
        if (clients != Clients.OLD) {
            AtomicBoolean isOn = new AtomicBoolean();
            admin.enableTransactionVersion2(() -> isOn.set(true));
            require("transaction.version is on", isOn::get);
        }
        topic("orders", 2);
        topic("events", 1);
        // Never written to. Its replicas must return to the in-sync sets all the same.
        topic("idle", 2);
        if (transactional) {
            topic("results", 2);
            topic("table", 1);
        }
        admin.move("orders", 2);
        admin.move("events", 1);
        admin.move(transactional ? "__transaction_state" : "__consumer_offsets", 2);
        startClients();
    }

    private void awaitBrokers() {
        require("all brokers start", () -> cluster.brokers().stream().allMatch(SimBroker::isServing));
    }

    private void ageTransactionalIds() {
        SimEpochWriter writer = new SimEpochWriter(cluster.network(), clientNode(), ids);
        Cast.transactionalIds().forEach(writer::age);
        require("the high epochs are written", writer::isDone);
        restartAll();
        awaitBrokers();
    }

    private void topic(String topic, int count) {
        admin.create(topic, count, Math.min(3, ids.size()));
        awaitTopic(topic);
    }

    private void awaitTopic(String topic) {
        require(
                "topic " + topic + " is made",
                () -> cluster.histories().topics().containsKey(topic));
    }

    private void require(String what, BooleanSupplier condition) {
        if (!cluster.runUntil(condition, START_LIMIT_MS)) {
            throw new IllegalStateException("it does not come about that " + what);
        }
    }

    static List<TopicPartition> partitions(String topic, int count) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            partitions.add(new TopicPartition(topic, i));
        }
        return partitions;
    }

    private void startClients() {
        List<TopicPartition> orders = partitions("orders", 2);
        List<TopicPartition> plain = new ArrayList<>(orders);
        plain.addAll(partitions("events", 1));
        cast = new Cast(cluster, this::clientNode, plain, compresses(seed));
        cast.addProducer(plain);
        if (transactional) {
            cast.addTransactions(
                    orders, partitions("results", 2), partitions("table", 1), new TransactionLevel(queue, clients));
        } else {
            cast.addProducer(plain.subList(1, 3));
            cast.addConsumer();
            cast.addConsumer();
        }
        if (hasMembers) {
            cast.addMembers();
        }
        if (hasShareGroup) {
            if (random.nextBoolean()) {
                topic(ShareGroup.DEAD_LETTERS, 1);
            }
            cast.addShareGroup(partitions("results", 2));
            admin.move("results", 2);
            admin.move("__share_group_state", 2);
        }
        if (balancer != null) {
            admin.create(BalancerCast.TOPIC, BalancerCast.REPLICAS);
            awaitTopic(BalancerCast.TOPIC);
            admin.move(BalancerCast.TOPIC, BalancerCast.REPLICAS.size());
            cast.addBalancer(balancer, partitions(BalancerCast.TOPIC, BalancerCast.REPLICAS.size()));
        }
        if (protection != null) {
            cast.addProtection(protection);
        }
        if (accidents != null) {
            addAccidentTopics();
        }
        if (tier != null) {
            addTieredTopics();
        }
        if (cuts != null) {
            cuts.addClients(admin, cast, this::awaitTopic);
        }
        cast.start(calm || cuts != null && !cuts.hasFaults());
    }

    private void addTieredTopics() {
        List<TopicPartition> written = new ArrayList<>();
        for (TieredTopic topic : List.of(TierCast.AGING, TierCast.CAPPED, TierCast.TRIMMED, TierCast.SWITCHED)) {
            topic(topic.name(), topic.partitionCount());
            written.addAll(topic.partitions());
        }
        topic(TierCast.DOOMED.name(), TierCast.DOOMED.partitionCount());
        cast.addTier(tier, written);
        tier.startClients();
    }

    private void addAccidentTopics() {
        topic(SimLogs.RECENT, 1);
        admin.move(SimLogs.RECENT, 1);
        admin.create(Accidents.SINGLE.topic(), 1, 1);
        awaitTopic(Accidents.SINGLE.topic());
        cast.addProducer(List.of(new TopicPartition(SimLogs.RECENT, 0), Accidents.SINGLE));
        topic("clicks", 1);
        cast.addProducer(partitions("clicks", 1)).useAcks(1);
    }
}
