package io.barnabas.simulation;

import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.world.EventQueue;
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

    /** @param paceMs mean pause between two cleanings anywhere, milliseconds */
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
            if (broker.isServing()) {
                clean(broker);
            }
            start();
        });
    }

    private void clean(SimBroker broker) {
        Map<WatchedLog, LogSegment> firstSegments = new LinkedHashMap<>();
        for (WatchedLog log : broker.logs().open()) {
            if (log.real().config().compact()) {
                hooks.beforeCleaning(log);
                firstSegments.put(log, log.real().logSegments().get(0));
            }
        }
        for (int logs = 1 + random.nextInt(3); logs > 0 && broker.isAlive(); logs--) {
            broker.cleanOnce();
        }
        // Every cleaning replaces the first segment.
        firstSegments.forEach((log, first) -> {
            if (log.real().logSegments().get(0) != first) {
                hooks.afterCleaning(log);
                cluster.checker().onCompacted(broker, log);
            }
        });
    }
}
