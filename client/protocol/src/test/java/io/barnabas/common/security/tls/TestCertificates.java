package io.barnabas.common.security.tls;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;

/**
 * Certificates for tests. One authority issues them all. A test that needs a certificate that nobody trusts makes a second
 * authority. A module that uses this class must depend on netty-pkitesting itself, because a test jar passes on no dependencies.
 */
public final class TestCertificates {
    /** The password of all key stores, trust stores and keys. PEM files have none. */
    public static final String PASSWORD = "test-password";

    /** The type of a file, by its name in {@code ssl.keystore.type}. */
    public enum Format {
        PKCS12,
        JKS,
        PEM
    }

    private final Path dir;
    private final X509Bundle authority;
    private final Map<String, X509Bundle> issued = new HashMap<>();

    /**
     * Makes the authority.
     *
     * @param dir an existing folder for all files of this authority
     */
    public TestCertificates(Path dir) throws GeneralSecurityException {
        this.dir = dir;
        try {
            authority =
                    builder("CN=Test authority").setIsCertificateAuthority(true).buildSelfSigned();
        } catch (Exception e) {
            throw new GeneralSecurityException(e);
        }
    }

    private TestCertificates(Path dir, X509Bundle authority) {
        this.dir = dir;
        this.authority = authority;
    }

    /** Makes an intermediate authority below this one. Its key stores have the whole chain. */
    public TestCertificates intermediate(Path dir, String distinguishedName, Instant from, Instant until)
            throws GeneralSecurityException {
        CertificateBuilder builder = builder(distinguishedName).notBefore(from).notAfter(until);
        try {
            return new TestCertificates(
                    dir, builder.setIsCertificateAuthority(true).buildIssuedBy(authority));
        } catch (Exception e) {
            throw new GeneralSecurityException(e);
        }
    }

    /**
     * Issues a certificate for servers and clients.
     *
     * @param name names the certificate and its files
     * @param distinguishedName as in {@code CN=broker, O=Test}
     * @param hosts host names, which may have a wildcard, and IPv4 addresses for which it is valid
     */
    public TestCertificates issue(String name, String distinguishedName, String... hosts)
            throws GeneralSecurityException {
        return issue(name, builder(distinguishedName), hosts);
    }

    /** Issues a certificate for {@code CN=localhost} that is valid in this period. */
    public TestCertificates issue(String name, Instant from, Instant until) throws GeneralSecurityException {
        return issue(name, builder("CN=localhost").notBefore(from).notAfter(until), "localhost");
    }

    private TestCertificates issue(String name, CertificateBuilder builder, String... hosts)
            throws GeneralSecurityException {
        GeneralName[] names = Arrays.stream(hosts)
                .map(host ->
                        new GeneralName(host.matches("[0-9.]+") ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new);
        try {
            if (names.length > 0) {
                // The builder's addSanDnsName fails on a wildcard.
                builder.addExtensionOctetString(
                        Extension.subjectAlternativeName.getId(), false, new GeneralNames(names).getEncoded());
            }
            issued.put(name, builder.buildIssuedBy(authority));
        } catch (Exception e) {
            throw new GeneralSecurityException(e);
        }
        return this;
    }

    private static CertificateBuilder builder(String distinguishedName) {
        // The default is one day, and a soak can run for longer.
        return new CertificateBuilder()
                .ecp256()
                .subject(distinguishedName)
                .notAfter(Instant.now().plus(Duration.ofDays(3650)));
    }

    /** Writes the key and the certificate chain with this name to a file, and returns it. */
    public Path keyStore(String name, Format format) throws IOException, GeneralSecurityException {
        Key key = issued.get(name).getKeyPair().getPrivate();
        Certificate[] chain = issued.get(name).getCertificatePathWithRoot();
        if (format == Format.PEM) {
            return write(name, pem("PRIVATE KEY", key.getEncoded()) + pem(chain));
        }
        KeyStore store = empty(format);
        store.setKeyEntry(name, key, PASSWORD.toCharArray(), chain);
        return write(name, format, store);
    }

    /** The certificate with this name. */
    public X509Certificate certificate(String name) {
        return issued.get(name).getCertificate();
    }

    /** Writes the authority's certificate to a file, and returns it. */
    public Path trustStore(Format format) throws IOException, GeneralSecurityException {
        if (format == Format.PEM) {
            return write("trusted", pem(authority.getCertificate()));
        }
        KeyStore store = empty(format);
        store.setCertificateEntry("authority", authority.getCertificate());
        return write("trusted", format, store);
    }

    private static KeyStore empty(Format format) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(format.name());
        store.load(null, null);
        return store;
    }

    private Path write(String name, Format format, KeyStore store) throws IOException, GeneralSecurityException {
        String ending = format == Format.PKCS12 ? ".p12" : "." + format.name().toLowerCase(Locale.ROOT);
        Path file = dir.resolve(name + ending);
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        return file;
    }

    private Path write(String name, String pem) throws IOException {
        return Files.writeString(dir.resolve(name + ".pem"), pem);
    }

    private static String pem(Certificate... certificates) throws GeneralSecurityException {
        StringBuilder text = new StringBuilder();
        for (Certificate certificate : certificates) {
            text.append(pem("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    private static String pem(String type, byte[] content) {
        String lines = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(content);
        return "-----BEGIN " + type + "-----\n" + lines + "\n-----END " + type + "-----\n";
    }
}
