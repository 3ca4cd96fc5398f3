package io.barnabas.simulation.tier;

import io.barnabas.common.Uuid;
import io.barnabas.simulation.world.EventQueue;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** The remote store that all brokers share. It never loses an object, but calls can fail in every way. */
public final class SimBucket {
    /** The treatment of a call. */
    public enum Fault {
        NONE,
        SLOW,
        /** The call fails without an effect. */
        REFUSED,
        /** A copy stores the records and no indexes, and a stream ends with an error. */
        BROKEN_OFF,
        /** The call takes effect, but is reported as failed. */
        LOST_RESPONSE,
        /** The call fails at its time limit, and takes effect later. */
        HANGING
    }

    private final EventQueue queue;
    private final Map<Uuid, StoredSegment> segments = new LinkedHashMap<>();
    private final Map<Integer, Fault> outages = new HashMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private Runnable deletionListener = () -> {};
    private int faultPercent;

    public SimBucket(EventQueue queue) {
        this.queue = queue;
    }

    /** Gives this share of all calls a random fault. */
    public void setFaultPercent(int percent) {
        faultPercent = percent;
    }

    /** Gives all calls of a broker the same fault. {@link Fault#NONE} ends that. */
    public void setOutage(int brokerId, Fault fault) {
        outages.put(brokerId, fault);
    }

    public void setDeletionListener(Runnable listener) {
        deletionListener = listener;
    }

    Fault nextFault(int brokerId) {
        Fault outage = outages.getOrDefault(brokerId, Fault.NONE);
        return outage == Fault.NONE && queue.random().nextInt(100) < faultPercent ? anyFault() : outage;
    }

    /** Returns a random fault other than {@link Fault#NONE}. */
    public Fault anyFault() {
        return Fault.values()[1 + queue.random().nextInt(Fault.values().length - 1)];
    }

    /** Returns the objects of a copy, or null. */
    public StoredSegment get(Uuid id) {
        return segments.get(id);
    }

    public Collection<StoredSegment> all() {
        return segments.values();
    }

    void put(StoredSegment stored) {
        queue.note("the store has " + (stored.isComplete() ? "" : "a part of ") + stored.segment() + " with "
                + stored.segment().epochs() + " from broker " + stored.segment().brokerId());
        segments.put(stored.segment().id(), stored);
    }

    void delete(Uuid id) {
        StoredSegment deleted = segments.remove(id);
        if (deleted != null) {
            queue.note("the store deletes " + deleted.segment());
            deletionListener.run();
        }
    }

    void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    /** How often each case has occurred. */
    public Map<String, Integer> counts() {
        return counts;
    }
}
