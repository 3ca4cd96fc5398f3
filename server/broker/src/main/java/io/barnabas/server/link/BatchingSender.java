package io.barnabas.server.link;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.link.BrokerClient.Peer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Sends items to other brokers in batches. Each broker has a queue, and the items that arrive while its requests are in flight go
 * into a later request together. Nothing is retried. Thread-safe.
 *
 * @param <K> the key of a lane: the waiting items that belong together, such as those of one producer
 * @param <T> an item
 */
public final class BatchingSender<K, T> {
    /**
     * The limits of each broker's queue.
     *
     * @param maxInFlight requests without a response
     * @param maxLanes further lanes are refused. The user must limit the items in a lane
     * @param requiredVersions the versions that ApiVersions must show before a batch is sent, and again after a
     *     failure; empty for no check. A broker would close the connection for a request that it does not know
     * @param failFast whether the waiting items fail together with a batch
     */
    public record Settings(int maxInFlight, int maxLanes, Map<ApiKeys, Short> requiredVersions, boolean failFast) {}

    /** Builds the requests and reads the responses, on the loops of the links. No method may block. */
    public interface Batcher<K, T> {
        /**
         * Removes the items of the next request, and the lanes that become empty. It must remove an item. The queue is locked.
         *
         * @param lanes not empty, the oldest first
         */
        List<T> take(Map<K, Queue<T>> lanes);

        /** Whether it is too late to send an item. */
        default boolean isExpired(T item) {
            return false;
        }

        ApiMessage request(List<T> batch);

        short version(List<T> batch);

        /** The version for a broker that lacks {@link #version}. If the two differ, ApiVersions decides. */
        default short fallbackVersion(List<T> batch) {
            return version(batch);
        }

        void onResponse(int brokerId, List<T> batch, ApiMessage response);

        /**
         * Receives items that get no response. Any thread may call it.
         *
         * @param error NETWORK_EXCEPTION if a request has failed. The other errors mean that the items were not sent:
         *     UNSUPPORTED_VERSION, REQUEST_TIMED_OUT if they have expired, BROKER_NOT_AVAILABLE if the link was closed
         */
        void onFailure(int brokerId, List<T> items, Errors error, String reason);
    }

    private final BrokerClient client;
    private final Settings settings;
    private final Batcher<K, T> batcher;
    private final Map<Peer, Destination> destinations = new ConcurrentHashMap<>();

    /** @param client a client that nothing else uses. When it closes a link, the items that wait for that link fail */
    public BatchingSender(BrokerClient client, Settings settings, Batcher<K, T> batcher) {
        this.client = client;
        this.settings = settings;
        this.batcher = batcher;
    }

    /**
     * Queues an item. The batcher gets its response or its failure once, unless it drops the item itself.
     *
     * @return false if the item is refused: the broker is not known to be alive, its queue is full, or the client is closed
     */
    public boolean add(int brokerId, K lane, T item) {
        Peer peer = client.peer(brokerId);
        if (peer == null) {
            return false;
        }
        Destination destination = destinations.get(peer);
        if (destination == null) {
            destination = destinations.computeIfAbsent(peer, Destination::new);
            peer.closed.thenRun(destination::onClosed);
        }
        return destination.add(lane, item);
    }

    /** The queue of one link. */
    private final class Destination {
        private final Peer peer;

        @GuardedBy("this")
        private final Map<K, Queue<T>> lanes = new LinkedHashMap<>();
        /** Whether {@link #drain} will run without a further item: it is scheduled, or follows a response. */
        @GuardedBy("this")
        private boolean active;

        // Only the link's loop uses these three.
        private int inFlight;
        private boolean supported = settings.requiredVersions().isEmpty();
        /** Whether the broker needs no fallback version. If it does, it is asked again each time, because it may have been replaced. */
        private boolean upToDate;

        Destination(Peer peer) {
            this.peer = peer;
        }

        boolean add(K lane, T item) {
            synchronized (this) {
                if (peer.closed.isDone() || (lanes.size() >= settings.maxLanes() && !lanes.containsKey(lane))) {
                    return false;
                }
                lanes.computeIfAbsent(lane, key -> new ArrayDeque<>(1)).add(item);
                if (active) {
                    return true;
                }
                active = true;
            }
            scheduleDrain();
            return true;
        }

        private void scheduleDrain() {
            if (!Loop.tryExecute(peer.link.loop(), this::drain)) {
                peer.close();
            }
        }

        private void drain() {
            while (inFlight < (supported ? settings.maxInFlight() : 1)) {
                List<T> batch;
                synchronized (this) {
                    active = !lanes.isEmpty();
                    if (!active) {
                        return;
                    }
                    batch = batcher.take(lanes);
                }
                if (supported && (upToDate || batcher.version(batch) == batcher.fallbackVersion(batch))) {
                    send(batch, Map.of());
                } else {
                    request(new ApiVersionsRequestData(), (short) 0, batch, response -> onVersions(batch, response));
                }
            }
        }

        private void onVersions(List<T> batch, ApiMessage response) {
            Map<Short, Short> known = Peer.maxVersions(response);
            supported = settings.requiredVersions().entrySet().stream()
                    .allMatch(api -> known.getOrDefault(api.getKey().id, (short) -1) >= api.getValue());
            if (supported) {
                send(batch, known);
            } else {
                failBatch(batch, Errors.UNSUPPORTED_VERSION, "the broker does not support the request");
            }
        }

        /** @param known the broker's newest versions, if it was asked for this batch */
        private void send(List<T> taken, Map<Short, Short> known) {
            List<T> batch = new ArrayList<>(taken.size());
            List<T> expired = new ArrayList<>(0);
            taken.forEach(item -> (batcher.isExpired(item) ? expired : batch).add(item));
            fail(expired, Errors.REQUEST_TIMED_OUT, "it is too late to send the request");
            if (!batch.isEmpty()) {
                ApiMessage request = batcher.request(batch);
                upToDate |= known.getOrDefault(request.apiKey(), (short) -1) >= batcher.version(batch);
                request(
                        request,
                        upToDate ? batcher.version(batch) : batcher.fallbackVersion(batch),
                        batch,
                        response -> batcher.onResponse(peer.brokerId, batch, response));
            }
        }

        private void request(ApiMessage request, short version, List<T> batch, Consumer<ApiMessage> reader) {
            inFlight++;
            peer.send(
                    request,
                    version,
                    response -> {
                        inFlight--;
                        try {
                            reader.accept(response);
                        } finally {
                            drain();
                        }
                    },
                    failure -> {
                        inFlight--;
                        // Another version may run there now.
                        supported = settings.requiredVersions().isEmpty();
                        upToDate = false;
                        // A link can fail a request before send returns, so a direct call could recurse for each batch.
                        scheduleDrain();
                        failBatch(batch, Errors.NETWORK_EXCEPTION, failure.getMessage());
                    });
        }

        private void failBatch(List<T> batch, Errors error, String reason) {
            // Taken first, because the callbacks may add items that this failure does not concern.
            List<T> waiting = settings.failFast() ? takeAll() : List.of();
            fail(batch, error, reason);
            fail(waiting, error, reason);
        }

        void onClosed() {
            destinations.remove(peer);
            fail(takeAll(), Errors.BROKER_NOT_AVAILABLE, "the link is closed");
        }

        private synchronized List<T> takeAll() {
            List<T> all = new ArrayList<>();
            lanes.values().forEach(all::addAll);
            lanes.clear();
            return all;
        }

        private void fail(List<T> items, Errors error, String reason) {
            if (!items.isEmpty()) {
                batcher.onFailure(peer.brokerId, items, error, reason);
            }
        }
    }
}
