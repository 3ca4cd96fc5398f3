package io.barnabas.console.metrics;

import io.barnabas.console.groups.GroupLag;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The response to a scrape. It reads what is in memory, and never blocks. The first one completes when the groups have been read. */
public final class MetricsPage {
    private final BrokerView broker;
    private final GroupLag groups;

    public MetricsPage(BrokerView broker, GroupLag groups) {
        this.broker = broker;
        this.groups = groups;
    }

    /** @param allPartitions whether to show the series of all partitions, however many there are */
    public CompletableFuture<Response> response(boolean allPartitions) {
        MetadataImage metadata = broker.broker().metadataCache().image();
        List<MetricFamily<?>> families = new ArrayList<>(RegistryFamilies.of(broker.metrics(), allPartitions));
        families.addAll(
                PartitionFamilies.of(broker.broker().replicaManager()::forEachPartition, metadata, allPartitions));
        families.addAll(BrokerFamilies.ofCluster(metadata, broker.brokerId()));
        families.addAll(BrokerFamilies.ofDisks(broker.logDirs()));
        families.addAll(BrokerFamilies.ofCertificates(broker.certificates().get()));
        families.addAll(ProcessFamilies.all());
        return groups.latest().thenApply(latest -> {
            families.addAll(GroupFamilies.of(latest));
            return new Response(200, MetricsText.CONTENT_TYPE, Map.of(), new MetricsText(families));
        });
    }
}
