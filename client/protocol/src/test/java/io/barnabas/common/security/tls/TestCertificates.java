package io.barnabas.common.security.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/**
 * Certificates for tests, made by the JDK's keytool. One authority issues them all. A test that needs a certificate that
 * nobody trusts makes a second authority. Each certificate takes about half a second: share them among the tests of a
 * class.
 */
public final class TestCertificates {
    /** The password of all key stores, trust stores and keys. PEM files have none. */
    public static final String PASSWORD = "test-password";

    private static final String AUTHORITY = "authority";

    /** The type of a file, by its name in {@code ssl.keystore.type}. */
    public enum Format {
        PKCS12,
        JKS,
        PEM
    }

    private final Path dir;
    private final Path issued;

    /**
     * Makes the authority.
     *
     * @param dir an existing folder for all files of this authority
     */
    public TestCertificates(Path dir) throws IOException, InterruptedException {
        this.dir = dir;
        this.issued = dir.resolve("issued.p12");
        keytool("-alias", AUTHORITY, "-dname", "CN=Test authority", "-ext", "bc:c");
    }

    /**
     * Issues a certificate for servers and clients.
     *
     * @param name names the certificate and its files
     * @param distinguishedName as in {@code CN=broker, O=Test}
     * @param hosts host names and IPv4 addresses for which it is valid
     */
    public TestCertificates issue(String name, String distinguishedName, String... hosts)
            throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(
                List.of("-alias", name, "-dname", distinguishedName, "-signer", AUTHORITY, "-signerkeypass", PASSWORD));
        if (hosts.length > 0) {
            options.add("-ext");
            options.add("san="
                    + String.join(
                            ",",
                            Arrays.stream(hosts)
                                    .map(host -> (host.matches("[0-9.]+") ? "ip:" : "dns:") + host)
                                    .toList()));
        }
        keytool(options.toArray(new String[0]));
        return this;
    }

    /** Writes the key and the certificate chain with this name to a file, and returns it. */
    public Path keyStore(String name, Format format) throws IOException, GeneralSecurityException {
        KeyStore all = load();
        Key key = all.getKey(name, PASSWORD.toCharArray());
        Certificate[] chain = all.getCertificateChain(name);
        if (format == Format.PEM) {
            return write(name, pem("PRIVATE KEY", key.getEncoded()) + pem(chain));
        }
        KeyStore store = empty(format);
        store.setKeyEntry(name, key, PASSWORD.toCharArray(), chain);
        return write(name, format, store);
    }

    /** Writes the authority's certificate to a file, and returns it. */
    public Path trustStore(Format format) throws IOException, GeneralSecurityException {
        Certificate authority = load().getCertificate(AUTHORITY);
        if (format == Format.PEM) {
            return write("trusted", pem(authority));
        }
        KeyStore store = empty(format);
        store.setCertificateEntry(AUTHORITY, authority);
        return write("trusted", format, store);
    }

    private KeyStore load() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(Format.PKCS12.name());
        try (InputStream file = Files.newInputStream(issued)) {
            store.load(file, PASSWORD.toCharArray());
        }
        return store;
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

    private void keytool(String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseSerialGC",
                // The default of 10,000 rounds slows down every use of the file.
                "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
                "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
                "-J-Dkeystore.pkcs12.macIterationCount=1",
                "-genkeypair",
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-validity",
                "3650",
                "-storetype",
                Format.PKCS12.name(),
                "-keystore",
                issued.toString(),
                "-storepass",
                PASSWORD));
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String told = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("keytool failed: " + told);
        }
    }
}
