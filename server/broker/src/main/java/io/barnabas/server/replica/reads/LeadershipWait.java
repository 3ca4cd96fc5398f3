package io.barnabas.server.replica.reads;

import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.reads.PartitionRead.Failed;
import io.barnabas.server.replica.reads.PartitionRead.PastEnd;
import io.barnabas.server.replica.waiting.DelayedOperation;
import io.barnabas.server.replica.waiting.RequestTimer;
import io.barnabas.server.replica.waiting.WaitCounter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/**
 * Holds the response to a fetch while the store confirms that this broker still leads the partitions whose reads are {@link PastEnd}. Those
 * that it confirms get OFFSET_OUT_OF_RANGE. Each fetch asks anew, because its consumer may have got its offset after an earlier confirmation.
 */
final class LeadershipWait extends DelayedOperation {
    /** A wait without a confirmation lasts this long even if the store has answered, because consumers fetch again at once. */
    private static final long MAX_WAIT_MS = 1_000;

    private final PartitionRead[] reads;
    private final Runnable respond;
    /** Indexes of {@link #reads}, added on the store's thread. */
    private final Set<Integer> confirmed = ConcurrentHashMap.newKeySet();

    /** @param reads changed in place before {@code respond} runs on the loop */
    LeadershipWait(Executor loop, WaitCounter counter, RequestTimer timer, PartitionRead[] reads, Runnable respond) {
        super(loop, counter, timer);
        this.reads = reads;
        this.respond = respond;
    }

    static boolean isNeeded(PartitionRead[] reads) {
        for (PartitionRead read : reads) {
            if (read instanceof PastEnd) {
                return true;
            }
        }
        return false;
    }

    void await(ReplicaReader reader) {
        int[] asked = IntStream.range(0, reads.length)
                .filter(i -> reads[i] instanceof PastEnd)
                .toArray();
        await(List.of(), MAX_WAIT_MS);
        for (int index : asked) {
            reader.stillLeads((PastEnd) reads[index]).thenAccept(leads -> {
                if (leads && confirmed.add(index) && confirmed.size() == asked.length) {
                    end();
                }
            });
        }
    }

    @Override
    public void onChange(int index) {
        // It is in no wait list.
    }

    @Override
    protected boolean isAbandoned() {
        return false;
    }

    @Override
    protected void onComplete() {
        confirmed.forEach(index -> reads[index] = new Failed(Errors.OFFSET_OUT_OF_RANGE));
        respond.run();
    }
}
