package io.barnabas.simulation;

import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.Witnesses;
import io.barnabas.simulation.invariant.Checker;
import io.barnabas.simulation.invariant.ClientWitness;
import io.barnabas.simulation.invariant.CompactedKeepsTheNewest;
import io.barnabas.simulation.invariant.Histories;
import io.barnabas.simulation.invariant.InvariantViolation;
import io.barnabas.simulation.invariant.ShareGroup;
import io.barnabas.simulation.invariant.TransactionalWitness;
import io.barnabas.simulation.invariant.Transactions;
import io.barnabas.simulation.store.SimZooKeeper;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimNetwork;
import io.barnabas.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The brokers, ZooKeeper, the network between them, and the observers. */
public final class SimulatedCluster {
    private final EventQueue queue;
    private final SimNetwork network;
    private final SimZooKeeper zooKeeper;
    private final List<SimBroker> brokers = new ArrayList<>();
    private final Histories histories;
    private final Checker checker;
    private final ClientWitness witness;
    private final Transactions transactions;
    private final Witnesses witnesses;

    /** @param hooks the deliberate defects, if any */
    public SimulatedCluster(long seed, int size, Map<String, String> settings, Hooks hooks) {
        this.queue = new EventQueue(new Random(seed * 0x9E3779B97F4A7C15L + 1));
        this.network = new SimNetwork(queue);
        Map<String, String> all = new TreeMap<>(settings(size));
        all.putAll(settings);
        this.zooKeeper = new SimZooKeeper(network, Integer.parseInt(all.get("zookeeper.session.timeout.ms")));
        for (int id = 0; id < size; id++) {
            brokers.add(new SimBroker(id, network, zooKeeper, all, hooks));
        }
        this.histories = new Histories(brokers, zooKeeper.server(), all);
        this.transactions = new Transactions(histories);
        this.checker = new Checker(histories, transactions, queue, hooks.checksStandbys());
        this.witness = new ClientWitness(histories, transactions, queue);
        TransactionalWitness transactional = new TransactionalWitness(transactions, witness, queue);
        network.observeHandling(transactional::onHandling);
        this.witnesses = new Witnesses(witness, transactional);
    }

    private static Map<String, String> settings(int size) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("min.insync.replicas", "2");
        settings.put("offsets.topic.replication.factor", Integer.toString(Math.min(3, size)));
        settings.put("offsets.topic.num.partitions", "2");
        settings.put("transaction.state.log.replication.factor", Integer.toString(Math.min(3, size)));
        settings.put("transaction.state.log.num.partitions", "2");
        settings.put("transaction.state.log.min.isr", "2");
        settings.put("transaction.abort.timed.out.transaction.cleanup.interval.ms", "1000");
        settings.put("group.min.session.timeout.ms", "1000");
        settings.put("group.consumer.min.session.timeout.ms", "1000");
        settings.put("group.consumer.session.timeout.ms", "4000");
        settings.put("group.consumer.min.heartbeat.interval.ms", "100");
        settings.put("group.consumer.heartbeat.interval.ms", "500");
        settings.put("group.consumer.assignment.interval.ms", "200");
        settings.put("group.share.min.session.timeout.ms", "1000");
        settings.put("group.share.session.timeout.ms", "4000");
        settings.put("group.share.min.heartbeat.interval.ms", "100");
        settings.put("group.share.heartbeat.interval.ms", "500");
        settings.put("group.share.assignment.interval.ms", "200");
        settings.put("group.share.min.record.lock.duration.ms", "1000");
        settings.put("group.share.record.lock.duration.ms", Integer.toString(ShareGroup.LOCK_MS));
        settings.put("group.share.delivery.count.limit", Integer.toString(ShareGroup.MAX_DELIVERIES));
        settings.put("group.share.partition.max.record.locks", "100");
        settings.put("share.coordinator.state.topic.num.partitions", "2");
        settings.put("share.coordinator.snapshot.update.records.per.snapshot", "10");
        settings.put("share.coordinator.state.topic.prune.interval.ms", "1500");
        settings.put("share.coordinator.cold.partition.snapshot.interval.ms", "2000");
        settings.put("auto.create.topics.enable", "false");
        settings.put("zookeeper.session.timeout.ms", Integer.toString(SimZooKeeper.SESSION_TIMEOUT_MS));
        settings.put("replica.lag.time.max.ms", "4000");
        settings.put("replica.socket.timeout.ms", "4000");
        settings.put("controller.socket.timeout.ms", "4000");
        settings.put("replica.high.watermark.checkpoint.interval.ms", "1000");
        settings.put("group.initial.rebalance.delay.ms", "100");
        settings.put("leader.imbalance.check.interval.seconds", "10");
        // Scaled down, so that indexes, flushes, checkpoints, compaction and deletions all happen within seconds.
        settings.put("log.index.interval.bytes", "200");
        settings.put("log.index.size.max.bytes", "480");
        settings.put("log.initial.task.delay.ms", "1000");
        settings.put("log.flush.offset.checkpoint.interval.ms", "2000");
        settings.put("log.segment.delete.delay.ms", "1000");
        settings.put("log.retention.ms", "-1");
        settings.put("log.cleaner.min.cleanable.ratio", "0.1");
        settings.put("log.cleaner.io.buffer.size", "8192");
        settings.put("log.cleaner.delete.retention.ms", Long.toString(CompactedKeepsTheNewest.DELETE_RETENTION_MS));
        return settings;
    }

    public EventQueue queue() {
        return queue;
    }

    public SimNetwork network() {
        return network;
    }

    public SimZooKeeper zooKeeper() {
        return zooKeeper;
    }

    public List<SimBroker> brokers() {
        return brokers;
    }

    public Histories histories() {
        return histories;
    }

    public ClientWitness witness() {
        return witness;
    }

    /** Returns the observers that check the responses to clients. */
    public Witnesses witnesses() {
        return witnesses;
    }

    Checker checker() {
        return checker;
    }

    /** The known transactions. */
    public Transactions transactions() {
        return transactions;
    }

    /** Runs the next event and checks the invariants. */
    public void step() {
        SimProcess process = runEvent();
        if (process != null && process.node() >= 0 && process.node() < brokers.size()) {
            SimBroker broker = brokers.get(process.node());
            if (broker.process() == process && process.isAlive()) {
                checker.onStep(broker);
            }
        }
    }

    /**
     * An error that reaches the thread has skipped the rest of its event, such as the release of a partition. The run
     * must end here: the next role change would wait for that partition on the only thread.
     */
    private SimProcess runEvent() {
        try {
            return queue.step();
        } catch (RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            InvariantViolation violation = new InvariantViolation("ErrorsAreContained", "nothing has handled " + e);
            violation.initCause(e);
            throw violation;
        }
    }

    /** Continues for a number of milliseconds of simulated time. */
    public void run(long ms) {
        long until = queue.nowMs() + ms;
        while (queue.nowMs() < until) {
            step();
        }
    }

    /** Continues until the condition is true, which is checked periodically. Returns false if the time is up. */
    public boolean runUntil(BooleanSupplier condition, long limitMs) {
        long until = queue.nowMs() + limitMs;
        while (queue.nowMs() < until) {
            if (condition.getAsBoolean()) {
                return true;
            }
            run(100);
        }
        return condition.getAsBoolean();
    }
}
