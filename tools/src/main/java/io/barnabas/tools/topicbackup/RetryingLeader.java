package io.barnabas.tools.topicbackup;

import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.clients.partition.LeaderClient;
import io.barnabas.clients.partition.PartitionLeader;
import io.barnabas.clients.partition.PartitionTarget;
import io.barnabas.common.Quantities;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import java.util.OptionalLong;

/** Repeats the requests of each call for up to {@code default.api.timeout.ms}, plus the waits for a quota. */
final class RetryingLeader implements Leader {
    /** The longest time that a fetch waits for records, for example for those in tiered storage. */
    static final int FETCH_WAIT_MS = 5_000;

    /**
     * Apache Kafka never sends a batch that is larger than the quota's whole window, and the waits for a quota have no
     * time limit.
     */
    private static final int MAX_THROTTLED_FETCHES = 100;

    private static final int FETCH_BYTES = 2 << 20;

    private final LeaderClient client;
    private final PartitionTarget target;
    private final int requestTimeoutMs;
    private long deadlineMs;
    private int failures;
    private int throttledFetches;
    private String lastFailure;

    /**
     * Whether the last append had no clear result. Its time limit then also covers the calls that find out, and its
     * repetition.
     */
    private boolean isAppending;

    private interface Request<T> {
        T sendTo(PartitionLeader leader) throws InterruptedException;
    }

    /** It refuses to talk to another topic with the same name. */
    RetryingLeader(LeaderClient client, TopicPartition partition, Uuid topicId) {
        this(client, PartitionTarget.committed(partition, topicId));
    }

    RetryingLeader(LeaderClient client, PartitionTarget target) {
        this.client = client;
        this.target = target;
        this.requestTimeoutMs = client.settings().requestTimeoutMs();
    }

    @Override
    public PartitionData fetch(long offset, int lastEpoch, boolean isProbe) throws InterruptedException {
        isAppending = false;
        begin();
        int maxWaitMs = isProbe ? 0 : Math.min(FETCH_WAIT_MS, requestTimeoutMs / 2);
        return repeat(
                leader -> leader.fetch(offset, lastEpoch, isProbe ? 1 : FETCH_BYTES, maxWaitMs, requestTimeoutMs));
    }

    @Override
    public long startOffset() throws InterruptedException {
        begin();
        return repeat(leader -> leader.offset(OffsetSpec.EARLIEST, requestTimeoutMs));
    }

    @Override
    public long lastStableOffset() throws InterruptedException {
        begin();
        return repeat(leader -> leader.offset(OffsetSpec.LATEST, requestTimeoutMs));
    }

    @Override
    public long settledEnd() throws InterruptedException {
        begin();
        while (true) {
            long committed = repeat(leader -> leader.offset(OffsetSpec.LATEST, requestTimeoutMs));
            long end = repeat(leader -> leader.logEndOffset(requestTimeoutMs));
            if (end == committed) {
                return end;
            }
            backOff("its last records are not committed");
        }
    }

    @Override
    public OptionalLong append(MemoryRecords batch) throws InterruptedException {
        begin();
        // The broker must give up first. A request that this client abandons could still be appended later.
        Long offset = attempt(leader -> leader.append(batch, requestTimeoutMs / 2, requestTimeoutMs));
        isAppending = offset == null;
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    private void begin() {
        if (!isAppending) {
            deadlineMs = client.nowMs() + client.apiTimeoutMs();
            failures = 0;
            throttledFetches = 0;
            lastFailure = "its leader cannot be reached";
        }
    }

    private <T> T repeat(Request<T> request) throws InterruptedException {
        T result = null;
        while (result == null) {
            result = attempt(request);
        }
        return result;
    }

    /** Returns null, after a pause, for an error that a retry may cure. */
    private <T> T attempt(Request<T> request) throws InterruptedException {
        PartitionLeader leader = awaitLeader();
        T result = null;
        try {
            result = request.sendTo(leader);
        } catch (ApiException e) {
            if (!e.error().retriable()) {
                throw e.error().exception(target.partition() + ": " + e.getMessage());
            } else if (e.error() != Errors.THROTTLING_QUOTA_EXCEEDED) {
                backOff(e.getMessage());
            } else if (++throttledFetches == MAX_THROTTLED_FETCHES) {
                throw e.error()
                        .exception("The quota consumer_byte_rate lets no records of " + target.partition()
                                + " through. Raise it.");
            }
        }
        // A request that is sent before the quota allows it could time out, and be appended afterwards.
        deadlineMs += leader.throttleMs();
        client.pause(leader.throttleMs());
        return result;
    }

    private PartitionLeader awaitLeader() throws InterruptedException {
        try {
            return client.awaitLeader(target, deadlineMs);
        } catch (TimeoutException e) {
            Errors error = client.topicError(target.partition().topic());
            throw Errors.REQUEST_TIMED_OUT.exception(
                    "Gave up on " + target.partition() + " after " + Quantities.duration(client.apiTimeoutMs()) + ": "
                            + (error == Errors.NONE ? lastFailure : error.message()));
        }
    }

    private void backOff(String reason) throws InterruptedException {
        lastFailure = reason;
        client.pause(client.settings().retryBackoff().afterFailures(++failures));
    }
}
