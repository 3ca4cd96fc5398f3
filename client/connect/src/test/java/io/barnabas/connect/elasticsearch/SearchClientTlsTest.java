package io.barnabas.connect.elasticsearch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SearchClientTlsTest {
    @Test
    void shouldTrustOnlyTheConfiguredAuthority(@TempDir Path dir) throws Exception {
        // Given a server with a certificate of its own authority
        TestCertificates certificates = new TestCertificates(dir).issue("server", "CN=server", "127.0.0.1");
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context(certificates.keyStore("server", Format.PKCS12))));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        String url = "https://127.0.0.1:" + server.getAddress().getPort();
        Map<String, String> settings = Map.of(
                "connection.url",
                url,
                "elastic.https.ssl.truststore.type",
                "PEM",
                "elastic.https.ssl.truststore.location",
                certificates.trustStore(Format.PEM).toString());

        // When, then
        try {
            assertEquals(200, send(settings));
            UnavailableException failure =
                    assertThrows(UnavailableException.class, () -> send(Map.of("connection.url", url)));
            assertTrue(failure.getMessage().contains("PKIX"), failure.getMessage());
            Map<String, String> restricted = new HashMap<>(settings);
            restricted.put("elastic.https.ssl.enabled.protocols", "TLSv1.2");
            assertEquals(200, send(restricted));
            // This suite needs a certificate with a DSA key.
            restricted.put("elastic.https.ssl.cipher.suites", "TLS_DHE_DSS_WITH_AES_128_GCM_SHA256");
            assertThrows(UnavailableException.class, () -> send(restricted));
        } finally {
            server.stop(0);
        }
    }

    private static int send(Map<String, String> settings) throws UnavailableException {
        return new SearchClient(new ElasticsearchSinkConfig(settings))
                .send("GET", "/", "application/json", List.of())
                .status();
    }

    private static SSLContext context(Path keyStore) throws Exception {
        char[] password = TestCertificates.PASSWORD.toCharArray();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream file = Files.newInputStream(keyStore)) {
            keys.load(file, password);
        }
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }
}
