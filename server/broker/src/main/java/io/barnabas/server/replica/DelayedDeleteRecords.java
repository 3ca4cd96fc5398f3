package io.barnabas.server.replica;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.waiting.DelayedOperation;
import io.barnabas.server.replica.waiting.RequestTimer;
import io.barnabas.server.replica.waiting.WaitCounter;
import java.util.List;
import java.util.concurrent.Executor;

/** A deletion of records that waits until all live replicas have raised their log start offset (KIP-107). */
final class DelayedDeleteRecords extends DelayedOperation {
    private final HostedPartition hosted;
    private final long offset;
    private final ReplicaManager.DeleteRecordsCallback done;

    /** @param offset the log start offset that all replicas must reach */
    DelayedDeleteRecords(
            HostedPartition hosted,
            long offset,
            Executor loop,
            WaitCounter counter,
            RequestTimer timer,
            ReplicaManager.DeleteRecordsCallback done) {
        super(loop, counter, timer);
        this.hosted = hosted;
        this.offset = offset;
        this.done = done;
    }

    /** Starts the wait. Call it on the event loop. */
    void begin(long timeoutMs) {
        await(List.of(hosted.deleteWaits()), timeoutMs);
    }

    @Override
    public void onChange(int index) {
        try {
            if (hosted.partition().lowWatermark() >= offset) {
                end();
            }
        } catch (ApiException e) {
            end();
        }
    }

    @Override
    protected boolean isAbandoned() {
        return false;
    }

    @Override
    protected void onComplete() {
        try {
            long lowWatermark = hosted.partition().lowWatermark();
            if (lowWatermark >= offset) {
                done.onDeleted(lowWatermark, Errors.NONE);
            } else {
                done.onDeleted(-1, Errors.REQUEST_TIMED_OUT);
            }
        } catch (ApiException e) {
            done.onDeleted(-1, e.error());
        }
    }
}
