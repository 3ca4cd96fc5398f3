package io.barnabas.simulation;

import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimDataOfficer;
import io.barnabas.simulation.disk.SimMasterKey;
import io.barnabas.simulation.disk.SimMasterKey.Mistake;
import io.barnabas.simulation.invariant.EncryptionRules;
import io.barnabas.simulation.world.EventQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The operator who rotates the master key, and makes mistakes with it. A rotation declares that the key in place is the right one. So it
 * never meets a mistake on the same broker.
 */
final class KeyOperator {
    private static final int LOOK_MS = 1_000;

    private final List<SimBroker> brokers;
    private final EventQueue queue;
    private final SimDataOfficer officer;
    private final List<SimMasterKey> keys = new ArrayList<>();
    private final Set<Integer> toQuery = new HashSet<>();
    private final Set<Integer> querying = new HashSet<>();
    /** By broker, the last life that may still get a request which it has not answered. */
    private final Map<Integer, Integer> doubtedLives = new HashMap<>();

    /** The brokers must not have started yet. */
    KeyOperator(SimulatedCluster cluster, SimDataOfficer officer) {
        this.brokers = cluster.brokers();
        this.queue = cluster.queue();
        this.officer = officer;
        for (SimBroker broker : brokers) {
            keys.add(new SimMasterKey());
            broker.setMasterKey(keys.get(broker.id()));
        }
        lookLater();
    }

    /** By the id of the broker. */
    List<SimMasterKey> keys() {
        return keys;
    }

    /** Runs the rotation until all brokers have finished it. */
    void rewrap() {
        brokers.forEach(broker -> toQuery.add(broker.id()));
        brokers.forEach(this::queryIfNeeded);
    }

    private void lookLater() {
        queue.afterMs(LOOK_MS, "status of the keys", () -> {
            brokers.forEach(this::queryIfNeeded);
            lookLater();
        });
    }

    private void queryIfNeeded(SimBroker broker) {
        int id = broker.id();
        SimMasterKey key = keys.get(id);
        if ((toQuery.contains(id) || EncryptionRules.needsOtherThan(broker, key.newest()))
                && key.mistake().isEmpty()
                && querying.add(id)) {
            toQuery.remove(id);
            officer.rewrap(id, succeeded -> onEnd(id, succeeded), () -> {
                doubtedLives.put(id, broker.lives());
                onEnd(id, false);
            });
        }
    }

    private void onEnd(int broker, boolean succeeded) {
        querying.remove(broker);
        if (!succeeded) {
            toQuery.add(broker);
        }
    }

    /** Makes a mistake on a broker for some time. Returns false if the broker has one already, or may get a rotation. */
    boolean make(Mistake mistake, SimBroker broker, long durationMs) {
        SimMasterKey key = keys.get(broker.id());
        if (key.mistake().isPresent()
                || querying.contains(broker.id())
                || doubtedLives.getOrDefault(broker.id(), 0) == broker.lives()) {
            return false;
        }
        queue.note("broker " + broker.id() + " gets the mistake " + mistake);
        key.setMistake(mistake);
        queue.afterMs(durationMs, "the operator corrects a mistake", () -> key.setMistake(null));
        return true;
    }
}
