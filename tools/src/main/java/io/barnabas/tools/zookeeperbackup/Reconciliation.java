package io.barnabas.tools.zookeeperbackup;

import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.EXPIRING;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.IN_DOUBT;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.NOT_REPEATED;
import static io.barnabas.tools.zookeeperbackup.RestorePlan.Finding.WARNING;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.Demotions;
import io.barnabas.common.Uuid;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.BrokerSequenceIdZNode;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.coordination.znode.DeleteTopicsZNode;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.coordination.znode.PreferredReplicaElectionZNode;
import io.barnabas.coordination.znode.ProducerIdBlockZNode;
import io.barnabas.coordination.znode.ProgressZNode;
import io.barnabas.coordination.znode.ReassignPartitionsZNode;
import io.barnabas.coordination.znode.RollingRestartLeaseZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.coordination.znode.UnconfirmedZNode;
import io.barnabas.coordination.zookeeper.Znode;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.ProducerIdBlock;
import io.barnabas.metadata.RestoredEpochs;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.tools.TerseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Makes the {@link RestorePlan} of a restore or a rebuild. The disks take precedence over the backup. */
final class Reconciliation {

    /** The highest leader epoch that leaves room for a jump. */
    private static final int MAX_EPOCH = 2_000_000_000;

    /** The rise of the controller epoch. It fences a controller that was declared lost, but still runs. */
    private static final int CONTROLLER_EPOCH_JUMP = 1_000_000;

    /** The limit of the counter of generated broker ids. Each step costs a write. */
    private static final int MAX_GENERATED_IDS = 1_000_000;

    private final Evidence evidence;
    private final Backup backup;
    private final RestorePlan plan;

    private Reconciliation(Evidence evidence) {
        this.evidence = evidence;
        this.backup = evidence.backup();
        this.plan = new RestorePlan(backup);
    }

    /**
     * Returns the plan.
     *
     * @throws TerseException if the disks contradict each other
     * @throws IllegalArgumentException if a znode of the backup is invalid
     */
    static RestorePlan plan(Evidence evidence) {
        Reconciliation all = new Reconciliation(evidence);
        all.plan.put(ClusterIdZNode.PATH, ClusterIdZNode.encode(evidence.clusterId()));
        all.plan.remove(UnconfirmedZNode.DISKS);
        all.topics(all.raiseControllerEpoch());
        all.previewConfirmation();
        all.raiseProducerIds();
        all.raiseBrokerIds();
        all.brokers();
        all.dropPendingWork();
        Warnings.of(evidence).forEach(warning -> all.plan.note(WARNING, warning));
        return all.plan;
    }

    private Stream<Inventory.Log> logs() {
        return evidence.inventories().values().stream().flatMap(inventory -> inventory.logs().stream());
    }

    private int raiseControllerEpoch() {
        int epoch = CONTROLLER_EPOCH_JUMP
                + backup.data(ControllerEpochZNode.PATH)
                        .map(ControllerEpochZNode::decode)
                        .orElse(0);
        plan.put(ControllerEpochZNode.PATH, ControllerEpochZNode.encode(epoch));
        return epoch;
    }

    private void topics(int controllerEpoch) {
        Map<String, List<TopicReconciliation.Replica>> replicas = new TreeMap<>();
        evidence.savedTopics().keySet().forEach(topic -> replicas.put(topic, new ArrayList<>()));
        evidence.inventories().forEach((broker, inventory) -> inventory.logs().forEach(log -> replicas.computeIfAbsent(
                        log.topic(), first -> new ArrayList<>())
                .add(new TopicReconciliation.Replica(broker, log))));
        int leaderEpoch = leaderEpoch();
        Map<String, Boolean> tieredIds = new HashMap<>();
        logs().filter(log -> log.tier() != null).forEach(log -> {
            log.tier().emptiedIds().forEach(id -> tieredIds.putIfAbsent(id, false));
            log.tier().topicIds().forEach(id -> tieredIds.put(id, true));
        });
        replicas.forEach((topic, found) ->
                new TopicReconciliation(evidence, plan, topic, found, tieredIds).run(leaderEpoch, controllerEpoch));
        if (!plan.znodes().containsKey(TopicZNode.path(MetadataRecords.TOPIC))
                && logs().anyMatch(log -> log.tier() != null)) {
            plan.note(
                    WARNING,
                    "No disk holds " + MetadataRecords.TOPIC
                            + ". Remote segments cannot be read until you rebuild it: see docs/operate/tiered-storage.md.");
        }
    }

    /** Stores the brokers' defaults for the confirmation, and notes what it would delete. */
    private void previewConfirmation() {
        Map<Integer, Map<String, String>> ofFiles = new TreeMap<>();
        evidence.brokers()
                .forEach(broker -> ofFiles.put(broker.id(), broker.settings().defaults()));
        plan.put(UnconfirmedZNode.DISKS, JsonLines.encode(new BrokerDefaults(ofFiles)));
        BrokerDefaults defaults = BrokerDefaults.read(plan::data);
        for (String path : Backup.below(plan.znodes(), UnconfirmedZNode.DISKS).keySet()) {
            String name = path.substring(UnconfirmedZNode.DISKS.length() + 1);
            ConfigEntity entity = ConfigEntity.topic(name);
            byte[] overrides = plan.data(ConfigZNode.path(entity)).orElseThrow();
            FrozenTopic topic = new FrozenTopic(name, ConfigZNode.decode(entity, overrides), defaults, plan::data);
            topic.loss(evidence.nowMs())
                    .ifPresent(loss -> plan.note(
                            EXPIRING,
                            name,
                            name + " (" + topic.size() + ", oldest record " + topic.oldestRecord() + "): " + loss));
            topic.doubts().forEach(doubt -> plan.note(IN_DOUBT, name, name + ": " + doubt));
        }
    }

    /**
     * Returns the new leader epoch, which all partitions share. Running clients and lost brokers know higher epochs than the disks. A
     * coordinator's epoch is also in the logs of other partitions, so it must rise even if its own log is gone.
     */
    private int leaderEpoch() {
        logs().filter(log -> log.end().highestEpoch() > MAX_EPOCH).findAny().ifPresent(log -> {
            throw new TerseException(
                    "A log of " + log.name() + " has the leader epoch "
                            + log.end().highestEpoch() + ", which is too high to raise.",
                    "if its leader-epoch-checkpoint is damaged, delete that file and take the inventory again.");
        });
        Stream<Integer> saved = Backup.below(backup.znodes(), TopicZNode.PARENT).values().stream()
                .flatMap(znode -> TopicPartitionZNode.ofStatePath(znode.path()).stream()
                        .map(partition -> TopicPartitionZNode.decode(partition, znode.data(), 0)))
                .map(state -> state.leaderAndIsr().leaderEpoch());
        int highest = Stream.concat(saved, logs().map(log -> log.end().highestEpoch()))
                .reduce(0, Math::max);
        return RestoredEpochs.ofElection(RestoredEpochs.ofComparison(highest), List.of());
    }

    private void raiseProducerIds() {
        long saved = backup.data(ProducerIdBlockZNode.PATH)
                .flatMap(ProducerIdBlockZNode::decode)
                .map(ProducerIdBlock::lastProducerId)
                .orElse(-1L);
        long highest = logs().mapToLong(log -> log.end().highestProducerId()).reduce(saved, Math::max);
        ProducerIdBlock block =
                ProducerIdBlock.afterRestore(evidence.inventories().firstKey(), highest, evidence.nowMs());
        plan.put(ProducerIdBlockZNode.PATH, ProducerIdBlockZNode.encode(block));
    }

    /** Keeps a new broker from generating the id of an existing one. */
    private void raiseBrokerIds() {
        Znode saved =
                backup.znodes().getOrDefault(BrokerSequenceIdZNode.PATH, Znode.of(BrokerSequenceIdZNode.PATH, null));
        Set<Integer> ids = new TreeSet<>(evidence.lost());
        ids.addAll(evidence.inventories().keySet());
        int reserved = evidence.brokers().stream()
                .mapToInt(broker -> broker.settings().reservedMaxId())
                .reduce(Integer.MAX_VALUE, Math::min);
        int generated = ids.stream().mapToInt(id -> id - reserved).reduce(saved.version(), Math::max);
        plan.put(new Znode(saved.path(), null, saved.acl(), Math.min(generated, MAX_GENERATED_IDS)));
    }

    /**
     * Writes the profiles, without which the controller compares no logs, and the counters of changes. A broker that has run since its
     * inventory is ahead of its counter, and so starts the repair for a restored ZooKeeper.
     */
    private void brokers() {
        plan.removeBelow(BrokerProfileZNode.PARENT);
        for (Inventory.Broker broker : evidence.brokers()) {
            if (evidence.isOurs(broker.id())) {
                List<BrokerStart.LogDir> dirs = broker.logDirs().stream()
                        .map(path -> new BrokerStart.LogDir(path, false, -1, Set.of(), Set.of()))
                        .toList();
                plan.put(
                        BrokerProfileZNode.path(broker.id()),
                        BrokerProfileZNode.encode(
                                new BrokerStart(broker.settings().minIsr(), dirs, List.of())));
                plan.put(ProgressZNode.path(broker.id()), ProgressZNode.encode(broker.progress()));
            }
        }
    }

    /** Drops the orders that may have been carried out or cancelled since the backup. */
    private void dropPendingWork() {
        for (String topic : backup.children(DeleteTopicsZNode.PARENT)) {
            if (plan.znodes().containsKey(TopicZNode.path(topic))) {
                plan.note(NOT_REPEATED, topic, "The deletion of " + topic + ".");
            }
        }
        plan.removeBelow(DeleteTopicsZNode.PARENT);
        plan.remove(PreferredReplicaElectionZNode.PATH);
        if (backup.data(ReassignPartitionsZNode.PATH).isPresent()) {
            plan.note(NOT_REPEATED, "The reassignments in " + ReassignPartitionsZNode.PATH + ".");
            plan.remove(ReassignPartitionsZNode.PATH);
        }
        backup.data(BalancerZNode.STATE).ifPresent(data -> {
            BalancerState state = BalancerZNode.decode(data);
            if (state.orders().mode() == BalancerState.Mode.ON
                    || state.orders().hasWork()
                    || !state.orders().drained().isEmpty()
                    || !state.moves().isEmpty()) {
                plan.note(NOT_REPEATED, "The balancer's moves. It is paused until kafka-balance.sh --resume.");
                plan.put(BalancerZNode.STATE, BalancerZNode.paused(data));
            }
        });
        // The next rolling restart must not resume it: its progress is outdated, and its broker epoch is from the lost
        // ensemble.
        plan.remove(RollingRestartLeaseZNode.PATH);
        backup.data(BalancerZNode.DEMOTIONS).map(BalancerZNode::decodeDemotions).ifPresent(this::undemote);
        backup.children(ErasureZNode.REQUESTS).forEach(id -> abandonIfOpen(Uuid.fromString(id)));
        plan.removeBelow(ErasureZNode.OPEN);
    }

    /** Ends the maintenance of the backup's time. The displaced leaders stay, because the backup's replicas may be reordered. */
    private void undemote(Demotions saved) {
        if (!saved.demoted().isEmpty()) {
            plan.note(NOT_REPEATED, "The demotion of brokers " + Evidence.ids(saved.demoted()) + ".");
            Demotions ended = new Demotions(new TreeSet<>(), saved.brokers(), saved.displaced());
            plan.put(BalancerZNode.DEMOTIONS, BalancerZNode.encodeDemotions(ended));
        }
    }

    /** Ends an open erasure. If its end offsets were not pinned yet, it would also erase later records. */
    private void abandonIfOpen(Uuid id) {
        Erasure erasure =
                ErasureZNode.decode(id, backup.data(ErasureZNode.path(id)).orElse(null));
        if (erasure.state() == Erasure.State.OPEN) {
            plan.note(
                    NOT_REPEATED,
                    "The erasure " + id + " in " + String.join(", ", erasure.topicNames()) + ". Request it again.");
            plan.put(
                    ErasureZNode.path(id),
                    ErasureZNode.encode(erasure.ended(Erasure.State.ABANDONED, evidence.nowMs())));
        }
    }
}
