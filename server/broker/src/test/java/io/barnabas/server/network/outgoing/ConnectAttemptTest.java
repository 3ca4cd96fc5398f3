package io.barnabas.server.network.outgoing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

class ConnectAttemptTest {
    /** A crowded listener lets a handshake wait for more than Netty's default of ten seconds. */
    @Test
    void shouldWaitThirtySecondsForATlsHandshake() throws NoSuchAlgorithmException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();

        assertEquals(30_000, ConnectAttempt.newTlsHandler(engine).getHandshakeTimeoutMillis());
    }
}
