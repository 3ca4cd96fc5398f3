package io.barnabas.simulation.invariant;

import io.barnabas.common.Uuid;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.partition.Partition;
import io.barnabas.partition.PartitionState;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.tier.SimBucket;
import io.barnabas.simulation.tier.TieredTopic;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimNetwork;
import io.barnabas.simulation.world.SimProcess;
import io.barnabas.storage.log.UnifiedLog;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/** Checks the cluster after every event, finds the changes, and passes them to the invariants. */
public final class Checker {
    private final Histories histories;
    private final EventQueue queue;
    private final List<Invariant> invariants;
    private final CommittedNeverChanges committedNeverChanges;
    private final EmptyReplicasYield emptyReplicas;
    private final ReplicasGiveTheSameTable tables;
    private final CompactedKeepsTheNewest compacted;
    private final StandbysKnowTheStore standbys;
    private final boolean checksStandbys;
    private final IdentityHashMap<Partition, Seen> seen = new IdentityHashMap<>();
    /** The replicas that each process had after its last event. */
    private final IdentityHashMap<SimProcess, List<Partition>> hosted = new IdentityHashMap<>();

    private ErasureRules erasures;
    private TierRules tier;

    /** A replica as it was after the last event of its broker. */
    private static final class Seen {
        private PartitionState state;
        private long highWatermark = -1;
        private long comparedTo;
        private int truncations;
        private boolean served;
        /** The log, if it was withheld because it is older than an erasure. */
        private WatchedLog withheld;
    }

    /** @param transactions the known transactions */
    public Checker(Histories histories, Transactions transactions, EventQueue queue, boolean checksStandbys) {
        this.checksStandbys = checksStandbys;
        this.histories = histories;
        this.queue = queue;
        this.committedNeverChanges = new CommittedNeverChanges(histories);
        this.invariants = new ArrayList<>(List.of(
                new OneLeaderPerEpoch(histories),
                new EpochsOnlyGrow(histories),
                new HighWatermarkOnlyGrows(histories),
                committedNeverChanges,
                new LeadersHaveEverythingCommitted(histories),
                new InSyncMeansComplete(histories),
                new ProducersInOrder(histories),
                new ControllersAreFenced(histories)));
        this.emptyReplicas = new EmptyReplicasYield(histories);
        this.tables = new ReplicasGiveTheSameTable(histories);
        invariants.add(tables);
        this.compacted = new CompactedKeepsTheNewest(histories, queue.cleanerTime()::milliseconds);
        invariants.add(compacted);
        this.standbys = new StandbysKnowTheStore(histories);
        invariants.add(standbys);
        invariants.addAll(transactions.invariants());
        histories.store().observe(this::onWrites);
    }

    /** Adds the rules of the only share group, which reads this topic. */
    public ShareGroup addShareGroup(String topic, boolean committedOnly) {
        ShareGroup group = new ShareGroup(histories, queue, topic, committedOnly);
        invariants.add(group);
        return group;
    }

    /** Adds the rules of the balancer. */
    public BalancerRules addBalancer() {
        BalancerRules rules = new BalancerRules(histories, queue);
        invariants.add(rules);
        return rules;
    }

    /** Adds the rules of demotions. */
    public DemotionRules addDemotions() {
        DemotionRules rules = new DemotionRules(histories, queue);
        invariants.add(rules);
        return rules;
    }

    /** Adds the rules of erasures. */
    public ErasureRules addErasures() {
        erasures = new ErasureRules(histories, queue);
        invariants.add(erasures);
        return erasures;
    }

    /** Adds the rules of tiered storage. */
    public TierRules addTier(SimBucket bucket, List<TieredTopic> topics) {
        tier = new TierRules(histories, queue, bucket, topics);
        invariants.add(tier);
        return tier;
    }

    /** Adds the rules of a run that has only delays. */
    public DelaysAreHarmless addHarmless(SimNetwork network) {
        DelaysAreHarmless rules = new DelaysAreHarmless(histories, network);
        invariants.add(rules);
        return rules;
    }

    /** Adds the rules of a run with a lasting cut. */
    public CutsDoNoHarm addCuts() {
        CutsDoNoHarm rules = new CutsDoNoHarm(histories);
        invariants.add(rules);
        return rules;
    }

    /** ZooKeeper has gone back to an older copy, while all brokers are down. */
    public void onRestore() {
        histories.onRestore();
        invariants.forEach(Invariant::onRestore);
    }

    private void onWrites(List<Write> writes) {
        try {
            invariants.forEach(invariant -> invariant.onWrites(writes));
            for (Write write : writes) {
                if (!(write instanceof Write.Check)) {
                    onWrite(write);
                }
            }
        } catch (InvariantViolation violation) {
            queue.fail(violation);
        }
    }

    private void onWrite(Write write) {
        PartitionHistory history = histories.onWrite(write);
        if (history != null) {
            var now = history.state.leaderAndIsr();
            queue.note(history.partition + " in ZooKeeper: leader " + now.leader() + " epoch " + now.leaderEpoch()
                    + " ISR " + now.isr() + " partition epoch " + now.partitionEpoch() + " by controller epoch "
                    + history.state.controllerEpoch());
            histories.judgeDamage();
            invariants.forEach(invariant -> invariant.onStateWritten(history, history.stateBefore));
        }
    }

    /** A process of this broker has just done something. */
    public void onStep(SimBroker broker) {
        if (erasures != null) {
            erasures.onStep(broker);
        }
        List<Partition> now = new ArrayList<>();
        broker.broker().replicaManager().forEachPartition(now::add);
        now.forEach(partition -> look(broker, partition));
        List<Partition> before = hosted.put(broker.process(), now);
        if (before != null && before.size() > now.size()) {
            before.stream().filter(each -> !now.contains(each)).forEach(stopped -> lookAtStopped(broker, stopped));
        }
        if (tier != null) {
            tier.onStep(broker);
        }
        if (checksStandbys) {
            standbys.onStep(broker);
        }
    }

    /** A broker has compacted a log between its loading and its first role. The log is checked when it leads, or is compacted again. */
    public void onCompactedWithoutRole(UnifiedLog log) {
        log.topicId().ifPresent(topicId -> {
            PartitionHistory history = histories.of(topicId, log.topicPartition());
            history.compactedTo = Math.max(history.compactedTo, log.highWatermark());
        });
    }

    /** Checks every replica of the compacted partitions. All must be in sync. */
    public void checkCompacted() {
        tables.checkAll();
    }

    /** A broker has compacted a log, which had these batches before. */
    public void onCompacted(SimBroker broker, WatchedLog log, List<StoredBatch> before) {
        PartitionHistory history =
                histories.of(log.files().topicId(), log.files().topicPartition());
        queue.note("broker " + broker.id() + " has compacted " + history.partition + ": "
                + log.files().batches().size() + " batches are left");
        tables.onCompacted(broker.id(), history, before, log.files().batches(), log.highWatermark());
        compacted.check(broker.id(), history, log.files(), log.highWatermark());
        history.compactedTo = Math.max(history.compactedTo, log.highWatermark());
        String missing = history.forgiven ? null : history.whatIsWrong(log.files(), log.highWatermark());
        if (missing != null) {
            throw new InvariantViolation(
                    "CommittedNeverChanges", history + " on broker " + broker.id() + ": " + missing);
        }
    }

    /** The event that stops a leader first runs the fetches that wait for its disk, and these can commit records. */
    private void lookAtStopped(SimBroker broker, Partition partition) {
        WatchedLog log = broker.logs().log(partition.topicPartition());
        Seen last = seen.get(partition);
        if (log != null && last != null && last.state != null && log.highWatermark() > last.highWatermark) {
            PartitionHistory history = histories.of(log.files().topicId(), partition.topicPartition());
            if (!history.forgiven) {
                compare(new Invariant.Replica(broker.id(), history, log, last.state), last);
            }
        }
    }

    private void look(SimBroker broker, Partition partition) {
        WatchedLog log = broker.logs().log(partition.topicPartition());
        if (log == null || log.files().topicId().equals(Uuid.ZERO_UUID)) {
            return;
        }
        if (log.recoveryDefect() != null) {
            throw new InvariantViolation(
                    "RecoveryIsExact",
                    "broker " + broker.id() + " has loaded " + partition.topicPartition() + ": "
                            + log.recoveryDefect());
        }
        // A withheld log is set aside, and the one that replaces it has no past.
        Seen last = seen.compute(
                partition,
                (same, old) -> old == null || (old.withheld != null && old.withheld != log) ? new Seen() : old);
        last.withheld = partition.isWithheld() ? log : null;
        if (log.isFull() || partition.isWithheld()) {
            histories
                    .of(log.files().topicId(), partition.topicPartition())
                    .unfit
                    .add(broker.id());
        }
        PartitionState state = partition.state();
        long highWatermark = log.highWatermark();
        if (erasures != null && !last.served && !partition.isWithheld()) {
            last.served = true;
            PartitionHistory served = histories.of(log.files().topicId(), partition.topicPartition());
            if (!served.forgiven) {
                erasures.onServed(broker.id(), served, log);
            }
        }
        if (state == last.state && highWatermark == last.highWatermark && log.truncations() == last.truncations) {
            return;
        }
        PartitionHistory history = histories.of(log.files().topicId(), partition.topicPartition());
        emptyReplicas.onState(broker.id(), history, log, last.state, state);
        if (!history.forgiven) {
            Invariant.Replica replica = new Invariant.Replica(broker.id(), history, log, state);
            change(replica, last);
        }
        last.state = state;
        last.highWatermark = highWatermark;
        last.truncations = log.truncations();
    }

    private void change(Invariant.Replica replica, Seen last) {
        WatchedLog log = replica.log();
        if (last.state == null || log.truncations() != last.truncations) {
            PartitionHistory history = replica.history();
            log.files().batches().stream()
                    .filter(batch -> batch.baseOffset() >= history.committedEnd())
                    .forEach(batch -> history.transactions.onLoaded(batch.view()));
        }
        if (replica.state() != last.state) {
            note(replica, last.state);
            invariants.forEach(invariant ->
                    invariant.onState(replica.brokerId(), replica.history(), log, last.state, replica.state()));
        }
        if (log.truncations() != last.truncations) {
            queue.note("the " + replica + " was truncated to " + log.logEndOffset());
            last.comparedTo = 0;
        }
        compare(replica, last);
        if (log.highWatermark() != last.highWatermark) {
            long before = last.highWatermark;
            invariants.forEach(invariant -> invariant.onHighWatermark(replica, before));
        }
    }

    private void note(Invariant.Replica replica, PartitionState before) {
        PartitionState now = replica.state();
        if (before == null
                || before.leaderEpoch() != now.leaderEpoch()
                || !before.getClass().equals(now.getClass())) {
            queue.note("broker " + replica.brokerId() + " is "
                    + now.getClass().getSimpleName().toLowerCase(java.util.Locale.ROOT) + " of "
                    + replica.history().partition + " in leader epoch " + now.leaderEpoch() + ", log end "
                    + replica.log().logEndOffset() + ", high watermark "
                    + replica.log().highWatermark());
        }
    }

    private void compare(Invariant.Replica replica, Seen last) {
        WatchedLog log = replica.log();
        PartitionHistory history = replica.history();
        List<StoredBatch> batches = log.files().batches();
        for (int i = log.files().indexOf(last.comparedTo); i < batches.size(); i++) {
            StoredBatch batch = batches.get(i);
            if (batch.lastOffset() >= log.highWatermark()) {
                break;
            }
            committedNeverChanges.checkFollows(replica, batch, last.comparedTo);
            if (batch.baseOffset() >= history.committedEnd()) {
                StoredBatch original = history.beforeErasure(batch);
                history.committed.add(original);
                history.committedAtMs.add(queue.cleanerTime().milliseconds());
                invariants.forEach(invariant -> invariant.onCommitted(history, original));
            } else {
                committedNeverChanges.compare(replica, batch);
            }
            last.comparedTo = batch.lastOffset() + 1;
        }
    }
}
