package io.barnabas.common.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.ThreadRules;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.common.security.tls.TlsRenewal;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URL;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * A blocking HTTP client. It follows no redirects, because credentials are meant for one server. Thread-safe.
 *
 * <p>It uses the older of the JDK's two clients: the newer one starts a thread and takes longer to load.
 *
 * @param sockets null for the JDK's trusted certificates
 */
public record RestClient(SSLSocketFactory sockets, boolean verifiesHostName, Limits limits) {
    /**
     * The limits of a request.
     *
     * @param readTimeoutMs the time limit for each part of the response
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
        assert ThreadRules.mayBlock();
        HttpURLConnection connection = (HttpURLConnection) url.openConnection();
        connection.setRequestMethod(method);
        connection.setConnectTimeout(limits.connectTimeoutMs());
        connection.setReadTimeout(limits.readTimeoutMs());
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        headers.forEach(connection::setRequestProperty);
        if (authorization != null) {
            connection.setRequestProperty("Authorization", authorization);
        }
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
                return new Response(status, answer == null ? new byte[0] : answer.readNBytes(limits.maxBytes()));
            }
        } finally {
            // After a complete response, the JDK keeps the connection for the next request.
            connection.disconnect();
        }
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
