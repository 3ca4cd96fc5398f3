package io.barnabas.simulation.broker;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.tier.TieredTopic;
import io.barnabas.storage.encryption.MasterKey;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.tier.RemoteStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * The places where a test can break a rule on purpose, to see that an invariant notices. The defaults break nothing.
 */
public interface Hooks {
    /** Breaks nothing. */
    Hooks NONE = new Hooks() {};

    /** Settings of all brokers, in addition to the simulation's own. */
    default Map<String, String> settings() {
        return Map.of();
    }

    /** Wraps a log of a broker. */
    default PartitionLog log(int brokerId, WatchedLog log) {
        return log;
    }

    /** A broker is about to load the logs of a directory. */
    default void beforeRecovery(Path logDirectory) throws IOException {}

    /** The cleaner is about to look at a log of a compacted topic. */
    default void beforeCleaning(WatchedLog log) {}

    /** The cleaner has compacted a log, which is checked next. */
    default void afterCleaning(WatchedLog log) {}

    /** Wraps a broker's master key. */
    default MasterKey masterKey(MasterKey key) {
        return key;
    }

    /** Wraps the remote store for one call. */
    default RemoteStore remoteStore(RemoteStore store) {
        return store;
    }

    /** Returns the retention that the brokers get for a tiered topic. The rules keep the original. */
    default TieredTopic tieredTopic(TieredTopic topic) {
        return topic;
    }

    /** Wraps a broker's access to ZooKeeper. */
    default MetadataStore store(int brokerId, MetadataStore store) {
        return store;
    }

    /** False if the store is misread on purpose, to test a rule that is broken later than that of the standbys. */
    default boolean checksStandbys() {
        return true;
    }

    /** The requests of transaction version 1 that are repeated within their epoch. That version has no defense against a copy on a new connection. */
    default Set<ApiKeys> exposedRequests() {
        return Set.of();
    }

    /** Wraps the link from one broker to another. */
    default BrokerLink link(int brokerId, int to, BrokerLink link) {
        return link;
    }

    /** Wraps the request handlers of a broker. */
    default RequestHandlers handlers(int brokerId, RequestHandlers handlers) {
        return handlers;
    }
}
