package io.barnabas.server.config;

import java.util.Set;

/** A part of the broker that follows changed settings while it runs (KIP-226). */
public interface BrokerReconfigurable {
    /**
     * The keys it follows. A change of none of them does not concern it. {@code ssl.key.password} includes {@code
     * listener.name.LISTENER.ssl.key.password}.
     */
    Set<String> reconfigurableConfigs();

    /**
     * Applies the new settings, after at least one of its keys has changed. Calls come one at a time, in the order of the changes, and may
     * take a while.
     */
    void reconfigure(KafkaConfig before, KafkaConfig after);
}
