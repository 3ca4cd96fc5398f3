package io.barnabas.server.link;

import io.barnabas.common.Failures;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.protocol.ApiMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to any broker of the cluster, this one included, with the permissions of a broker. Callers check those of the
 * user first. Thread-safe.
 */
public final class BrokerClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerClient.class);
    private static final int DEFAULT_TIMEOUT_MS = 5_000;
    /** A broker that has not answered in time is not asked again for this long. */
    private static final long PAUSE_MS = 10_000;

    private final IntFunction<BrokerLink> links;
    private final int timeoutMs;
    private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();

    /** A broker, and the newest version of each API that it knows. */
    private record Peer(BrokerLink link, CompletableFuture<Map<Short, Short>> versions) {}

    /** @param links opens a link to the broker with that id, or returns null if it is not known to be alive */
    public BrokerClient(IntFunction<BrokerLink> links) {
        this(links, DEFAULT_TIMEOUT_MS);
    }

    /** @param timeoutMs the time for each answer, instead of five seconds */
    public BrokerClient(IntFunction<BrokerLink> links, int timeoutMs) {
        this.links = links;
        this.timeoutMs = timeoutMs;
    }

    /** Waits for the result of {@link #send}, at most for some seconds. Returns null if the broker has not answered. */
    public static <R> R await(CompletableFuture<R> answer) {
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
    @SuppressWarnings("unchecked")
    public <T extends ApiMessage, R> CompletableFuture<R> send(
            int brokerId, ApiMessage request, int maxVersion, Function<T, R> reader) {
        Peer peer = peers.computeIfAbsent(brokerId, this::connect);
        if (peer == null) {
            return CompletableFuture.failedFuture(
                    new LinkException(LinkException.Cause.UNREACHABLE, "Broker " + brokerId + " is not running"));
        }
        return peer.versions()
                .thenCompose(versions -> {
                    int known = versions.getOrDefault(request.apiKey(), (short) 0);
                    return send(
                            peer.link(),
                            request,
                            (short) Math.min(known, maxVersion),
                            response -> reader.apply((T) response));
                })
                .whenComplete((result, thrown) -> {
                    if (thrown != null) {
                        onFailure(brokerId, peer, thrown);
                    }
                });
    }

    /**
     * Whether the broker is known not to serve an API. Such a request would make it close the connection. Does not block: the
     * answer is false until the broker has answered any request.
     */
    public boolean lacks(int brokerId, short apiKey) {
        Peer peer = peers.get(brokerId);
        Map<Short, Short> versions = peer == null
                ? null
                : peer.versions().exceptionally(failure -> null).getNow(null);
        return versions != null && !versions.containsKey(apiKey);
    }

    /** The broker may have another address or version when it is asked again. */
    private void onFailure(int brokerId, Peer peer, Throwable thrown) {
        Throwable reason = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        LinkException.Cause cause = reason instanceof LinkException failure ? failure.why() : null;
        if (cause == LinkException.Cause.TIMED_OUT || cause == LinkException.Cause.UNREACHABLE) {
            // Requests on a closed link fail at once. Otherwise each caller would wait for a broker that hangs.
            peer.link().loop().schedule(() -> peers.remove(brokerId, peer), PAUSE_MS, TimeUnit.MILLISECONDS);
        } else if (cause != LinkException.Cause.CLOSED) {
            peers.remove(brokerId, peer);
        }
        peer.link().close();
    }

    private Peer connect(int brokerId) {
        BrokerLink link = links.apply(brokerId);
        if (link == null) {
            return null;
        }
        return new Peer(link, send(link, new ApiVersionsRequestData(), (short) 0, response -> {
            Map<Short, Short> versions = new HashMap<>();
            ((ApiVersionsResponseData) response).apiKeys().forEach(api -> versions.put(api.apiKey(), api.maxVersion()));
            return versions;
        }));
    }

    private <R> CompletableFuture<R> send(
            BrokerLink link, ApiMessage request, short version, Function<ApiMessage, R> reader) {
        CompletableFuture<R> result = new CompletableFuture<>();
        link.send(request, version, timeoutMs, new ResponseHandler() {
            @Override
            public void onResponse(ApiMessage response, Runnable release) {
                try {
                    result.complete(reader.apply(response));
                } catch (RuntimeException | Error e) {
                    result.completeExceptionally(Failures.triage(e));
                } finally {
                    release.run();
                }
            }

            @Override
            public void onFailure(LinkException failure) {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    /** Closes the connections. */
    @Override
    public void close() {
        peers.values().forEach(peer -> peer.link().close());
    }
}
