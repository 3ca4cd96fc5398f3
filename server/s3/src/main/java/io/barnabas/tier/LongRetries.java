package io.barnabas.tier;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.retries.api.BackoffStrategy;

/** Makes the SDK retry each request for about five minutes, for a command that would otherwise have to start again. */
final class LongRetries implements BackoffStrategy, ExecutionInterceptor {
    static final int MAX_ATTEMPTS = 45;

    /** With this first pause, all pauses add up to five minutes. */
    static final Duration FIRST_PAUSE = Duration.ofMillis(200);

    /** Ends the attempts at a store that stalls, because each of those takes much longer than its pause. */
    private static final Duration CALL_LIMIT = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(LongRetries.class);
    private static final int LONGEST_PAUSE_FACTOR = 50;
    private static final int REPORTED_ATTEMPT = 8;

    private final String location;
    private final Duration firstPause;
    private final BackoffStrategy growing;
    private volatile boolean hasResponded;

    LongRetries(String location, Duration firstPause) {
        this.location = location;
        this.firstPause = firstPause;
        this.growing =
                BackoffStrategy.exponentialDelayHalfJitter(firstPause, firstPause.multipliedBy(LONGEST_PAUSE_FACTOR));
    }

    void configure(ClientOverrideConfiguration.Builder client) {
        client.addExecutionInterceptor(this)
                .apiCallTimeout(CALL_LIMIT)
                .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                        .maxAttempts(MAX_ATTEMPTS)
                        .backoffStrategy(this)
                        .throttlingBackoffStrategy(this)
                        // It would end all retries when a few requests have used up their shared budget.
                        .circuitBreakerEnabled(false)
                        .build());
    }

    @Override
    public void afterTransmission(Context.AfterTransmission context, ExecutionAttributes attributes) {
        hasResponded = true;
    }

    @Override
    public Duration computeDelay(int attempt) {
        if (!hasResponded) {
            // The address is probably wrong, and the operator should learn that within seconds.
            return attempt == 1 ? Duration.ZERO : firstPause;
        }
        if (attempt == REPORTED_ATTEMPT) {
            LOG.warn("A request to {} keeps failing. Retrying it for five to ten minutes", location);
        }
        return growing.computeDelay(attempt);
    }
}
