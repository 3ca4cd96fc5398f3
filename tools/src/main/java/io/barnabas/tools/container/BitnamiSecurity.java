package io.barnabas.tools.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.TextFiles;
import io.barnabas.common.TextFiles.InvalidTextException;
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
    private static final String INSTALLED = "/opt/bitnami/kafka/config/";
    private static final String BROKER_PASSWORD = "KAFKA_INTER_BROKER_PASSWORD";

    private final Container container;
    private final Variables variables;
    private final Map<String, String> settings;
    private final Map<String, String> scramUsers = new TreeMap<>();
    private String kafkaClientSection = "";

    /** @param settings the broker's settings, which are completed */
    BitnamiSecurity(Container container, Variables variables, Map<String, String> settings) {
        this.container = container;
        this.variables = variables;
        this.settings = settings;
    }

    /** The places where bitnami/kafka looks for a file of the user, such as settings or certificates. */
    static List<String> places(Variables variables, String name) {
        String volume = variables.get("KAFKA_VOLUME_DIR", "/bitnami/kafka");
        return List.of(INSTALLED + name, variables.get("KAFKA_MOUNTED_CONF_DIR", volume + "/config") + "/" + name);
    }

    /** A certificate on the volume replaces that of the installation. */
    private Path certificate(String name) {
        List<String> places = places(variables, "certs/" + name);
        return container.path(places.get(container.has(places.get(1)) ? 1 : 0));
    }

    void add() throws IOException {
        for (Listener listener : listeners()) {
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
        finish();
    }

    /** Adds what is not in a mounted server.properties: users in ZooKeeper, and the way to ZooKeeper. */
    void addToFile() throws IOException {
        if (listeners().stream().anyMatch(Listener::usesSasl)
                && variables.isOn("KAFKA_ZOOKEEPER_BOOTSTRAP_SCRAM_USERS", false)) {
            scramUsers.putAll(Jaas.users(variables, "KAFKA_CLIENT", "user"));
            // Charts set these for every mechanism. Their init container has written them into the file.
            String user = brokerUser();
            String password = variables.get(BROKER_PASSWORD, "");
            if (interBrokerMechanism().startsWith("SCRAM") && !password.isEmpty()) {
                scramUsers.put(user, password);
            }
        }
        if (listeners().stream().anyMatch(Listener::usesTls)) {
            // Charts up to 23 always describe their stores. The file has to name them itself.
            List.of("KAFKA_TLS_TYPE", "KAFKA_TLS_TRUSTSTORE_FILE", "KAFKA_CERTIFICATE_PASSWORD")
                    .forEach(variables::get);
        }
        finish();
    }

    private List<Listener> listeners() {
        return Listener.all(settings).stream()
                .filter(listener -> !listener.isController())
                .toList();
    }

    /**
     * Maps a path in Bitnami's installation to the file on the volume. Bitnami's image copies the volume's files there, so settings name
     * the copies.
     */
    private String original(String value) {
        if (!value.startsWith(INSTALLED)) {
            return value;
        }
        String onVolume =
                places(variables, value.substring(INSTALLED.length()).strip()).get(1);
        return container.has(onVolume) ? container.path(onVolume).toString() : value;
    }

    private void finish() throws IOException {
        settings.replaceAll((name, value) -> original(value));
        if (!variables.isOn("ALLOW_PLAINTEXT_LISTENER", true)
                && listeners().stream().noneMatch(Listener::isProtected)) {
            throw new TerseException("ALLOW_PLAINTEXT_LISTENER is off, but no listener uses TLS or SASL.");
        }
        if (!scramUsers.isEmpty()) {
            StringBuilder lines = new StringBuilder();
            scramUsers.forEach((user, password) -> lines.append(user + "\t" + Container.escaped(password) + "\n"));
            container.write(ConfigureContainer.SCRAM_USERS, lines.toString());
        }
        String protocol = variables.get("KAFKA_ZOOKEEPER_PROTOCOL", "PLAINTEXT").toUpperCase(Locale.ROOT);
        if (!protocol.matches("PLAINTEXT|SASL|SSL|SASL_SSL")) {
            throw new TerseException(
                    "KAFKA_ZOOKEEPER_PROTOCOL is '" + protocol + "'. It can be PLAINTEXT, SASL, SSL or SASL_SSL.");
        }
        if (protocol.endsWith("SSL")) {
            addZooKeeperTls();
        }
        addZooKeeperLogin(protocol);
        if (Jaas.expectsGeneratedFile(container, variables)) {
            Path ofServer = container.written(Jaas.FILE);
            Jaas.writeForCommands(
                    container, kafkaClientSection + (Files.exists(ofServer) ? Files.readString(ofServer) : ""));
        }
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
        String module = MODULES + (scram ? "scram.ScramLoginModule" : "plain.PlainLoginModule") + " required";
        // Commands log in with PLAIN if it is enabled.
        if ((!scram || kafkaClientSection.isEmpty()) && !users.isEmpty() && !Jaas.hasUsersFile(container, variables)) {
            String first = users.keySet().iterator().next();
            kafkaClientSection =
                    "KafkaClient {\n  " + module + "\n  " + Jaas.login(first, users.get(first)) + ";\n};\n";
        }
        String options = "";
        boolean betweenBrokers = listener.name().equalsIgnoreCase(interBrokerListener());
        // The generated file had one list of users for all listeners.
        if ((betweenBrokers || Jaas.expectsGeneratedFile(container, variables))
                && mechanism.equals(interBrokerMechanism())) {
            String password = variables.get(BROKER_PASSWORD, "");
            if (!password.isEmpty()) {
                users.put(brokerUser(), password);
                options = " " + Jaas.login(brokerUser(), password);
            } else if (betweenBrokers && needsSetting) {
                throw noDefault(BROKER_PASSWORD, listener);
            }
        }
        if (scram) {
            scramUsers.putAll(users);
        } else if (users.isEmpty() && !betweenBrokers) {
            throw noDefault("KAFKA_CLIENT_PASSWORDS", listener);
        }
        if (needsSetting) {
            settings.put(key, Container.escaped(module + options + (scram ? "" : Jaas.accounts(users, " ")) + ";"));
        }
    }

    private String brokerUser() {
        return variables.get("KAFKA_INTER_BROKER_USER", "user");
    }

    private String interBrokerMechanism() {
        return settings.getOrDefault("sasl.mechanism.inter.broker.protocol", "");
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
        settings.putIfAbsent("ssl.keystore.location", keystore("kafka", ending).toString());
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

    /** @param owner "kafka" for the listeners, or "zookeeper" for the client of ZooKeeper */
    private Path keystore(String owner, String ending) {
        String name = owner + ".keystore." + ending;
        if (!ending.equals("pem")) {
            return certificate(name);
        }
        // Kafka expects the key and its certificates in one file.
        container.write(name, read(certificate(owner + ".keystore.key")) + read(certificate(name)));
        return container.written(name);
    }

    private void addClientAuth(Listener listener) {
        settings.putIfAbsent("ssl.client.auth", variables.get("KAFKA_TLS_CLIENT_AUTH", "required"));
        String clientAuth = variables.get("KAFKA_TLS_" + listener.name() + "_CLIENT_AUTH", "");
        if (clientAuth.isEmpty() && listeners().stream().noneMatch(other -> other.usesTls() && !other.usesSasl())) {
            // SASL_SSL ignores the setting for all listeners, so the variable would have no effect.
            clientAuth = variables.get("KAFKA_TLS_CLIENT_AUTH", "");
        }
        if (!clientAuth.isEmpty()) {
            settings.putIfAbsent(listener.key("ssl.client.auth"), clientAuth);
        }
    }

    private static String read(Path file) {
        try {
            return TextFiles.read(file, UTF_8).strip() + "\n";
        } catch (InvalidTextException e) {
            throw new TerseException(e.getMessage());
        } catch (IOException e) {
            throw new TerseException("TLS is on, but " + file + " cannot be read. Mount it there.");
        }
    }

    private void addZooKeeperTls() {
        String prefix = "KAFKA_ZOOKEEPER_TLS_";
        String ending = variables.get(prefix + "TYPE", "JKS").toLowerCase(Locale.ROOT);
        settings.put("zookeeper.ssl.client.enable", "true");
        // ZooKeeper may not ask for a certificate.
        if (Files.exists(certificate("zookeeper.keystore." + ending))) {
            settings.putIfAbsent(
                    "zookeeper.ssl.keystore.location",
                    keystore("zookeeper", ending).toString());
        }
        settings.putIfAbsent(
                "zookeeper.ssl.truststore.location",
                variables.get(
                        prefix + "TRUSTSTORE_FILE",
                        certificate("zookeeper.truststore." + ending).toString()));
        for (String store : List.of("keystore", "truststore")) {
            String password = variables.get(prefix + store.toUpperCase(Locale.ROOT) + "_PASSWORD", "");
            if (!password.isEmpty()) {
                settings.putIfAbsent("zookeeper.ssl." + store + ".password", Container.escaped(password));
            }
        }
        if (!variables.isOn(prefix + "VERIFY_HOSTNAME", true)) {
            settings.putIfAbsent("zookeeper.ssl.endpoint.identification.algorithm", "");
        }
    }

    private void addZooKeeperLogin(String protocol) {
        if (Jaas.hasUsersFile(container, variables)) {
            return;
        }
        String user = variables.get("KAFKA_ZOOKEEPER_USER", "");
        if (!user.isEmpty()) {
            String login = Jaas.login(user, variables.get("KAFKA_ZOOKEEPER_PASSWORD", ""));
            container.write(Jaas.FILE, Jaas.section("Client", "\n  " + login));
        } else if (protocol.startsWith("SASL")) {
            throw new TerseException("KAFKA_ZOOKEEPER_PROTOCOL=" + protocol + " needs KAFKA_ZOOKEEPER_USER.");
        }
    }
}
