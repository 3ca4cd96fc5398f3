package io.barnabas.common.security.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.security.tls.TlsConfig.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The JDK's engine is the client. */
class NativeTlsTest {
    @BeforeEach
    void needTheLibrary() {
        // The build has the one for Linux on x86_64.
        assumeTrue(OpenSsl.isAvailable(), "no native TLS library for this platform");
    }

    private static TlsConfig config(Map<String, String> settings) {
        String file;
        try {
            file = Path.of(NativeTlsTest.class.getResource("localhost.p12").toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
        Map<String, String> all = new HashMap<>(settings);
        for (String store : List.of("ssl.keystore", "ssl.truststore")) {
            all.put(store + ".location", file);
            all.put(store + ".password", "secret");
        }
        return TlsConfig.of(ConfigDef.of(TlsKeys.ofClients()).parse(all));
    }

    private static boolean isNative(SSLEngine engine) {
        return engine.getClass().getName().startsWith("io.netty.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void shouldServeClientsWithACertificate(String version) throws SSLException {
        // Given
        TlsConfig config = config(Map.of("ssl.enabled.protocols", version));
        SSLEngine server =
                TlsContext.forServer(config.withClientAuth(ClientAuth.REQUIRED)).newListenerEngine();
        SSLEngine client = TlsContext.forClient(config).newClientEngine("localhost", 9093);

        // When
        Handshake.between(client, server);

        // Then
        assertTrue(isNative(server));
        assertEquals(version, server.getSession().getProtocol());
        assertEquals("CN=localhost", server.getSession().getPeerPrincipal().getName());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssl.provider=SunJSSE", "ssl.cipher.suites=TLS_AES_128_GCM_SHA256"})
    void shouldNotBeUsedIfItWouldIgnoreASetting(String setting) {
        String[] parts = setting.split("=");
        TlsConfig config = config(Map.of(parts[0], parts[1]));

        assertFalse(isNative(TlsContext.forServer(config).newListenerEngine()));
    }
}
