package io.barnabas.server.fetcher;

import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.metadata.EndPoint;

/** Counts the responses that one fetcher gets, and the bytes in them. Exists as long as the fetcher. */
final class FetcherMeters {
    private final Metrics metrics;
    private final String clientId;
    private final MetricName requestsName;
    private final MetricName bytesName;
    private final Meter requests;
    private final Meter bytes;

    /** @param fetcherId number of the fetcher among those of its leader */
    FetcherMeters(Metrics metrics, int fetcherId, int leaderId, EndPoint leader) {
        this.metrics = metrics;
        this.clientId = "ReplicaFetcherThread-" + fetcherId + "-" + leaderId;
        this.requestsName = name("RequestsPerSec", clientId, leader);
        this.bytesName = name("BytesPerSec", clientId, leader);
        this.requests = metrics.meter(requestsName, "requests");
        this.bytes = metrics.meter(bytesName, "bytes");
    }

    private static MetricName name(String name, String clientId, EndPoint leader) {
        return MetricName.of("kafka.server", "FetcherStats", name)
                .with("clientId", clientId)
                .with("brokerHost", leader.host())
                .with("brokerPort", Integer.toString(leader.port()));
    }

    /** The name of Apache Kafka's thread that would do the same. */
    String clientId() {
        return clientId;
    }

    void handleResponse() {
        requests.mark();
    }

    void onRecords(int size) {
        bytes.mark(size);
    }

    /** Fetches per second in the last minute. */
    double rate() {
        return requests.rate(1);
    }

    void close() {
        metrics.remove(requestsName);
        metrics.remove(bytesName);
    }
}
