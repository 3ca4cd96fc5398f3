package io.barnabas.feature.tier.store;

import io.barnabas.coordination.znode.TierStoreZNode;
import io.barnabas.diagnosis.TierProblems;
import io.barnabas.feature.tier.store.StoreCalls.Watch;
import io.barnabas.storage.tier.BuiltInStore;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tells whether the built-in store and ZooKeeper have the same past. A clone of the cluster and a backup of the store have the cluster's
 * marker too. So brokers keep raising a number, the <i>generation</i>, in both. Thread-safe. The methods that throw block.
 *
 * <p>It rises first in ZooKeeper, to one above the store's, and then in the store. There each generation is an object of its own, so a late
 * write lowers nothing. In any race of one cluster's brokers, the store therefore has ZooKeeper's generation or the one before.
 */
final class StoreGeneration {
    /** A broker only watches until this round. A running original raises the generation meanwhile, so it is the clone that stops. */
    static final int FIRST_ACTIVE_ROUND = 2;

    /** Ten minutes by default. The shortest lifecycle rule takes a day. */
    private static final int GENERATIONS_PER_MARKER = 20;

    /** The store's generation, compared with ZooKeeper's. */
    enum State {
        MATCHING(""),
        AHEAD(TierProblems.DELETIONS_SUSPENDED
                + " The store is newer than ZooKeeper's data. If this cluster is a clone,"
                + " give it a copy of the store. If ZooKeeper was restored, and no other cluster with this id uses the"
                + " store, delete the znode " + TierStoreZNode.PATH + "."),
        BEHIND("The store is older than ZooKeeper's data, so it is a backup. Local retention waits. Mount the"
                + " original. If that is lost, delete the znode " + TierStoreZNode.PATH
                + ", and run kafka-tier.sh --verify.");

        final String problem;

        State(String problem) {
            this.problem = problem;
        }
    }

    private final BuiltInStore store;
    private final StoreClaim claim;

    /** The rounds in a row in which both have matched. */
    private final AtomicInteger rounds = new AtomicInteger();

    private volatile State state = State.MATCHING;

    /** The store's generation at the last comparison: 0 for none, and -1 before the first. */
    private volatile long seen = -1;

    /** The store's generation at the last listing or write, also while ZooKeeper has no entry. */
    private volatile long listed;

    private final AtomicLong doubts = new AtomicLong();
    private volatile boolean isInDoubt = true;

    StoreGeneration(BuiltInStore store, StoreClaim claim) {
        this.store = store;
        this.claim = claim;
    }

    State state() {
        return state;
    }

    /** Whether the store is this cluster's alone, as far as a broker can tell. In a new store there is nothing to watch. */
    boolean allowsDeletions() {
        return state == State.MATCHING && (seen == 0 || rounds.get() >= FIRST_ACTIVE_ROUND);
    }

    /** See {@link Watch#period}. */
    long period() {
        return isInDoubt ? Watch.IN_DOUBT : doubts.get();
    }

    /** Ends the {@link #period}. The next comparison that finds no backup begins another. */
    void doubt() {
        isInDoubt = true;
        doubts.incrementAndGet();
    }

    private SortedSet<Long> list() throws IOException {
        try {
            return store.generations();
        } catch (IOException e) {
            doubt();
            throw e;
        }
    }

    /** Updates the state, unless ZooKeeper has no entry for this marker. Returns the store's generations. */
    SortedSet<Long> compare(String marker) throws IOException {
        // Other brokers go on meanwhile. So each side is read before the one that it must not exceed.
        OptionalLong before = claim.generation(marker);
        SortedSet<Long> stored = list();
        long newest = stored.isEmpty() ? 0 : stored.last();
        if (newest < listed) {
            // The operator may have confirmed the backup before this broker has noticed it.
            doubt();
        }
        listed = newest;
        // A new entry accepts the store as it is. That is how an operator confirms it.
        OptionalLong after = before.equals(OptionalLong.of(0)) ? claim.raise(marker, newest) : claim.generation(marker);
        if (before.isPresent() && after.isPresent()) {
            state = newest > after.getAsLong()
                    ? State.AHEAD
                    : newest < before.getAsLong() - 1 ? State.BEHIND : State.MATCHING;
            seen = newest;
        }
        if (state != State.MATCHING) {
            rounds.set(0);
        }
        if (state == State.BEHIND) {
            doubt();
        } else {
            isInDoubt = false;
        }
        return stored;
    }

    /** Compares both, and raises the generation unless another broker has done so since the last round. */
    void round(String marker) throws IOException {
        long previous = seen;
        SortedSet<Long> stored = compare(marker);
        if (state != State.MATCHING || rounds.incrementAndGet() < FIRST_ACTIVE_ROUND || seen != previous) {
            return;
        }
        if (claim.raise(marker, previous + 1).isPresent()) {
            store.putGeneration(previous + 1);
            SortedSet<Long> now = list();
            if (previous > 0
                    && !now.contains(previous)
                    && now.tailSet(previous + 2).isEmpty()) {
                // A backup has replaced the store since the comparison. With this generation, it would pass for the
                // original.
                doubt();
                store.deleteGeneration(previous + 1);
                return;
            }
            seen = previous + 1;
            listed = previous + 1;
            // The last one stays, because a listing that runs now may miss the new one.
            for (long old : stored.headSet(previous)) {
                store.deleteGeneration(old);
            }
            if ((previous + 1) % GENERATIONS_PER_MARKER == 0) {
                store.renewMarker(marker);
            }
        }
    }
}
