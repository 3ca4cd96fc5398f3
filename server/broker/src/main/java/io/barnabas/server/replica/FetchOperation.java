package io.barnabas.server.replica;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * A Fetch request in progress. It reads the active partitions of its subscription once. If that is not enough for a
 * response, it waits for changes and reads again. It begins and ends on its connection's event loop.
 */
public abstract class FetchOperation {
    private final FetchParams params;
    private final FetchSubscription subscription;
    private final FetchAccess permissions;
    private final Executor loop;
    private List<FetchPartition> wanted = List.of();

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
     * @param nowMs on the clock of the partitions
     * @param beforeRead runs when {@link #wanted} is known
     */
    final void begin(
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
            if (isWorthResponding(reads)) {
                respond(reader, reads);
            } else {
                new DelayedFetch(reader, reads, counter, awaitedFollowers).await(timer);
            }
        } catch (RuntimeException | Error e) {
            abort();
            throw e;
        }
    }

    /** Whether a partition's records may be one empty batch. Otherwise the fetcher stays before it until a record follows. */
    protected boolean takesOnlyEmptyBatch() {
        return true;
    }

    private PartitionRead[] read(ReplicaReader reader) {
        PartitionRead[] reads = reader.read(params, wanted, subscription);
        if (!takesOnlyEmptyBatch()) {
            Arrays.setAll(reads, i -> reads[i].withoutOnlyEmptyBatch());
        }
        return reads;
    }

    private void select() {
        wanted = readable(subscription.select(this));
    }

    private void respond(ReplicaReader reader, PartitionRead[] reads) {
        reader.handleResponse(params, wanted, reads);
        onComplete(reads);
        subscription.end(this, wanted, reads);
    }

    /** Ends a failed fetch in its subscription, which would otherwise stay in the wait lists forever. */
    private void abort() {
        subscription.end(this, List.of(), new PartitionRead[0]);
    }

    /**
     * Whether to respond at once. That is so if the fetcher does not want to wait, has no partition to wait for, gets enough bytes, or must
     * learn of an error or a diverging log.
     */
    private boolean isWorthResponding(PartitionRead[] reads) {
        if (params.maxWaitMs() <= 0 || (reads.length == 0 && !subscription.hasIdle())) {
            return true;
        }
        long bytes = 0;
        for (PartitionRead read : reads) {
            if (read.isUrgent()) {
                return true;
            }
            bytes += read.sizeInBytes();
        }
        return bytes >= params.minBytes();
    }

    /**
     * A fetch that waits for bytes. It remembers the available bytes of each partition, so a change rechecks only that
     * one. The fetch of a follower also ends when another partition needs a fetch from that follower.
     */
    private final class DelayedFetch extends DelayedOperation {
        private final ReplicaReader reader;
        private final AwaitedFollowers awaitedFollowers;
        private final Map<FetchPartition, Integer> bytes = new HashMap<>();
        private long total;

        DelayedFetch(
                ReplicaReader reader, PartitionRead[] reads, WaitCounter counter, AwaitedFollowers awaitedFollowers) {
            super(loop, counter);
            this.reader = reader;
            this.awaitedFollowers = awaitedFollowers;
            for (int i = 0; i < reads.length; i++) {
                if (reads[i].sizeInBytes() > 0) {
                    count(wanted.get(i), reads[i].sizeInBytes());
                }
            }
        }

        void await(RequestTimer timer) {
            WaitList ofFollower = awaitedFollowers.fetchesOf(params.replicaId());
            if (!params.isFromFollower()) {
                await(List.of(), timer, params.maxWaitMs());
            } else if (ofFollower == null || awaitedFollowers.isAwaited(params.replicaId())) {
                // Without a list, the follower has no partition here yet, so no event would end its wait.
                await(List.of(), timer, Math.min(params.maxWaitMs(), AwaitedFollowers.SHORT_WAIT_MS));
            } else {
                await(List.of(ofFollower), timer, params.maxWaitMs());
            }
            subscription.await(FetchOperation.this, this::onPartitionChange);
        }

        /** Ends the wait if the change of a partition has made enough bytes readable. Several partitions may call at once. */
        private void onPartitionChange(FetchPartition partition) {
            if (!hasEnded() && count(partition, reader.readableBytes(partition, params)) >= params.minBytes()) {
                end();
            }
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
        boolean isAbandoned() {
            return FetchOperation.this.isAbandoned();
        }

        @Override
        void onComplete() {
            try {
                select();
                respond(reader, read(reader));
            } catch (RuntimeException | Error e) {
                abort();
                throw e;
            }
        }
    }
}
