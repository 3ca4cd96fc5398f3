package io.barnabas.coordination.zookeeper;

import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.coordination.CoordinationException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathValidatorException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Util;
import org.jspecify.annotations.Nullable;

/**
 * The certificates at both ends of the connections to ZooKeeper. The broker's session cannot tell them: it is connected to only one server,
 * and possibly since before the last renewal.
 */
public final class ZooKeeperCertificates {
    private static final int TIMEOUT_MS = 2_000;

    private ZooKeeperCertificates() {}

    /**
     * Returns the certificates that the next connection would present, and those of each server that answers. It reads the stores and
     * connects to all servers, so it blocks.
     *
     * @param config settings with TLS
     * @throws CoordinationException if a store cannot be used
     */
    public static List<WatchedCertificate> read(ZooKeeperConfig config) {
        ZKClientConfig client = ClientSettings.of(config).client();
        TlsProbe probe = new TlsProbe(client);
        List<WatchedCertificate> certificates = new ArrayList<>();
        try (X509Util tls = new ClientX509Util()) {
            KeyStore trusted = trustStore(tls, client);
            certificates.addAll(WatchedCertificate.ofStores(
                    "the broker's connection to ZooKeeper", keyStore(tls, client), trusted));
            for (InetSocketAddress server :
                    ConnectString.parse(config.connect()).addresses()) {
                String use = "ZooKeeper server " + server.getHostString() + ":" + server.getPort();
                List<? extends Certificate> chain = chainOf(server, probe, use);
                certificates.addAll(chain.isEmpty() ? List.of() : WatchedCertificate.of(use, chain, trusted));
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new CoordinationException("A store of zookeeper.ssl.* cannot be read: " + e.getMessage(), e);
        }
        return certificates;
    }

    /** Returns the chain that a server presents; empty if the server does not answer. */
    private static List<? extends Certificate> chainOf(InetSocketAddress server, TlsProbe probe, String name) {
        List<? extends Certificate> chain = List.of();
        try (SSLSocket socket = probe.newSocket()) {
            socket.connect(new InetSocketAddress(server.getHostString(), server.getPort()), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.startHandshake();
            chain = List.of(socket.getSession().getPeerCertificates());
            // A command lets the server end the connection in order. Otherwise it might log a stack trace.
            Finding.probe(socket, name);
        } catch (IOException e) {
            // An expired certificate fails the handshake, and is the one that must be named most of all.
            CertPathValidatorException invalid = TlsStores.find(e, CertPathValidatorException.class);
            if (invalid != null && invalid.getCertPath() != null) {
                chain = invalid.getCertPath().getCertificates();
            }
        }
        return chain;
    }

    private static @Nullable KeyStore keyStore(X509Util tls, ZKClientConfig client)
            throws IOException, GeneralSecurityException {
        String file = client.getProperty(TlsProperties.KEY_STORE, "");
        String password = tls.getPasswordFromConfigPropertyOrFile(
                client, tls.getSslKeystorePasswdProperty(), tls.getSslKeystorePasswdPathProperty());
        return file.isEmpty()
                ? null
                : X509Util.loadKeyStore(file, password, client.getProperty(tls.getSslKeystoreTypeProperty()));
    }

    private static @Nullable KeyStore trustStore(X509Util tls, ZKClientConfig client)
            throws IOException, GeneralSecurityException {
        String file = client.getProperty(TlsProperties.TRUST_STORE, "");
        String password = tls.getPasswordFromConfigPropertyOrFile(
                client, tls.getSslTruststorePasswdProperty(), tls.getSslTruststorePasswdPathProperty());
        return file.isEmpty()
                ? null
                : X509Util.loadTrustStore(file, password, client.getProperty(tls.getSslTruststoreTypeProperty()));
    }
}
