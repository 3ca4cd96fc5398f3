package io.barnabas.server.fetcher;

import static io.barnabas.server.fetcher.FetcherFixture.data;
import static io.barnabas.server.fetcher.FetcherFixture.error;
import static io.barnabas.server.fetcher.FetcherFixture.orders;
import static io.barnabas.server.fetcher.FetcherFixture.response;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.partition.Batches;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FetcherMetricsTest {
    private static final MetricName STATS = MetricName.of("kafka.server", "FetcherStats", "")
            .with("clientId", "ReplicaFetcherThread-0-2")
            .with("brokerHost", "127.0.0.1")
            .with("brokerPort", "9092");

    private final FetcherFixture broker = new FetcherFixture();

    private Object ofAll(String name) {
        MetricName metric = MetricName.of("kafka.server", "ReplicaFetcherManager", name);
        return ((Gauge) broker.metrics.get(metric.with("clientId", "Replica"))).value();
    }

    private Meter ofLeader(String name) {
        return (Meter) broker.metrics.get(new MetricName(STATS.domain(), STATS.type(), name, STATS.tags()));
    }

    private Map<MetricName, Object> lags() {
        Map<MetricName, Object> lags = new HashMap<>();
        broker.metrics.forEachOfSources(gauge -> lags.put(gauge.name(), gauge.value()));
        return lags;
    }

    private static MetricName lagOf(int partition) {
        return MetricName.of("kafka.server", "FetcherLagMetrics", "ConsumerLag")
                .with("clientId", "ReplicaFetcherThread-0-2")
                .with("topic", "orders")
                .with("partition", Integer.toString(partition));
    }

    @Test
    void shouldShowHowFarItsReplicasAreBehind() {
        // Given
        broker.become(orders(0), 2, 0, FetcherFixture.ORDERS);
        broker.follow(1, 2, 0);
        MemoryRecords records = Batches.of("a", "b");

        // When
        broker.link().respond(response(data(0, 9, records), data(1, 0, MemoryRecords.EMPTY)));

        // Then
        assertEquals(Map.of(lagOf(0), 7L, lagOf(1), 0L), lags());
        assertEquals(7L, ofAll("MaxLag"));
        assertEquals(1, ofLeader("RequestsPerSec").count());
        assertEquals(records.sizeInBytes(), ofLeader("BytesPerSec").count());
    }

    @Test
    void shouldCountPartitionsThatNeedANewRole() {
        // Given
        broker.follow(0, 2, 0);
        assertEquals(0, ofAll("FailedPartitionsCount"));

        // When / Then
        broker.link().respond(response(error(0, Errors.FENCED_LEADER_EPOCH)));
        assertEquals(1, ofAll("FailedPartitionsCount"));
        broker.follow(0, 2, 1);
        assertEquals(0, ofAll("FailedPartitionsCount"));
    }

    @Test
    void shouldRemoveTheValuesOfALeaderThatIsNotFollowedAnyMore() {
        // Given
        broker.follow(0, 2, 0);

        // When
        broker.fetchers.unfollow(orders(0));

        // Then
        assertNull(ofLeader("RequestsPerSec"));
        assertNull(ofLeader("BytesPerSec"));
        assertEquals(Map.of(), lags());
    }
}
