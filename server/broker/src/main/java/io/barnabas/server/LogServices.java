package io.barnabas.server;

import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.ErasureStore;
import io.barnabas.feature.encryption.Encryption;
import io.barnabas.feature.erasure.Erasures;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.log.cleaner.LogRewrites;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Encryption and erasure. They exist before the {@link Broker}, because a log needs both while it is loaded. Order of use: {@link #of},
 * {@link Erasures#load} and {@link Encryption#load}, the loading of the logs, {@link Encryption#start}.
 */
public record LogServices(LogRewrites rewrites, Encryption encryption, Erasures erasures) {
    /** @param scheduler for light work that does not block */
    public static LogServices of(
            int brokerId,
            LogRewrites rewrites,
            Keyring keys,
            ErasureStore store,
            ScheduledExecutorService scheduler,
            Metrics metrics) {
        return new LogServices(
                rewrites,
                new Encryption(keys, rewrites, metrics),
                new Erasures(brokerId, store, rewrites, scheduler, metrics));
    }
}
