package io.barnabas.console.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.barnabas.common.ManualTime;
import io.barnabas.common.record.SchemaId;
import io.barnabas.common.search.Schemas.Decoded;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.console.access.FakeUser;
import io.barnabas.server.config.KafkaConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SchemaDecoderTest {
    private static final byte[] WITH_SCHEMA = {0, 0, 0, 1, 2, 7};
    private static final byte[] NO_HEADER = {};

    private final ManualTime time = new ManualTime();

    @Test
    void shouldDecodeOnlyWhatHasASchema() {
        SchemaDecoder decoder = new SchemaDecoder((subject, bytes) -> "{}", time);

        assertEquals(new Decoded(SchemaId.of(258), "{}", null), decoder.decode("s", NO_HEADER, WITH_SCHEMA));
        assertNull(decoder.decode("s", NO_HEADER, new byte[] {0, 0, 0, 1}));
        assertNull(decoder.decode("s", NO_HEADER, new byte[] {1, 0, 0, 1, 2}));
        assertNull(SchemaDecoder.NONE.decode("s", NO_HEADER, WITH_SCHEMA));
    }

    @Test
    void shouldNotTakeAnUnknownIdWithoutAMessageForAnOutage() throws IOException {
        HttpServer registry = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        registry.createContext("/", exchange -> {
            exchange.sendResponseHeaders(404, 0);
            exchange.getResponseBody().write("{\"error_code\": 40403}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        registry.start();
        try {
            String url = "http://127.0.0.1:" + registry.getAddress().getPort();
            var config = KafkaConfig.of(Map.of("zookeeper.connect", "zk:2181", "confluent.schema.registry.url", url));
            SchemaDecoder decoder = SchemaDecoder.of(config, topic -> true, time);

            decoder.forUser(FakeUser.without("tina", Set.of("ALTER CLUSTER kafka-cluster")))
                    .decode("s", NO_HEADER, WITH_SCHEMA);

            assertFalse(decoder.isRegistryDown());
        } finally {
            registry.stop(0);
        }
    }

    @Test
    void shouldUseTheBrokersPemKeyStoreForMutualTls(@TempDir Path dir) throws Exception {
        // Given a registry that requires a client certificate
        TestCertificates certificates = new TestCertificates(dir).issue("node", "CN=node", "localhost");
        Map<String, String> settings = new HashMap<>(Map.of(
                "zookeeper.connect", "localhost:2181",
                "confluent.ssl.keystore.type", "PEM",
                "confluent.ssl.keystore.location",
                        certificates.keyStore("node", Format.PEM).toString(),
                "confluent.ssl.truststore.type", "PEM",
                "confluent.ssl.truststore.location",
                        certificates.trustStore(Format.PEM).toString()));
        TlsContext tls = TlsContext.forServer(
                TlsConfig.withPrefix("confluent.", settings).orElseThrow());
        HttpsServer registry = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.setHttpsConfigurator(new HttpsConfigurator(tls.sslContext()) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters required = getSSLContext().getDefaultSSLParameters();
                required.setNeedClientAuth(true);
                required.setProtocols(new String[] {"TLSv1.2"});
                parameters.setSSLParameters(required);
            }
        });
        registry.createContext("/schemas/ids/258", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"schema\": \"\\\"int\\\"\"}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        registry.start();
        settings.put(
                "confluent.schema.registry.url",
                "https://localhost:" + registry.getAddress().getPort());
        // An unknown key, which AlterConfigs accepts, must not reach the client.
        settings.put("confluent.schema.registry.ssl.enabled.protocols", "TLSv1.3");
        try {
            // When
            Decoded decoded = SchemaDecoder.of(KafkaConfig.of(settings), topic -> true, time)
                    .decode("s", NO_HEADER, WITH_SCHEMA);

            // Then
            assertEquals(new Decoded(SchemaId.of(258), "-4", null), decoded);
            settings.put("confluent.ssl.enabled.protocols", "TLSv1.3");
            assertNull(SchemaDecoder.of(KafkaConfig.of(settings), topic -> true, time)
                    .decode("s", NO_HEADER, WITH_SCHEMA)
                    .json());
        } finally {
            registry.stop(0);
        }
    }

    @Test
    void shouldGoOnAfterDataThatDoesNotFit() {
        AtomicInteger calls = new AtomicInteger();
        SchemaDecoder decoder = new SchemaDecoder(
                (subject, bytes) -> {
                    calls.incrementAndGet();
                    throw new IllegalStateException("too short");
                },
                time);

        assertEquals(new Decoded(SchemaId.of(258), null, "too short"), decoder.decode("s", NO_HEADER, WITH_SCHEMA));
        decoder.decode("s", NO_HEADER, WITH_SCHEMA);

        assertEquals(2, calls.get());
    }

    @Test
    void shouldNotWaitForASilentRegistryAgainAndAgain() {
        // Given
        AtomicInteger calls = new AtomicInteger();
        SchemaDecoder decoder = new SchemaDecoder(
                (subject, bytes) -> {
                    calls.incrementAndGet();
                    throw new UncheckedIOException("no answer", new IOException());
                },
                time);

        // When
        decoder.decode("s", NO_HEADER, WITH_SCHEMA);
        decoder.decode("s", NO_HEADER, WITH_SCHEMA);

        // Then
        assertEquals(1, calls.get());
        time.pass(10, TimeUnit.SECONDS);
        decoder.decode("s", NO_HEADER, WITH_SCHEMA);
        assertEquals(2, calls.get());
    }
}
