package io.barnabas.simulation;

import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.invariant.CompactedKeepsTheNewest;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.segment.LogSegment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Runs the brokers' log cleaners at random times, and has each compacted log checked. */
final class Cleaners {
    private final SimulatedCluster cluster;
    private final EventQueue queue;
    private final Random random;
    private final Hooks hooks;
    private final int paceMs;

    /** @param paceMs the mean pause between two cleanings anywhere */
    Cleaners(SimulatedCluster cluster, Hooks hooks, int paceMs) {
        this.cluster = cluster;
        this.queue = cluster.queue();
        this.random = queue.random();
        this.hooks = hooks;
        this.paceMs = paceMs;
    }

    void start() {
        queue.afterMs(random.nextInt(2 * paceMs), "cleaning", () -> {
            List<SimBroker> brokers = cluster.brokers();
            SimBroker broker = brokers.get(random.nextInt(brokers.size()));
            if (random.nextInt(4) == 0) {
                // So every fault can last longer than tombstones stay.
                passRetention();
            }
            if (broker.isServing()) {
                clean(broker, 1 + random.nextInt(3));
            }
            start();
        });
    }

    /**
     * Lets {@code delete.retention.ms} pass between full cleanings on every running broker. A marker needs three: they remove its data,
     * set its delete horizon, and drop it.
     */
    void dropTombstones() {
        for (int pass = 0; pass < 3; pass++) {
            passRetention();
            for (SimBroker broker : cluster.brokers()) {
                if (broker.isServing()) {
                    broker.makeLogsDirty();
                    clean(broker, broker.logs().open().size());
                }
            }
            // Followers ask ZooKeeper before they drop anything.
            cluster.run(100);
        }
    }

    private void passRetention() {
        queue.note("delete.retention.ms passes");
        queue.cleanerTime().step(CompactedKeepsTheNewest.DELETE_RETENTION_MS);
    }

    private void clean(SimBroker broker, int maxLogs) {
        Map<WatchedLog, LogSegment> firstSegments = new LinkedHashMap<>();
        Map<WatchedLog, List<StoredBatch>> batches = new LinkedHashMap<>();
        for (WatchedLog log : broker.logs().open()) {
            if (log.real().config().compact()) {
                hooks.beforeCleaning(log);
                batches.put(log, log.files().batches());
                firstSegments.put(log, log.real().logSegments().get(0));
            }
        }
        Map<UnifiedLog, LogSegment> withoutRole = new LinkedHashMap<>();
        broker.logs()
                .withoutRole()
                .forEach(log -> withoutRole.put(log, log.logSegments().get(0)));
        for (int logs = maxLogs; logs > 0 && broker.isAlive(); logs--) {
            broker.cleanOnce();
        }
        // Every cleaning replaces the first segment.
        firstSegments.forEach((log, first) -> {
            if (log.real().logSegments().get(0) != first) {
                hooks.afterCleaning(log);
                cluster.checker().onCompacted(broker, log, batches.get(log));
            }
        });
        withoutRole.forEach((log, first) -> {
            if (log.logSegments().get(0) != first) {
                cluster.checker().onCompactedWithoutRole(log);
            }
        });
    }
}
