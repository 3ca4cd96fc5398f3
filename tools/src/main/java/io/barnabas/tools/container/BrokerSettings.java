package io.barnabas.tools.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.TextFiles;
import io.barnabas.common.TextFiles.InvalidTextException;
import io.barnabas.common.config.DataFolder;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The settings of a broker from KAFKA_* (cp-kafka and apache/kafka) and KAFKA_CFG_* (bitnami/kafka). If they describe KRaft, they
 * are translated, and the container gets a ZooKeeper server.
 */
final class BrokerSettings {
    private static final String FILE = "kafka.properties";
    private static final String CONNECT = "zookeeper.connect";
    private static final String LISTENERS = "listeners";
    private static final String ADVERTISED = "advertised.listeners";

    private static final Pattern NO_SETTING = Pattern.compile("OPTS|.*_(OPTS|COMMAND|FILENAME|CREDENTIALS|FILE)"
            + "|(CFG|JMX|LOG4J|TOOLS_LOG4J|KRAFT|CUB|TLS|SKIP|ZOOKEEPER_TLS)_.*"
            + "|CLIENT_(USERS?|PASSWORDS?|LISTENER_NAME|SASL_MECHANISM)"
            + "|((INTER_)?BROKER|CONTROLLER|ZOOKEEPER)_(USER|PASSWORD)|ZOOKEEPER_PROTOCOL"
            + "|HOME|VERSION|DEBUG|CLUSTER_ID|ENABLE_KRAFT|CERTIFICATE_PASSWORD|CREATE_TOPICS|(MOUNTED_CONF|VOLUME)_DIR"
            + "|ZOOKEEPER_CLIENT_?CNXN_?SOCKET|EXTRA_FLAGS");

    /** Settings that only mean something with KRaft. */
    private static final Pattern KRAFT = Pattern.compile("process\\.roles|node\\.id|controller\\.(quorum|listener)\\..*"
            + "|sasl\\.mechanism\\.controller\\.protocol|early\\.start\\.listeners|metadata\\..*");

    /**
     * SASL_PLAINTEXT or SASL_SSL as the name of a listener, whose underscore has become a dot. It is not the beginning of an
     * {@code ssl.*} setting of a listener named SASL.
     */
    private static final Pattern SASL_PROTOCOL = Pattern.compile("sasl\\.(plaintext|ssl)(?!\\.(key|trust|client\\.auth"
            + "|cipher|enabled|endpoint|engine|principal\\.mapping|protocol|provider|secure))");

    /** Settings for which bitnami/kafka prefers the older KAFKA_X to KAFKA_CFG_X. */
    private static final Pattern OLDER_NAME = Pattern.compile("(advertised\\.)?listeners|(broker|node)\\.id"
            + "|listener\\.security\\.protocol\\.map|inter\\.broker\\.listener\\.name|zookeeper\\.connect"
            + "|log\\.(dirs|retention\\.(bytes|hours)|segment\\.bytes)|message\\.max\\.bytes|num\\.partitions"
            + "|(default|offsets\\.topic|transaction\\.state\\.log)\\.replication\\.factor"
            + "|(delete\\.topic|auto\\.create\\.topics)\\.enable");

    /** The real names of the settings whose variables in bitnami/kafka are named differently. */
    private static final Map<String, String> MISNAMED = Map.of(
            "logs.dirs", "log.dirs", "segment.bytes", "log.segment.bytes", "max.message.bytes", "message.max.bytes");

    /** Files of other images and of older releases. A user may expect them to be read. */
    private static final List<String> UNREAD = List.of(
            "/etc/kafka/server.properties",
            "/etc/kafka/kafka.properties",
            "/etc/kafka/docker/server.properties",
            "/etc/kafka/kraft/server.properties",
            "/opt/bitnami/kafka/conf/server.properties",
            "/opt/bitnami/kafka/config/kraft/server.properties",
            "/bitnami/kafka/conf/server.properties",
            "/bitnami/kafka/config/kraft/server.properties",
            "/bitnami/kafka/config/server.properties");

    private final Container container;
    private final Variables variables;
    private final MountedFiles mounted;
    private final Wurstmeister wurstmeister;
    private final Map<String, String> settings = new TreeMap<>();

    BrokerSettings(Container container, Variables variables, MountedFiles mounted) {
        this.mounted = mounted;
        this.container = container;
        this.variables = variables;
        this.wurstmeister = new Wurstmeister(container, variables);
    }

    void write() throws IOException {
        Optional<Path> jaas = mounted.find(BitnamiSecurity.places(variables, "kafka_jaas.conf"), List.of());
        if (jaas.isPresent()) {
            container.write(Jaas.FILE, TextFiles.read(jaas.get(), UTF_8));
        }
        Optional<Path> shared = mounted.first(List.of("/mnt/shared/config/server.properties"));
        if (shared.isPresent()) {
            read(shared.get());
        }
        Optional<Path> complete = mounted.find(BitnamiSecurity.places(variables, "server.properties"), UNREAD);
        if (complete.isPresent()) {
            readInsteadOfVariables(complete.get());
        } else {
            readVariables();
        }
        addOverrides();
        variables
                .properties("BARNABAS_HTTP_", NO_SETTING)
                .forEach((name, value) -> settings.put("barnabas.http." + name, value));
        // A copy of the shipped file would keep the data in the image's installation, which is no volume.
        settings.remove("log.dirs", DataFolder.PLACEHOLDER + "/kafka-logs");
        if (!settings.containsKey("log.dirs")) {
            settings.put("log.dirs", settings.getOrDefault("log.dir", dataFolder()));
            wurstmeister.throwIfVolumeIsUnused(Path.of(settings.get("log.dirs")));
        }
        if (complete.isEmpty() && settings.containsKey(CONNECT)) {
            wurstmeister.throwIfReplicationIsUnclear(settings);
        }
        addListeners();
        if (settings.getOrDefault(CONNECT, "").isBlank() && !replaceKRaft()) {
            return;
        }
        settings.keySet().removeIf(name -> KRAFT.matcher(name).matches());
        settings.replace(
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "kafka.security.authorizer.AclAuthorizer");
        // Containers start in any order, and their names may be unknown at first.
        settings.putIfAbsent("zookeeper.connection.timeout.ms", "60000");
        container.write(FILE, settings);
    }

    private void read(Path path) throws IOException {
        Properties file = TextFiles.serverProperties(path);
        file.stringPropertyNames().forEach(name -> settings.put(name, Container.escaped(file.getProperty(name))));
    }

    /** Reads a mounted server.properties. As in bitnami/kafka, the variables for settings are then ignored. */
    private void readInsteadOfVariables(Path file) throws IOException {
        read(file);
        if (settings.getOrDefault(CONNECT, "").isBlank() && !settings.containsKey("process.roles")) {
            throw new TerseException(file + " does not set " + CONNECT + ". It replaces the variables, so it must be"
                    + " complete. Variables complete a file that is mounted as /mnt/shared/config/server.properties.");
        }
        container.say("The settings are those of " + file + ". Variables do not change them.");
        variables.acceptRepetitions("KAFKA_CFG_", settings);
        new BitnamiSecurity(container, variables, settings).addToFile();
    }

    private void readVariables() throws IOException {
        for (String prefix : List.of("KAFKA_", "KAFKA_CFG_")) {
            variables
                    .properties(prefix, NO_SETTING)
                    .forEach((name, value) ->
                            settings.put(SASL_PROTOCOL.matcher(name).replaceFirst("sasl_$1"), value));
        }
        boolean fromBitnami = variables.has("KAFKA_CFG_.*|ALLOW_PLAINTEXT_LISTENER|KAFKA_ENABLE_KRAFT");
        for (String socket : variables.startingWith("KAFKA_").keySet()) {
            if (socket.matches("(CFG_)?ZOOKEEPER_CLIENT_?CNXN_?SOCKET")) {
                settings.put("zookeeper.clientCnxnSocket", variables.get("KAFKA_" + socket));
            }
        }
        boolean none = settings.isEmpty();
        if (none) {
            // As in "docker run -p 9092:9092 apache/kafka".
            settings.put(ADVERTISED, "PLAINTEXT://localhost:9092");
            settings.put(LISTENERS, "PLAINTEXT://:9092");
        }
        if (variables.has("KAFKA_CREATE_TOPICS")) {
            container.say("KAFKA_CREATE_TOPICS has no effect. Create the topics with kafka-topics.sh.");
        }
        boolean fromWurstmeister =
                !fromBitnami && !settings.containsKey("process.roles") && wurstmeister.addListener(settings);
        if (fromBitnami || fromWurstmeister || none) {
            // These images begin with Apache's example file, which is for a single broker.
            settings.putIfAbsent("offsets.topic.replication.factor", "1");
            settings.putIfAbsent("transaction.state.log.replication.factor", "1");
            settings.putIfAbsent("transaction.state.log.min.isr", "1");
        }
        addStores();
        if (fromBitnami) {
            readAsBitnamiDoes();
            new BitnamiSecurity(container, variables, settings).add();
        }
    }

    private void readAsBitnamiDoes() {
        variables.properties("KAFKA_", NO_SETTING).forEach((name, value) -> {
            String setting = MISNAMED.getOrDefault(name, name);
            if (!value.isEmpty() && OLDER_NAME.matcher(setting).matches()) {
                settings.remove(name);
                settings.put(setting, value);
            }
        });
        // KAFKA_LOG_DIR is the folder of the broker's own log, not that of the data.
        settings.remove("log.dir", variables.get("KAFKA_LOG_DIR"));
        if (container.has("/bitnami")) {
            // That image always sets log.dirs, so log.dir has never said where the data are.
            settings.putIfAbsent("log.dirs", dataFolder());
            throwIfRetentionWouldChange();
        }
    }

    /**
     * Refuses variables that would change the retention. Bitnami's image has ignored these variables, so its volume can have records that
     * they would delete.
     */
    private void throwIfRetentionWouldChange() {
        for (String name : List.of("LOG_RETENTION_MS", "LOG_RETENTION_MINUTES", "LOG_CLEANUP_POLICY")) {
            if (variables.has("KAFKA_" + name) && !variables.has("KAFKA_CFG_" + name)) {
                throw new TerseException("KAFKA_" + name + " had no effect in Bitnami's image, and could delete records"
                        + " here. Remove it, or rename it to KAFKA_CFG_" + name + " if you want it to apply.");
            }
        }
    }

    /** Applies the {@code --override} options in KAFKA_EXTRA_FLAGS, which Bitnami's image passes to the broker's command line. */
    private void addOverrides() {
        String[] overrides = variables.get("KAFKA_EXTRA_FLAGS", "").split("(^|\\s+)--override[=\\s]+", -1);
        for (int i = 0; i < overrides.length; i++) {
            String[] setting = overrides[i].strip().split("=", 2);
            if (i > 0 && setting.length == 2) {
                settings.put(setting[0], Container.escaped(setting[1]));
            } else if (!overrides[i].isBlank()) {
                throw new TerseException("KAFKA_EXTRA_FLAGS can only have options of the form --override NAME=VALUE.");
            }
        }
    }

    /** Returns the default data directory. It depends on the replaced image, which the path of the mounted volume reveals. */
    private String dataFolder() {
        return container
                .path(container.has("/bitnami") ? "/bitnami/kafka/data" : "/var/lib/kafka/data")
                .toString();
    }

    private void addListeners() {
        if (settings.getOrDefault(LISTENERS, "").isEmpty()) {
            String advertised = settings.getOrDefault(ADVERTISED, "");
            settings.put(
                    LISTENERS,
                    advertised.isEmpty()
                            ? "PLAINTEXT://:9092"
                            : advertised.replaceAll("://[^,]*:(\\d+)", "://0.0.0.0:$1"));
        }
    }

    /** Files in /etc/kafka/secrets, and files there with their passwords. */
    private void addStores() {
        Path secrets = container.path("/etc/kafka/secrets");
        for (String store : new String[] {"keystore", "truststore"}) {
            String prefix = "KAFKA_SSL_" + store.toUpperCase(Locale.ROOT);
            String file = variables.get(prefix + "_FILENAME");
            if (file != null) {
                settings.put("ssl." + store + ".location", secrets.resolve(file).toString());
            }
            addPassword(secrets, prefix + "_CREDENTIALS", "ssl." + store + ".password");
        }
        addPassword(secrets, "KAFKA_SSL_KEY_CREDENTIALS", "ssl.key.password");
    }

    private void addPassword(Path secrets, String variable, String setting) {
        String file = variables.get(variable);
        if (file != null) {
            try {
                settings.put(
                        setting,
                        Container.escaped(
                                TextFiles.read(secrets.resolve(file), UTF_8).strip()));
            } catch (InvalidTextException e) {
                throw new TerseException(e.getMessage());
            } catch (IOException e) {
                throw new TerseException(
                        variable + " is " + file + ", but " + secrets.resolve(file) + " cannot be read.");
            }
        }
    }

    /** Returns whether this container runs a broker. */
    private boolean replaceKRaft() throws IOException {
        throwIfKRaftHasData();
        Set<String> roles = new HashSet<>(Arrays.asList(
                settings.getOrDefault("process.roles", "broker,controller").split("\\s*,\\s*")));
        String node = settings.getOrDefault("node.id", settings.getOrDefault("broker.id", "1"));
        String controllers = settings.getOrDefault(
                "controller.quorum.voters",
                settings.getOrDefault("controller.quorum.bootstrap.servers", node + "@localhost:2181"));
        String address = controllerAddress();
        KRaftQuorum quorum = new KRaftQuorum(
                controllers, roles.contains("controller"), node, variables.get("HOSTNAME", ""), address);
        if (quorum.own() > 0) {
            container.say("The settings describe KRaft. This container runs a ZooKeeper server instead, on port "
                    + quorum.ownPort() + ".");
            // Brokers ignore hidden folders, and the volume of the user has this one.
            Path data = Path.of(settings.get("log.dirs").split(",")[0].strip(), ".zookeeper");
            if (mounted.first(ZooKeeperSettings.places(variables)).isPresent()) {
                throw new TerseException("The mounted zoo.cfg would have no effect, so the container does not start."
                        + " Run ZooKeeper in a container of its own, and set KAFKA_ZOOKEEPER_CONNECT.");
            }
            new ZooKeeperSettings(container, variables).write(quorum, data);
        } else {
            container.say("The settings describe KRaft. The broker uses the ZooKeeper servers " + quorum.connect()
                    + " instead, which run in the containers of the controllers.");
        }
        settings.put("broker.id", node);
        // Ids above 1000 are usual with KRaft. ZooKeeper would hand them out.
        settings.put("broker.id.generation.enable", "false");
        settings.put(CONNECT, quorum.connect());
        Set<String> names = Set.of(
                settings.getOrDefault("controller.listener.names", "CONTROLLER").split("\\s*,\\s*"));
        settings.computeIfPresent(LISTENERS, (name, listeners) -> without(names, listeners));
        settings.computeIfPresent(ADVERTISED, (name, listeners) -> without(names, listeners));
        return roles.contains("broker");
    }

    /**
     * Refuses directories that KRaft has written, before anything is added to them. The old image would not start beside ZooKeeper's
     * folder.
     */
    private void throwIfKRaftHasData() throws IOException {
        String folders = settings.get("log.dirs") + "," + settings.getOrDefault("metadata.log.dir", "");
        for (String folder : folders.split(",", -1)) {
            Path file = Path.of(folder.strip(), "meta.properties");
            if (Files.exists(file) && Files.readAllLines(file).contains("version=1")) {
                throw new TerseException(file.getParent() + " was written in KRaft mode, and cannot be read. Nothing"
                        + " was changed. Go back to the old image, or use an empty volume.");
            }
        }
    }

    /** The address for the ZooKeeper server that replaces a controller; empty for all addresses. */
    private String controllerAddress() {
        List<Listener> controllers =
                Listener.all(settings).stream().filter(Listener::isController).toList();
        for (Listener listener : controllers) {
            if (listener.isProtected()) {
                throw new TerseException("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP protects the controller listener "
                        + listener.name() + " with " + listener.protocol() + ". The ZooKeeper server that replaces the"
                        + " controller would be open. Run a secured ZooKeeper, and set KAFKA_ZOOKEEPER_CONNECT.");
            }
        }
        // Without a list of controllers, no other node uses this server.
        boolean alone = settings.keySet().stream()
                .noneMatch(name -> name.matches("controller\\.quorum\\.(voters|bootstrap\\.servers)"));
        return alone ? "127.0.0.1" : controllers.get(0).host();
    }

    private static String without(Set<String> names, String listeners) {
        return Arrays.stream(listeners.split("\\s*,\\s*"))
                .filter(listener -> !names.contains(listener.split(":")[0]))
                .collect(Collectors.joining(","));
    }
}
