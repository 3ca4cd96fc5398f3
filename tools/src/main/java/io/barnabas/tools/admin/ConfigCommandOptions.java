package io.barnabas.tools.admin;

import io.barnabas.cli.Choices;
import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.SharedHelp;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Defines and validates the options of {@code kafka-configs.sh}, and finds the entities that they name. */
final class ConfigCommandOptions {
    static final String TOPICS = "topics";
    static final String CLIENTS = "clients";
    static final String USERS = "users";
    static final String BROKERS = "brokers";
    static final String BROKER_LOGGERS = "broker-loggers";
    static final String IPS = "ips";
    static final String CLIENT_METRICS = "client-metrics";
    static final String GROUPS = "groups";

    private static final List<String> TYPES_OF_BROKERS =
            List.of(TOPICS, CLIENTS, USERS, BROKERS, IPS, BROKER_LOGGERS, CLIENT_METRICS, GROUPS);
    private static final List<String> TYPES_OF_ZOOKEEPER = List.of(USERS, BROKERS);

    @Heading("Actions (choose one)")
    @Option(names = "--describe", description = "Print the entity's own settings, without inherited ones.")
    boolean describe;

    @Option(names = "--alter", description = "Set or remove settings of the entity.")
    boolean alter;

    @Heading("Connection")
    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            description = "Brokers to contact first, separated by commas. Required, except with --zookeeper.")
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Heading("Which entity")
    @Option(
            names = "--entity-type",
            completionCandidates = EntityTypes.class,
            paramLabel = "TYPE",
            description =
                    "topics, groups, brokers, broker-loggers, users, clients or ips. Give both users and clients for the quota of one user's client. client-metrics is refused: it needs KRaft.")
    List<String> entityType = new ArrayList<>();

    @Option(
            names = "--entity-name",
            paramLabel = "NAME",
            description =
                    "A topic, group, broker id, user, client id or IP address. Repeatable: the first name belongs to the first type. Default for --describe: all entities of the type.")
    List<String> entityName = new ArrayList<>();

    @Option(
            names = "--entity-default",
            description =
                    "In the place of a name: the fallback for all brokers, users, clients or addresses. Repeatable.")
    boolean entityDefault;

    @Heading("Short forms, instead of the --entity options")
    @Option(names = "--topic", paramLabel = "NAME", description = "A topic.")
    String topic;

    @Option(names = "--group", paramLabel = "ID", description = "A group. It need not exist yet.")
    String group;

    @Option(names = "--broker", paramLabel = "ID", description = "A broker.")
    String broker;

    @Option(names = "--broker-logger", paramLabel = "ID", description = "The levels of a broker's loggers.")
    String brokerLogger;

    @Option(names = "--user", paramLabel = "NAME", description = "A user's quotas and SCRAM passwords.")
    String user;

    @Option(names = "--client", paramLabel = "ID", description = "The quotas of a client id.")
    String client;

    @Option(names = "--ip", paramLabel = "ADDRESS", description = "The quota of new connections from an address.")
    String ip;

    @Option(names = "--broker-defaults", description = "The fallback for all brokers.")
    boolean brokerDefaults;

    @Option(names = "--user-defaults", description = "The fallback for all users.")
    boolean userDefaults;

    @Option(names = "--client-defaults", description = "The fallback for all client ids.")
    boolean clientDefaults;

    @Option(names = "--ip-defaults", description = "The fallback for all addresses.")
    boolean ipDefaults;

    @Heading("For --describe")
    @Option(names = "--all", description = "Also print the settings that a topic, group or broker inherits.")
    boolean all;

    @Heading("For --alter")
    @Option(
            names = "--add-config",
            paramLabel = "KEY=VALUE,...",
            description =
                    "Settings to set. Put a value with commas or equals signs in brackets: cleanup.policy=[compact,delete].")
    String addConfig;

    @Option(
            names = "--add-config-file",
            paramLabel = "FILE",
            description =
                    "Instead of --add-config: a properties file with the settings. It keeps passwords off the command line.")
    String addConfigFile;

    @Option(
            names = "--delete-config",
            paramLabel = "KEY,...",
            description = "Settings to remove, so that their defaults apply again. Repeatable.")
    List<String> deleteConfig = new ArrayList<>();

    @Mixin
    final JsonOption json = new JsonOption();

    @Heading("For old or KRaft scripts")
    @Option(names = "--bootstrap-controller", paramLabel = "HOST:PORT", description = "Refused: it needs KRaft.")
    String bootstrapController;

    @Option(names = "--force", description = "No effect: the command never asks.")
    boolean force;

    @Heading("Through ZooKeeper (deprecated)")
    @Option(
            names = "--zookeeper",
            paramLabel = "HOST:PORT",
            description =
                    "Use ZooKeeper instead of a broker. Only for SCRAM passwords and the settings of stopped brokers.")
    String zooKeeper;

    @Option(
            names = "--zk-tls-config-file",
            paramLabel = "FILE",
            description = "A properties file with the zookeeper.ssl.* settings for TLS.")
    String zooKeeperTlsFile;

    /** An entity in a short form. Its name is empty for the type's default, and null if the option is absent. */
    private record Shortcut(String type, String name) {}

    /** The short forms on the command line, in the order in which Apache's command evaluates them. */
    private List<Shortcut> shortcuts() {
        return Stream.of(
                        new Shortcut(TOPICS, topic),
                        new Shortcut(CLIENTS, client),
                        new Shortcut(USERS, user),
                        new Shortcut(BROKERS, broker),
                        new Shortcut(BROKER_LOGGERS, brokerLogger),
                        new Shortcut(IPS, ip),
                        new Shortcut(GROUPS, group),
                        new Shortcut(CLIENTS, clientDefaults ? "" : null),
                        new Shortcut(USERS, userDefaults ? "" : null),
                        new Shortcut(BROKERS, brokerDefaults ? "" : null),
                        new Shortcut(IPS, ipDefaults ? "" : null))
                .filter(shortcut -> shortcut.name() != null)
                .toList();
    }

    /** The entity types of the command: one type, or users and clients together. */
    List<String> entityTypes() {
        List<String> types = new ArrayList<>(entityType);
        shortcuts().forEach(shortcut -> types.add(shortcut.type()));
        return types;
    }

    /** The names in the order of the command line, the empty one for a default. */
    List<String> entityNames(GivenOptions given) {
        List<String> names = new ArrayList<>();
        Iterator<String> named = entityName.iterator();
        for (String word : given.words()) {
            if (word.equals("--entity-default")) {
                names.add("");
            } else if ((word.equals("--entity-name") || word.startsWith("--entity-name=")) && named.hasNext()) {
                names.add(named.next());
            }
        }
        shortcuts().forEach(shortcut -> names.add(shortcut.name()));
        return names;
    }

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        if (alter == describe) {
            throw new UsageException("Command must include exactly one action: --describe, --alter");
        }
        given.exclude("describe", "add-config", "delete-config");
        // The znodes hold SCRAM keys and other secrets, and only a broker knows which settings are secret.
        given.exclude("json", "alter", "zookeeper");
        List<String> types = entityTypes();
        if (types.isEmpty()) {
            throw new UsageException("At least one entity type must be specified");
        }
        checkServers(given);
        checkTypes(types);
        List<String> names = entityNames(given);
        checkNames(types.get(0), names);
        if (types.contains(GROUPS) && (names.contains("") || alter && names.isEmpty())) {
            throw new UsageException(
                    "An entity name must be specified with " + (alter ? "--alter" : "--describe") + " of groups");
        }
        if (alter) {
            checkChanges(types, names);
        } else if (types.contains(BROKER_LOGGERS) && names.stream().allMatch(String::isEmpty)) {
            throw new UsageException("an entity name must be specified with --describe of " + join(types));
        } else if (zooKeeper != null && types.contains(BROKERS) && names.isEmpty()) {
            throw new UsageException("--entity-name or --entity-default is required for brokers with --zookeeper");
        }
    }

    private void checkTypes(List<String> types) {
        Set<String> seen = new HashSet<>();
        List<String> duplicates = new ArrayList<>();
        for (String type : types) {
            if (!seen.add(type)) {
                duplicates.add(type);
            }
        }
        if (!duplicates.isEmpty()) {
            throw HiddenArguments.mistake("Duplicate entity type(s) specified: " + join(duplicates));
        }
        List<String> allowed = zooKeeper == null ? TYPES_OF_BROKERS : TYPES_OF_ZOOKEEPER;
        for (String type : types) {
            if (!allowed.contains(type)) {
                throw HiddenArguments.mistake("Invalid entity type " + type + ", the entity type must be one of "
                        + String.join(", ", allowed) + (zooKeeper == null ? "" : " with a --zookeeper argument"));
            }
        }
        if (types.size() > 1 && !seen.equals(Set.of(USERS, CLIENTS))) {
            throw new UsageException(
                    "Only '" + USERS + "' and '" + CLIENTS + "' entity types may be specified together");
        }
        if ((!entityName.isEmpty() || !entityType.isEmpty() || entityDefault)
                && !shortcuts().isEmpty()) {
            throw new UsageException(
                    "--entity-{type,name,default} should not be used in conjunction with specific entity flags");
        }
    }

    private void checkServers(GivenOptions given) {
        int connections = given.among("bootstrap-server", "bootstrap-controller", "zookeeper")
                .size();
        // The misspelt name is Apache's.
        if (connections == 0) {
            throw new UsageException("One of the required --bootstrap-server, --boostrap-controller, or "
                    + "--zookeeper arguments must be specified");
        }
        if (connections > 1) {
            throw new UsageException(
                    "Only one of --bootstrap-server, --boostrap-controller, and --zookeeper can be specified");
        }
        if (all && zooKeeper != null) {
            throw new UsageException("--bootstrap-server must be specified for --all");
        }
        if (zooKeeperTlsFile != null && zooKeeper == null) {
            throw new UsageException("Only the --zookeeper option can be used with the --zk-tls-config-file option.");
        }
    }

    private void checkNames(String type, List<String> names) {
        boolean ofBrokers = type.equals(BROKERS) || type.equals(BROKER_LOGGERS);
        String name = names.stream().filter(each -> !each.isEmpty()).findFirst().orElse(null);
        if (name == null || !(ofBrokers || type.equals(IPS))) {
            return;
        }
        if (entityName.size() > 1) {
            throw new UsageException("Found multiple arguments for option entity-name, but you asked for only one");
        }
        if (ofBrokers ? !isInteger(name) : !isHost(name)) {
            throw HiddenArguments.mistake("The entity name for " + type + " must be a valid "
                    + (ofBrokers ? "integer broker id" : "IP or resolvable host") + ", but it is: " + name);
        }
    }

    private static boolean isInteger(String text) {
        try {
            Integer.parseInt(text);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static boolean isHost(String name) {
        try {
            return InetAddress.getByName(name) != null;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private void checkChanges(List<String> types, List<String> names) {
        boolean named = names.stream().anyMatch(name -> !name.isEmpty());
        boolean withDefault =
                types.contains(USERS) || types.contains(CLIENTS) || types.contains(BROKERS) || types.contains(IPS);
        if (withDefault && names.isEmpty()) {
            throw new UsageException("an entity-name or default entity must be specified with --alter of "
                    + "users, clients, brokers or ips");
        }
        if (!withDefault && !named) {
            throw new UsageException("an entity name must be specified with --alter of " + join(types));
        }
        if (addConfig != null && addConfigFile != null) {
            throw new UsageException("Only one of --add-config or --add-config-file must be specified");
        }
        if (addConfig == null && addConfigFile == null && deleteConfig.isEmpty()) {
            throw new UsageException("At least one of --add-config, --add-config-file, or --delete-config "
                    + "must be specified with --alter");
        }
        if (names.size() != types.size()) {
            throw new UsageException("An entity name must be specified for every entity type");
        }
    }

    private static String join(List<String> words) {
        return String.join(",", words);
    }

    static final class EntityTypes extends Choices {
        EntityTypes() {
            super(TOPICS, GROUPS, BROKERS, BROKER_LOGGERS, USERS, CLIENTS, IPS);
        }
    }

    static ConfigResource.Type resourceType(String entityType) {
        return switch (entityType) {
            case TOPICS -> ConfigResource.Type.TOPIC;
            case BROKERS -> ConfigResource.Type.BROKER;
            case GROUPS -> ConfigResource.Type.GROUP;
            default -> ConfigResource.Type.BROKER_LOGGER;
        };
    }
}
