package io.barnabas.tools.doctor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;

/** A TLS handshake that accepts every authority, to see the server's certificate. Nothing else is sent. */
final class CertificateProbe {
    private X509Certificate certificate;
    private boolean forAnotherName;
    private boolean asksForCertificate;

    private CertificateProbe() {}

    /** @param host the name that the certificate should be for, if {@code checksName} */
    static CertificateProbe of(InetSocketAddress address, String host, boolean checksName, int timeoutMs) {
        CertificateProbe probe = new CertificateProbe();
        try (Socket plain = new Socket()) {
            plain.connect(address, timeoutMs);
            plain.setSoTimeout(timeoutMs);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {probe.new NoKeys()}, new TrustManager[] {probe.new AnyAuthority()}, null);
            SSLSocket socket =
                    (SSLSocket) context.getSocketFactory().createSocket(plain, host, address.getPort(), true);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm(checksName ? "HTTPS" : null);
            socket.setSSLParameters(parameters);
            socket.startHandshake();
        } catch (IOException e) {
            probe.forAnotherName = isAboutName(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK does not support TLS", e);
        }
        return probe;
    }

    private static boolean isAboutName(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof CertificateException
                    && String.valueOf(each.getMessage()).startsWith("No ")) {
                return true;
            }
        }
        return false;
    }

    /** The server's certificate; null if it does not speak TLS. */
    X509Certificate certificate() {
        return certificate;
    }

    boolean isForAnotherName() {
        return forAnotherName;
    }

    /** Whether the server asks clients for a certificate. */
    boolean asksForCertificate() {
        return asksForCertificate;
    }

    /** The JDK checks the name in the certificate after this. */
    private final class AnyAuthority implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {
            certificate = chain[0];
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    private final class NoKeys implements X509KeyManager {
        @Override
        public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
            asksForCertificate = true;
            return null;
        }

        @Override
        public String[] getClientAliases(String keyType, Principal[] issuers) {
            return null;
        }

        @Override
        public String[] getServerAliases(String keyType, Principal[] issuers) {
            return null;
        }

        @Override
        public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
            return null;
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return null;
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return null;
        }
    }
}
