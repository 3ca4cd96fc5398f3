package io.barnabas.tools.topicbackup;

import io.barnabas.cli.StandardStream;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.StoreSettings;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.admin.AdminTool;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-backup.sh}: saves the records of topics, and restores them into a running cluster or as a new one. */
@UsesCluster(
        changedBy = "--execute",
        notFor = {
            "--list",
            "--verify",
            "--check",
            "--prune",
            "--plan-cluster",
            "--restore-broker",
            "--restore-zookeeper"
        })
@Command(
        name = "kafka-backup.sh",
        description =
                "Backs up topics to a folder or to S3, and restores them to a point in time. docs/operate/backup-topics.md has the"
                        + " steps. The exit code is 1 after a failure. That of --backup is 2 if its run lacks some topics, records or groups, and 3"
                        + " if it has warnings.",
        footer = {
            "# Save the new records of a topic in the current folder. Without --topic, all topics are saved",
            "kafka-backup.sh --bootstrap-server localhost:9092 --to . --backup --topic orders",
            "# Show the runs and their topics",
            "kafka-backup.sh --from . --list",
            "# Print the plan for restoring a topic under another name",
            "kafka-backup.sh --bootstrap-server localhost:9092 --from . --restore --topic orders --as orders-restored"
        })
public final class TopicBackupCommand extends AdminTool {
    @Mixin
    final TopicBackupOptions options = new TopicBackupOptions();

    @Mixin
    final JsonOption json = new JsonOption();

    private final boolean isOnTerminal;

    TopicBackupCommand(PrintStream out, PrintStream err, boolean isOnTerminal) {
        super(Syntax.STANDARD, out, err);
        this.isOnTerminal = isOnTerminal;
    }

    public static void main(String[] args) {
        exit(new TopicBackupCommand(System.out, System.err, StandardStream.ERR.isTerminal()), args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        options.check(given());
        try (StepwiseResult result =
                new StepwiseResult(json, out, err, options.list || options.verify || options.check)) {
            return act(result);
        }
    }

    private int act(StepwiseResult result) throws IOException, ExecutionException, InterruptedException {
        if (options.restoreZooKeeper != null) {
            new ClusterRestore(options, result).zooKeeper();
            return SUCCESS;
        }
        Transfer transfer = new Transfer(
                isOnTerminal ? err : null,
                options.rateLimit == null ? 0 : options.rateLimit * 1e6,
                options.backup ? Transfer.WRITING_THREADS : Transfer.READING_THREADS);
        try (BackupStore store = openStore()) {
            if (options.backup) {
                Map<String, String> settings = clientSettings();
                try (Admin admin = Admin.create(settings)) {
                    return new BackupRun(options, store, admin, settings, transfer, result).run();
                }
            } else if (options.verify) {
                Collection<String> runs = options.run == null ? runIds(store) : List.of(chosenRun(store));
                return new Verification(store, transfer, result).run(runs) ? SUCCESS : FAILURE;
            } else if (options.check) {
                return check(store, result) ? SUCCESS : FAILURE;
            } else if (options.list) {
                list(store, result);
            } else if (options.prune) {
                Selection named = options.selection();
                new Pruning(store, result)
                        .run(
                                options.keepMs(),
                                topic -> named.hasChoice() && named.matches(topic),
                                options.execute,
                                System.currentTimeMillis(),
                                transfer);
            } else if (options.restore) {
                restore(store, transfer, result);
            } else if (options.endFreeze) {
                try (Admin admin = Admin.create(clientSettings())) {
                    return new FreezeEnd(options, store, admin, result).run();
                }
            } else if (options.planCluster) {
                new ClusterRestore(options, result).plan(store, restorePoint(store, transfer));
            } else {
                new ClusterRestore(options, result).broker(store, transfer);
            }
        }
        return SUCCESS;
    }

    private BackupStore openStore() throws IOException {
        StoreSettings settings = options.store();
        Optional<Path> folder = settings.folder();
        if (folder.isPresent() && !Files.isDirectory(folder.get())) {
            // Otherwise a volume that is not mounted would get its backups on the machine's own disk.
            throw new TerseException(
                    "The folder " + folder.get() + " does not exist.", "mount its volume, or create the folder.");
        }
        return new BackupStore(
                BuiltInStore.openObjects(settings, true),
                folder.map(Path::toString).orElse(settings.url()));
    }

    private Map<String, String> clientSettings() throws IOException {
        return clientSettings(options.bootstrapServer, options.commandConfig, "kafka-backup");
    }

    private static NavigableSet<String> runIds(BackupStore store) throws IOException {
        NavigableSet<String> ids = store.finished();
        if (ids.isEmpty()) {
            throw new TerseException(store.url() + " has no finished run of a backup.");
        }
        return ids;
    }

    private String chosenRun(BackupStore store) throws IOException {
        List<String> matches = runIds(store).stream()
                .filter(id -> id.equals(options.run) || id.startsWith(options.run + "-"))
                .toList();
        if (matches.size() != 1) {
            throw new TerseException(
                    matches.isEmpty()
                            ? "There is no run " + options.run + "."
                            : "Several runs have that number: " + String.join(", ", matches) + ".",
                    "--list shows the runs.");
        }
        return matches.get(0);
    }

    private boolean check(BackupStore store, StepwiseResult result) throws IOException {
        long maxAgeMs = options.maxAgeMs();
        List<Run> runs = CurrentRuns.read(store, damage -> err.println(damage.getMessage()))
                .runs();
        if (runs.isEmpty()) {
            throw new TerseException(store.url() + " has no usable run of a backup.");
        }
        AgeCheck check = new AgeCheck(store.url(), runs, options.selection(), maxAgeMs, result);
        check.discountDamage(store, runs);
        if (options.metricsFile != null) {
            check.writeMetrics(options.metricsFile);
        }
        return check.print(System.currentTimeMillis());
    }

    private void list(BackupStore store, StepwiseResult result) throws IOException {
        runIds(store);
        List<Run> runs = store.runs(damage -> err.println(damage.getMessage()));
        if (runs.isEmpty()) {
            throw new TerseException("No run can be read.");
        }
        Run shown = options.run == null ? runs.get(runs.size() - 1) : store.summary(chosenRun(store));
        new Inspection(store, result).list(runs, shown, options.selection());
    }

    private RestorePoint restorePoint(BackupStore store, Transfer transfer) throws IOException, InterruptedException {
        long untilMs = options.untilMs();
        runIds(store);
        Run chosen = options.run == null ? null : store.summary(chosenRun(store));
        List<Run> runs = store.runs(damage -> {
            if (chosen == null) {
                // The unusable run may be the one that the operator means.
                throw new TerseException(damage.getMessage(), "choose another run with --run.");
            }
            err.println(damage.getMessage());
        });
        RestorePoint point = new RestorePoint(store, runs, options.selection(), chosen, untilMs);
        RestoreCut.apply(options, store, runs, point);
        Salvage.apply(options, store, runs, point, transfer);
        return point;
    }

    private void restore(BackupStore store, Transfer transfer, StepwiseResult result)
            throws IOException, ExecutionException, InterruptedException {
        RestorePoint point = restorePoint(store, transfer);
        Map<String, String> settings = clientSettings();
        try (Admin admin = Admin.create(settings)) {
            TopicRestore restore = new TopicRestore(options, store, point, admin, result);
            restore.plan();
            if (options.execute) {
                try {
                    restore.execute(settings, transfer);
                } catch (IOException | ExecutionException | ApiException | UnusableException e) {
                    err.println("The restore is unfinished. Keep the clients stopped. The same command continues it.");
                    throw e;
                }
            }
            restore.printEndOfFreeze();
            if (!options.execute) {
                result.text().println();
                result.println("Nothing was changed. --execute restores the topics.");
            }
        }
    }

    @Override
    protected int failed(Exception failure) {
        if (failure instanceof ConfigException invalid) {
            err.println(
                    options.restoreBroker == null ? options.inOwnTerms(invalid.explanation()) : invalid.explanation());
            return FAILURE;
        }
        if (failure.getClass() == IOException.class && failure.getMessage() != null) {
            err.println(options.inOwnTerms(failure.getMessage()));
            return FAILURE;
        }
        return failedPlainly("The cluster", failure);
    }
}
