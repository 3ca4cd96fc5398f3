package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.tls.TlsContext;
import java.nio.ByteBuffer;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** Checks with a handshake in memory that brokers accept each other. */
public final class TrustCheck {
    private static final String HOST = "localhost";
    private static final int MAX_STEPS = 1_000;

    private TrustCheck() {}

    /**
     * Checks that brokers with these TLS settings trust each other. It does not check host names.
     *
     * @throws ConfigException if the handshake fails; the message names the cause and the cure
     */
    public static void throwIfNotTrusted(String listener, TlsContext tls) {
        try {
            connect(tls, tls);
        } catch (SSLException e) {
            throw new ConfigException("Other brokers would not accept the certificate of listener " + listener
                    + ", through which they connect. " + causeAndCure(e));
        }
    }

    private static String causeAndCure(SSLException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException) {
                return "It has expired, or an authority in its chain has (" + cause.getMessage()
                        + "). Put a renewed certificate into ssl.keystore.location.";
            } else if (cause instanceof CertificateNotYetValidException) {
                return "It is not valid yet (" + cause.getMessage()
                        + "). Check this machine's clock, or keep the previous certificate until that time.";
            } else if (cause instanceof CertPathBuilderException
                    || (cause instanceof CertPathValidatorException invalid
                            && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR)) {
                return "The trust store lacks the authority (CA) that has issued it. Add that authority to"
                        + " ssl.truststore.location on all brokers first, or put a certificate of a trusted authority,"
                        + " with its whole chain, into ssl.keystore.location.";
            }
        }
        return "A test handshake has failed: " + failure.getMessage() + ". Check that ssl.keystore.location has a"
                + " private key with a certificate for servers, and with ssl.client.auth also for clients. Its issuer"
                + " must be in ssl.truststore.location, and its key must fit ssl.cipher.suites.";
    }

    /**
     * Checks that brokers with the present and the new TLS settings can connect, in both directions.
     *
     * @throws ConfigException if a broker with the new settings and one with the present settings cannot connect
     */
    static void throwIfNotCompatible(TlsContext present, TlsContext renewed) {
        try {
            connect(present, present);
        } catch (SSLException e) {
            return; // The links fail already. For example, the certificate has expired, and this change renews it.
        }
        try {
            connect(present, renewed);
            connect(renewed, present);
        } catch (SSLException e) {
            throw new ConfigException(
                    "This broker could no longer connect with brokers that have the present TLS settings ("
                            + e.getMessage() + "). To change the authority, first add it to the trust stores of all"
                            + " brokers. Remove the old one after all certificates are replaced.");
        }
    }

    private static void connect(TlsContext client, TlsContext server) throws SSLException {
        SSLEngine serverEngine = server.newServerEngine();
        SSLEngine clientEngine = client.newClientEngine(HOST, 0);
        var parameters = clientEngine.getSSLParameters();
        // The names are compared by the clients that connect later. Null would leave the algorithm as it is.
        parameters.setEndpointIdentificationAlgorithm("");
        clientEngine.setSSLParameters(parameters);
        try {
            handshake(clientEngine, serverEngine);
        } catch (RuntimeException e) {
            // The JDK reports an empty trust store like this.
            throw new SSLException(e.getMessage(), e);
        }
    }

    private static void handshake(SSLEngine client, SSLEngine server) throws SSLException {
        int bytes = client.getSession().getPacketBufferSize();
        ByteBuffer toServer = ByteBuffer.allocate(2 * bytes);
        ByteBuffer toClient = ByteBuffer.allocate(2 * bytes);
        client.beginHandshake();
        server.beginHandshake();
        for (int step = 0; step < MAX_STEPS && !(isDone(client) && isDone(server)); step++) {
            advance(client, toClient, toServer);
            advance(server, toServer, toClient);
        }
        if (!isDone(client) || !isDone(server)) {
            throw new SSLException("the handshake does not end");
        }
    }

    private static boolean isDone(SSLEngine engine) {
        return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }

    private static void advance(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        ByteBuffer data = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
        switch (engine.getHandshakeStatus()) {
            case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
            case NEED_TASK -> {
                for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                    task.run();
                }
            }
            default -> {
                // Also after the end: a TLS 1.3 server sends tickets then.
                in.flip();
                if (in.hasRemaining()) {
                    SSLEngineResult result = engine.unwrap(in, data);
                    if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
                        throw new SSLException("the other side closed the connection");
                    }
                }
                in.compact();
            }
        }
    }
}
