package io.barnabas.common.security.tls;

import io.barnabas.common.config.ConfigException;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Certificates and parameters for TLS connections, read once. Immutable: a changed certificate needs a new context. */
public final class TlsContext {
    private static final String REJECT_RENEGOTIATION = "jdk.tls.rejectClientInitiatedRenegotiation";

    private final TlsSource source;
    private final TlsConfig config;
    private final KeyStore keyStore;
    private final KeyStore trustStore;
    private final boolean isServer;
    private final SSLContext context;
    /** The source of BoringSSL engines; null if the JDK encrypts. */
    private final Supplier<SSLEngine> nativeEngines;

    private TlsContext(TlsSource source, KeyStore keyStore, KeyStore trustStore, boolean isServer) {
        this.source = source;
        this.config = source.config();
        this.keyStore = keyStore;
        this.trustStore = trustStore;
        this.isServer = isServer;
        try {
            context = config.provider() == null
                    ? SSLContext.getInstance(config.protocol())
                    : SSLContext.getInstance(config.protocol(), config.provider());
            KeyManager[] keyManagers = keyManagers();
            TrustManager[] trustManagers = trustManagers();
            context.init(
                    keyManagers,
                    trustManagers,
                    config.secureRandom() == null ? null : SecureRandom.getInstance(config.secureRandom()));
            // Reports unknown protocols and cipher suites now, and not with the first connection.
            SSLEngine engine = newServerEngine();
            // BoringSSL ignores the choice of cipher suites for TLS 1.3.
            boolean mayBeNative = isServer
                    && config.provider() == null
                    && config.secureRandom() == null
                    && config.cipherSuites().isEmpty();
            nativeEngines = mayBeNative ? NativeTls.serverEngines(engine, keyManagers, trustManagers) : null;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new ConfigException("TLS cannot be set up from the ssl.* settings: " + e.getMessage());
        }
    }

    /**
     * Creates the context for the connections of a listener.
     *
     * @throws ConfigException if the settings or the files cannot be used
     */
    public static TlsContext forServer(TlsConfig config) {
        // A handshake costs a server much more than a client. Kafka's clients never ask for a second one.
        if (System.getProperty(REJECT_RENEGOTIATION) == null) {
            System.setProperty(REJECT_RENEGOTIATION, "true");
        }
        return read(config, true);
    }

    /**
     * Creates the context for connections to servers.
     *
     * @throws ConfigException if the settings or the files cannot be used
     */
    public static TlsContext forClient(TlsConfig config) {
        return read(config, false);
    }

    private static TlsContext read(TlsConfig config, boolean isServer) {
        TlsSource source = TlsSource.of(config);
        KeyStore keyStore = KeyStores.keyStore(config.keyStore());
        if (isServer && keyStore == null) {
            throw new ConfigException("A TLS listener needs a certificate: set ssl.keystore.location");
        }
        return new TlsContext(source, keyStore, KeyStores.trustStore(config.trustStore()), isServer);
    }

    /** A context with the trust store and the parameters of this one, and the key store that another one has read. */
    TlsContext withKeysOf(TlsContext other) {
        return new TlsContext(source.withKeysOf(other.source), other.keyStore, trustStore, isServer);
    }

    TlsSource source() {
        return source;
    }

    /** The server's side of a new connection of a listener. It is native if the library is in the class path. */
    public SSLEngine newListenerEngine() {
        return isNative() ? nativeEngines.get() : newServerEngine();
    }

    /** Whether {@link #newListenerEngine} encrypts with BoringSSL instead of the JDK. */
    public boolean isNative() {
        return nativeEngines != null;
    }

    /** The server's side of a new connection, in Java. */
    public SSLEngine newServerEngine() {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        SSLParameters parameters = versionsAndSuites(engine.getSSLParameters());
        switch (config.clientAuth()) {
            case NONE -> parameters.setWantClientAuth(false);
            case REQUESTED -> parameters.setWantClientAuth(true);
            case REQUIRED -> parameters.setNeedClientAuth(true);
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
     * The client's side of a new connection.
     *
     * @param host the name to which the client connects, not its resolved address: the certificate must be for it
     */
    public SSLEngine newClientEngine(String host, int port) {
        SSLEngine engine = context.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        engine.setSSLParameters(ofClient(engine.getSSLParameters()));
        return engine;
    }

    /**
     * The client's side of a connection with blocking reads and writes. The first of them starts the handshake.
     *
     * @param connected a connected socket, which is closed with the returned one
     * @param host the name to which the client connects
     */
    public Socket newClientSocket(Socket connected, String host) throws IOException {
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(connected, host, connected.getPort(), true);
        socket.setSSLParameters(ofClient(socket.getSSLParameters()));
        return socket;
    }

    /** The certificates for the JDK's newer HTTP client, which also needs {@link #sslParameters}. */
    public SSLContext sslContext() {
        return context;
    }

    /** The versions and cipher suites. */
    public SSLParameters sslParameters() {
        return versionsAndSuites(context.getDefaultSSLParameters());
    }

    private SSLParameters ofClient(SSLParameters parameters) {
        parameters.setEndpointIdentificationAlgorithm(config.verifiesHostName() ? "HTTPS" : null);
        return versionsAndSuites(parameters);
    }

    SSLParameters versionsAndSuites(SSLParameters parameters) {
        if (!config.enabledProtocols().isEmpty()) {
            parameters.setProtocols(config.enabledProtocols().toArray(String[]::new));
        }
        if (!config.cipherSuites().isEmpty()) {
            parameters.setCipherSuites(config.cipherSuites().toArray(String[]::new));
        }
        return parameters;
    }

    public TlsConfig config() {
        return config;
    }

    /** The certificates in the key store that belong to private keys, without those of their CAs; empty without a key store. */
    public List<X509Certificate> ownCertificates() {
        return ownChains().stream().map(chain -> chain.get(0)).toList();
    }

    List<List<X509Certificate>> ownChains() {
        return Chains.ofKeys(keyStore);
    }

    /**
     * The certificates that this context presents, with those of their CAs.
     *
     * @param use see {@link WatchedCertificate#use}
     */
    public List<WatchedCertificate> watched(String use) {
        return WatchedCertificate.ofStores(use, keyStore, trustStore);
    }

    /**
     * Checks that the key store can serve handshakes. A key store does not compare its keys with their certificates.
     *
     * @throws ConfigException if it has no private key, or one that does not belong to its certificate
     */
    public void throwIfKeysDoNotMatch() {
        if (ownCertificates().isEmpty()) {
            throw new ConfigException("The key store has no private key with a certificate");
        }
        char[] password = config.keyStore().keyPasswordChars();
        try {
            for (String alias : Collections.list(keyStore.aliases())) {
                if (keyStore.getKey(alias, password == null ? new char[0] : password) instanceof PrivateKey key
                        && !isPair(key, keyStore.getCertificate(alias).getPublicKey())) {
                    throw new ConfigException("The private key does not belong to the certificate");
                }
            }
        } catch (GeneralSecurityException e) {
            throw new ConfigException("The private key cannot be used with the certificate: " + e.getMessage());
        }
    }

    private static boolean isPair(PrivateKey privateKey, PublicKey publicKey) throws GeneralSecurityException {
        if (privateKey instanceof RSAKey first && publicKey instanceof RSAKey second) {
            // This includes RSASSA-PSS, whose signatures would need parameters.
            return first.getModulus().equals(second.getModulus());
        }
        String algorithm = privateKey.getAlgorithm();
        Signature signature = Signature.getInstance(
                switch (algorithm) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA", "DSA" -> "SHA256with" + algorithm;
                    default -> algorithm;
                });
        signature.initSign(privateKey);
        signature.update((byte) 0);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update((byte) 0);
        return signature.verify(signed);
    }

    private KeyManager[] keyManagers() throws GeneralSecurityException {
        if (keyStore == null) {
            return null;
        }
        KeyManagerFactory factory = KeyManagerFactory.getInstance(
                config.keyManagerAlgorithm() == null
                        ? KeyManagerFactory.getDefaultAlgorithm()
                        : config.keyManagerAlgorithm());
        char[] password = config.keyStore().keyPasswordChars();
        try {
            factory.init(keyStore, password == null ? new char[0] : password);
        } catch (UnrecoverableKeyException e) {
            throw new ConfigException("ssl.key.password is wrong for the private key of the key store");
        }
        return factory.getKeyManagers();
    }

    /** Returns the trust managers; null for the certificates that the JDK trusts. */
    private TrustManager[] trustManagers() throws GeneralSecurityException {
        if (trustStore == null) {
            return null;
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(
                config.trustManagerAlgorithm() == null
                        ? TrustManagerFactory.getDefaultAlgorithm()
                        : config.trustManagerAlgorithm());
        factory.init(trustStore);
        return factory.getTrustManagers();
    }
}
