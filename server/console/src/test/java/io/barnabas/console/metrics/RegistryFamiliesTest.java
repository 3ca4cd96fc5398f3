package io.barnabas.console.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.NamedGauge;
import io.barnabas.common.metrics.Readings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RegistryFamiliesTest {
    private final Metrics metrics = new Metrics();

    @Test
    void shouldShowRatesAsTotals() throws IOException {
        MetricName messages = MetricName.of("kafka.server", "BrokerTopicMetrics", "MessagesInPerSec");
        metrics.meter(messages, "messages").mark(5);
        metrics.meter(messages.with("topic", "orders"), "messages").mark(3);
        assertSamples(
                "kafka_server_brokertopicmetrics_messagesin_total 5",
                "kafka_server_brokertopicmetrics_messagesin_total{topic=\"orders\"} 3");
    }

    @Test
    void shouldShowOnlyWaitingDeadLettersOfManyShareGroups() throws IOException {
        MetricName waiting = MetricName.of("kafka.server", "SharePartitionMetrics", "ArchivingMessageCount");
        metrics.gauge(waiting.with("group", "a\"}\n"), () -> 2L);
        for (int i = 0; i < PartitionFamilies.MAX_PARTITIONS; i++) {
            metrics.gauge(waiting.with("group", "g" + i), () -> 0L);
        }
        assertSamples("kafka_server_sharepartitionmetrics_archivingmessagecount{group=\"a\\\"}\\n\"} 2");
    }

    @Test
    void shouldShowGauges() throws IOException {
        metrics.gauge(MetricName.of("kafka.server", "ReplicaManager", "UnderReplicatedPartitions"), () -> 2);
        metrics.gauge(MetricName.of("kafka.coordinator.group", "GroupMetadataManager", "NumGroupsStable"), () -> 4L);
        metrics.gauge(MetricName.of("kafka.log", "LogCleanerManager", "max-dirty-percent"), () -> 0.5);
        metrics.gauge(MetricName.of("kafka.log", "LogManager", "LogDirectoryOffline"), () -> true);
        assertSamples(
                "kafka_coordinator_group_groupmetadatamanager_numgroupsstable 4",
                "kafka_log_logcleanermanager_max_dirty_percent 0.5",
                "kafka_log_logmanager_logdirectoryoffline 1",
                "kafka_server_replicamanager_underreplicatedpartitions 2");
    }

    @Test
    void shouldShowPercentagesAsStrimziDoes() throws IOException {
        metrics.gauge(MetricName.of("kafka.network", "SocketServer", "NetworkProcessorAvgIdlePercent"), () -> 0.75);
        metrics.meter(MetricName.of("kafka.server", "KafkaRequestHandlerPool", "RequestHandlerAvgIdlePercent"), "ns");
        assertSamples(
                "kafka_network_socketserver_networkprocessoravgidle_percent 0.75",
                "kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent 0");
    }

    @Test
    void shouldShowQuantilesAndNumberOfValues() throws IOException {
        MetricName time = MetricName.of("kafka.network", "RequestMetrics", "TotalTimeMs");
        metrics.histogram(time.with("request", "Produce"), 1).update(3);
        metrics.histogram(time.with("request", "NeverUsed"), 1);
        String name = "kafka_network_requestmetrics_totaltimems";
        assertSamples(
                name + "_count{request=\"Produce\"} 1",
                name + "{request=\"Produce\",quantile=\"0.50\"} 3",
                name + "{request=\"Produce\",quantile=\"0.75\"} 3",
                name + "{request=\"Produce\",quantile=\"0.95\"} 3",
                name + "{request=\"Produce\",quantile=\"0.98\"} 3",
                name + "{request=\"Produce\",quantile=\"0.99\"} 3",
                name + "{request=\"Produce\",quantile=\"0.999\"} 3");
    }

    @Test
    void shouldCountCallsOfTimersFromTheStart() throws IOException {
        metrics.timer(MetricName.of("kafka.controller", "ControllerStats", "LeaderElectionRateAndTimeMs"));
        assertEquals(
                "kafka_controller_controllerstats_leaderelectionrateandtimems_count 0",
                Samples.of(RegistryFamilies.of(metrics, false)).get(0));
    }

    @Test
    void shouldShowEachAttributeOfSharedBeans() throws IOException {
        MetricName sockets = MetricName.of("kafka.server", "socket-server-metrics", "")
                .with("listener", "PLAINTEXT")
                .with("networkProcessor", "0");
        metrics.readings(sockets, new Readings(Map.of("connection-count", () -> 7.0)));
        MetricName quota =
                MetricName.of("kafka.server", "Produce", "").with("user", "u").with("client-id", "c");
        metrics.readings(quota, new Readings(Map.of("throttle-time", () -> 1.5)));
        assertSamples(
                "kafka_server_produce_throttle_time{user=\"u\",client_id=\"c\"} 1.5",
                "kafka_server_socket_server_metrics_connection_count{listener=\"PLAINTEXT\",networkProcessor=\"0\"} 7");
    }

    @Test
    void shouldLeaveOutTextsAndValuesThatCannotBeRead() throws IOException {
        metrics.gauge(MetricName.of("kafka.server", "KafkaServer", "ClusterId"), () -> "abc");
        metrics.gauge(MetricName.of("kafka.server", "KafkaServer", "Broken"), (Gauge) () -> {
            throw new IllegalStateException("broken");
        });
        metrics.gauge(MetricName.of("kafka.server", "KafkaServer", "BrokerState"), () -> 3);
        assertSamples("kafka_server_kafkaserver_brokerstate 3");
        assertFalse(
                Samples.text(RegistryFamilies.of(metrics, false)).contains("clusterid"), "a header without samples");
    }

    @Test
    void shouldShowGaugesOfManyPartitionsOnRequestOnly() throws IOException {
        // Given
        int[] partitions = {PartitionFamilies.MAX_PARTITIONS};
        metrics.source(
                action -> IntStream.range(0, partitions[0]).mapToObj(Lag::new).forEach(action));
        assertEquals(
                partitions[0], Samples.of(RegistryFamilies.of(metrics, false)).size());

        // When
        partitions[0]++;

        // Then
        assertSamples();
        List<String> all = Samples.of(RegistryFamilies.of(metrics, true));
        assertEquals(partitions[0], all.size());
        assertEquals("kafka_server_fetcherlagmetrics_consumerlag{partition=\"0\"} 7", all.get(0));
    }

    private record Lag(int partition) implements NamedGauge {
        @Override
        public MetricName name() {
            return MetricName.of("kafka.server", "FetcherLagMetrics", "ConsumerLag")
                    .with("partition", Integer.toString(partition));
        }

        @Override
        public Object value() {
            return 7;
        }
    }

    private void assertSamples(String... expected) throws IOException {
        assertEquals(List.of(expected), Samples.of(RegistryFamilies.of(metrics, false)));
    }
}
