package io.barnabas.server.link;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.metadata.EndPoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to any broker of the cluster, this one included, with the permissions of a broker. Callers check those of the
 * user first. Thread-safe.
 *
 * <p>A client has its own link to each broker, and replaces it when the broker's address changes. Responses on a link come in
 * order, so requests that must not wait for each other need separate clients.
 */
public final class BrokerClient implements AutoCloseable {
    public static final int DEFAULT_TIMEOUT_MS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(BrokerClient.class);
    /** The backoff for a broker that has timed out or is unreachable. Requests to it fail at once for this long. */
    private static final long BACKOFF_MS = 10_000;

    private final BrokerLinks links;
    private final IntFunction<EndPoint> endPoints;
    private final String clientId;
    private final int timeoutMs;

    @GuardedBy("this")
    private final Map<Integer, Peer> peers = new TreeMap<>();

    @GuardedBy("this")
    private boolean closed;

    /**
     * @param endPoints the address of a broker's inter-broker listener, null if the broker is not known to be alive
     * @param timeoutMs the time for each response
     */
    public BrokerClient(BrokerLinks links, IntFunction<EndPoint> endPoints, String clientId, int timeoutMs) {
        this.links = links;
        this.endPoints = endPoints;
        this.clientId = clientId;
        this.timeoutMs = timeoutMs;
    }

    /** Waits for the result of {@link #send}, at most for some seconds. Returns null if the request has failed. */
    public static <R> R await(CompletableFuture<R> answer) {
        assert answer.isDone() || ThreadRules.mayBlock();
        return answer.handle((result, failure) -> {
                    if (failure != null) {
                        LOG.debug("A broker has not answered", failure);
                    }
                    return result;
                })
                .join();
    }

    /**
     * Sends a request in the newest version that both brokers know.
     *
     * @param maxVersion the newest version that the request was made for
     * @param reader makes the result from the response. It must not keep records of the response, and must not block
     * @return fails with a {@link LinkException} if there is no answer in time
     */
    public <T extends ApiMessage, R> CompletableFuture<R> send(
            int brokerId, ApiMessage request, int maxVersion, Function<T, R> reader) {
        return send(brokerId, request.apiKey(), version -> request, maxVersion, reader);
    }

    /** Sends like {@link #send(int, ApiMessage, int, Function)} a request whose content depends on its version. */
    <T extends ApiMessage, R> CompletableFuture<R> send(
            int brokerId, short apiKey, IntFunction<ApiMessage> request, int maxVersion, Function<T, R> reader) {
        Peer peer = peer(brokerId);
        if (peer == null) {
            // The broker may come back at the same address with other versions.
            closeOutdated();
            return notRunning(brokerId);
        }
        return peer.versions()
                .thenCompose(versions -> {
                    short version = (short) Math.min(versions.getOrDefault(apiKey, (short) 0), maxVersion);
                    return peer.call(request.apply(version), version, reader);
                })
                .whenComplete((result, thrown) -> {
                    if (thrown != null) {
                        onFailure(peer, thrown);
                    }
                });
    }

    /**
     * Sends a request in a version that the broker is known to support, without ApiVersions. A failure does not delay later
     * requests.
     *
     * @return the response, whose records must not be used. Fails with a {@link LinkException} if there is none in time
     */
    public <T extends ApiMessage> CompletableFuture<T> sendInVersion(int brokerId, ApiMessage request, short version) {
        Peer peer = peer(brokerId);
        return peer == null ? notRunning(brokerId) : peer.call(request, version, Function.<T>identity());
    }

    private static <R> CompletableFuture<R> notRunning(int brokerId) {
        return CompletableFuture.failedFuture(
                new LinkException(LinkException.Cause.UNREACHABLE, "Broker " + brokerId + " is not running"));
    }

    /** Whether the broker is known to be alive. */
    public boolean isAlive(int brokerId) {
        return endPoints.apply(brokerId) != null;
    }

    /**
     * Whether the broker is known not to serve an API. Such a request would make it close the connection. Does not block: the result is
     * false until the broker has responded to any request.
     */
    public synchronized boolean lacks(int brokerId, short apiKey) {
        Peer peer = peers.get(brokerId);
        Map<Short, Short> versions = peer == null || peer.versions == null
                ? null
                : peer.versions.exceptionally(failure -> null).getNow(null);
        return versions != null && !versions.containsKey(apiKey);
    }

    /** Closes the link after a failure. The broker may run another version by the next request. */
    private void onFailure(Peer peer, Throwable thrown) {
        LinkException.Cause cause = Futures.cause(thrown) instanceof LinkException failure ? failure.why() : null;
        if (cause == LinkException.Cause.TIMED_OUT || cause == LinkException.Cause.UNREACHABLE) {
            // Requests on a closed link fail at once. Otherwise each caller would wait for a broker that hangs.
            Loop.trySchedule(peer.link.loop(), () -> remove(peer), BACKOFF_MS);
        } else if (cause != LinkException.Cause.CLOSED) {
            remove(peer);
        }
        peer.close();
    }

    private synchronized void remove(Peer peer) {
        peers.remove(peer.brokerId, peer);
    }

    /** Returns the link to the broker's present address; null if it has none, or after {@link #close}. */
    Peer peer(int brokerId) {
        EndPoint endPoint = endPoints.apply(brokerId);
        Peer known;
        Peer opened;
        synchronized (this) {
            if (closed || endPoint == null) {
                return null;
            }
            known = peers.get(brokerId);
            if (known != null && known.endPoint.equals(endPoint)) {
                return known;
            }
            opened = new Peer(brokerId, endPoint);
            peers.put(brokerId, opened);
        }
        if (known != null) {
            known.close();
        }
        return opened;
    }

    /** Closes the links to brokers that have died or moved, so that their requests need not wait for a time-out. */
    public void closeOutdated() {
        closeIf(peer -> !peer.endPoint.equals(endPoints.apply(peer.brokerId)));
    }

    /** Closes the link to a broker. Its open requests fail, and the next one gets a new link without a backoff. */
    public void disconnect(int brokerId) {
        closeIf(peer -> peer.brokerId == brokerId);
    }

    /** Closes the links. Open and later requests fail. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        closeIf(peer -> true);
    }

    private void closeIf(Predicate<Peer> condition) {
        List<Peer> ended;
        synchronized (this) {
            ended = peers.values().stream().filter(condition).toList();
            ended.forEach(this::remove);
        }
        ended.forEach(Peer::close);
    }

    /** The link to one address of a broker. */
    final class Peer {
        final int brokerId;
        final BrokerLink link;
        final CompletableFuture<Void> closed = new CompletableFuture<>();
        private final EndPoint endPoint;
        /** The newest version of each API that the broker serves; null until a request needs them. */
        private volatile CompletableFuture<Map<Short, Short>> versions;

        private Peer(int brokerId, EndPoint endPoint) {
            this.brokerId = brokerId;
            this.endPoint = endPoint;
            this.link = links.open(brokerId, endPoint, clientId);
        }

        private synchronized CompletableFuture<Map<Short, Short>> versions() {
            if (versions == null) {
                versions = call(new ApiVersionsRequestData(), (short) 0, Peer::maxVersions);
            }
            return versions;
        }

        /** Reads the newest version of each API from a response to ApiVersions. */
        static Map<Short, Short> maxVersions(ApiMessage response) {
            Map<Short, Short> newest = new HashMap<>();
            ((ApiVersionsResponseData) response).apiKeys().forEach(api -> newest.put(api.apiKey(), api.maxVersion()));
            return newest;
        }

        @SuppressWarnings("unchecked")
        private <T extends ApiMessage, R> CompletableFuture<R> call(
                ApiMessage request, short version, Function<T, R> reader) {
            CompletableFuture<R> result = new CompletableFuture<>();
            Consumer<ApiMessage> onResponse = response -> {
                try {
                    result.complete(reader.apply((T) response));
                } catch (RuntimeException | Error e) {
                    result.completeExceptionally(Failures.triage(e));
                }
            };
            try {
                send(request, version, onResponse, result::completeExceptionally);
            } catch (IllegalStateException tooManyRequests) {
                result.completeExceptionally(tooManyRequests);
            }
            return result;
        }

        /** Sends a request, and calls one of the two callbacks on the link's loop. The bytes of the response are released afterwards. */
        void send(
                ApiMessage request, short version, Consumer<ApiMessage> onResponse, Consumer<LinkException> onFailure) {
            link.send(request, version, timeoutMs, new ResponseHandler() {
                @Override
                public void onResponse(ApiMessage response, Runnable release) {
                    try {
                        onResponse.accept(response);
                    } finally {
                        release.run();
                    }
                }

                @Override
                public void onFailure(LinkException failure) {
                    onFailure.accept(failure);
                }
            });
        }

        void close() {
            closed.complete(null);
            link.close();
        }
    }
}
