package io.barnabas.tools.admin;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.BootstrapException;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.FeatureUpdate;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.keys.MetadataVersion;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.SharedHelp;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code kafka-features.sh}: the features that the brokers of a cluster have agreed to use (KIP-584). */
@UsesCluster(changedBy = {"upgrade", "downgrade", "disable"})
@Command(
        name = "kafka-features.sh",
        description =
                "Shows and changes the levels of a cluster's features. group.version is the consumer protocol of KIP-848, share.version is share groups, and transaction.version=2 keeps delayed requests from tearing transactions (KIP-890). The features of KRaft, such as metadata.version, do not exist with ZooKeeper.",
        subcommands = {
            FeatureCommand.Describe.class,
            FeatureCommand.Upgrade.class,
            FeatureCommand.Downgrade.class,
            FeatureCommand.Disable.class,
            FeatureCommand.CheckTransactions.class
        },
        footer = {
            "# List the features and their levels",
            "kafka-features.sh --bootstrap-server localhost:9092 describe",
            "# The same through a listener that requires a login",
            "kafka-features.sh --bootstrap-server localhost:9093 --command-config client.properties describe"
        })
public final class FeatureCommand extends AdminTool {
    static final String METADATA_FEATURE = "metadata.version";

    @Heading("Connection (before the command)")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Option(
            names = "--bootstrap-controller",
            paramLabel = "HOST:PORT",
            description = "Refused: a cluster with ZooKeeper has no KRaft controllers.")
    String bootstrapController;

    @Mixin
    final JsonOption json = new JsonOption();

    FeatureCommand(PrintStream out, PrintStream err) {
        super(Syntax.ARGPARSE, out, err);
    }

    public static void main(String[] args) {
        exit(new FeatureCommand(System.out, System.err), args);
    }

    @Override
    protected int failed(Exception failure) {
        Throwable cause = unwrap(failure);
        err.println(cause == failure || cause instanceof BootstrapException ? cause.getMessage() : kafkaText(cause));
        hint(cause);
        return FAILURE;
    }

    /** A subcommand, which uses the connection that the options before it describe. */
    abstract static class Subcommand implements Callable<Integer> {
        @ParentCommand
        FeatureCommand tool;

        /** Sends the request, prints the result and returns the exit code. */
        abstract int execute(Admin admin) throws ExecutionException, InterruptedException;

        @Override
        public Integer call() throws IOException, ExecutionException, InterruptedException {
            tool.given().exclude("bootstrap-server", "bootstrap-controller");
            if (tool.bootstrapController != null) {
                return tool.refuseControllers();
            }
            tool.given().require("bootstrap-server");
            try (Admin admin = connect(tool.bootstrapServer, tool.commandConfig, null)) {
                return execute(admin);
            } catch (IllegalArgumentException e) {
                // The client checks names and levels before it sends them.
                throw new UsageException(e.getMessage());
            }
        }
    }

    @Command(
            name = "describe",
            description = "Prints the supported levels and the current level of each feature.",
            footer = {"# Count the features", "kafka-features.sh --bootstrap-server localhost:9092 describe | wc -l"})
    static final class Describe extends Subcommand {
        @Override
        int execute(Admin admin) throws ExecutionException, InterruptedException {
            tool.json.print(
                    new FeatureLevels(
                            admin.describeFeatures(CallOptions.DEFAULT).get()),
                    tool.out);
            return SUCCESS;
        }
    }

    abstract static class Change extends Subcommand {
        @Option(names = "--dry-run", description = "Only ask whether the cluster would accept the change.")
        boolean dryRun;
    }

    @Command(
            name = "upgrade",
            description = "Raises the levels of features.",
            footer = {
                "# Ask whether the consumer protocol of KIP-848 can be enabled",
                "kafka-features.sh --bootstrap-server localhost:9092 upgrade --feature group.version=1 --dry-run"
            })
    static final class Upgrade extends Change {
        @Option(
                names = "--feature",
                paramLabel = "NAME=LEVEL",
                description = "A feature and its new level. Repeatable.")
        List<String> features = new ArrayList<>();

        @Option(
                names = "--metadata",
                paramLabel = "VERSION",
                description = "The new metadata.version, such as 3.9 or 3.7-IV4.")
        String metadata;

        @Override
        int execute(Admin admin) throws ExecutionException, InterruptedException {
            return tool.update(admin, "upgrade", updates(metadata, features, FeatureUpdate.Type.UPGRADE), dryRun);
        }
    }

    @Command(
            name = "downgrade",
            description = "Lowers the levels of features.",
            footer = {
                "# Ask whether a feature can go down to level 0",
                "kafka-features.sh --bootstrap-server localhost:9092 downgrade --feature group.version=0 --dry-run"
            })
    static final class Downgrade extends Change {
        @Option(
                names = "--feature",
                paramLabel = "NAME=LEVEL",
                description = "A feature and its new level. Repeatable.")
        List<String> features = new ArrayList<>();

        @Option(
                names = "--metadata",
                paramLabel = "VERSION",
                description = "The new metadata.version, such as 3.9 or 3.7-IV4.")
        String metadata;

        @Option(names = "--unsafe", description = "Allow a change that loses metadata.")
        boolean unsafe;

        @Override
        int execute(Admin admin) throws ExecutionException, InterruptedException {
            return tool.update(admin, "downgrade", updates(metadata, features, downgrade(unsafe)), dryRun);
        }
    }

    @Command(
            name = "disable",
            description = "Turns features off, which sets their level to 0.",
            footer = {
                "# Ask whether a feature can be turned off",
                "kafka-features.sh --bootstrap-server localhost:9092 disable --feature group.version --dry-run"
            })
    static final class Disable extends Change {
        @Option(names = "--feature", paramLabel = "NAME", description = "A feature to turn off. Required. Repeatable.")
        List<String> features = new ArrayList<>();

        @Option(names = "--unsafe", description = "Allow a change that loses metadata.")
        boolean unsafe;

        @Override
        int execute(Admin admin) throws ExecutionException, InterruptedException {
            Map<String, FeatureUpdate> updates = new TreeMap<>();
            features.forEach(feature -> add(updates, feature, new FeatureUpdate((short) 0, downgrade(unsafe))));
            return tool.update(admin, "disable", updates, dryRun);
        }
    }

    @Command(
            name = "check-transactions",
            description = "Checks whether Apache Kafka 3.9 can take the transactions over after transaction.version was"
                    + " disabled. The exit code is 2 while a producer may use version 2, or a coordinator cannot tell.",
            footer = {
                "# Check all producers but those of a stopped application",
                "kafka-features.sh --bootstrap-server localhost:9092 check-transactions --ignore 'billing-.*'"
            })
    static final class CheckTransactions extends Subcommand {
        private static final CallOptions PER_BROKER = new CallOptions(10_000);

        @Option(
                names = "--ignore",
                paramLabel = "REGEX",
                description = "The transactional ids of stopped applications, and of clients without version 2. They"
                        + " still count while a transaction is open.")
        Pattern ignored;

        @Override
        int execute(Admin admin) throws ExecutionException, InterruptedException {
            var responses =
                    admin.privateCalls().describeTransactionVersions(PER_BROKER).get();
            for (Throwable failure : responses.failed().values()) {
                if (failure instanceof ApiException api && api.error() == Errors.CLUSTER_AUTHORIZATION_FAILED) {
                    throw new ExecutionException(failure);
                }
            }
            TransactionVersionsReport report = TransactionVersionsReport.of(responses, ignored);
            tool.json.print(report, tool.out);
            return report.isReady() ? SUCCESS : PROBLEMS;
        }
    }

    private int update(Admin admin, String command, Map<String, FeatureUpdate> updates, boolean dryRun)
            throws ExecutionException, InterruptedException {
        json.refuse(command);
        if (updates.isEmpty()) {
            throw new UsageException("You must specify at least one feature to " + command);
        }
        Map<String, CompletableFuture<Void>> outcomes = admin.updateFeatures(updates, dryRun);
        int failures = 0;
        for (Map.Entry<String, FeatureUpdate> update : updates.entrySet()) {
            String feature = update.getKey();
            String level =
                    command.equals("disable") ? "." : " to " + update.getValue().level() + ".";
            try {
                outcomes.get(feature).get();
                out.println(feature + (dryRun ? " can be " : " was ") + command + "d" + level);
                if (!dryRun
                        && !command.equals("upgrade")
                        && feature.equals(ClusterFeature.TRANSACTIONS.featureName())) {
                    err.println("Running producers may still use version 2. Before an Apache broker starts, repeat"
                            + " kafka-features.sh check-transactions until it succeeds.");
                }
            } catch (ExecutionException e) {
                if (e.getCause() instanceof BootstrapException) {
                    throw e;
                }
                out.println((dryRun ? "Can not " : "Could not ") + command + " " + feature + level + " "
                        + e.getCause().getMessage());
                failures++;
            }
        }
        if (failures > 0) {
            err.println(failures + " out of " + updates.size() + " operation(s) failed.");
        }
        return failures > 0 ? FAILURE : SUCCESS;
    }

    private static FeatureUpdate.Type downgrade(boolean unsafe) {
        return unsafe ? FeatureUpdate.Type.UNSAFE_DOWNGRADE : FeatureUpdate.Type.SAFE_DOWNGRADE;
    }

    /**
     * The requested updates by feature.
     *
     * @param metadata the new metadata version, or null
     * @param features texts of the form {@code name=level}
     */
    private static Map<String, FeatureUpdate> updates(String metadata, List<String> features, FeatureUpdate.Type type) {
        Map<String, FeatureUpdate> updates = new TreeMap<>();
        if (metadata != null) {
            updates.put(METADATA_FEATURE, new FeatureUpdate(metadataLevel(metadata), type));
        }
        for (String given : features) {
            int equals = given.indexOf('=');
            FeatureUpdate update = new FeatureUpdate(level(given, equals), type);
            add(updates, given.substring(0, equals), update);
        }
        return updates;
    }

    private static void add(Map<String, FeatureUpdate> updates, String feature, FeatureUpdate update) {
        if (updates.put(feature, update) != null) {
            throw new UsageException("Feature " + feature + " was specified more than once.");
        }
    }

    private static short metadataLevel(String text) {
        return MetadataVersion.parse(text)
                .map(MetadataVersion::featureLevel)
                .orElseThrow(() -> new UsageException(
                        "Unsupported metadata.version " + text + ".",
                        "choose one of " + String.join(", ", supportedMetadataVersions()) + "."));
    }

    private static List<String> supportedMetadataVersions() {
        return List.of(MetadataVersion.values())
                .subList(MetadataVersion.IBP_3_3_IV0.ordinal(), MetadataVersion.LATEST_PRODUCTION.ordinal() + 1)
                .stream()
                .map(MetadataVersion::version)
                .toList();
    }

    private static short level(String given, int equals) {
        if (equals < 0) {
            throw new UsageException("Can't parse feature=level string " + given + ": equals sign not found.");
        }
        String level = given.substring(equals + 1);
        try {
            return Short.parseShort(level);
        } catch (NumberFormatException e) {
            throw new UsageException(
                    "Can't parse feature=level string " + given + ": unable to parse " + level + " as a short.");
        }
    }
}
