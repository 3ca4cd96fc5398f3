package io.barnabas.common.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.common.security.tls.TlsRenewal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URL;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * A blocking HTTP client. Only {@link #download} follows redirects, because credentials are meant for one server. Thread-safe.
 *
 * <p>It uses the older of the JDK's two clients: the newer one keeps a thread and takes longer to load.
 *
 * @param sockets null for the JDK's trusted certificates
 */
public record RestClient(SSLSocketFactory sockets, boolean verifiesHostName, Limits limits) {
    private static final int READ_TIMEOUTS_IN_ALL = 5;
    /** The most threads that one server can hold with responses that never end. */
    private static final int MAX_ABANDONED = 16;
    /** The number of those threads for each server that holds any. */
    private static final Map<String, Integer> ABANDONED = new ConcurrentHashMap<>();

    private static final ThreadFactory THREADS = DaemonThreads.named("http-request");

    /**
     * The limits of a request.
     *
     * @param readTimeoutMs the time limit for each part of the response; 0 for none. The whole response may take five times as long
     * @param maxBytes a longer response body is truncated
     */
    public record Limits(int connectTimeoutMs, int readTimeoutMs, int maxBytes) {}

    /** The response of a server, with any status. */
    public record Response(int status, byte[] body) {}

    /**
     * A client with the certificates of {@code ssl.*} settings. A new connection uses renewed files.
     *
     * @param tls empty for the JDK's trusted certificates
     * @throws io.barnabas.common.config.ConfigException if a certificate cannot be read
     */
    public static RestClient of(Optional<TlsConfig> tls, Limits limits) {
        return tls.isEmpty()
                ? new RestClient(null, true, limits)
                : new RestClient(TlsRenewal.clientSockets(tls.get()), tls.get().verifiesHostName(), limits);
    }

    /** The {@code Authorization} header of HTTP Basic authentication for {@code user:password}. */
    public static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    }

    /**
     * Sends a request and reads the response.
     *
     * @param authorization the header with credentials, or null
     * @param body null if there is none
     * @throws IOException if the server does not answer
     */
    public Response send(String method, URL url, String authorization, Map<String, String> headers, byte[] body)
            throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.openConnection();
        connection.setRequestMethod(method);
        connection.setInstanceFollowRedirects(false);
        headers.forEach(connection::setRequestProperty);
        if (authorization != null) {
            connection.setRequestProperty("Authorization", authorization);
        }
        return exchange(connection, body);
    }

    /**
     * Gets a public document, and follows redirects that keep the URL's scheme.
     *
     * @throws IOException if the server does not answer
     */
    public Response download(URL url) throws IOException {
        return exchange((HttpURLConnection) url.openConnection(), null);
    }

    /**
     * Runs the request on a thread of its own, and waits for it within the time limit. A server that sends a byte now and then can prolong a
     * single call of the JDK for ever, for example inside the headers or a TLS record, and no other thread can always end that call.
     */
    private Response exchange(HttpURLConnection connection, byte[] body) throws IOException {
        assert ThreadRules.mayBlock();
        String server =
                connection.getURL().getHost() + ":" + connection.getURL().getPort();
        if (ABANDONED.getOrDefault(server, 0) >= MAX_ABANDONED) {
            throw new IOException("The server has not ended its responses to " + MAX_ABANDONED + " earlier requests");
        }
        long limitMs = limits.readTimeoutMs() == 0
                ? Long.MAX_VALUE
                : limits.connectTimeoutMs() + (long) READ_TIMEOUTS_IN_ALL * limits.readTimeoutMs();
        CompletableFuture<Response> response = new CompletableFuture<>();
        AtomicBoolean isAbandoned = new AtomicBoolean();
        THREADS.newThread(() -> {
                    try {
                        response.complete(transfer(connection, body, isAbandoned));
                    } catch (IOException | RuntimeException | Error e) {
                        response.completeExceptionally(e);
                    }
                })
                .start();
        try {
            return response.get(limitMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (TimeoutException e) {
            throw new SocketTimeoutException("The response was not complete after " + limitMs + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The request was interrupted");
        } finally {
            if (!response.isDone()) {
                isAbandoned.set(true);
                ABANDONED.merge(server, 1, Integer::sum);
                var unused = response.whenComplete(
                        (late, failure) -> ABANDONED.compute(server, (same, count) -> count == 1 ? null : count - 1));
                // This ends a read of the headers, but waits for a read of the body.
                THREADS.newThread(connection::disconnect).start();
            }
        }
    }

    private Response transfer(HttpURLConnection connection, byte[] body, AtomicBoolean isAbandoned) throws IOException {
        connection.setConnectTimeout(limits.connectTimeoutMs());
        connection.setReadTimeout(limits.readTimeoutMs());
        connection.setUseCaches(false);
        if (connection instanceof HttpsURLConnection https) {
            secure(https);
        }
        try {
            if (body != null) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(body);
            }
            int status = connection.getResponseCode();
            boolean isError = status >= HttpURLConnection.HTTP_BAD_REQUEST;
            try (InputStream answer = isError ? connection.getErrorStream() : connection.getInputStream()) {
                return new Response(status, answer == null ? new byte[0] : readBody(answer, isAbandoned));
            }
        } finally {
            // After a complete response, the JDK keeps the connection for the next request.
            connection.disconnect();
        }
    }

    private byte[] readBody(InputStream answer, AtomicBoolean isAbandoned) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] part = new byte[8192];
        while (body.size() < limits.maxBytes() && !isAbandoned.get()) {
            int length = answer.read(part, 0, Math.min(part.length, limits.maxBytes() - body.size()));
            if (length < 0) {
                break;
            }
            body.write(part, 0, length);
        }
        return body.toByteArray();
    }

    private void secure(HttpsURLConnection connection) {
        if (sockets != null) {
            connection.setSSLSocketFactory(sockets);
        }
        if (!verifiesHostName) {
            connection.setHostnameVerifier((host, session) -> true);
        }
    }
}
