package io.barnabas.connect.elasticsearch;

import io.barnabas.common.concurrent.Backoff;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkTaskContext;

/** Tells Connect when to pass the same records again. The time between two attempts doubles. */
final class Retries {
    private static final long LONGEST_BACKOFF_MS = 60_000;

    private final int maxRetries;
    private final Backoff backoff;
    private final SinkTaskContext context;
    private final LongSupplier nanoTime;
    private int retries;
    private long nextAttemptNanos;
    private UnavailableException cause;

    Retries(ElasticsearchSinkConfig config, SinkTaskContext context, LongSupplier nanoTime) {
        maxRetries = config.getInt(ElasticsearchSinkConfig.MAX_RETRIES);
        long firstBackoffMs = Math.min(LONGEST_BACKOFF_MS, config.getLong(ElasticsearchSinkConfig.RETRY_BACKOFF));
        backoff = new Backoff(firstBackoffMs, LONGEST_BACKOFF_MS);
        this.context = context;
        this.nanoTime = nanoTime;
    }

    /**
     * Refuses an attempt before the backoff has passed. Connect retries early whenever it commits offsets.
     *
     * @throws RetriableException if the next attempt has to wait
     */
    void checkTime() {
        long waitNanos = cause == null ? 0 : nextAttemptNanos - nanoTime.getAsLong();
        if (waitNanos > 0) {
            throw passAgainIn(TimeUnit.NANOSECONDS.toMillis(waitNanos) + 1);
        }
    }

    /** Forgets earlier failures, because the server has stored something. */
    void reset() {
        retries = 0;
        cause = null;
    }

    /**
     * The exception after which Connect passes the records again.
     *
     * @throws ConnectException if there were too many attempts
     */
    RetriableException after(UnavailableException failure) {
        if (retries == maxRetries) {
            throw new ConnectException(
                    failure.getMessage() + ". The task gives up after " + retries + " retries ("
                            + ElasticsearchSinkConfig.MAX_RETRIES + "). Restart it when the server is available.",
                    failure);
        }
        long backoffMs = backoff.afterFailures(++retries);
        nextAttemptNanos = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(backoffMs);
        cause = failure;
        return passAgainIn(backoffMs);
    }

    private RetriableException passAgainIn(long waitMs) {
        context.timeout(waitMs);
        return new RetriableException(cause.getMessage() + ". The next attempt follows in " + waitMs + " ms.", cause);
    }
}
