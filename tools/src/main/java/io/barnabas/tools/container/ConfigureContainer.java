package io.barnabas.tools.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.TextFiles;
import io.barnabas.common.TextFiles.InvalidTextException;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Writes the settings of the servers that the environment variables of a container describe into {@code /etc/kafka}:
 * {@code kafka.properties}, {@code zookeeper.properties}, {@code schema-registry.properties} or {@code connect.properties}.
 */
public final class ConfigureContainer {
    /** Users and passwords that must be in ZooKeeper before the broker starts: per line a user, a tab, and its escaped password. */
    static final String SCRAM_USERS = "scram-users";

    private static final String LOG4J = "log4j.properties";

    private static final List<String> FILES = List.of(
            "kafka.properties",
            "zookeeper.properties",
            "schema-registry.properties",
            "connect.properties",
            SCRAM_USERS,
            Jaas.FILE,
            Jaas.COMMANDS_FILE);

    private static final Pattern NO_SETTING = Pattern.compile("(.*_)?OPTS|(JMX|LOG4J)_.*");

    /** The prefixes of each role's variables, as regular expressions. */
    private static final Map<String, String> PREFIXES = Map.of(
            "broker",
            "KAFKA|ALLOW_PLAINTEXT",
            "zookeeper",
            "ZOO|ZOOKEEPER|ALLOW_ANONYMOUS",
            "schema-registry",
            "SCHEMA_REGISTRY",
            "connect",
            "CONNECT");

    private final Path home;
    private final Container container;
    private final Variables variables;
    private final MountedFiles mounted;

    /** @param home the folder of the installation */
    ConfigureContainer(Path home, Path root, Map<String, String> environment, Consumer<String> log) {
        this.home = home;
        this.variables = new Variables(environment);
        this.container = new Container(root, variables.get("BARNABAS_CONF_DIR", Container.CONFIGURATION), log);
        // Only an image has the copy.
        Path copy = home.resolve("container/config");
        this.mounted = new MountedFiles(container, Files.exists(copy) ? copy : home.resolve("config"));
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
        try {
            String role = role();
            container.say("Configuring: " + role);
            switch (role) {
                case "broker" -> new BrokerSettings(container, variables, mounted).write();
                case "zookeeper" -> new ZooKeeperSettings(container, variables).write(mounted);
                case "schema-registry" -> writeRegistry();
                case "connect" -> writeConnect();
                default ->
                    throw new TerseException("BARNABAS_ROLE is '" + role
                            + "'. It can be broker, zookeeper, schema-registry or connect.");
            }
            variables.throwIfProtectionIsUnread(PREFIXES.get(role));
            if (Files.exists(container.written(ZooKeeperSettings.FILE))) {
                // A broker's container also runs ZooKeeper if that replaces a KRaft controller.
                variables.throwIfProtectionIsUnread(PREFIXES.get("zookeeper"));
            }
            writeLog4j();
        } catch (TerseException e) {
            // Scripts of users call "launch" without looking at the exit code of "configure".
            FILES.forEach(container::delete);
            throw e;
        } catch (InvalidTextException e) {
            FILES.forEach(container::delete);
            throw new TerseException(e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String role() throws IOException {
        String role = variables.get("BARNABAS_ROLE", "");
        if (!role.isEmpty()) {
            return role;
        } else if (variables.has("CONNECT_BOOTSTRAP_SERVERS")) {
            return "connect";
        } else if (variables.has("SCHEMA_REGISTRY_KAFKASTORE_(BOOTSTRAP_SERVERS|CONNECTION_URL)")) {
            return "schema-registry";
        }
        boolean broker = variables.has(
                        "KAFKA_(CFG_.*|ZOOKEEPER_CONNECT|PROCESS_ROLES|BROKER_ID|NODE_ID|LISTENERS|ADVERTISED_LISTENERS)")
                || mounted.first(BitnamiSecurity.places(variables, "server.properties"))
                        .isPresent();
        boolean zookeeper = variables.has("(ZOO|ZOOKEEPER)_.*|ALLOW_ANONYMOUS_LOGIN")
                || !new Wurstmeister(container, variables).ofZooKeeper("data").isEmpty()
                || ZooKeeperSettings.places(variables).stream().anyMatch(container::has);
        return !broker && zookeeper ? "zookeeper" : "broker";
    }

    private void writeRegistry() {
        Map<String, String> settings = variables.properties("SCHEMA_REGISTRY_", NO_SETTING);
        settings.putIfAbsent("listeners", "http://0.0.0.0:8081");
        container.write("schema-registry.properties", settings);
    }

    private void writeConnect() {
        Map<String, String> settings = variables.properties("CONNECT_", NO_SETTING);
        String host = settings.getOrDefault("rest.host.name", "0.0.0.0");
        settings.putIfAbsent("listeners", "http://" + host + ":" + settings.getOrDefault("rest.port", "8083"));
        // The plugins of the image, beside those of the user.
        String own = home.resolve("libs/plugins") + "," + home.resolve("components/tables");
        settings.merge("plugin.path", own, (user, image) -> user + "," + image);
        container.write("connect.properties", settings);
    }

    /**
     * Without a file of the user, the log goes to the container's output. Variables set its level, and the levels of loggers:
     * name=LEVEL,name=LEVEL.
     */
    private void writeLog4j() throws IOException {
        Optional<Path> file = mounted.first(BitnamiSecurity.places(variables, LOG4J));
        if (file.isPresent() && Files.size(file.get()) > 0) {
            container.write(LOG4J, TextFiles.read(file.get(), UTF_8));
            return;
        }
        String level = "INFO";
        StringBuilder loggers = new StringBuilder();
        for (Map.Entry<String, String> variable : variables.startingWith("").entrySet()) {
            if (variable.getKey().matches("\\w+_LOG4J_ROOT_LOGLEVEL|ZOO_LOG_LEVEL")) {
                level = variables.get(variable.getKey(), level);
            } else if (variable.getKey().matches("\\w+_LOG4J_LOGGERS")) {
                for (String logger : variable.getValue().split("\\s*,\\s*")) {
                    loggers.append("log4j.logger.").append(logger).append('\n');
                }
            }
        }
        if (variables.has("ZOO_LOG_LEVEL")) {
            // ZooKeeper's logger has a level of its own in the example, and reports every health check.
            loggers.insert(0, "log4j.logger.org.apache.zookeeper=" + level + "\n");
        }
        StringBuilder text = new StringBuilder("log4j.rootLogger=" + level + ", stdout\n");
        for (String line : Files.readAllLines(mounted.examples().resolve(LOG4J))) {
            if (line.startsWith("log4j.appender.stdout") || line.startsWith("log4j.logger.")) {
                text.append(line.replaceAll(",\\s*\\w+Appender$", "")).append('\n');
            }
        }
        container.write(LOG4J, text.append(loggers).toString());
    }
}
