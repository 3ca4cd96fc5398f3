package io.barnabas.common.protocol;

import io.barnabas.common.concurrent.Futures;
import java.util.Collection;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/**
 * The outcomes of one request to several brokers, by broker id.
 *
 * @param unsupported the brokers that lack the API, such as Apache's for a private one
 * @param failed the brokers that have not responded, or whose error the sender has turned into an exception
 */
public record BrokerResponses<T>(
        SortedMap<Integer, T> received, SortedSet<Integer> unsupported, SortedMap<Integer, Throwable> failed) {
    public BrokerResponses() {
        this(new TreeMap<>(), new TreeSet<>(), new TreeMap<>());
    }

    /**
     * Sends to all brokers at once. The result never fails, and is complete when every request has ended.
     *
     * @param send its result fails with UNSUPPORTED_VERSION if the broker lacks the API
     */
    public static <T> CompletableFuture<BrokerResponses<T>> collect(
            Collection<Integer> brokerIds, IntFunction<CompletableFuture<T>> send) {
        BrokerResponses<T> all = new BrokerResponses<>();
        return CompletableFuture.allOf(brokerIds.stream()
                        .map(id -> send.apply(id).handle((response, thrown) -> {
                            all.add(id, response, thrown == null ? null : Futures.cause(thrown));
                            return null;
                        }))
                        .toArray(CompletableFuture[]::new))
                .thenApply(ended -> all);
    }

    /** Adds a broker's response, or its failure if that is not null. */
    public synchronized void add(int brokerId, T response, Throwable failure) {
        if (failure == null) {
            received.put(brokerId, response);
        } else if (failure instanceof ApiException refusal && refusal.error() == Errors.UNSUPPORTED_VERSION) {
            unsupported.add(brokerId);
        } else {
            failed.put(brokerId, failure);
        }
    }
}
