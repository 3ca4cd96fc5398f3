package io.barnabas.server.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * A Fetch request in progress. It reads once. If that is not enough for a response, it waits for its partitions and
 * reads again. It begins and ends on its connection's event loop.
 */
public abstract class FetchOperation {
    private final FetchParams params;
    private final List<FetchPartition> wanted;
    private final Executor loop;

    /**
     * @param wanted the partitions in the order in which they are read
     * @param loop the event loop of the connection that asked
     */
    protected FetchOperation(FetchParams params, List<FetchPartition> wanted, Executor loop) {
        this.params = params;
        this.wanted = wanted;
        this.loop = loop;
        for (int i = 0; i < wanted.size(); i++) {
            wanted.get(i).bind(params);
        }
    }

    public final FetchParams params() {
        return params;
    }

    /** The partitions in the order of the reads given to {@link #onComplete}. */
    public final List<FetchPartition> wanted() {
        return wanted;
    }

    /** Sends the response, with one read per partition. */
    protected abstract void onComplete(PartitionRead[] reads);

    /** Whether the fetcher has disconnected. */
    protected abstract boolean isAbandoned();

    /** Reads, and answers or waits; called by ReplicaManager on the event loop. */
    final void begin(
            ReplicaReader reader,
            PartitionRegistry partitions,
            AwaitedFollowers awaitedFollowers,
            RequestTimer timer,
            WaitCounter counter) {
        PartitionRead[] reads = reader.read(params, wanted);
        if (isWorthAnswering(reads)) {
            reader.onAnswer(params, wanted, reads);
            onComplete(reads);
            return;
        }
        List<WaitList> lists = new ArrayList<>(wanted.size() + 1);
        for (int i = 0; i < wanted.size(); i++) {
            HostedPartition hosted =
                    partitions.get(wanted.get(i).topic(), wanted.get(i).partition());
            lists.add(hosted == null ? null : hosted.fetchWaits(params.isolation()));
        }
        if (params.isFromFollower()) {
            lists.add(awaitedFollowers.fetchesOf(params.replicaId()));
            new DelayedFollowerFetch(reader, reads, counter, awaitedFollowers).await(lists, timer);
        } else {
            new DelayedFetch(reader, reads, counter).await(lists, timer, params.maxWaitMs());
        }
    }

    /**
     * Respond at once if 1) the fetcher does not want to wait, 2) it requests no partition, 3) there are enough bytes,
     * or 4) a partition has an error or a diverging log to report.
     */
    private boolean isWorthAnswering(PartitionRead[] reads) {
        if (params.maxWaitMs() <= 0 || reads.length == 0) {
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

    /** A fetch that waits for bytes. It remembers the available bytes of each partition, so a change rechecks only that one. */
    private class DelayedFetch extends DelayedOperation {
        private final ReplicaReader reader;
        private final int[] bytes;
        private long total;

        DelayedFetch(ReplicaReader reader, PartitionRead[] reads, WaitCounter counter) {
            super(loop, counter);
            this.reader = reader;
            this.bytes = new int[reads.length];
            for (int i = 0; i < reads.length; i++) {
                bytes[i] = reads[i].sizeInBytes();
                total += bytes[i];
            }
        }

        /** Records came, became visible, or the partition's role changed. Several partitions may call at once. */
        @Override
        public void onChange(int index) {
            if (hasEnded()) {
                return;
            }
            int readable = reader.readableBytes(wanted.get(index), params);
            boolean enough;
            synchronized (bytes) {
                total += readable - bytes[index];
                bytes[index] = readable;
                enough = total >= params.minBytes();
            }
            if (enough) {
                end();
            }
        }

        @Override
        boolean isAbandoned() {
            return FetchOperation.this.isAbandoned();
        }

        @Override
        void onComplete() {
            PartitionRead[] reads = reader.read(params, wanted);
            reader.onAnswer(params, wanted, reads);
            FetchOperation.this.onComplete(reads);
        }
    }

    /** The fetch of a follower. It also ends when another partition needs a fetch from that follower. */
    private final class DelayedFollowerFetch extends DelayedFetch {
        private final AwaitedFollowers awaitedFollowers;
        private final boolean isShort;

        DelayedFollowerFetch(
                ReplicaReader reader, PartitionRead[] reads, WaitCounter counter, AwaitedFollowers awaitedFollowers) {
            super(reader, reads, counter);
            this.awaitedFollowers = awaitedFollowers;
            this.isShort = awaitedFollowers.isAwaited(params.replicaId())
                    // The follower has no partition here yet, so no event would end its wait.
                    || awaitedFollowers.fetchesOf(params.replicaId()) == null;
        }

        void await(List<WaitList> lists, RequestTimer timer) {
            int waitMs = isShort ? Math.min(params.maxWaitMs(), AwaitedFollowers.SHORT_WAIT_MS) : params.maxWaitMs();
            await(lists, timer, waitMs);
        }

        @Override
        public void onChange(int index) {
            if (index < wanted.size()) {
                super.onChange(index);
            } else if (!isShort && awaitedFollowers.isAwaited(params.replicaId())) {
                end();
            }
        }
    }
}
