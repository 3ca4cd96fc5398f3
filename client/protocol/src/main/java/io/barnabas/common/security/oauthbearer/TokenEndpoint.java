package io.barnabas.common.security.oauthbearer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Json;
import io.barnabas.common.config.UrlSecrets;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.URL;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** Requests tokens from an OAuth 2 server with the credentials of the client (RFC 6749, section 4.4). */
final class TokenEndpoint implements TokenSource {
    /**
     * The time limits of a request.
     *
     * @param connectMs for the connection
     * @param readMs for each part of the response
     * @param firstPauseMs before the first retry, doubled with each further one
     * @param retriesMs no retry starts later than this after the first request
     */
    record Limits(int connectMs, int readMs, long firstPauseMs, long retriesMs) {}

    private static final int MAX_ANSWER_BYTES = 1 << 20;
    private static final int MAX_DOUBLINGS = 10;

    private final URL url;
    private final String shownUrl;
    private final String authorization;
    private final String body;
    private final SSLSocketFactory sockets;
    private final Limits limits;

    /**
     * @param authorization the value of the header with the client's credentials
     * @param body the request in the format of a form
     * @param sockets null for the JDK's trusted certificates
     */
    TokenEndpoint(URL url, String authorization, String body, SSLSocketFactory sockets, Limits limits) {
        this.url = url;
        this.shownUrl = UrlSecrets.hide(url.toString());
        this.authorization = authorization;
        this.body = body;
        this.sockets = sockets;
        this.limits = limits;
    }

    @Override
    public String fetch() throws IOException {
        long startNs = System.nanoTime();
        for (int retries = 0; ; retries++) {
            try {
                return request();
            } catch (RefusedException e) {
                throw e;
            } catch (IOException e) {
                long pauseNs = TimeUnit.MILLISECONDS.toNanos(limits.firstPauseMs() << Math.min(retries, MAX_DOUBLINGS));
                long endNs = System.nanoTime() + pauseNs;
                if (endNs - startNs > TimeUnit.MILLISECONDS.toNanos(limits.retriesMs())) {
                    throw e;
                }
                pauseUntil(endNs);
            }
        }
    }

    /** The server has answered, and another request would get the same answer. */
    private static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        RefusedException(String message) {
            super(message);
        }
    }

    private static void pauseUntil(long endNs) throws InterruptedIOException {
        for (long leftNs = endNs - System.nanoTime(); leftNs > 0; leftNs = endNs - System.nanoTime()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("the client was closed");
            }
            LockSupport.parkNanos(leftNs);
        }
    }

    private String request() throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.openConnection();
        try {
            if (sockets != null && connection instanceof HttpsURLConnection https) {
                https.setSSLSocketFactory(sockets);
            }
            connection.setConnectTimeout(limits.connectMs());
            connection.setReadTimeout(limits.readMs());
            connection.setRequestMethod("POST");
            // The credentials are for this server only.
            connection.setInstanceFollowRedirects(false);
            connection.setUseCaches(false);
            connection.setRequestProperty("Authorization", authorization);
            connection.setRequestProperty("Accept", "application/json");
            connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
            connection.setDoOutput(true);
            connection.getOutputStream().write(body.getBytes(UTF_8));
            int status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK && status != HttpURLConnection.HTTP_CREATED) {
                String message = shownUrl + " answers with the HTTP status " + status;
                throw status >= HttpURLConnection.HTTP_INTERNAL_ERROR
                        ? new IOException(message)
                        : new RefusedException(message);
            }
            try (InputStream answer = connection.getInputStream()) {
                return token(answer.readNBytes(MAX_ANSWER_BYTES));
            }
        } finally {
            connection.disconnect();
        }
    }

    private String token(byte[] answer) throws RefusedException {
        try {
            if (Json.object(answer, "The answer").get("access_token") instanceof String token && !token.isBlank()) {
                return token.trim();
            }
        } catch (IllegalArgumentException e) {
            throw new RefusedException(shownUrl + " answers, but not in JSON");
        }
        throw new RefusedException(shownUrl + " answers without an access_token");
    }
}
