package io.barnabas.console.history;

import io.barnabas.common.Time;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.link.BrokerClient;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Measures how fast each broker answers a small request. An overloaded broker needs long for it, too. */
final class ResponseTimes {
    private final BrokerClient brokers;
    private final Supplier<MetadataImage> metadata;
    private final Time time;

    ResponseTimes(BrokerClient brokers, Supplier<MetadataImage> metadata, Time time) {
        this.brokers = brokers;
        this.metadata = metadata;
        this.time = time;
    }

    /** Milliseconds by broker, without those that do not answer. */
    Map<String, Double> measure() {
        Map<Integer, CompletableFuture<Double>> answers = new TreeMap<>();
        // The first request opens a connection, if there is none.
        metadata.get()
                .brokers()
                .keySet()
                .forEach(id -> answers.put(id, request(id).thenCompose(first -> request(id))));
        Map<String, Double> times = new HashMap<>();
        answers.forEach((id, answer) -> {
            Double ms = BrokerClient.await(answer);
            if (ms != null) {
                times.put(History.nameOfBroker(id), ms);
            }
        });
        return times;
    }

    private CompletableFuture<Double> request(int brokerId) {
        long beginNs = time.nanoseconds();
        return brokers.send(
                brokerId,
                new ApiVersionsRequestData(),
                0,
                response -> (time.nanoseconds() - beginNs) / (double) TimeUnit.MILLISECONDS.toNanos(1));
    }
}
