package io.barnabas.tools.doctor;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.TierRegistry;
import io.barnabas.coordination.zookeeper.ClusterSnapshot;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.feature.tier.store.StoreClaim;
import io.barnabas.server.BrokerStore;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.RemoteStore;
import io.barnabas.storage.tier.StoreProbe;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Opens the remote store as a broker does, checks that it is the cluster's, and tests it. This runs the operator's plugin. */
record StoreCheck(KafkaConfig config, int brokerId, ClusterSnapshot cluster) {
    void run(List<Finding> findings) throws IOException {
        Metrics metrics = new Metrics();
        try (PluginHost host = new PluginHost(brokerId, cluster.clusterId(), config, metrics, Time.SYSTEM)) {
            BrokerStore.openUnchecked(host, metrics, Time.SYSTEM)
                    .submit(StoreCalls.Kind.COPY, 0, this::test)
                    .join()
                    .ifPresent(findings::add);
        } catch (CompletionException e) {
            findings.add(
                    Finding.fail(
                            "The test of the remote store failed: "
                                    + e.getCause().getMessage(),
                            "Check the store's address and the network. A slow store needs a longer barnabas.plugin.timeout.ms."));
        }
    }

    private Optional<Finding> test(RemoteStore store) {
        StoreClaim.TieredTopic tiered = () -> TierRegistry.tieredTopic(cluster.configs());
        try {
            if (store instanceof BuiltInStore builtIn) {
                StoreClaim.choose(builtIn, config.builtInStore().orElseThrow(), cluster.tierStore(), tiered);
                // Before its first use it has no marker, and takes no segment.
                builtIn.probe();
                return Optional.empty();
            }
            StoreClaim.throwIfInUse(cluster.tierStore(), tiered);
            return StoreProbe.run(store, Uuid.randomUuid(), brokerId, Time.SYSTEM.milliseconds())
                    .map(problem -> Finding.fail(problem.cause(), problem.cure()));
        } catch (IOException | ConfigException e) {
            return Optional.of(Finding.fail(e.getMessage()));
        }
    }
}
