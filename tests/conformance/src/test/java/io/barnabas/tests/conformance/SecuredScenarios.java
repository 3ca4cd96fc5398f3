package io.barnabas.tests.conformance;

import static io.barnabas.tests.conformance.ClientProgram.bytes;
import static io.barnabas.tests.conformance.ClientProgram.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Scenarios for kafka-clients: TLS and SASL. */
final class SecuredScenarios {
    private static final String MODULES = "org.apache.kafka.common.security.";

    private SecuredScenarios() {}

    /** Returns one scenario for each connection in the file. */
    static Map<String, ClientMain.Use> of(Path file, String prefix) throws IOException {
        Map<String, ClientMain.Use> uses = new LinkedHashMap<>();
        for (Connection connection : Connection.read(file)) {
            uses.put(connection.name(), () -> writeAndRead(connection, prefix));
        }
        return uses;
    }

    private static void writeAndRead(Connection connection, String prefix) throws Exception {
        ClientProgram program = new ClientProgram(settings(connection), prefix);
        String topic = program.topic(connection.name(), 1);
        List<String> values = List.of("0", "1", "2");
        try (KafkaProducer<byte[], byte[]> producer = program.producer()) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, bytes(value))).get();
            }
        }
        expect(values, new GroupScenarios(program).take(topic, topic, values.size()));
    }

    private static Map<String, String> settings(Connection connection) throws IOException {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("bootstrap.servers", connection.address());
        settings.put("security.protocol", connection.protocol());
        if (!connection.authority().equals(Connection.NONE)) {
            settings.put("ssl.truststore.type", "PEM");
            settings.put("ssl.truststore.location", connection.authority());
        }
        if (!connection.certificate().equals(Connection.NONE)) {
            // The key is passed as text, because version 2.8 requires a password for a key in a file.
            String pem = Files.readString(Path.of(connection.certificate()));
            settings.put("ssl.keystore.type", "PEM");
            settings.put("ssl.keystore.key", pem);
            settings.put("ssl.keystore.certificate.chain", pem);
        }
        if (!connection.mechanism().equals(Connection.NONE)) {
            settings.put("sasl.mechanism", connection.mechanism());
            settings.put("sasl.jaas.config", login(connection));
        }
        if (connection.mechanism().equals("GSSAPI")) {
            settings.put("sasl.kerberos.service.name", "kafka");
            Path configuration = Path.of(connection.secret()).resolveSibling("krb5.conf");
            System.setProperty("java.security.krb5.conf", configuration.toString());
        }
        if (connection.mechanism().equals("OAUTHBEARER")) {
            settings.put("sasl.login.callback.handler.class", GivenToken.class.getName());
        }
        return settings;
    }

    private static String login(Connection connection) {
        switch (connection.mechanism()) {
            case "OAUTHBEARER":
                return MODULES + "oauthbearer.OAuthBearerLoginModule required token=\"" + connection.secret() + "\";";
            case "GSSAPI":
                return "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab=\""
                        + connection.secret() + "\" principal=\"" + connection.user() + "\";";
            case "PLAIN":
                return MODULES + "plain.PlainLoginModule " + password(connection);
            default:
                return MODULES + "scram.ScramLoginModule " + password(connection);
        }
    }

    private static String password(Connection connection) {
        return "required username=\"" + connection.user() + "\" password=\"" + connection.secret() + "\";";
    }
}
