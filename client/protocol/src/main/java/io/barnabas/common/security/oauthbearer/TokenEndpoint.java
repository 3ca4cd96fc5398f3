package io.barnabas.common.security.oauthbearer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Json;
import io.barnabas.common.config.Password;
import io.barnabas.common.config.UrlSecrets;
import io.barnabas.common.rest.RestClient;
import io.barnabas.common.security.sasl.LoginUnavailableException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.URL;
import java.net.URLEncoder;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/** Requests tokens from an OAuth 2 server with the credentials of the client (RFC 6749, section 4.4). */
final class TokenEndpoint implements TokenSource {
    /**
     * The time limits of a request.
     *
     * @param connectMs the time limit for connecting
     * @param readMs the time limit for each part of the response
     * @param firstBackoffMs the pause before the first retry, doubled with each further one
     * @param retriesMs the time after the first request beyond which no retry starts
     */
    record Limits(int connectMs, int readMs, long firstBackoffMs, long retriesMs) {}

    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    private static final int MAX_REASON_CHARS = 300;
    private static final int MAX_DOUBLINGS = 10;
    private static final int HTTP_TOO_MANY_REQUESTS = 429;
    /** The statuses with which providers refuse a client's credentials (RFC 6749, section 5.2). */
    private static final Set<Integer> REFUSALS = Set.of(400, 401, 403);

    private static final Map<String, String> HEADERS =
            Map.of("Accept", "application/json", "Content-Type", "application/x-www-form-urlencoded");

    private final URL url;
    private final String shownUrl;
    private final String authorization;
    private final String clientSecret;
    private final String body;
    private final RestClient client;
    private final Limits limits;
    /** Whether the URL has ever given a token. Only the thread that renews the token uses it. */
    private boolean hasWorked;

    /**
     * Creates the client of one token endpoint.
     *
     * @param authorization the value of the header with the client's credentials
     * @param clientSecret the secret in that header, which no message may show
     * @param body the request in the format of a form
     * @param sockets null for the JDK's trusted certificates
     */
    TokenEndpoint(
            URL url, String authorization, String clientSecret, String body, SSLSocketFactory sockets, Limits limits) {
        this.url = url;
        this.shownUrl = UrlSecrets.hide(url.toString());
        this.authorization = authorization;
        this.clientSecret = clientSecret;
        this.body = body;
        this.client = new RestClient(
                sockets, true, new RestClient.Limits(limits.connectMs(), limits.readMs(), MAX_RESPONSE_BYTES));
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
                long pauseNs =
                        TimeUnit.MILLISECONDS.toNanos(limits.firstBackoffMs() << Math.min(retries, MAX_DOUBLINGS));
                long endNs = System.nanoTime() + pauseNs;
                if (endNs - startNs > TimeUnit.MILLISECONDS.toNanos(limits.retriesMs())) {
                    // A certificate that is not trusted stays so.
                    throw e.getCause() instanceof CertificateException
                            ? e
                            : new LoginUnavailableException(
                                    "No OAuth token from " + shownUrl + ": " + e.getMessage(), e);
                }
                backOffUntil(endNs);
            }
        }
    }

    /** Thrown when the server has responded, and a retry would get the same response. */
    private static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        RefusedException(String message) {
            super(message);
        }
    }

    private static void backOffUntil(long endNs) throws InterruptedIOException {
        try {
            TimeUnit.NANOSECONDS.sleep(endNs - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the client was closed");
        }
    }

    private String request() throws IOException {
        RestClient.Response response = client.send("POST", url, authorization, HEADERS, body.getBytes(UTF_8));
        int status = response.status();
        if (status != HttpURLConnection.HTTP_OK && status != HttpURLConnection.HTTP_CREATED) {
            String problem = " answers with the HTTP status " + status + reasonIn(response.body());
            if (status >= HttpURLConnection.HTTP_INTERNAL_ERROR || status == HTTP_TOO_MANY_REQUESTS) {
                throw new IOException("it" + problem);
            }
            boolean isPage = new String(response.body(), UTF_8).stripLeading().startsWith("<");
            throw REFUSALS.contains(status) && !isPage ? new RefusedException(shownUrl + problem) : unexpected(problem);
        }
        return token(response.body());
    }

    /** Returns the provider's error and its description (RFC 6749, section 5.2) in parentheses, or nothing. */
    private String reasonIn(byte[] answer) {
        Map<String, Object> fields;
        try {
            fields = Json.object(answer, "The answer");
        } catch (IllegalArgumentException e) {
            return "";
        }
        String reason = Stream.of(fields.get("error"), fields.get("error_description"))
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .collect(Collectors.joining(": "));
        // A provider may repeat the request, and a line break would forge a line of the log.
        for (String secret : List.of(
                authorization.substring(authorization.indexOf(' ') + 1),
                URLEncoder.encode(clientSecret, UTF_8),
                clientSecret)) {
            reason = secret.isEmpty() ? reason : reason.replace(secret, Password.HIDDEN);
        }
        reason = reason.replaceAll("[^!-~]+", " ").strip();
        return reason.isEmpty() ? "" : " (" + reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS)) + ")";
    }

    private String token(byte[] answer) throws IOException {
        try {
            if (Json.object(answer, "The answer").get("access_token") instanceof String token && !token.isBlank()) {
                hasWorked = true;
                return token.trim();
            }
        } catch (IllegalArgumentException e) {
            throw unexpected(" answers, but not in JSON");
        }
        throw unexpected(" answers without an access_token");
    }

    /** At first, such a response means that the URL is wrong. Later it comes from a proxy or a maintenance page, and will pass. */
    private IOException unexpected(String problem) {
        return hasWorked ? new IOException("it" + problem) : new RefusedException(shownUrl + problem);
    }
}
