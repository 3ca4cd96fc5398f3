package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.protocol.SchemaException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The reason why client and broker cannot agree on TLS.
 *
 * @param text the problem, as text that follows the address in a message
 * @param advice how to correct it
 */
record TlsProblem(String text, String advice) {
    private static final Set<Integer> NAMES = Set.of(2, 7);
    private static final Set<String> OWN_CERTIFICATE =
            Set.of("ssl.keystore.location", "ssl.keystore.certificate.chain");
    private static final Set<String> TRUST = Set.of("ssl.truststore.location", "ssl.truststore.certificates");

    /** @param failure the failure of the client's own attempt */
    static TlsProblem of(Examination examination, Server server, IOException failure) {
        InetSocketAddress address;
        try {
            address = server.at(server.resolve());
        } catch (IOException e) {
            return new TlsProblem("cannot be resolved", "Check the name.");
        }
        boolean checksName = !"".equals(examination.settings().get("ssl.endpoint.identification.algorithm"));
        CertificateProbe probe = CertificateProbe.of(address, server.host(), checksName, examination.timeoutMs());
        X509Certificate certificate = probe.certificate();
        if (certificate == null) {
            return withoutTls(server, address, examination.timeoutMs(), failure);
        }
        TlsProblem ofCertificate = ofValidity(certificate);
        if (ofCertificate != null) {
            return ofCertificate;
        }
        if (probe.isForAnotherName()) {
            return new TlsProblem(
                    "has a certificate for " + String.join(", ", names(certificate)) + ", and not for " + server.host(),
                    "Connect with a name in the certificate (advertised.listeners must have one, too), or give the"
                            + " broker a certificate with this name.");
        }
        if (String.valueOf(failure.getMessage()).contains("PKIX")) {
            boolean hasTrustStore = examination.settings().keySet().stream().anyMatch(TRUST::contains);
            return new TlsProblem(
                    "has a certificate that the client does not trust. Its issuer is "
                            + certificate.getIssuerX500Principal().getName(),
                    hasTrustStore
                            ? "Add the certificate of this issuer to ssl.truststore.location: keytool -importcert."
                            : "Set ssl.truststore.location to a file with the certificate of this issuer.");
        }
        return probe.asksForCertificate() ? ofClient(examination.settings()) : unknown(failure);
    }

    private static TlsProblem withoutTls(Server server, InetSocketAddress address, int timeoutMs, IOException failure) {
        try (DirectConnection connection = DirectConnection.open(address, timeoutMs, Examination.CLIENT_ID)) {
            connection.negotiate();
            return new TlsProblem(
                    "speaks Kafka's protocol without TLS",
                    "Set security.protocol=PLAINTEXT, or SASL_PLAINTEXT if it requires a login, or use the port of a"
                            + " listener with TLS.");
        } catch (IOException | SchemaException e) {
            return failure instanceof SocketTimeoutException
                    ? new TlsProblem(
                            "does not answer", "Is " + server + " a broker's port? Look into the broker's log.")
                    : unknown(failure);
        }
    }

    private static TlsProblem unknown(IOException failure) {
        return new TlsProblem(
                "refuses the TLS handshake: " + failure.getMessage(),
                "Do client and broker have a version and a cipher suite in common (ssl.enabled.protocols,"
                        + " ssl.cipher.suites)? The broker's log may say more.");
    }

    private static TlsProblem ofValidity(X509Certificate certificate) {
        try {
            certificate.checkValidity();
            return null;
        } catch (CertificateExpiredException e) {
            return new TlsProblem(
                    "has a certificate that expired on "
                            + day(certificate.getNotAfter().toInstant()),
                    "Give the broker a new certificate (ssl.keystore.location in its server.properties).");
        } catch (CertificateNotYetValidException e) {
            return new TlsProblem(
                    "has a certificate that is not valid before "
                            + day(certificate.getNotBefore().toInstant()),
                    "Compare the clocks of this host and of the host that made the certificate.");
        }
    }

    private static String day(Instant time) {
        return time.toString().substring(0, 10);
    }

    private static TlsProblem ofClient(Map<String, String> settings) {
        return settings.keySet().stream().anyMatch(OWN_CERTIFICATE::contains)
                ? new TlsProblem(
                        "refuses the client's certificate",
                        "Is its issuer in the broker's ssl.truststore.location, and is it still valid? The broker's log"
                                + " says why.")
                : new TlsProblem(
                        "requires a certificate of the client",
                        "Set ssl.keystore.location and ssl.keystore.password to a key store with the client's key.");
    }

    /** The names and addresses that a certificate is for. */
    static List<String> names(X509Certificate certificate) {
        List<String> names = new ArrayList<>();
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            for (List<?> each : alternatives == null ? List.<List<?>>of() : alternatives) {
                if (NAMES.contains(each.get(0))) {
                    names.add(String.valueOf(each.get(1)));
                }
            }
        } catch (CertificateParsingException e) {
            // The subject is shown instead.
            names.clear();
        }
        return names.isEmpty() ? List.of(certificate.getSubjectX500Principal().getName()) : names;
    }
}
