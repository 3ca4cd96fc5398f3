package io.barnabas.tools.encryption;

import static io.barnabas.common.Quantities.count;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.AlterConfigOp;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.common.message.RewrapKeysResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.encryption.KeyFile;
import io.barnabas.server.config.keys.MasterKeyConfigs;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.tools.Hints;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.Progress;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.admin.AdminTool;
import io.barnabas.tools.encryption.EncryptionSurvey.Kind;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-encryption.sh}: controls encryption at rest. The brokers do the work, so the command can be ended and repeated. */
@UsesCluster(
        changedBy = {"--enable", "--disable", "--rotate"},
        notFor = "--create-key-file")
@Command(
        name = "kafka-encryption.sh",
        description = "Encrypts the records on the brokers' disks, and manages the master key.",
        footer = {
            "# Create a master key for the brokers",
            "kafka-encryption.sh --create-key-file master.key",
            "# Encrypt a topic, once the brokers have a master key",
            "kafka-encryption.sh --bootstrap-server localhost:9092 --enable --topic customers",
            "# See which topics are encrypted",
            "kafka-encryption.sh --bootstrap-server localhost:9092 --status"
        })
public final class EncryptionCommand extends AdminTool {
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    /** The description of a topic has all its settings, which take a few kB. */
    private static final int TOPICS_PER_REQUEST = 500;

    @Mixin
    final EncryptionOptions options = new EncryptionOptions();

    @Mixin
    final JsonOption json = new JsonOption();

    private final long pollMs;
    private StepwiseResult result;
    private EncryptionReport report;

    EncryptionCommand(PrintStream out, PrintStream err, long pollMs) {
        super(Syntax.STANDARD, out, err);
        this.pollMs = pollMs;
    }

    public static void main(String[] args) {
        exit(new EncryptionCommand(System.out, System.err, Progress.POLL_MS), args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        options.check(given());
        if (options.newKeyFile != null) {
            createKeyFile(Path.of(options.newKeyFile).toAbsolutePath().normalize());
            return SUCCESS;
        }
        result = new StepwiseResult(json, out, err, options.status || options.backup != null);
        report = new EncryptionReport(result);
        try (Admin admin = connect(options.bootstrapServer, options.commandConfig, "kafka-encryption")) {
            describeTopics(admin, options.topics);
            EncryptionSurvey survey = EncryptionSurvey.take(admin, options.topics);
            int broker = survey.anyOfOurs().id();
            if (options.status) {
                return status(admin, survey);
            } else if (options.backup != null) {
                return verify(survey, Path.of(options.backup));
            } else if (options.rotate) {
                return rotate(admin, survey);
            } else if (options.all) {
                return disableAll(admin, broker);
            }
            return options.byDefault ? changeDefault(admin, broker) : changeTopics(admin, broker);
        } finally {
            result.close();
        }
    }

    private void createKeyFile(Path file) throws IOException {
        try {
            out.println("Created " + file + " with the master key " + KeyFile.create(file) + ".");
        } catch (FileAlreadyExistsException e) {
            throw new TerseException(
                    file + " exists, and was left as it is.", "--rotate --key-file FILE adds a key to a file.");
        } catch (FileSystemException e) {
            throw new TerseException(
                    "Could not create " + file + ".", "its directory must exist, and be writable for this user.");
        }
        out.println(
                "Copy it to every broker, outside the log directories. Add this to server.properties, and restart the broker:");
        out.println();
        out.println(
                "  " + MasterKeyConfigs.KEY_FILE.name() + "=" + file.toString().replace('\\', '/'));
        out.println();
        out.println(
                "If you lose this file, you lose all encrypted records. Keep a copy, apart from the backups of the disks.");
    }

    private int status(Admin admin, EncryptionSurvey survey) throws ExecutionException, InterruptedException {
        Map<String, Boolean> wanted = new HashMap<>();
        survey.replicas().stream()
                .filter(each -> each.log() != null)
                .forEach(each ->
                        wanted.merge(each.partition().topic(), each.log().wanted(), Boolean::logicalOr));
        List<String> unreported = survey.replicas().stream()
                .map(each -> each.partition().topic())
                .filter(topic -> !wanted.containsKey(topic))
                .distinct()
                .toList();
        wanted.putAll(ownSettings(admin, survey.anyOfOurs().id(), unreported));
        boolean byDefault = survey.anyOfOurs().response().encryptsByDefault();
        Predicate<String> encrypted = topic -> wanted.getOrDefault(topic, byDefault);
        report.status(survey, encrypted, !options.topics.isEmpty());
        RemainingWork problems = RemainingWork.problems(survey, encrypted);
        report.problems("Problems", problems);
        return problems.sentences().isEmpty() ? SUCCESS : PROBLEMS;
    }

    private int verify(EncryptionSurvey survey, Path backup) throws IOException {
        Set<String> names = KeyFile.names(backup);
        result.add(fields -> fields.with("masterKeys", names));
        result.println(backup + " has the master keys " + String.join(", ", names) + ".");
        return conclude(
                RemainingWork.ofBackup(survey, names),
                "It has every master key that the brokers need. Old copies of the disks may need older ones.",
                "It is not proven that this file opens all encrypted records.");
    }

    private int changeTopics(Admin admin, int broker) throws ExecutionException, InterruptedException {
        alter(admin, broker, resources(options.topics), String.valueOf(options.enable));
        result.println("Encryption is " + (options.enable ? "on" : "off") + " for "
                + Report.some(List.copyOf(options.topics)) + ".");
        return follow(
                admin,
                survey -> RemainingWork.ofSettings(survey, topic -> options.enable, null),
                "All replicas are " + (options.enable ? "encrypted." : "plain."),
                "Not all replicas are " + (options.enable ? "encrypted" : "plain") + " yet.");
    }

    private int changeDefault(Admin admin, int broker) throws ExecutionException, InterruptedException {
        Set<String> topics = admin.listTopics(true).get().keySet();
        Map<String, Boolean> own = ownSettings(admin, broker, topics);
        alter(admin, broker, List.of(ALL_BROKERS), options.enable ? "true" : null);
        result.println("Encryption is " + (options.enable ? "on" : "off") + " by default.");
        List<String> others = own.keySet().stream()
                .filter(topic -> own.get(topic) != options.enable)
                .toList();
        if (!others.isEmpty()) {
            result.println("It stays " + (options.enable ? "off" : "on") + " for topics with their own setting: "
                    + Report.some(others) + ".");
        }
        return follow(
                admin,
                survey -> RemainingWork.ofSettings(
                        survey,
                        topic -> topics.contains(topic) ? own.getOrDefault(topic, options.enable) : null,
                        options.enable),
                "All replicas are stored as their settings ask.",
                "Not all replicas are stored as their settings ask yet.");
    }

    private int disableAll(Admin admin, int broker) throws ExecutionException, InterruptedException {
        Set<String> topics = ownSettings(
                        admin, broker, admin.listTopics(true).get().keySet())
                .keySet();
        // In the other order, the topics that have turned it off would be encrypted for a moment.
        alter(admin, broker, List.of(ALL_BROKERS), null);
        alter(admin, broker, resources(topics), null);
        result.println(
                "Encryption is off. Removed the default, and the setting of " + count(topics.size(), "topic") + ".");
        return follow(
                admin,
                RemainingWork::ofAnyKey,
                "No broker has encrypted records or keys. Apache Kafka can open the log directories now.",
                "Apache Kafka cannot open the log directories of these brokers yet. Keep the master key, and run this again.");
    }

    private int rotate(Admin admin, EncryptionSurvey before)
            throws IOException, ExecutionException, InterruptedException {
        String added = options.keyFile == null ? null : KeyFile.addKey(Path.of(options.keyFile));
        if (added != null) {
            result.println("Added the master key " + added + " to " + options.keyFile
                    + ". Back the file up now, and copy it to all brokers.");
        }
        result.add(fields -> fields.with("addedMasterKey", added));
        Map<Integer, CompletableFuture<RewrapKeysResponseData>> asked = new TreeMap<>();
        before.brokers(Kind.BARNABAS)
                .forEach(each -> asked.put(each.id(), admin.privateCalls().rewrapKeys(each.id())));
        Map<Integer, String> newest = new TreeMap<>();
        Map<Integer, String> failures = new TreeMap<>();
        Map<Integer, String> lostKeys = new TreeMap<>();
        for (int broker : asked.keySet()) {
            try {
                RewrapKeysResponseData response = asked.get(broker).get();
                newest.put(broker, response.masterKey());
                result.println("Broker " + broker + " wraps its keys with " + response.masterKey() + ".");
                if (response.oldKeyProblem() != null) {
                    lostKeys.put(broker, response.oldKeyProblem());
                    err.println("Warning: broker " + broker + " has lost its previous master key, and needs the new one"
                            + " from now on. If it has a wrong key file, do not restart it: restore the right one, and"
                            + " run --rotate again. " + response.oldKeyProblem());
                }
            } catch (ExecutionException e) {
                failures.put(broker, e.getCause().getMessage());
                err.println("Broker " + broker + " cannot wrap its keys: "
                        + e.getCause().getMessage());
            }
        }
        result.add(fields -> fields.withEach("brokers", asked.keySet(), broker -> new JsonObject()
                        .with("brokerId", broker)
                        .with("masterKey", newest.get(broker))
                        .with("problem", failures.get(broker))
                        .with("oldKeyProblem", lostKeys.get(broker)))
                .with("complete", false));
        if (newest.isEmpty()) {
            hint(added == null ? null : "the new key stays in the file. To finish, run --rotate without --key-file.");
            return FAILURE;
        }
        int exitCode = follow(
                admin,
                survey -> RemainingWork.ofOldKeys(survey, newest, failures, added),
                "No broker needs an older master key. You can remove it from the brokers. Old copies of the disks"
                        + " still need it, and stay readable while it exists.",
                "Keep the old master key: these brokers may still need it. To finish, run --rotate without --key-file.");
        return options.noWait && !failures.isEmpty() ? PROBLEMS : exitCode;
    }

    private int follow(Admin admin, Function<EncryptionSurvey, RemainingWork> goal, String reached, String missed)
            throws ExecutionException, InterruptedException {
        if (options.noWait) {
            result.add(fields -> fields.with("complete", null).with("problems", List.of()));
            result.println("The brokers go on in the background. --status shows their progress.");
            return SUCCESS;
        }
        result.println("Waiting for the brokers. Ctrl-C does not stop them.");
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(options.timeoutSeconds);
        Progress progress = result.progress(true, pollMs);
        RemainingWork remaining;
        try {
            for (int idlePolls = 0; ; idlePolls++) {
                remaining = goal.apply(EncryptionSurvey.take(admin, options.topics));
                if (remaining.isWorking()) {
                    idlePolls = -1;
                }
                if (idlePolls >= remaining.timeoutPolls() || System.nanoTime() - deadlineNanos >= 0) {
                    break;
                }
                progress.show(remaining.progress());
                progress.pause();
            }
        } finally {
            progress.erase();
        }
        return conclude(remaining, reached, missed);
    }

    private int conclude(RemainingWork remaining, String reached, String missed) {
        result.add(fields -> fields.with("complete", remaining.sentences().isEmpty()));
        report.problems("Left", remaining);
        if (remaining.sentences().isEmpty()) {
            result.println(reached);
            return SUCCESS;
        }
        result.text().println();
        result.println(missed);
        return PROBLEMS;
    }

    /** Returns the settings of those topics that do not follow the default. */
    private static Map<String, Boolean> ownSettings(Admin admin, int broker, Collection<String> topics)
            throws InterruptedException {
        Map<String, Boolean> own = new TreeMap<>();
        List<ConfigResource> all = resources(topics);
        for (int from = 0; from < all.size(); from += TOPICS_PER_REQUEST) {
            Map<ConfigResource, CompletableFuture<Config>> configs = admin.privateCalls()
                    .describeConfigs(broker, all.subList(from, Math.min(all.size(), from + TOPICS_PER_REQUEST)));
            for (ConfigResource topic : configs.keySet()) {
                Config config = result(topic, configs.get(topic));
                ConfigEntry entry = config == null ? null : config.get(LogConfigKeys.ENCRYPTION);
                if (entry != null && entry.source() == ConfigEntry.Source.DYNAMIC_TOPIC_CONFIG) {
                    own.put(topic.name(), Boolean.valueOf(entry.value().strip()));
                }
            }
        }
        return own;
    }

    /** @param value null removes the setting */
    private static void alter(Admin admin, int broker, List<ConfigResource> resources, String value)
            throws InterruptedException {
        AlterConfigOp change = new AlterConfigOp(
                LogConfigKeys.ENCRYPTION, value == null ? AlterConfigOp.Type.DELETE : AlterConfigOp.Type.SET, value);
        Map<ConfigResource, List<AlterConfigOp>> changes = new LinkedHashMap<>();
        resources.forEach(resource -> changes.put(resource, List.of(change)));
        for (Map.Entry<ConfigResource, CompletableFuture<Void>> each :
                admin.privateCalls().incrementalAlterConfigs(broker, changes).entrySet()) {
            result(each.getKey(), each.getValue());
        }
    }

    /** Returns null for a topic that was deleted in the meantime. */
    private static <T> T result(ConfigResource resource, CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            Errors error = ((ApiException) e.getCause()).error();
            if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                return null;
            }
            throw new TerseException(
                    (resource.equals(ALL_BROKERS) ? "The default" : "Topic " + resource.name()) + ": "
                            + e.getCause().getMessage(),
                    error == Errors.INVALID_CONFIG ? null : Hints.of(error));
        }
    }

    private static List<ConfigResource> resources(Collection<String> topics) {
        return topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
    }

    @Override
    protected int failed(Exception failure) {
        return failedPlainly("The cluster", failure);
    }
}
