package io.barnabas.server.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.common.security.tls.TlsContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** Sends requests without content and waits some seconds at most. Thread-safe. */
public final class RestClient {
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int READ_TIMEOUT_MS = 2_000;
    private static final int MAX_BYTES = 16 << 20;

    /** Null for the JDK's trusted certificates. */
    private final SSLSocketFactory sockets;

    private final boolean verifiesHostName;

    /** The answer of a server. */
    public record Answer(int status, byte[] body) {}

    /**
     * @param tls empty for the JDK's trusted certificates
     * @throws io.barnabas.common.config.ConfigException if a certificate cannot be read
     */
    public RestClient(Optional<TlsConfig> tls) {
        this.sockets =
                tls.map(config -> TlsContext.forClient(config).socketFactory()).orElse(null);
        this.verifiesHostName = tls.isEmpty() || tls.get().verifiesHostName();
    }

    /**
     * Reads a resource.
     *
     * @param path with the query, encoded
     * @throws IOException if the server does not answer
     */
    public Answer get(RestServer server, String path) throws IOException {
        return send("GET", server, path);
    }

    /** As {@link #get}, with any HTTP method. */
    public Answer send(String method, RestServer server, String path) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(server.url() + path).toURL().openConnection();
        connection.setRequestMethod(method);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setReadTimeout(READ_TIMEOUT_MS);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setRequestProperty("Accept", "application/vnd.schemaregistry.v1+json, application/json");
        if (server.credentials() != null) {
            byte[] credentials = server.credentials().value().getBytes(UTF_8);
            connection.setRequestProperty(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
        if (connection instanceof HttpsURLConnection https) {
            secure(https);
        }
        try {
            int status = connection.getResponseCode();
            boolean isError = status >= HttpURLConnection.HTTP_BAD_REQUEST;
            try (InputStream body = isError ? connection.getErrorStream() : connection.getInputStream()) {
                return new Answer(status, body == null ? new byte[0] : body.readNBytes(MAX_BYTES));
            }
        } finally {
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
