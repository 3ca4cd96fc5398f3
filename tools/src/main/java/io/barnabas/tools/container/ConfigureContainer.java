package io.barnabas.tools.container;

import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Writes the settings of the servers that the environment variables of a container describe into {@code /etc/kafka}:
 * {@code kafka.properties}, {@code zookeeper.properties}, {@code schema-registry.properties} or {@code connect.properties}.
 */
public final class ConfigureContainer {
    /** Users and passwords that must be in ZooKeeper before the broker starts: a user and its password per line. */
    static final String SCRAM_USERS = "scram-users";

    /** Logins to ZooKeeper, for the option {@code java.security.auth.login.config}. */
    static final String ZOOKEEPER_JAAS = "zookeeper_jaas.conf";

    private static final List<String> FILES = List.of(
            "kafka.properties",
            "zookeeper.properties",
            "schema-registry.properties",
            "connect.properties",
            SCRAM_USERS,
            ZOOKEEPER_JAAS);

    private static final Pattern NO_SETTING = Pattern.compile("(.*_)?OPTS|(JMX|LOG4J)_.*");

    private final Path home;
    private final Container container;
    private final Variables variables;

    /** @param home the folder of the installation */
    ConfigureContainer(Path home, Path root, Map<String, String> environment, Consumer<String> log) {
        this.home = home;
        this.container = new Container(root, log);
        this.variables = new Variables(environment);
    }

    /** Expects the folder of the installation, and the folder that has the container's paths. */
    public static void main(String[] args) {
        try {
            new ConfigureContainer(Path.of(args[0]), Path.of(args[1]), System.getenv(), System.out::println).run();
        } catch (TerseException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    void run() {
        FILES.forEach(container::delete);
        String role = role();
        container.say("Configuring: " + role);
        try {
            switch (role) {
                case "broker" -> new BrokerSettings(container, variables).write();
                case "zookeeper" -> new ZooKeeperSettings(container, variables).write();
                case "schema-registry" -> writeRegistry();
                case "connect" -> writeConnect();
                default ->
                    throw new TerseException("BARNABAS_ROLE is '" + role
                            + "'. It can be broker, zookeeper, schema-registry or connect.");
            }
            writeLog4j();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String role() {
        String role = variables.get("BARNABAS_ROLE", "");
        if (!role.isEmpty()) {
            return role;
        } else if (variables.has("CONNECT_BOOTSTRAP_SERVERS")) {
            return "connect";
        } else if (variables.has("SCHEMA_REGISTRY_KAFKASTORE_(BOOTSTRAP_SERVERS|CONNECTION_URL)")) {
            return "schema-registry";
        }
        boolean broker = variables.has(
                "KAFKA_(CFG_.*|ZOOKEEPER_CONNECT|PROCESS_ROLES|BROKER_ID|NODE_ID|LISTENERS|ADVERTISED_LISTENERS)");
        return !broker && variables.has("(ZOO|ZOOKEEPER)_.*|ALLOW_ANONYMOUS_LOGIN") ? "zookeeper" : "broker";
    }

    private void writeRegistry() {
        Map<String, String> settings = variables.properties("SCHEMA_REGISTRY_", NO_SETTING);
        settings.putIfAbsent("listeners", "http://0.0.0.0:8081");
        container.write("schema-registry.properties", settings);
    }

    private void writeConnect() {
        Map<String, String> settings = variables.properties("CONNECT_", NO_SETTING);
        settings.putIfAbsent("listeners", "http://0.0.0.0:" + settings.getOrDefault("rest.port", "8083"));
        // The plugins of the image, beside those of the user.
        String own = home.resolve("libs/plugins") + "," + home.resolve("components/tables");
        settings.merge("plugin.path", own, (user, image) -> user + "," + image);
        // Our converter reads the same settings and writes the same bytes.
        settings.replaceAll((name, value) -> value.equals("io.confluent.connect.avro.AvroConverter")
                ? "io.barnabas.connect.avro.AvroConverter"
                : value);
        container.write("connect.properties", settings);
    }

    /** The log goes to the container's output. Variables set its level, and the levels of loggers: name=LEVEL,name=LEVEL. */
    private void writeLog4j() throws IOException {
        String level = "INFO";
        StringBuilder loggers = new StringBuilder();
        for (Map.Entry<String, String> variable : variables.startingWith("").entrySet()) {
            if (variable.getKey().matches("\\w+_LOG4J_ROOT_LOGLEVEL|ZOO_LOG_LEVEL")) {
                level = variable.getValue();
            } else if (variable.getKey().matches("\\w+_LOG4J_LOGGERS")) {
                for (String logger : variable.getValue().split("\\s*,\\s*")) {
                    loggers.append("log4j.logger.").append(logger).append('\n');
                }
            }
        }
        StringBuilder text = new StringBuilder("log4j.rootLogger=" + level + ", stdout\n");
        for (String line : Files.readAllLines(home.resolve("config/log4j.properties"))) {
            if (line.startsWith("log4j.appender.stdout") || line.startsWith("log4j.logger.")) {
                text.append(line.replaceAll(",\\s*\\w+Appender$", "")).append('\n');
            }
        }
        container.write("log4j.properties", text.append(loggers).toString());
    }
}
