package io.barnabas.feature;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.coordinator.runtime.ShardThreads;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.BrokerLinks;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.problems.UnreachablePeers;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.threads.BrokerExecutors;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * The parts of the core from which a {@link Feature} is built.
 *
 * @param currentConfig the configuration in force, which changes while the broker runs
 * @param endPoints the address of another broker by its id; null if the broker is not known to be alive
 * @param uuids fresh random ids
 */
public record FeatureContext(
        int brokerId,
        Supplier<KafkaConfig> currentConfig,
        MetadataCache metadataCache,
        ReplicaManager replicaManager,
        ClusterCoordination coordination,
        BrokerLinks links,
        IntFunction<EndPoint> endPoints,
        BrokerExecutors executors,
        Time time,
        Supplier<Uuid> uuids,
        Metrics metrics) {
    public KafkaConfig config() {
        return currentConfig.get();
    }

    /** Creates a client for requests to other brokers. The caller closes it. */
    public BrokerClient brokerClient(String clientId) {
        return new BrokerClient(links, endPoints, clientId, BrokerClient.DEFAULT_TIMEOUT_MS);
    }

    /** The brokers to which this one cannot connect. */
    public List<LinkFailure> brokenLinks() {
        return UnreachablePeers.merge(
                links.failures(),
                coordination.silentLinks(),
                metadataCache.image().brokers().keySet());
    }

    /** The threads of a coordinator that loads its partitions on {@code loader}. */
    public ShardThreads shardThreads(ScheduledExecutorService loader) {
        return new ShardThreads(time, executors.coordinatorTimers(), loader);
    }
}
