package io.barnabas.registry.api;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.http.Request;
import io.barnabas.registry.election.Leader;
import io.barnabas.registry.service.RegistryError;
import io.barnabas.registry.service.RegistryException;
import io.barnabas.registry.storage.Store;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the leader make the changes: other registries send it their requests for changes. */
final class LeaderGate {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderGate.class);
    private static final String FORWARDED = "X-Barnabas-Forwarded";
    private static final List<String> FORWARDED_HEADERS = List.of("Content-Type", "Accept", "Authorization");
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final long RESPONSE_TIMEOUT_MS = 30_000;
    private static final long CHECK_INTERVAL_MS = 100;
    private static final int MAX_RESPONSE_BYTES = 16 * 1024 * 1024;
    private static final long ELECTION_TIMEOUT_MS = 15_000;

    private final LongFunction<Optional<Leader>> election;
    private final Store store;
    private final Supplier<TlsContext> tls;

    @GuardedBy("this")
    private HttpClient client;
    /** The TLS context with which {@link #client} was created. */
    @GuardedBy("this")
    private TlsContext clientTls;

    /**
     * Creates a gate that has no HTTP client yet.
     *
     * @param election returns the leader, or waits for one at most for a time in ms
     * @param tls returns the TLS context for connections to a leader with https, or null for the certificates that the JVM trusts
     */
    LeaderGate(LongFunction<Optional<Leader>> election, Store store, Supplier<TlsContext> tls) {
        this.election = election;
        this.store = store;
        this.tls = tls;
    }

    /** Wraps a handler so that it runs on the leader only. Other registries forward the request, and return the leader's response. */
    Router.Handler only(Router.Handler handler) {
        return call -> {
            Leader leader = election.apply(ELECTION_TIMEOUT_MS)
                    .orElseThrow(() -> new RegistryException(RegistryError.UNKNOWN_LEADER, "The leader is not known"));
            if (leader.isSelf()) {
                return handler.handle(call);
            }
            if (call.request().header(FORWARDED) != null) {
                throw new RegistryException(RegistryError.FORWARDING_FAILED, "The leader has changed. Try again.");
            }
            try {
                ApiResponse response = forward(call.request(), leader);
                catchUp();
                return response;
            } catch (IOException e) {
                throw new RegistryException(
                        RegistryError.FORWARDING_FAILED,
                        "Error while forwarding the request to the leader "
                                + leader.identity().url() + ": " + e.getMessage());
            }
        };
    }

    /** Reads the leader's change from the topic, because the client may request it from this registry at once. */
    private void catchUp() {
        try {
            store.catchUp();
        } catch (ApiException e) {
            LOG.warn("A change by the leader is not known here yet: {}", e.getMessage());
        }
    }

    private ApiResponse forward(Request request, Leader leader) throws IOException {
        HttpRequest.Builder copy = HttpRequest.newBuilder(
                        URI.create(leader.identity().url() + request.uri()))
                .method(request.method(), BodyPublishers.ofByteArray(request.content()))
                .header(FORWARDED, "true");
        for (String name : FORWARDED_HEADERS) {
            if (request.header(name) != null) {
                copy.header(name, request.header(name));
            }
        }
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        Future<HttpResponse<Void>> response = client().sendAsync(
                        copy.build(),
                        BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> content.write(
                                bytes, 0, Math.min(bytes.length, MAX_RESPONSE_BYTES + 1 - content.size())))));
        try {
            int status = await(response, leader).statusCode();
            if (content.size() > MAX_RESPONSE_BYTES) {
                throw new IOException("its response (status " + status + ") is above " + MAX_RESPONSE_BYTES + " bytes");
            }
            return new ApiResponse(status, out -> {
                content.writeTo(out);
                return false;
            });
        } finally {
            response.cancel(true);
        }
    }

    /**
     * Waits for the leader's response, and gives up if another leader is elected. A frozen leader keeps its connections open, so only the
     * election shows that it is gone.
     */
    private <T> T await(Future<T> response, Leader leader) throws IOException {
        for (long waitedMs = 0; waitedMs < RESPONSE_TIMEOUT_MS; waitedMs += CHECK_INTERVAL_MS) {
            try {
                return response.get(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (!election.apply(0).orElse(leader).equals(leader)) {
                    throw new IOException("another leader was elected meanwhile. Try again.", e);
                }
            } catch (ExecutionException e) {
                throw new IOException(e.getMessage(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("this registry shuts down", e);
            }
        }
        throw new IOException("no answer within " + RESPONSE_TIMEOUT_MS + " ms");
    }

    /**
     * Returns the HTTP client. It is created lazily, because it starts a thread that a single registry never needs. A renewed certificate
     * needs a new client. The thread of the previous one ends when that client is garbage collected.
     */
    private synchronized HttpClient client() {
        TlsContext current = tls.get();
        if (client == null || current != clientTls) {
            clientTls = current;
            HttpClient.Builder builder =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
            if (current != null) {
                builder.sslContext(current.sslContext()).sslParameters(current.sslParameters());
            }
            client = builder.build();
        }
        return client;
    }
}
