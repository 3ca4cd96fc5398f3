package io.barnabas.tools.admin;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.AlterConfigOp;
import io.barnabas.clients.admin.AlterConfigsOptions;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Hints;
import io.barnabas.tools.ToolException;
import io.barnabas.tools.admin.ConfigDescriber.MissingBrokerException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-configs.sh}: settings of topics, groups and brokers, and those of users, clients and addresses. */
@UsesCluster(changedBy = "--alter")
@Command(
        name = "kafka-configs.sh",
        description =
                "Shows and changes the settings of topics, groups and brokers, quotas, and the SCRAM passwords of users.",
        footer = {
            "# Show all settings of a topic",
            "kafka-configs.sh --bootstrap-server localhost:9092 --describe --entity-type topics --entity-name orders --all",
            "# Keep its records for 30 days",
            "kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type topics --entity-name orders --add-config retention.ms=2592000000",
            "# Give a user a password",
            "kafka-configs.sh --bootstrap-server localhost:9092 --alter --user carol --add-config 'SCRAM-SHA-512=[password=change-me]'"
        })
public final class ConfigCommand extends AdminTool {
    private static final int ALTER_TIMEOUT_MS = 30_000;

    @Mixin
    final ConfigCommandOptions options = new ConfigCommandOptions();

    private String cure;

    ConfigCommand(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        exit(new ConfigCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException, IOException {
        options.check(given());
        String type = options.entityTypes().get(0);
        if (options.bootstrapController != null) {
            return refuseControllers();
        }
        if (type.equals(ConfigCommandOptions.CLIENT_METRICS)) {
            err.println("Client metrics need KRaft, so a cluster with ZooKeeper has no settings for them.");
            return FAILURE;
        }
        List<String> names = options.entityNames(given());
        ConfigChanges changes = options.alter ? ConfigChanges.of(options) : null;
        if (options.zooKeeper != null) {
            executeOnZooKeeper(type, names, changes);
            return SUCCESS;
        }
        try (Admin admin = connect(options.bootstrapServer, options.commandConfig, null)) {
            return execute(admin, type, names, changes);
        }
    }

    @Override
    protected int failed(Exception failure) {
        if (failure instanceof IllegalArgumentException
                || failure instanceof ToolException tool && tool.isInvalidConfiguration()) {
            err.println(failure.getMessage());
            hint(failure);
            return FAILURE;
        }
        String args = HiddenArguments.in(String.join(" ", given().words()));
        err.println("Error while executing config command with args '" + args + "'");
        if (failure instanceof MissingBrokerException) {
            // Prints the text of Apache's command when the broker has not answered for half a minute.
            err.println("java.util.concurrent.TimeoutException");
            hint(failure.getMessage());
        } else if (cure != null && failure instanceof ExecutionException) {
            err.println(kafkaText(failure.getCause()));
            hint(cure);
        } else {
            super.failed(failure);
        }
        return FAILURE;
    }

    private void executeOnZooKeeper(String type, List<String> names, ConfigChanges changes)
            throws ExecutionException, InterruptedException, IOException {
        out.println("Warning: --zookeeper is deprecated and will be removed in a future version of Kafka.");
        out.println("Once a broker runs, --bootstrap-server does the same.");
        Map<String, String> security =
                options.zooKeeperTlsFile == null ? Map.of() : propertiesFrom(options.zooKeeperTlsFile);
        try (ZooKeeperConfigs configs = new ZooKeeperConfigs(options.zooKeeper, security, out)) {
            if (options.alter) {
                configs.alter(type, names.get(0), changes);
            } else {
                configs.describe(type, names);
            }
        }
    }

    private int execute(Admin admin, String type, List<String> names, ConfigChanges changes)
            throws ExecutionException, InterruptedException {
        if (ClientEntityConfigs.isServed(type)) {
            ClientEntityConfigs configs = new ClientEntityConfigs(admin, options.entityTypes(), names);
            if (!options.alter) {
                return configs.describe(options.json, out, err) ? SUCCESS : FAILURE;
            }
            configs.alter(changes);
            printCompleted(type, names.get(0));
            return SUCCESS;
        }
        ConfigDescriber describer = new ConfigDescriber(admin, options.json.messages(out, err));
        try {
            if (options.alter) {
                alter(admin, describer, type, names.get(0), changes);
            } else {
                String name = names.isEmpty() ? null : names.get(0);
                options.json.printEach("entities", out, found -> describer.describe(type, name, options.all, found));
            }
            return SUCCESS;
        } catch (ExecutionException e) {
            if (type.equals(ConfigCommandOptions.TOPICS)
                    && Errors.forException(e) == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                cure = Hints.ofMissingTopic(
                        names.get(0), admin.listTopics(true).get().keySet());
            } else if (type.equals(ConfigCommandOptions.BROKERS) && Errors.forException(e) == Errors.INVALID_CONFIG) {
                // For a broker's settings, this error occurs only with secrets.
                cure =
                        "set password.encoder.secret in server.properties and restart the broker. It encrypts passwords and"
                                + " sasl.jaas.config.";
            } else if (type.equals(ConfigCommandOptions.GROUPS)) {
                cure = groupHint(Errors.forException(e));
            }
            throw e;
        }
    }

    private static String groupHint(Errors error) {
        return switch (error) {
            case INVALID_REQUEST, UNSUPPORTED_VERSION ->
                "the brokers of Apache Kafka 3 have no settings of groups. All brokers must run Barnabas or Kafka 4.";
            case INVALID_CONFIG -> "kafka-configs.sh --describe --all --group GROUP shows names and values.";
            default -> null;
        };
    }

    private void alter(Admin admin, ConfigDescriber describer, String type, String name, ConfigChanges changes)
            throws ExecutionException, InterruptedException {
        if (changes.warning() != null) {
            out.println(changes.warning());
        }
        List<ConfigEntry> old = describer.entries(type, name, false);
        ConfigResource resource = new ConfigResource(ConfigCommandOptions.resourceType(type), name);
        if (type.equals(ConfigCommandOptions.BROKER_LOGGERS)) {
            List<String> unknown = unknown(changes.deleted(), old);
            unknown.addAll(unknown(changes.added().keySet(), old));
            throwIfAny("Invalid broker logger(s): ", unknown);
        } else {
            throwIfAny("Invalid config(s): ", unknown(changes.deleted(), old));
        }
        AlterConfigsOptions alterOptions = AlterConfigsOptions.DEFAULT.timeoutMs(ALTER_TIMEOUT_MS);
        if (type.equals(ConfigCommandOptions.BROKERS)) {
            admin.alterConfigs(Map.of(resource, wanted(old, changes)), alterOptions)
                    .get(resource)
                    .get();
        } else {
            admin.incrementalAlterConfigs(Map.of(resource, operations(changes)), alterOptions)
                    .get(resource)
                    .get();
        }
        printCompleted(type, name);
    }

    private void printCompleted(String type, String name) {
        out.println(
                name.isEmpty()
                        ? "Completed updating default config for " + type + " in the cluster."
                        : "Completed updating config for " + type.substring(0, type.length() - 1) + " " + name + ".");
    }

    private static List<String> unknown(Iterable<String> names, List<ConfigEntry> entries) {
        List<String> unknown = new ArrayList<>();
        for (String name : names) {
            if (entries.stream().noneMatch(entry -> entry.name().equals(name))) {
                unknown.add(name);
            }
        }
        return unknown;
    }

    private static void throwIfAny(String message, List<String> names) {
        if (!names.isEmpty()) {
            throw ToolException.invalidConfiguration(message + String.join(",", names));
        }
    }

    private static List<AlterConfigOp> operations(ConfigChanges changes) {
        List<AlterConfigOp> operations = new ArrayList<>();
        changes.added()
                .forEach((name, value) -> operations.add(new AlterConfigOp(name, AlterConfigOp.Type.SET, value)));
        changes.deleted().forEach(name -> operations.add(new AlterConfigOp(name, AlterConfigOp.Type.DELETE, "")));
        return operations;
    }

    /** The complete new settings of a broker, because the request replaces all of them. */
    private static Config wanted(List<ConfigEntry> old, ConfigChanges changes) {
        Map<String, ConfigEntry> wanted = new LinkedHashMap<>();
        old.forEach(entry -> wanted.put(entry.name(), entry));
        changes.added().forEach((name, value) -> wanted.put(name, new ConfigEntry(name, value)));
        changes.deleted().forEach(wanted::remove);
        List<String> secret = new ArrayList<>();
        for (ConfigEntry entry : wanted.values()) {
            if (entry.value() == null) {
                secret.add(entry.name());
            }
        }
        if (!secret.isEmpty()) {
            throw ToolException.invalidConfiguration(
                    "All sensitive broker config entries must be specified for --alter, missing entries: Set("
                            + String.join(", ", secret) + ")");
        }
        return new Config(wanted.values());
    }
}
