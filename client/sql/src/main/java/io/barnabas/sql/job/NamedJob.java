package io.barnabas.sql.job;

import io.barnabas.sql.connector.JobSettings;
import io.barnabas.sql.format.TopicFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.ExternalizedCheckpointRetention;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.configuration.StateRecoveryOptions;
import org.apache.flink.util.FileUtils;

/**
 * The INSERT statements of a command with {@code --job}. Each has a number, a folder with Flink's checkpoints, and a {@link
 * CommitTopic}. A statement resumes only if the folder, the cluster and the statement fit each other.
 */
public final class NamedJob {
    private static final Duration CHECKPOINT_EVERY = Duration.ofSeconds(1);
    /** The last committed checkpoint is the newest or the one before it, unless Flink's notifications are late. */
    private static final int CHECKPOINTS_KEPT = 3;

    private final String name;
    private final Path folder;
    private final Map<String, String> client;
    private final boolean skipsDeleted;
    private final Consumer<String> notices;
    /** Held until the process ends. */
    private final FileChannel lock;

    private final List<JobSettings> started = new CopyOnWriteArrayList<>();

    /**
     * @param jobs the folder that has a folder for each job
     * @throws IOException if another command runs the job
     */
    public NamedJob(String name, Path jobs, Map<String, String> client, boolean skipsDeleted, Consumer<String> notices)
            throws IOException {
        this.name = name;
        this.folder = Files.createDirectories(jobs.resolve(name).toAbsolutePath());
        this.client = client;
        this.skipsDeleted = skipsDeleted;
        this.notices = notices;
        lock = FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            lock.close();
            throw new IOException("The job " + name + " is already running");
        }
    }

    /** The settings of the next INSERT. */
    public JobSettings next() {
        String number = String.valueOf(started.size() + 1);
        return new JobSettings(
                "_sql-job." + name + '.' + number, folder.resolve(number).toString(), skipsDeleted);
    }

    /** The formats that the topics had when the next INSERT first ran. */
    public Map<String, TopicFormat> formats() {
        return formats(started.size() + 1);
    }

    /** The same for all further INSERT statements, because each of them may use a view. */
    public Map<String, TopicFormat> formatsForViews() {
        Map<String, TopicFormat> all = new HashMap<>();
        for (int number = started.size() + 1; Files.exists(folder.resolve(String.valueOf(number))); number++) {
            formats(number).forEach(all::putIfAbsent);
        }
        return all;
    }

    /** Whether the next INSERT was saved in the first format version, whose plans have no checks. */
    public boolean isOfFirstVersion() {
        Definition first = definition(started.size() + 1);
        return first != null && !first.isChecked();
    }

    private Map<String, TopicFormat> formats(int number) {
        Definition first = definition(number);
        return first == null ? Map.of() : first.formats();
    }

    private Definition definition(int number) {
        try {
            return Definition.read(folder.resolve(String.valueOf(number)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Takes over from earlier runs of the next INSERT, and returns Flink's settings for it.
     *
     * @param formats the formats of all topics in the statement
     * @throws IllegalStateException if results could be lost or written twice
     */
    public Configuration start(String plan, Map<String, TopicFormat> formats) {
        JobSettings insert = next();
        Path checkpoints = Path.of(insert.folder());
        try (CommitTopic commits = new CommitTopic(insert, client)) {
            Definition first = Definition.read(checkpoints);
            Path resumeFrom = null;
            if (first == null) {
                begin(commits, describe(plan, formats), formats);
            } else {
                check(first, describe(plan, formats), commits);
                // A command with an old copy of the folder must not fence the one that runs.
                lastCheckpoint(commits);
                commits.fence();
                resumeFrom = lastCheckpoint(commits);
                deleteOtherRuns(checkpoints, resumeFrom);
            }
            notices.accept(
                    title() + (resumeFrom == null ? " begins in " + checkpoints : " resumes from " + resumeFrom));
            started.add(insert);
            return flinkSettings(checkpoints, resumeFrom);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String describe(String plan, Map<String, TopicFormat> formats) {
        Map<String, String> columns = new TreeMap<>();
        formats.forEach((topic, format) ->
                columns.put(topic, format == null ? "" : format.columns().asSerializableString()));
        // The numbers of correlation variables depend on what the session has planned before.
        return plan.replaceAll("\\$cor\\d+", "cor")
                + columns
                + ZoneId.systemDefault().normalized();
    }

    private void begin(CommitTopic commits, String plan, Map<String, TopicFormat> formats) throws IOException {
        Map<String, String> ids = commits.ids(formats.keySet());
        String id = commits.create();
        if (id == null && commits.lastCheckpoint() == null) {
            throw new IllegalStateException(title() + " was started before, but has written nothing. Unless it runs"
                    + " elsewhere, delete the topic " + next().commitTopic() + " and run the job again");
        } else if (id == null) {
            throw refusal("it has run before, or runs elsewhere, and its checkpoints are not in " + next().folder());
        }
        ids.put(next().commitTopic(), id);
        new Definition(plan, formats, ids, true).write(Path.of(next().folder()));
    }

    private void check(Definition first, String plan, CommitTopic commits) {
        Map<String, String> ids = commits.ids(first.topicIds().keySet());
        first.topicIds().forEach((topic, id) -> {
            if (!id.equals(ids.get(topic))) {
                throw refusal("the topic " + topic + " was deleted, or this is another cluster");
            }
        });
        if (!first.plan().equals(plan)) {
            throw refusal("the statement, its columns, --max-delay, the time zone or the version of Flink has changed");
        }
    }

    private Path lastCheckpoint(CommitTopic commits) {
        String last = commits.lastCheckpoint();
        if (last == null) {
            return null;
        }
        Path checkpoint = Path.of(next().folder(), last);
        if (!Files.exists(checkpoint.resolve("_metadata"))) {
            throw refusal("its results are from the checkpoint " + checkpoint
                    + ", which is missing. The folder may be an old copy");
        }
        return checkpoint;
    }

    /** Deletes the checkpoint folders of earlier runs. Flink creates one for each run, and cleans up only the current one. */
    private static void deleteOtherRuns(Path checkpoints, Path needed) throws IOException {
        try (Stream<Path> files = Files.list(checkpoints)) {
            for (Path run : files.filter(Files::isDirectory).toList()) {
                if (needed == null || !needed.startsWith(run)) {
                    FileUtils.deleteDirectory(run.toFile());
                }
            }
        }
    }

    private static Configuration flinkSettings(Path checkpoints, Path resumeFrom) {
        Configuration settings = new Configuration()
                .set(CheckpointingOptions.CHECKPOINTING_INTERVAL, CHECKPOINT_EVERY)
                .set(CheckpointingOptions.MIN_PAUSE_BETWEEN_CHECKPOINTS, CHECKPOINT_EVERY)
                .set(CheckpointingOptions.CHECKPOINTS_DIRECTORY, "file://" + checkpoints)
                .set(CheckpointingOptions.MAX_RETAINED_CHECKPOINTS, CHECKPOINTS_KEPT)
                .set(
                        CheckpointingOptions.EXTERNALIZED_CHECKPOINT_RETENTION,
                        ExternalizedCheckpointRetention.RETAIN_ON_CANCELLATION)
                // Flink would restart from its newest checkpoint, whose transaction may have failed.
                .set(RestartStrategyOptions.RESTART_STRATEGY, "none");
        return resumeFrom == null
                ? settings
                : settings.set(StateRecoveryOptions.SAVEPOINT_PATH, "file://" + resumeFrom);
    }

    private String title() {
        return "INSERT " + (started.size() + 1) + " of the job " + name;
    }

    private IllegalStateException refusal(String reason) {
        return new IllegalStateException(
                title() + " cannot resume: " + reason + ". To write all results again, use a new name for the job");
    }

    /** Aborts the open transactions, which hold back the readers of the targets. Call it when the statements have ended. */
    public void abortTransactions() {
        for (JobSettings insert : started) {
            try (CommitTopic commits = new CommitTopic(insert, client)) {
                commits.fence();
            }
        }
    }
}
