package io.barnabas.tests.integration;

import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Certificates, users and settings of a secured cluster. The password of each user is {@code NAME-secret}. */
public final class TestSecurity {
    private final TestCertificates certificates;
    private final Path keyStore;
    private final Path trustStore;

    /** @param work a folder for the files */
    public TestSecurity(Path work) {
        try {
            certificates = new TestCertificates(Files.createDirectories(work.resolve("certificates")))
                    .issue("broker", "CN=broker", "localhost", "127.0.0.1")
                    .issue("client", "CN=client,OU=Apps", "client");
            keyStore = certificates.keyStore("broker", Format.PKCS12);
            trustStore = certificates.trustStore(Format.PKCS12);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The certificates could not be made", e);
        }
    }

    /** The certificate of the brokers, in a file that a test may replace. */
    public Path brokerKeyStore() {
        return keyStore;
    }

    public TestCertificates certificates() {
        return certificates;
    }

    /** TLS settings of a broker. */
    public List<String> brokerTls() {
        return List.of(
                "ssl.keystore.location=" + keyStore,
                "ssl.keystore.type=PKCS12",
                "ssl.keystore.password=" + TestCertificates.PASSWORD,
                "ssl.truststore.location=" + trustStore,
                "ssl.truststore.type=PKCS12",
                "ssl.truststore.password=" + TestCertificates.PASSWORD);
    }

    /** A login entry for a user with a password. */
    public static String jaas(String mechanism, String user, String... furtherOptions) {
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        return "org.apache.kafka.common.security." + module + " required username=\"" + user + "\" password=\"" + user
                + "-secret\" " + String.join(" ", furtherOptions) + ";";
    }

    /** Settings of a client that trusts the brokers. */
    public Map<String, String> tlsClient() {
        return new HashMap<>(Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.location",
                trustStore.toString(),
                "ssl.truststore.type",
                "PKCS12",
                "ssl.truststore.password",
                TestCertificates.PASSWORD));
    }

    /** Settings of a client with a certificate. */
    public Map<String, String> certifiedClient() {
        try {
            Map<String, String> settings = tlsClient();
            settings.put(
                    "ssl.keystore.location",
                    certificates.keyStore("client", Format.PKCS12).toString());
            settings.put("ssl.keystore.type", "PKCS12");
            settings.put("ssl.keystore.password", TestCertificates.PASSWORD);
            return settings;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Settings of a client that logs in. */
    public Map<String, String> client(String protocol, String mechanism, String user) {
        Map<String, String> settings = tlsClient();
        settings.put("security.protocol", protocol);
        settings.put("sasl.mechanism", mechanism);
        settings.put("sasl.jaas.config", jaas(mechanism, user));
        return settings;
    }

    /** Creates users with SCRAM credentials before the first broker starts. */
    public static void createUsers(Path work, String zooKeeper, String... users) {
        for (String user : users) {
            List<String> arguments = new ArrayList<>(List.of("--zookeeper", zooKeeper, "--alter"));
            arguments.addAll(List.of("--entity-type", "users", "--entity-name", user));
            arguments.addAll(List.of("--add-config", "SCRAM-SHA-256=[password=" + user + "-secret]"));
            RunningProcess tool = Installation.run(work, "kafka-configs.sh", arguments.toArray(String[]::new));
            if (!tool.out().contains("Completed updating config for entity: user-principal '" + user + "'.")) {
                throw new AssertionError("The user was not created:\n" + tool.transcript());
            }
        }
    }

    /** TLS with the key store and the trust store that these settings of a client name. */
    public static SSLContext sslContext(Map<String, String> client) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(load(client.get("ssl.truststore.location")));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(load(client.get("ssl.keystore.location")), TestCertificates.PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    /** Returns an empty key store if there is no file. */
    private static KeyStore load(String path) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream file = path == null ? null : new FileInputStream(path)) {
            store.load(file, TestCertificates.PASSWORD.toCharArray());
        }
        return store;
    }
}
