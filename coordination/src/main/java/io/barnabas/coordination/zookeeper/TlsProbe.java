package io.barnabas.coordination.zookeeper;

import io.barnabas.coordination.CoordinationException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.SSLContextAndOptions;
import org.jspecify.annotations.Nullable;

/**
 * Makes TLS connections with the settings of ZooKeeper's client, and says why they fail. The client itself only logs stack
 * traces and tries again.
 */
final class TlsProbe {
    private static final String KEY_STORE = "zookeeper.ssl.keystore";
    private static final String TRUST_STORE = "zookeeper.ssl.truststore";

    private final ZKClientConfig client;
    private final SSLContextAndOptions context;

    /**
     * Loads the key store and the trust store.
     *
     * @throws CoordinationException if a key store or trust store cannot be used
     */
    TlsProbe(ZKClientConfig client) {
        this.client = client;
        this.context = new TlsStores(KEY_STORE, TRUST_STORE).load(client);
    }

    /** A socket that is not connected yet. */
    SSLSocket newSocket() throws IOException {
        try {
            SSLSocket socket = context.createSSLSocket();
            if (TlsProperties.verifiesHostNames(client)) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                socket.setSSLParameters(parameters);
            }
            return socket;
        } catch (IllegalArgumentException e) {
            throw new CoordinationException(
                    "The JVM does not know a value of zookeeper.ssl.enabled.protocols, zookeeper.ssl.protocol or"
                            + " zookeeper.ssl.cipher.suites: " + e.getMessage(),
                    e);
        }
    }

    /** Completes the handshake, and checks whether the server serves. */
    Finding probe(Socket socket, String server) throws IOException {
        SocketAddress address = socket.getRemoteSocketAddress();
        int timeoutMs = socket.getSoTimeout();
        try {
            ((SSLSocket) socket).startHandshake();
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            Finding finding = explainHandshake(e, server);
            return finding == null ? explainClosed(address, timeoutMs, server) : finding;
        }
        try {
            return Finding.probe(socket, server);
        } catch (IOException e) {
            // With TLS 1.3 the client's handshake ends before the server has looked at its certificate.
            return refusal(e.getMessage(), server);
        }
    }

    /** Explains a failed handshake. Returns null if the server has only closed the connection. */
    private @Nullable Finding explainHandshake(IOException failure, String server) {
        if (TlsStores.find(failure, CertificateExpiredException.class) != null) {
            return hopeless("the certificate of " + server + " has expired", "Renew it.");
        }
        if (TlsStores.find(failure, CertPathBuilderException.class) != null
                || TlsStores.find(failure, CertPathValidatorException.class) != null) {
            String store = client.getProperty(TlsProperties.TRUST_STORE, "");
            return hopeless(
                    "the certificate of " + server + " is not trusted",
                    store.isEmpty()
                            ? "Set " + TRUST_STORE + ".location to a file with the certificate of its issuer."
                            : "Add the certificate of its issuer to " + TRUST_STORE + ".location=" + store + ".");
        }
        CertificateException refused = TlsStores.find(failure, CertificateException.class);
        if (refused != null) {
            return hopeless(
                    "the certificate of " + server + " is for another host (" + refused.getMessage() + ")",
                    "Use a host name of the certificate in zookeeper.connect, or set"
                            + " zookeeper.ssl.endpoint.identification.algorithm to nothing.");
        }
        String message = String.valueOf(failure.getMessage());
        if (message.contains("fatal alert") && (message.contains("certificate") || message.contains("unknown_ca"))) {
            return refusal(message, server);
        }
        if (message.contains("fatal alert") || message.startsWith("No appropriate protocol")) {
            return hopeless(
                    "the TLS handshake with " + server + " failed (" + message + ")",
                    "Check zookeeper.ssl.enabled.protocols and zookeeper.ssl.cipher.suites, and ZooKeeper's"
                            + " ssl.enabledProtocols and ssl.ciphersuites.");
        }
        return null;
    }

    /**
     * Explains a connection that was closed in the handshake, by trying one without TLS. A server without TLS closes the connection. One
     * that refuses the client certificate may do the same.
     */
    private Finding explainClosed(SocketAddress address, int timeoutMs, String server) throws IOException {
        try (Socket plain = new Socket()) {
            plain.connect(address, timeoutMs);
            plain.setSoTimeout(timeoutMs);
            if (Finding.probe(plain, server).responds()) {
                return hopeless(
                        server + " does not speak TLS",
                        "Use the secureClientPort of ZooKeeper in zookeeper.connect, or set"
                                + " zookeeper.ssl.client.enable=false.");
            }
        }
        Finding refusal = refusal("it closes the connection", server);
        return new Finding(false, Finding.DOUBTFUL_MS, refusal.reason(), refusal.advice());
    }

    private Finding refusal(@Nullable String message, String server) {
        return TlsProperties.hasKeyStore(client)
                ? hopeless(
                        server + " refuses the client certificate (" + message + ")",
                        "The truststore of ZooKeeper needs the issuer of the certificate in " + KEY_STORE + ".location="
                                + client.getProperty(TlsProperties.KEY_STORE) + ".")
                : hopeless(
                        server + " wants a client certificate",
                        "Set " + KEY_STORE + ".location and " + KEY_STORE + ".password.");
    }

    private static Finding hopeless(String reason, String advice) {
        return new Finding(false, 0, reason, advice);
    }
}
