package io.barnabas.simulation;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Tiering;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimHistorian;
import io.barnabas.simulation.client.SimProducer;
import io.barnabas.simulation.client.SimTierSwitcher;
import io.barnabas.simulation.invariant.InvariantViolation;
import io.barnabas.simulation.invariant.TierLiveness;
import io.barnabas.simulation.invariant.TierRules;
import io.barnabas.simulation.tier.SimBucket;
import io.barnabas.simulation.tier.SimBucket.Fault;
import io.barnabas.simulation.tier.TieredTopic;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.storage.tier.MetadataRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** The part of a scenario with tiered storage: the topics, the operator's actions, the store's faults, and the rules. */
final class TierCast {
    /** Expires by time. */
    static final TieredTopic AGING = new TieredTopic("aging", 1, -1, 1_500, -1, 9_000);

    /** Expires by size. */
    static final TieredTopic CAPPED = new TieredTopic("capped", 1, 512, -1, 6_000, -1);

    /** Loses records only through DeleteRecords. */
    static final TieredTopic TRIMMED = new TieredTopic("trimmed", 1, 1, -1, -1, -1);

    /** Is deleted while it is written. */
    static final TieredTopic DOOMED = new TieredTopic("doomed", 1, 512, -1, -1, -1);

    /** Leaves the tier and returns, through requests. */
    static final TieredTopic SWITCHED = new TieredTopic("switched", 1, 1_024, -1, -1, -1);

    /** Becomes tiered during the faults. */
    private static final TieredTopic EVENTS = new TieredTopic("events", 1, 1_024, -1, -1, -1);

    /** The other clients use the first three, and expect all their records. */
    private static final List<TieredTopic> TOPICS = List.of(
            new TieredTopic("orders", 2, 1, -1, -1, -1),
            new TieredTopic("results", 2, -1, 1_000, -1, -1),
            EVENTS,
            AGING,
            CAPPED,
            TRIMMED,
            SWITCHED,
            DOOMED);

    private static final int METADATA_PARTITIONS = 2;
    private static final long CLEAN_UP_LIMIT_MS = 120_000;

    private final SimulatedCluster cluster;
    private final SimAdmin admin;
    private final int node;
    private final EventQueue queue;
    private final Random random;
    private final List<SimBroker> brokers;
    private final SimBucket bucket;
    private final TierRules rules;
    private final TierLiveness liveness;
    private final List<SimHistorian> historians = new ArrayList<>();
    private SimProducer doomedProducer;
    private SimTierSwitcher switcher;

    /** The settings of {@link #SWITCHED} in ZooKeeper. */
    private Map<String, String> switches = Map.of();

    private Faults faults;
    private boolean stopped;
    private boolean readsAll;
    private boolean isDoomed;

    /** The brokers must not have started yet. */
    TierCast(SimulatedCluster cluster, SimAdmin admin, int node, Hooks hooks) {
        this.cluster = cluster;
        this.admin = admin;
        this.node = node;
        this.queue = cluster.queue();
        this.random = queue.random();
        this.brokers = cluster.brokers();
        this.bucket = new SimBucket(queue);
        this.rules = cluster.checker().addTier(bucket, TOPICS);
        this.liveness = rules.liveness();
        brokers.forEach(broker -> broker.setBucket(bucket));
        for (TieredTopic topic : TOPICS) {
            for (SimBroker broker : brokers) {
                // Replicas roll at different offsets, so their copies overlap.
                Map<String, String> settings =
                        new TreeMap<>(hooks.tieredTopic(topic).settings());
                settings.put(LogConfigKeys.SEGMENT_BYTES, Integer.toString(1_024 + 256 * random.nextInt(4)));
                settings.put(
                        LogConfigKeys.REMOTE_STORAGE_ENABLE, Boolean.toString(topic != EVENTS && topic != SWITCHED));
                broker.setTopicSettings(topic.name(), settings);
                broker.disk().expectTiering(topic.name());
            }
        }
    }

    static Map<String, String> settings(long seed) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("remote.log.storage.system.enable", "true");
        settings.put("remote.log.manager.task.interval.ms", "500");
        settings.put("remote.log.manager.task.retry.backoff.ms", "100");
        settings.put("remote.log.manager.task.retry.backoff.max.ms", "2000");
        settings.put("rlmm.config.remote.log.metadata.topic.num.partitions", Integer.toString(METADATA_PARTITIONS));
        settings.put("log.retention.check.interval.ms", "700");
        if (seed % 9 == 8) {
            settings.put("unclean.leader.election.enable", "true");
        }
        return settings;
    }

    /** Starts the clients. All topics must exist. */
    void startClients() {
        List<Integer> ids = brokers.stream().map(SimBroker::id).toList();
        doomedProducer = new SimProducer(
                cluster.network(), "doomed producer", node, ids, DOOMED.partitions(), 50, cluster.witness());
        doomedProducer.start();
        for (TieredTopic topic : TOPICS) {
            if (topic != DOOMED && cluster.histories().topics().containsKey(topic.name())) {
                TopicPartition partition = topic.partitions().get(0);
                historians.add(new SimHistorian(
                        cluster.network(), node, ids, partition, cluster.witnesses(), rules.witness()));
            }
        }
        historians.forEach(SimHistorian::next);
        switcher = new SimTierSwitcher(
                cluster.network(), node, ids, SWITCHED.partitions().get(0), rules.witness());
        switchLater(0);
        followSwitches();
        admin.move(MetadataRecords.TOPIC, METADATA_PARTITIONS);
    }

    private void switchLater(long delayMs) {
        queue.afterMs(delayMs, "tiering is switched", () -> {
            if (faults != null && !stopped) {
                switcher.change(Tiering.isOn(switches));
            } else if (!isSwitchedOn()) {
                switcher.switchOn();
            }
            switchLater(random.nextInt(2_500));
        });
    }

    private boolean isSwitchedOn() {
        return Tiering.isOn(switches) && Tiering.switchSettings(switches).isEmpty();
    }

    /** Passes the stored settings on. Simulated brokers do not read those of topics from ZooKeeper. */
    private void followSwitches() {
        ConfigEntity entity = ConfigEntity.topic(SWITCHED.name());
        Node stored = cluster.zooKeeper().server().peek(ConfigZNode.path(entity));
        Map<String, String> now = stored == null ? switches : ConfigZNode.decode(entity, stored.data());
        if (!now.equals(switches)) {
            queue.note("topic " + SWITCHED.name() + " has " + new TreeMap<>(now));
            rules.onSwitched(SWITCHED.partitions().get(0), switches, now);
            brokers.forEach(broker -> broker.setTopicSettings(SWITCHED.name(), now));
            switches = now;
        }
        queue.afterMs(100, "stored settings", this::followSwitches);
    }

    void start(Faults newFaults) {
        faults = newFaults;
        bucket.setFaultPercent(random.nextInt(25));
        queue.afterMs(random.nextInt(8_000), "tiering is switched on", this::switchOn);
        queue.afterMs(3_000 + random.nextInt(15_000), "deletion of a tiered topic", this::deleteTopic);
        actLater();
    }

    private void actLater() {
        queue.afterMs(random.nextInt(1_500), "tier", () -> {
            if (!stopped) {
                act(brokers.get(random.nextInt(brokers.size())), historians.get(random.nextInt(historians.size())));
                actLater();
            }
        });
    }

    private void act(SimBroker broker, SimHistorian historian) {
        switch (random.nextInt(12)) {
            case 0 -> outage(brokers);
            case 1 -> outage(List.of(broker));
            case 2, 3, 4 -> admin.reassign(historian.partition());
            case 5, 6 -> historian.moveToDirectory();
            case 7 -> faults.replaceDisks(broker);
            case 8 -> faults.interruptSoon(broker);
            default ->
                historians.stream()
                        .filter(each -> isTrimmed(each.partition().topic()) && random.nextBoolean())
                        .forEach(SimHistorian::deleteRecords);
        }
    }

    private boolean isTrimmed(String topic) {
        return topic.equals(TRIMMED.name()) || topic.equals(CAPPED.name()) && random.nextInt(4) == 0;
    }

    private void outage(List<SimBroker> hit) {
        Fault fault = bucket.anyFault();
        queue.note("all calls of "
                + (hit.size() > 1 ? "all brokers" : "broker " + hit.get(0).id()) + " to the remote store are " + fault);
        hit.forEach(broker -> bucket.setOutage(broker.id(), fault));
        queue.afterMs(random.nextInt(6_000), "the remote store is back", () -> endOutage(hit));
    }

    private void endOutage(List<SimBroker> hit) {
        hit.forEach(broker -> bucket.setOutage(broker.id(), Fault.NONE));
    }

    private void switchOn() {
        queue.note("topic " + EVENTS.name() + " is tiered");
        brokers.forEach(
                broker -> broker.setTopicSettings(EVENTS.name(), Map.of(LogConfigKeys.REMOTE_STORAGE_ENABLE, "true")));
    }

    private void deleteTopic() {
        if (!isDoomed) {
            isDoomed = true;
            cluster.histories().onDeleting(DOOMED.partitions().get(0));
            deleteUntilGone();
            queue.afterMs(1_000, "the end of a producer", doomedProducer::kill);
        }
    }

    private void deleteUntilGone() {
        if (cluster.histories().topics().containsKey(DOOMED.name())) {
            admin.delete(DOOMED.name());
            queue.afterMs(2_000, "deletion of a tiered topic", this::deleteUntilGone);
        }
    }

    /** Ends the faults. */
    void stop() {
        stopped = true;
        bucket.setFaultPercent(0);
        endOutage(brokers);
        switchOn();
        deleteTopic();
    }

    /** Whether too many disks have lost the metadata at once. Nothing is promised about the recovery then. */
    boolean isMetadataForgiven() {
        return rules.isMetadataForgiven();
    }

    /** Has each partition read from its log start. */
    void readAll() {
        readsAll = true;
        historians.forEach(SimHistorian::readAll);
    }

    /** Describes what is not copied, deleted or read yet. */
    List<String> missing() {
        List<String> missing = liveness.unfinishedLogs();
        if (cluster.histories().topics().containsKey(DOOMED.name())) {
            missing.add("topic " + DOOMED.name() + " is not deleted");
        }
        if (!isSwitchedOn()) {
            missing.add("topic " + SWITCHED.name() + " is not tiered again");
        }
        for (SimHistorian historian : readsAll ? historians : List.<SimHistorian>of()) {
            if (historian.position() < liveness.end(historian.partition())) {
                missing.add(historian.partition() + " is read from its start only to " + historian.position());
            }
        }
        return missing;
    }

    /** Waits until the store has nothing but the segments of the logs. */
    void awaitCleanUp() {
        if (!cluster.runUntil(() -> liveness.garbage().isEmpty(), CLEAN_UP_LIMIT_MS)) {
            throw new InvariantViolation("NoGarbageStays", "faults have stopped long ago, but " + liveness.garbage());
        }
    }

    Map<String, Integer> counts() {
        Map<String, Integer> counts = rules.counts();
        if (isMetadataForgiven()) {
            counts.put("runs that lose metadata", 1);
        }
        return counts;
    }
}
