package io.barnabas.feature;

import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.server.threads.BrokerExecutors;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.log.cleaner.LogRewrites;

/**
 * The parts of the core that exist before the logs load. A {@link Feature} that takes part in the loading is built from them.
 *
 * @param rewrites the logs, and the thread that rewrites their segments
 * @param keys the broker's master keys
 */
public record StorageContext(
        int brokerId,
        ClusterCoordination coordination,
        LogRewrites rewrites,
        Keyring keys,
        BrokerExecutors executors,
        Metrics metrics) {}
