package io.barnabas.tools.container;

import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Users and certificates from the variables of bitnami/kafka. The other images take Kafka's own settings for these. */
final class BitnamiSecurity {
    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final String BROKER_PASSWORD = "KAFKA_INTER_BROKER_PASSWORD";

    private final Container container;
    private final Variables variables;
    private final Map<String, String> settings;
    private final Map<String, String> scramUsers = new TreeMap<>();

    /** @param settings the broker's settings, which are completed */
    BitnamiSecurity(Container container, Variables variables, Map<String, String> settings) {
        this.container = container;
        this.variables = variables;
        this.settings = settings;
    }

    /** The places where bitnami/kafka looks for a file of the user, such as settings or certificates. */
    static List<String> places(Variables variables, String name) {
        String volume = variables.get("KAFKA_VOLUME_DIR", "/bitnami/kafka");
        return List.of(
                "/opt/bitnami/kafka/config/" + name, variables.get("KAFKA_MOUNTED_CONF_DIR", volume + "/config") + "/" + name);
    }

    /** A certificate on the volume replaces that of the installation. */
    private Path certificate(String name) {
        List<String> places = places(variables, "certs/" + name);
        return container.path(places.get(container.has(places.get(1)) ? 1 : 0));
    }

    void add() {
        List<Listener> listeners = Listener.all(settings).stream()
                .filter(listener -> !listener.isController())
                .toList();
        if (!variables.isOn("ALLOW_PLAINTEXT_LISTENER", true)
                && listeners.stream().noneMatch(Listener::isProtected)) {
            throw new TerseException("ALLOW_PLAINTEXT_LISTENER is off, but no listener uses TLS or SASL.");
        }
        for (Listener listener : listeners) {
            if (listener.usesTls()) {
                addCertificates(listener);
            }
            if (listener.usesSasl()) {
                settings.putIfAbsent("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
                for (String mechanism : settings.get("sasl.enabled.mechanisms").split("\\s*,\\s*")) {
                    addLogins(listener, mechanism);
                }
            }
        }
        if (!scramUsers.isEmpty()) {
            StringBuilder lines = new StringBuilder();
            scramUsers.forEach((user, password) -> lines.append(user + "\t" + Container.escaped(password) + "\n"));
            container.write(ConfigureContainer.SCRAM_USERS, lines.toString());
        }
        addZooKeeperLogin();
    }

    private void addLogins(Listener listener, String mechanism) {
        String key = listener.key(mechanism + ".sasl.jaas.config");
        // The setting would take the place of the user's file.
        boolean needsSetting = !settings.containsKey(key) && !Jaas.hasUsersFile(container, variables);
        boolean scram = mechanism.startsWith("SCRAM");
        if (!scram && !(needsSetting && mechanism.equals("PLAIN"))) {
            return;
        }
        Map<String, String> users = Jaas.users(variables, "KAFKA_CLIENT", "user");
        String options = "";
        if (listener.name().equalsIgnoreCase(interBrokerListener())
                && mechanism.equals(settings.get("sasl.mechanism.inter.broker.protocol"))) {
            String password = variables.get(BROKER_PASSWORD, "");
            if (!password.isEmpty()) {
                String user = variables.get("KAFKA_INTER_BROKER_USER", "user");
                users.put(user, password);
                options = " " + Jaas.login(user, password);
            } else if (needsSetting) {
                throw noDefault(BROKER_PASSWORD, listener);
            }
        }
        if (scram) {
            scramUsers.putAll(users);
        } else if (users.isEmpty()) {
            throw noDefault("KAFKA_CLIENT_PASSWORDS", listener);
        }
        if (needsSetting) {
            String entry = scram
                    ? "scram.ScramLoginModule required" + options
                    : "plain.PlainLoginModule required" + options + Jaas.accounts(users, " ");
            settings.put(key, Container.escaped(MODULES + entry + ";"));
        }
    }

    private String interBrokerListener() {
        return settings.getOrDefault(
                "inter.broker.listener.name", settings.getOrDefault("security.inter.broker.protocol", "INTERNAL"));
    }

    private static TerseException noDefault(String variable, Listener listener) {
        return new TerseException(variable + " is not set, but the listener " + listener.name()
                + " needs it. This image has no default password.");
    }

    private void addCertificates(Listener listener) {
        String type = variables.get("KAFKA_TLS_TYPE", "JKS").toUpperCase(Locale.ROOT);
        String ending = type.toLowerCase(Locale.ROOT);
        Path keystore = certificate("kafka.keystore." + ending);
        if (type.equals("PEM")) {
            // Kafka expects the key and its certificates in one file.
            container.write("keystore.pem", read(certificate("kafka.keystore.key")) + read(keystore));
            keystore = container.written("keystore.pem");
        }
        settings.putIfAbsent("ssl.keystore.location", keystore.toString());
        settings.putIfAbsent("ssl.keystore.type", type);
        settings.putIfAbsent(
                "ssl.truststore.location",
                variables.get(
                        "KAFKA_TLS_TRUSTSTORE_FILE",
                        certificate("kafka.truststore." + ending).toString()));
        settings.putIfAbsent("ssl.truststore.type", type);
        addClientAuth(listener);
        String password = Container.escaped(variables.get("KAFKA_CERTIFICATE_PASSWORD", ""));
        if (!password.isEmpty()) {
            settings.putIfAbsent("ssl.key.password", password);
            if (!type.equals("PEM")) {
                settings.putIfAbsent("ssl.keystore.password", password);
                settings.putIfAbsent("ssl.truststore.password", password);
            }
        }
    }

    private void addClientAuth(Listener listener) {
        settings.putIfAbsent("ssl.client.auth", variables.get("KAFKA_TLS_CLIENT_AUTH", "required"));
        String clientAuth = variables.get("KAFKA_TLS_" + listener.name() + "_CLIENT_AUTH", "");
        if (clientAuth.isEmpty() && listener.usesSasl()) {
            // SASL_SSL ignores the setting for all listeners.
            clientAuth = variables.get("KAFKA_TLS_CLIENT_AUTH", "");
        }
        if (!clientAuth.isEmpty()) {
            settings.putIfAbsent(listener.key("ssl.client.auth"), clientAuth);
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
        String protocol = variables.get("KAFKA_ZOOKEEPER_PROTOCOL", "").toUpperCase(Locale.ROOT);
        if (!List.of("", "PLAINTEXT", "SASL").contains(protocol)) {
            throw new TerseException("KAFKA_ZOOKEEPER_PROTOCOL=" + protocol + " is not supported. "
                    + "For TLS, set KAFKA_CFG_ZOOKEEPER_SSL_CLIENT_ENABLE and the settings beside it instead.");
        }
        if (Jaas.hasUsersFile(container, variables)) {
            return;
        }
        String user = variables.get("KAFKA_ZOOKEEPER_USER", "");
        if (!user.isEmpty()) {
            String login = Jaas.login(user, variables.get("KAFKA_ZOOKEEPER_PASSWORD", ""));
            container.write(
                    Jaas.FILE,
                    "Client {\n  org.apache.zookeeper.server.auth.DigestLoginModule required\n  " + login + ";\n};\n");
        } else if (protocol.equals("SASL")) {
            throw new TerseException("KAFKA_ZOOKEEPER_PROTOCOL=SASL needs KAFKA_ZOOKEEPER_USER.");
        }
    }
}
