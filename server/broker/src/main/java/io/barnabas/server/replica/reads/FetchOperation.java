package io.barnabas.server.replica.reads;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.server.replica.reads.PartitionRead.Found;
import io.barnabas.server.replica.waiting.DelayedOperation;
import io.barnabas.server.replica.waiting.RequestTimer;
import io.barnabas.server.replica.waiting.WaitCounter;
import io.barnabas.server.replica.waiting.WaitList;
import io.barnabas.storage.log.FetchDataInfo;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A Fetch request in progress. It reads the active partitions of its subscription once. If that is not enough for a
 * response, it waits for changes and reads again. It begins and ends on its connection's event loop.
 *
 * <p>A partition whose records are not ready counts as one without records, and the end of their preparation is a change. A fetch has
 * each {@link Wait} at most once, but another hand-over after its wait for bytes, during which preparations can expire.
 */
public abstract class FetchOperation {
    /** The limit of {@link Wait#HAND_OVER}. */
    static final long HAND_OVER_MS = 5;

    /** The limit of {@link Wait#DISK}. It is below the request time-outs of consumers. It is above that of the console and of other brokers, which would take an empty response for a result. */
    public static final long DISK_WAIT_MS = 10_000;

    /** A reason to delay the response. */
    private enum Wait {
        /**
         * The fetch has started preparations. For records that are in the page cache, these take only a hand-over between threads. Without
         * this wait, a slow consumer with other records to fetch would find each preparation expired.
         */
        HAND_OVER,
        /** The fetch has less than its minimum of bytes. */
        MIN_BYTES,
        /**
         * A consumer would get no records although they exist. It might ask again at once, or conclude that there are none. Followers
         * do neither, and their next fetch keeps them in sync.
         */
        DISK
    }

    private final FetchParams params;
    private final FetchSubscription subscription;
    private final FetchAccess permissions;
    private final Executor loop;
    private List<FetchPartition> wanted = List.of();
    /** One bit for each {@link Wait}. */
    private int pastWaits;

    private volatile @Nullable DelayedFetch waiting;

    /**
     * @param permissions equal to those of the session's last request only if {@link #readable} decides in the same way
     * @param loop the event loop of the connection that asked
     */
    protected FetchOperation(
            FetchParams params, FetchSubscription subscription, FetchAccess permissions, Executor loop) {
        this.params = params;
        this.subscription = subscription;
        this.permissions = permissions;
        this.loop = loop;
    }

    public final FetchParams params() {
        return params;
    }

    /** The partitions in the order of the reads given to {@link #onComplete}. */
    public final List<FetchPartition> wanted() {
        return wanted;
    }

    /** Selects the partitions that the fetcher may read, in reading order. Called before each read. */
    protected abstract List<FetchPartition> readable(List<FetchPartition> active);

    /** Sends the response, with one read per partition. */
    protected abstract void onComplete(PartitionRead[] reads);

    /** Whether the fetcher has disconnected. */
    protected abstract boolean isAbandoned();

    /**
     * Reads, and then responds or waits. ReplicaManager calls it on the event loop.
     *
     * @param nowMs the time on the clock of the partitions
     * @param beforeRead runs when {@link #wanted} is known
     */
    public final void begin(
            ReplicaReader reader,
            AwaitedFollowers awaitedFollowers,
            RequestTimer timer,
            WaitCounter counter,
            long nowMs,
            Runnable beforeRead) {
        subscription.begin(this, params, permissions, nowMs);
        try {
            select();
            beforeRead.run();
            PartitionRead[] reads = read(reader);
            respondOrWait(reader, reads, counter, awaitedFollowers, timer);
        } catch (RuntimeException | Error e) {
            abort();
            throw e;
        }
    }

    private void respondOrWait(
            ReplicaReader reader,
            PartitionRead[] reads,
            WaitCounter counter,
            AwaitedFollowers awaitedFollowers,
            RequestTimer timer) {
        Wait wait = nextWait(reader, reads);
        if (wait == null && LeadershipWait.isNeeded(reads)) {
            new LeadershipWait(loop, counter, timer, reads, () -> respondLater(reader, reads)).await(reader);
        } else if (wait == null) {
            respond(reader, reads);
        } else {
            pastWaits |= 1 << wait.ordinal();
            if (wait == Wait.MIN_BYTES) {
                pastWaits &= ~(1 << Wait.HAND_OVER.ordinal());
            }
            DelayedFetch next = new DelayedFetch(wait, reader, reads, counter, awaitedFollowers, timer);
            waiting = next;
            next.await();
        }
    }

    /** Returns null if the response is due. */
    private @Nullable Wait nextWait(ReplicaReader reader, PartitionRead[] reads) {
        boolean hasPending = false;
        boolean hasNew = false;
        boolean isEmpty = true;
        for (PartitionRead read : reads) {
            FetchDataInfo.Pending pending = read.pending();
            hasPending |= pending != null;
            hasNew |= pending != null && pending.isNew();
            isEmpty &= read.sizeInBytes() == 0 && !read.isUrgent();
        }
        if (hasNew && !hasHad(Wait.HAND_OVER)) {
            return Wait.HAND_OVER;
        }
        if (!hasHad(Wait.MIN_BYTES) && !isWorthResponding(reader, reads)) {
            return Wait.MIN_BYTES;
        }
        return hasPending && isEmpty && !params.isFromFollower() && !hasHad(Wait.DISK) && !isAbandoned()
                ? Wait.DISK
                : null;
    }

    private boolean hasHad(Wait wait) {
        return (pastWaits & (1 << wait.ordinal())) != 0;
    }

    /** Whether a partition's records may be one empty batch. Otherwise the fetcher stays before it until a record follows. */
    protected boolean takesOnlyEmptyBatch() {
        return true;
    }

    private PartitionRead[] read(ReplicaReader reader) {
        PartitionRead[] reads = reader.read(params, wanted, subscription);
        if (!takesOnlyEmptyBatch()) {
            Arrays.setAll(reads, i -> reads[i] instanceof Found found ? found.withoutOnlyEmptyBatch() : reads[i]);
        }
        return reads;
    }

    private void select() {
        wanted = readable(subscription.select(this));
    }

    private void respond(ReplicaReader reader, PartitionRead[] reads) {
        reader.handleResponse(params, wanted, reads);
        onComplete(reads);
        // After the response, because a partition becomes idle only if the fetcher has been sent its offsets.
        subscription.end(this, wanted, reads);
    }

    private void respondLater(ReplicaReader reader, PartitionRead[] reads) {
        try {
            respond(reader, reads);
        } catch (RuntimeException | Error e) {
            abort();
            throw e;
        }
    }

    /** Ends a failed fetch in its subscription, which would otherwise stay in the wait lists forever. */
    private void abort() {
        subscription.end(this, List.of(), new PartitionRead[0]);
    }

    /**
     * Whether to respond at once. That is so if the fetcher does not want to wait, has no partition to wait for, gets enough bytes, has a
     * backlog that the response cannot take, or must learn of an error or a diverging log.
     */
    private boolean isWorthResponding(ReplicaReader reader, PartitionRead[] reads) {
        if (params.maxWaitMs() <= 0 || (reads.length == 0 && !subscription.hasIdle())) {
            return true;
        }
        long bytes = 0;
        for (int i = 0; i < reads.length; i++) {
            if (reader.isUrgent(wanted.get(i), reads[i])) {
                return true;
            }
            bytes += reads[i].sizeInBytes();
        }
        return bytes >= params.minBytes();
    }

    /**
     * A fetch that waits for bytes. It remembers the available bytes of each partition, so a change rechecks only that
     * one. The fetch of a follower also ends when another partition needs a fetch from that follower.
     */
    private final class DelayedFetch extends DelayedOperation {
        private final Wait wait;
        private final ReplicaReader reader;
        private final WaitCounter counter;
        private final AwaitedFollowers awaitedFollowers;
        private final RequestTimer timer;

        @GuardedBy("this")
        private final Map<FetchPartition, Integer> bytes = new HashMap<>();
        /** The partitions whose preparations end the wait when all are done. */
        @GuardedBy("this")
        private final Set<FetchPartition> preparing;

        @GuardedBy("this")
        private long total;

        private long diskWaitMs;

        DelayedFetch(
                Wait wait,
                ReplicaReader reader,
                PartitionRead[] reads,
                WaitCounter counter,
                AwaitedFollowers awaitedFollowers,
                RequestTimer timer) {
            super(loop, counter, timer);
            this.wait = wait;
            this.reader = reader;
            this.counter = counter;
            this.awaitedFollowers = awaitedFollowers;
            this.timer = timer;
            this.preparing = wait == Wait.MIN_BYTES ? Set.of() : new HashSet<>();
            for (int i = 0; i < reads.length; i++) {
                FetchDataInfo.Pending pending = reads[i].pending();
                diskWaitMs = Math.max(diskWaitMs, pending == null ? 0 : remainingWaitMs(pending));
                if (reads[i].sizeInBytes() > 0) {
                    count(wanted.get(i), reads[i].sizeInBytes());
                } else if (pending != null
                        && (wait == Wait.DISK ? pending.bytes() > 0 : wait == Wait.HAND_OVER && pending.isNew())) {
                    preparing.add(wanted.get(i));
                }
            }
        }

        /** A fetcher that asks for no wait may take an empty response for a result, so it gets no shorter limit for remote records. */
        private long remainingWaitMs(FetchDataInfo.Pending pending) {
            return params.maxWaitMs() <= 0 || pending.maxWaitMs() == Integer.MAX_VALUE
                    ? DISK_WAIT_MS
                    : (long) pending.maxWaitMs() - params.maxWaitMs();
        }

        void await() {
            long waitMs =
                    switch (wait) {
                        case HAND_OVER -> HAND_OVER_MS;
                        case MIN_BYTES -> params.maxWaitMs();
                        case DISK -> diskWaitMs;
                    };
            WaitList ofFollower = awaitedFollowers.fetchesOf(params.replicaId());
            if (!params.isFromFollower()) {
                await(List.of(), waitMs);
            } else if (ofFollower == null || awaitedFollowers.isAwaited(params.replicaId())) {
                // Without a list, the follower has no partition here yet, so no event would end its wait.
                await(List.of(), Math.min(waitMs, AwaitedFollowers.SHORT_WAIT_MS));
            } else {
                await(List.of(ofFollower), waitMs);
            }
            // If the fetch has begun on another thread than its loop, the next wait may have replaced this one already.
            subscription.await(
                    FetchOperation.this, partition -> requireNonNull(waiting).onPartitionChange(partition));
        }

        /** Ends the wait if the change of a partition has removed its reason. Several partitions may call at once. */
        private void onPartitionChange(FetchPartition partition) {
            if (!hasEnded() && isOver(partition, reader.readableBytes(partition, params))) {
                end();
            }
        }

        private synchronized boolean isOver(FetchPartition changed, int readable) {
            if (readable == ReplicaReader.NOT_READY) {
                return false;
            }
            long all = count(changed, readable);
            if (wait == Wait.MIN_BYTES) {
                return all >= params.minBytes();
            }
            preparing.remove(changed);
            return preparing.isEmpty() || (wait == Wait.DISK && all > 0);
        }

        /** Sets the readable bytes of one partition, and returns those of all. */
        private synchronized long count(FetchPartition partition, int readable) {
            Integer before = readable == 0 ? bytes.remove(partition) : bytes.put(partition, readable);
            total += readable - (before == null ? 0 : before);
            return total;
        }

        @Override
        public void onChange(int index) {
            if (awaitedFollowers.isAwaited(params.replicaId())) {
                end();
            }
        }

        @Override
        protected boolean isAbandoned() {
            return FetchOperation.this.isAbandoned();
        }

        @Override
        protected void onComplete() {
            try {
                select();
                respondOrWait(reader, read(reader), counter, awaitedFollowers, timer);
            } catch (RuntimeException | Error e) {
                abort();
                throw e;
            }
        }
    }
}
