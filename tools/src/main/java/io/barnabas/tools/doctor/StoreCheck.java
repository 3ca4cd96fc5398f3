package io.barnabas.tools.doctor;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.feature.tier.StoreCalls;
import io.barnabas.server.BrokerStore;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.storage.tier.StoreProbe;
import java.util.List;
import java.util.concurrent.CompletionException;

/** Opens the remote store as a broker does, and tests it with a {@link StoreProbe}. This runs the operator's plugin. */
record StoreCheck(KafkaConfig config, int brokerId, String clusterId) {
    void run(List<Finding> findings) {
        Metrics metrics = new Metrics();
        try (PluginHost host = new PluginHost(brokerId, clusterId, config, metrics, Time.SYSTEM)) {
            BrokerStore.open(host, metrics, Time.SYSTEM)
                    .submit(
                            StoreCalls.Kind.COPY,
                            0,
                            store -> StoreProbe.run(store, Uuid.randomUuid(), brokerId, Time.SYSTEM.milliseconds()))
                    .join()
                    .ifPresent(problem -> findings.add(Finding.fail(problem.cause(), problem.cure())));
        } catch (CompletionException e) {
            findings.add(
                    Finding.fail(
                            "The test of the remote store failed: "
                                    + e.getCause().getMessage(),
                            "Check the store's address and the network. A slow store needs a longer barnabas.plugin.timeout.ms."));
        }
    }
}
