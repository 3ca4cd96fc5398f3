package io.barnabas.feature.tier.reads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.logging.LogLimit;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.feature.tier.store.TierMetrics;
import io.barnabas.storage.tier.RemoteSegment;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the store calls of readers, reports their failures, and remembers which segments have failed. Thread-safe. */
final class StoreReads {
    /** The time for which readers get a failure without a new attempt. */
    static final long FAILURE_LIFETIME_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(StoreReads.class);
    private static final int MAX_FAILED_SEGMENTS = 1024;

    /** The time for which the status shows a failure after its reader has given up. */
    private static final long REPORT_LIFETIME_MS = 600_000;

    private record Failure(long number, TopicPartition partition, String message, long atMs) {}

    private final StoreCalls calls;
    private final Time time;
    private final TierMetrics metrics;
    private final LogLimit warnings;

    /** The last failure of each segment that has not been downloaded since, oldest first. */
    @GuardedBy("this")
    private final Map<Uuid, Failure> failed = new LinkedHashMap<>();

    @GuardedBy("this")
    private long failures;

    StoreReads(StoreCalls calls, TierMetrics metrics, Time time) {
        this.calls = calls;
        this.time = time;
        this.metrics = metrics;
        this.warnings = new LogLimit(time);
    }

    /** Queues a call that reads a part of a segment. The future fails with UNKNOWN_SERVER_ERROR, after which consumers retry. */
    <T> CompletableFuture<T> submit(RemoteSegment segment, long bytes, StoreCalls.Call<T> call) {
        return calls.submit(StoreCalls.Kind.READ, bytes, call).exceptionally(thrown -> {
            throw onFailure(segment, Futures.cause(thrown));
        });
    }

    /** Reports that a segment could not be read, and returns the error for its readers. */
    ApiException onFailure(RemoteSegment segment, Throwable cause) {
        String message = ("Could not read " + segment + ": " + cause).replaceFirst("\\.$", "");
        synchronized (this) {
            failed.remove(segment.id());
            failed.put(segment.id(), new Failure(++failures, segment.partition(), message, time.milliseconds()));
            if (failed.size() > MAX_FAILED_SEGMENTS) {
                failed.remove(failed.keySet().iterator().next());
            }
        }
        return onFailure(segment.partition().topic(), message);
    }

    /** Reports a failed read of a topic, and returns the error for its readers. */
    ApiException onFailure(String topic, String message) {
        metrics.onFetchError(topic);
        String end = warnings.admit();
        if (end != null) {
            LOG.warn("{}. Its readers will retry{}", message, end);
        }
        return new ApiException(Errors.UNKNOWN_SERVER_ERROR, message);
    }

    void onDownloaded(RemoteSegment segment, int bytes) {
        metrics.onFetch(segment.partition().topic(), bytes);
        synchronized (this) {
            failed.remove(segment.id());
        }
    }

    /** Returns the newest recent failure of each partition, as a sentence. Consumers show none: they only wait. */
    synchronized Map<TopicPartition, String> problems() {
        Map<TopicPartition, String> problems = new HashMap<>();
        for (Failure failure : failed.values()) {
            if (time.milliseconds() - failure.atMs() < REPORT_LIFETIME_MS) {
                problems.put(failure.partition(), failure.message() + ".");
            }
        }
        return problems;
    }

    /** Returns a number that is higher the later the segment has failed, and 0 if it has not. */
    synchronized long lastFailure(RemoteSegment segment) {
        Failure last = failed.get(segment.id());
        return last == null ? 0 : last.number();
    }
}
