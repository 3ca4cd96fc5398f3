package io.barnabas.tools.container;

import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Users and certificates from the variables of bitnami/kafka. The other images take Kafka's own settings for these. */
final class BitnamiSecurity {
    private static final String LIST = "[;,\\s]+";

    private final Container container;
    private final Variables variables;
    private final Map<String, String> settings;
    private final Map<String, String> users = new HashMap<>();

    /** @param settings the broker's settings, which are completed */
    BitnamiSecurity(Container container, Variables variables, Map<String, String> settings) {
        this.container = container;
        this.variables = variables;
        this.settings = settings;
    }

    void add() {
        Map<String, String> protocols = new HashMap<>();
        for (String entry :
                settings.getOrDefault("listener.security.protocol.map", "").split(",")) {
            String[] parts = entry.strip().split(":");
            protocols.put(parts[0], parts[parts.length - 1]);
        }
        String controller = settings.getOrDefault("controller.listener.names", "CONTROLLER");
        for (String listener : settings.getOrDefault("listeners", "").split(",")) {
            String name = listener.strip().split(":")[0];
            String protocol = protocols.getOrDefault(name, name);
            if (name.equals(controller)) {
                continue;
            }
            if (protocol.endsWith("SSL")) {
                addCertificates();
            }
            if (protocol.startsWith("SASL")) {
                addLogins(name);
            }
        }
        if (!users.isEmpty()) {
            StringBuilder lines = new StringBuilder();
            users.forEach((user, password) ->
                    lines.append(user).append('\t').append(password).append('\n'));
            container.write(ConfigureContainer.SCRAM_USERS, lines.toString());
        }
        addZooKeeperLogin();
    }

    private void addLogins(String listener) {
        settings.putIfAbsent("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
        List<String> names = new ArrayList<>(
                Arrays.asList(variables.get("KAFKA_CLIENT_USERS", "user").split(LIST)));
        List<String> passwords = new ArrayList<>(
                Arrays.asList(variables.get("KAFKA_CLIENT_PASSWORDS", "bitnami").split(LIST)));
        if (names.size() != passwords.size()) {
            throw new TerseException(
                    "KAFKA_CLIENT_USERS and KAFKA_CLIENT_PASSWORDS must have the same number of entries.");
        }
        String own = "";
        if (listener.equals(settings.getOrDefault("inter.broker.listener.name", "INTERNAL"))) {
            names.add(variables.get("KAFKA_INTER_BROKER_USER", "user"));
            passwords.add(variables.get("KAFKA_INTER_BROKER_PASSWORD", "bitnami"));
            own = " username=\"" + names.get(names.size() - 1) + "\" password=\"" + passwords.get(names.size() - 1)
                    + "\"";
        }
        StringBuilder plain =
                new StringBuilder("org.apache.kafka.common.security.plain.PlainLoginModule required" + own);
        for (int i = 0; i < names.size(); i++) {
            plain.append(" user_")
                    .append(names.get(i))
                    .append("=\"")
                    .append(passwords.get(i))
                    .append('"');
        }
        for (String mechanism : settings.get("sasl.enabled.mechanisms").split("\\s*,\\s*")) {
            boolean scram = mechanism.startsWith("SCRAM");
            String login = scram
                    ? "org.apache.kafka.common.security.scram.ScramLoginModule required" + own + ";"
                    : plain + ";";
            String key = "listener.name." + listener + "." + mechanism + ".sasl.jaas.config";
            settings.putIfAbsent(key.toLowerCase(Locale.ROOT), login);
            for (int i = 0; scram && i < names.size(); i++) {
                users.put(names.get(i), passwords.get(i));
            }
        }
    }

    private void addCertificates() {
        String type = variables.get("KAFKA_TLS_TYPE", "JKS");
        String ending = type.toLowerCase(Locale.ROOT);
        String folder = container.has("/bitnami/kafka/config/certs")
                ? "/bitnami/kafka/config/certs"
                : "/opt/bitnami/kafka/config/certs";
        Path certificates = container.path(folder);
        Path keystore = certificates.resolve("kafka.keystore." + ending);
        if (type.equals("PEM")) {
            // Kafka expects the key and its certificates in one file.
            container.write("keystore.pem", read(certificates.resolve("kafka.keystore.key")) + read(keystore));
            keystore = container.path(Container.CONFIGURATION).resolve("keystore.pem");
        }
        settings.putIfAbsent("ssl.keystore.location", keystore.toString());
        settings.putIfAbsent("ssl.keystore.type", type);
        settings.putIfAbsent(
                "ssl.truststore.location",
                variables.get(
                        "KAFKA_TLS_TRUSTSTORE_FILE",
                        certificates.resolve("kafka.truststore." + ending).toString()));
        settings.putIfAbsent("ssl.truststore.type", type);
        settings.putIfAbsent("ssl.client.auth", variables.get("KAFKA_TLS_CLIENT_AUTH", "required"));
        String password = variables.get("KAFKA_CERTIFICATE_PASSWORD", "");
        if (!password.isEmpty()) {
            settings.putIfAbsent("ssl.key.password", password);
            if (!type.equals("PEM")) {
                settings.putIfAbsent("ssl.keystore.password", password);
                settings.putIfAbsent("ssl.truststore.password", password);
            }
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip() + "\n";
        } catch (IOException e) {
            throw new TerseException("A listener uses TLS, but " + file + " cannot be read. Mount it there.");
        }
    }

    private void addZooKeeperLogin() {
        String user = variables.get("KAFKA_ZOOKEEPER_USER", "");
        if (!user.isEmpty()) {
            container.write(
                    ConfigureContainer.ZOOKEEPER_JAAS,
                    "Client {\n  org.apache.zookeeper.server.auth.DigestLoginModule required\n  username=\"" + user
                            + "\" password=\"" + variables.get("KAFKA_ZOOKEEPER_PASSWORD", "") + "\";\n};\n");
        }
        if (variables.get("KAFKA_ZOOKEEPER_PROTOCOL", "").endsWith("SSL")) {
            throw new TerseException("KAFKA_ZOOKEEPER_PROTOCOL=SSL is not supported. "
                    + "Set KAFKA_CFG_ZOOKEEPER_SSL_CLIENT_ENABLE and the settings beside it instead.");
        }
    }
}
