package io.barnabas.server.replica.reads;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.partition.Replica;
import io.barnabas.server.replica.waiting.WaitList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a fetch session, or of one fetch without a session. Each is either active or idle. A fetch reads
 * only the active ones.
 *
 * <p>A partition becomes idle when a fetch finds that the fetcher has everything and knows the current offsets. So
 * partitions with errors, and those with records that were throttled or did not fit, stay active. It becomes active
 * again when a request names it, or when its {@link WaitList} reports a change.
 *
 * <p>No change is lost, because a fetch clears a partition's mark and joins its list before it reads. The partition
 * becomes idle only if it has not been marked since.
 *
 * <p>Thread-safe. Locks are taken in this order: an entry, a wait list, the subscription.
 */
public final class FetchSubscription {
    @GuardedBy("this")
    private final Map<FetchPartition, Entry> entries = new LinkedHashMap<>();
    /** The active partitions, in the order in which they are read. */
    @GuardedBy("this")
    private final Set<Entry> active = new LinkedHashSet<>();

    /** The fetch in progress, or null. If a client sends another one without waiting, the older one reads nothing more. */
    @GuardedBy("this")
    private @Nullable Object fetch;

    @GuardedBy("this")
    private @Nullable Consumer<FetchPartition> waiter;

    @GuardedBy("this")
    private @Nullable FetchParams params;

    @GuardedBy("this")
    private @Nullable FetchAccess permissions;

    @GuardedBy("this")
    private long lastFetchMs;

    @GuardedBy("this")
    private boolean kept;

    /** One partition and its place in a wait list. */
    private final class Entry implements WaitList.Waiter {
        private final FetchPartition partition;
        /** Whether it has changed since a fetch selected it. */
        private boolean marked;
        /** While it is idle in a follower's session: the progress that each fetch confirms without a visit. */
        private @Nullable Replica idleFollower;

        private volatile boolean removed;
        private volatile WaitList.@Nullable Ticket ticket;

        Entry(FetchPartition partition) {
            this.partition = partition;
        }

        @Override
        public void onChange(int index) {
            Consumer<FetchPartition> waiting;
            boolean isFetching;
            synchronized (FetchSubscription.this) {
                if (removed) {
                    return;
                }
                activate(this);
                waiting = waiter;
                isFetching = fetch != null;
            }
            WaitList.Ticket held = ticket;
            if (waiting != null) {
                waiting.accept(partition);
            } else if (!isFetching && held != null) {
                // The next fetch joins again. If none comes, the session costs later appends nothing.
                held.leave();
            }
        }

        /**
         * Moves the entry to this wait list.
         *
         * @param list null to leave the current list
         */
        synchronized void listen(@Nullable WaitList list) {
            if (ticket != null && (removed || !ticket.isIn(list))) {
                ticket.leave();
                ticket = null;
            }
            if (ticket == null && list != null && !removed) {
                ticket = list.join(this, 0);
            }
        }
    }

    public FetchSubscription(Collection<FetchPartition> partitions) {
        partitions.forEach(this::activate);
    }

    /** Adds a partition that a request names, or makes it active. */
    public synchronized void activate(FetchPartition partition) {
        if (params != null) {
            partition.bind(params);
        }
        activate(entries.computeIfAbsent(partition, Entry::new));
    }

    @GuardedBy("this")
    private void activate(Entry entry) {
        endIdleTime(entry);
        entry.marked = true;
        active.add(entry);
    }

    /**
     * Credits an idle follower with the fetches of its session. An idle follower was caught up at each fetch of its session. The time only
     * matters once the log has grown.
     */
    @GuardedBy("this")
    private void endIdleTime(Entry entry) {
        if (entry.idleFollower != null) {
            entry.idleFollower.onIdleUntil(lastFetchMs, requireNonNull(params).replicaEpoch());
            entry.idleFollower = null;
        }
    }

    /** Removes a partition. Later fetches do not count for it. */
    public void remove(FetchPartition partition) {
        Entry entry;
        synchronized (this) {
            entry = entries.remove(partition);
            if (entry == null) {
                return;
            }
            endIdleTime(entry);
            active.remove(entry);
            entry.removed = true;
        }
        entry.listen(null);
    }

    /** The active partitions in reading order. */
    public synchronized List<FetchPartition> active() {
        List<FetchPartition> partitions = new ArrayList<>(active.size());
        active.forEach(entry -> partitions.add(entry.partition));
        return partitions;
    }

    /** Moves a partition whose records are in a response to the end, so that others are first the next time. */
    public synchronized void moveToEnd(FetchPartition partition) {
        Entry entry = entries.get(partition);
        if (active.size() > 1 && active.remove(entry)) {
            active.add(entry);
        }
    }

    /** Stays subscribed between fetches, until {@link #close}. */
    public synchronized void keep() {
        kept = true;
    }

    /** Leaves all wait lists, now or when the fetch in progress ends. */
    public void close() {
        synchronized (this) {
            kept = false;
        }
        maybeUnsubscribe();
    }

    private void maybeUnsubscribe() {
        List<Entry> all;
        synchronized (this) {
            if (kept || fetch != null) {
                return;
            }
            all = new ArrayList<>(entries.values());
            all.forEach(this::activate);
        }
        all.forEach(entry -> entry.listen(null));
    }

    /**
     * Begins a fetch. All partitions become active if it may get other results than the one before.
     *
     * @param newPermissions equal to those of the fetch before only if it may read the same topics
     * @param nowMs the time on the clock of the partitions
     */
    synchronized void begin(Object newFetch, FetchParams newParams, FetchAccess newPermissions, long nowMs) {
        if (params != null && !(params.readsLike(newParams) && newPermissions.equals(permissions))) {
            entries.values().forEach(this::activate);
        }
        fetch = newFetch;
        waiter = null;
        params = newParams;
        permissions = newPermissions;
        lastFetchMs = nowMs;
    }

    /** Returns the active partitions for a read, and clears their marks. */
    synchronized List<FetchPartition> select(Object byFetch) {
        if (byFetch != fetch) {
            return new ArrayList<>(0);
        }
        waiter = null;
        for (Entry entry : active) {
            entry.marked = false;
            entry.partition.bind(requireNonNull(params));
        }
        return active();
    }

    /** Subscribes a partition to a list of changes, or to none if it is null. Call it before the read. */
    void listen(FetchPartition partition, @Nullable WaitList list) {
        Entry entry;
        synchronized (this) {
            entry = entries.get(partition);
        }
        if (entry != null) {
            entry.listen(list);
        }
    }

    /** Unsubscribes an active partition, so that its changes do not end a wait until it is read again. */
    public void ignoreChanges(FetchPartition partition) {
        listen(partition, null);
    }

    synchronized boolean hasIdle() {
        return entries.size() > active.size();
    }

    /** Reports each partition that is marked since {@link #select}, now and until the next one. Calls come on any thread. */
    void await(Object byFetch, Consumer<FetchPartition> newWaiter) {
        List<FetchPartition> missed = new ArrayList<>(0);
        synchronized (this) {
            if (byFetch != fetch) {
                return;
            }
            waiter = newWaiter;
            for (Entry entry : active) {
                if (entry.marked) {
                    missed.add(entry.partition);
                }
            }
        }
        missed.forEach(newWaiter);
    }

    /** Ends a fetch that has its response. The partitions for which nothing is left to do become idle. */
    void end(Object byFetch, List<FetchPartition> selected, PartitionRead[] reads) {
        synchronized (this) {
            if (byFetch == fetch) {
                fetch = null;
                for (int i = 0; kept && i < reads.length; i++) {
                    maybeDeactivate(entries.get(selected.get(i)), reads[i]);
                }
            }
        }
        maybeUnsubscribe();
    }

    @GuardedBy("this")
    private void maybeDeactivate(@Nullable Entry entry, PartitionRead read) {
        if (entry == null || entry.marked || !entry.partition.isUpToDate(read)) {
            return;
        }
        boolean isFollower = requireNonNull(params).isFromFollower();
        if (isFollower) {
            FetchPartition position = entry.partition;
            entry.idleFollower = requireNonNull(position.hosted())
                    .partition()
                    .inSyncSet()
                    .idleFollower(position, position.fetcherLogStartOffset());
        }
        if (!isFollower || entry.idleFollower != null) {
            active.remove(entry);
        }
    }
}
