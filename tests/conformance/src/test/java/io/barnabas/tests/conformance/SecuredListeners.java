package io.barnabas.tests.conformance;

import static io.barnabas.tests.conformance.Connection.NONE;

import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.kerby.kerberos.kerb.KrbException;

/**
 * A listener for each security protocol, with certificates, tokens and two users: alice may write and read, bob may only
 * create topics, and logs in with PLAIN only. Their passwords are {@code NAME-secret}.
 */
final class SecuredListeners implements AutoCloseable {
    private static final List<String> MECHANISMS =
            List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "GSSAPI");
    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final String SERVICE = "kafka/localhost";

    private final Path work;
    private final String ssl = address();
    private final String sasl = address();
    private final String saslSsl = address();
    private final String trusted;
    private final String untrusted;
    private final String broker;
    private final String alice;
    private final Path keySet;
    private final String token;
    private final KerberosServer kerberos;
    private final String brokerKeyTab;
    private final String aliceKeyTab;

    SecuredListeners(Path work) {
        this.work = work;
        try {
            TestCertificates certificates = new TestCertificates(Files.createDirectories(work.resolve("certificates")))
                    .issue("broker", "CN=broker", "localhost", "127.0.0.1")
                    .issue("alice", "CN=alice");
            trusted = certificates.trustStore(Format.PEM).toString();
            broker = certificates.keyStore("broker", Format.PEM).toString();
            alice = certificates.keyStore("alice", Format.PEM).toString();
            untrusted = Files.writeString(work.resolve("untrusted.pem"), firstCertificate(alice))
                    .toString();
            TokenIssuer issuer = new TokenIssuer();
            keySet = Files.writeString(work.resolve("keys.json"), issuer.keySet());
            token = issuer.token("alice", "kafka");
            kerberos = new KerberosServer(Files.createDirectories(work.resolve("kerberos")));
            brokerKeyTab = kerberos.keyTab(SERVICE).toString();
            aliceKeyTab = kerberos.keyTab("alice").toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException | KrbException e) {
            throw new IllegalStateException("The certificates and keys could not be made", e);
        }
    }

    private static String firstCertificate(String file) throws IOException {
        String pem = Files.readString(Path.of(file));
        String end = "-----END CERTIFICATE-----";
        return pem.substring(pem.indexOf("-----BEGIN CERTIFICATE-----"), pem.indexOf(end) + end.length());
    }

    private static String address() {
        return "localhost:" + Ports.free(); // Kerberos needs a host name
    }

    /** Each connection is a column of the table. */
    List<Connection> connections() {
        List<Connection> connections = new ArrayList<>();
        connections.add(new Connection("SSL", ssl, "SSL", NONE, NONE, NONE, trusted, alice));
        for (String mechanism : MECHANISMS) {
            String user = mechanism.equals("GSSAPI") ? KerberosServer.principal("alice") : "alice";
            String secret = secret(mechanism);
            connections.add(new Connection(mechanism, sasl, "SASL_PLAINTEXT", mechanism, user, secret, NONE, NONE));
            connections.add(encrypted("TLS-" + mechanism, mechanism, user, secret, trusted));
        }
        connections.add(encrypted("password", "PLAIN", "alice", "wrong", trusted));
        connections.add(encrypted("scram-password", "SCRAM-SHA-512", "alice", "wrong", trusted));
        connections.add(encrypted("token", "OAUTHBEARER", "alice", token.replaceAll(".{8}$", "AAAAAAAA"), trusted));
        connections.add(encrypted("authority", "PLAIN", "alice", "alice-secret", untrusted));
        connections.add(encrypted("permission", "PLAIN", "bob", "bob-secret", trusted));
        return connections;
    }

    private String secret(String mechanism) {
        return switch (mechanism) {
            case "OAUTHBEARER" -> token;
            case "GSSAPI" -> aliceKeyTab;
            default -> "alice-secret";
        };
    }

    private Connection encrypted(String name, String mechanism, String user, String secret, String authority) {
        return new Connection(name, saslSsl, "SASL_SSL", mechanism, user, secret, authority, NONE);
    }

    /** Options of the broker's JVM. */
    String jvmOptions() {
        return "-Djava.security.krb5.conf=" + kerberos.configuration();
    }

    /** Creates the users and their permissions, before the first broker starts, and returns its settings. */
    List<String> prepare(LocalCluster cluster) {
        String zooKeeper = cluster.zooKeeperAddress();
        run("kafka-configs.sh --zookeeper " + zooKeeper + " --alter --entity-type users --entity-name alice"
                + " --add-config SCRAM-SHA-256=[password=alice-secret],SCRAM-SHA-512=[password=alice-secret]");
        String allow = "kafka-acls.sh --authorizer-properties zookeeper.connect=" + zooKeeper
                + " --add --topic * --allow-principal User:";
        run(allow + "alice --producer --consumer --group *");
        run(allow + "bob --operation Create --operation Describe");
        return settings(cluster.bootstrap());
    }

    private void run(String command) {
        String[] words = command.split(" ", 2);
        RunningProcess process = Installation.run(work, words[0], words[1].split(" "));
        if (process.awaitExit(Duration.ZERO) != 0) {
            throw new AssertionError(words[0] + " failed:\n" + process.transcript());
        }
    }

    private List<String> settings(String open) {
        List<String> settings = new ArrayList<>(List.of(
                "listeners=PLAINTEXT://" + open + ",SSL://" + ssl + ",SASL_PLAINTEXT://" + sasl + ",SASL_SSL://"
                        + saslSsl,
                "ssl.keystore.type=PEM",
                "ssl.keystore.location=" + broker,
                "ssl.truststore.type=PEM",
                "ssl.truststore.location=" + trusted,
                "ssl.client.auth=required",
                "ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/",
                "sasl.enabled.mechanisms=" + String.join(",", MECHANISMS),
                "sasl.oauthbearer.jwks.endpoint.url=" + keySet.toUri(),
                "sasl.oauthbearer.expected.audience=kafka",
                "sasl.oauthbearer.expected.issuer=" + TokenIssuer.NAME,
                "sasl.kerberos.service.name=kafka",
                "sasl.kerberos.principal.to.local.rules=RULE:[1:$1]",
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                "super.users=User:ANONYMOUS"));
        for (String listener : List.of("sasl_plaintext", "sasl_ssl")) {
            String prefix = "listener.name." + listener + ".";
            for (String mechanism : MECHANISMS) {
                String name = mechanism.toLowerCase(Locale.ROOT);
                settings.add(prefix + name + ".sasl.jaas.config=" + login(mechanism));
            }
            settings.add(prefix + "oauthbearer.sasl.server.callback.handler.class=" + MODULES
                    + "oauthbearer.OAuthBearerValidatorCallbackHandler");
        }
        return settings;
    }

    private String login(String mechanism) {
        return switch (mechanism) {
            case "PLAIN" ->
                MODULES + "plain.PlainLoginModule required user_alice=\"alice-secret\" user_bob=\"bob-secret\";";
            case "OAUTHBEARER" -> MODULES + "oauthbearer.OAuthBearerLoginModule required;";
            case "GSSAPI" ->
                "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true"
                        + " isInitiator=false keyTab=\"" + brokerKeyTab + "\" principal=\""
                        + KerberosServer.principal(SERVICE)
                        + "\";";
            default -> MODULES + "scram.ScramLoginModule required;";
        };
    }

    @Override
    public void close() {
        kerberos.close();
    }
}
