package io.barnabas.tools.topicbackup;

import io.barnabas.clients.partition.LeaderClient;
import io.barnabas.clients.partition.PartitionTarget;
import io.barnabas.common.Durations;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.tools.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Copies the records of a run's topics into the store, and decides for each topic whether its base can be continued. */
final class TopicCopies {
    /** After so many timeouts in a row the cluster counts as down, because waiting for each further partition could take hours. */
    private static final int MAX_TIMEOUTS = 8;

    private final TopicBackupOptions options;
    private final BackupStore store;
    private final Map<String, String> clientSettings;
    private final Transfer transfer;
    private final BackupBases bases;
    private final BackupReport report;
    private final Start start;
    private final CheckpointWriter checkpoints;
    private final AtomicLong objects = new AtomicLong();
    private final AtomicInteger timeouts = new AtomicInteger();

    /** The id of the run, its start, and the erasures that had ended before it read a record. */
    record Start(String id, long timeMs, Source.Erasures erasures) {}

    TopicCopies(
            TopicBackupOptions options,
            BackupStore store,
            Map<String, String> clientSettings,
            Transfer transfer,
            BackupBases bases,
            BackupReport report,
            Start start) {
        this.options = options;
        this.store = store;
        this.clientSettings = clientSettings;
        this.transfer = transfer;
        this.bases = bases;
        this.report = report;
        this.start = start;
        this.checkpoints = new CheckpointWriter(store, start.id(), System::currentTimeMillis);
    }

    /** Returns the topics that were saved. The report has the reason for each other one. */
    List<SavedTopic> copy(List<Source.LiveTopic> topics, Map<TopicPartition, Map<String, SavedPartition.Commit>> groups)
            throws IOException, InterruptedException {
        List<PartitionCopy.Job> jobs = new ArrayList<>();
        Map<String, Source.LiveTopic> byName = new HashMap<>();
        for (Source.LiveTopic live : topics) {
            if (live.topic().wasEncrypted() && !options.allowUnencrypted) {
                report.skipped.put(live.topic().name(), Run.ENCRYPTED);
            } else {
                byName.put(live.topic().name(), live);
                jobs.addAll(jobsOf(live, groups));
            }
        }
        // Purging and compaction can remove records that the cut needs, so those topics are copied first.
        jobs.sort(Comparator.comparingInt(
                job -> SavedTopic.isRepartition(job.name().topic()) ? 0 : job.tombstoneLifeMs() >= 0 ? 1 : 2));
        Map<TopicPartition, PartitionCopy> copies = new ConcurrentHashMap<>();
        Map<TopicPartition, SavedPartition> results = new ConcurrentHashMap<>();
        Supplier<LeaderClient> clients = LeaderClient.factory(clientSettings, "", byName.keySet());
        transfer.forEach("partitions", jobs, clients, skippingFailures((job, client) -> {
            PartitionCopy copy = copyOf(job, byName.get(job.name().topic()).topic(), client);
            results.put(job.name(), copy.run());
            copies.put(job.name(), copy);
        }));
        // This comes after all copies, so that short transactions have ended.
        jobs.removeIf(job -> !results.containsKey(job.name())
                || results.get(job.name()).end()
                        >= highWatermark(job, byName.get(job.name().topic())));
        transfer.forEach("open transactions", jobs, clients, skippingFailures((job, client) -> {
            long end = results.get(job.name()).end();
            examineEnd(job, byName.get(job.name().topic()), end, client);
        }));
        List<SavedTopic> saved = new ArrayList<>();
        for (Source.LiveTopic live : topics) {
            String name = live.topic().name();
            if (!report.skipped.containsKey(name)) {
                List<SavedPartition> partitions = new ArrayList<>();
                for (int index = 0; index < live.starts().size(); index++) {
                    TopicPartition partition = new TopicPartition(name, index);
                    partitions.add(results.get(partition));
                    copies.get(partition)
                            .warnings()
                            .forEach(warning -> report.warnings.add(Problem.of(partition, warning)));
                    if (copies.get(partition).hasMissedTombstones()) {
                        report.fullCopies.put(name, "compaction may have removed tombstones since the last run");
                    }
                }
                saved.add(live.topic().with(partitions));
            }
        }
        return saved;
    }

    private PartitionCopy copyOf(PartitionCopy.Job job, SavedTopic topic, LeaderClient client) {
        return new PartitionCopy(
                job,
                new RetryingLeader(client, job.name(), Uuid.fromString(topic.id())),
                () -> new ChunkWriter(store, start.id(), objects),
                transfer,
                System::currentTimeMillis,
                progress -> {
                    checkpoints.put(
                            new Checkpoint.Entry(topic.name(), job.name().partition(), originOf(topic), progress));
                    checkpoints.writeIfDue();
                });
    }

    private static long highWatermark(PartitionCopy.Job job, Source.LiveTopic live) {
        return live.highWatermarks().get(job.name().partition());
    }

    /** Makes the failure of a partition cost only its topic. */
    private Transfer.ClientTask<PartitionCopy.Job> skippingFailures(Transfer.ClientTask<PartitionCopy.Job> task) {
        return (job, client) -> {
            String topic = job.name().topic();
            if (timeouts.get() >= MAX_TIMEOUTS) {
                report.skipped.putIfAbsent(topic, "The cluster has stopped responding.");
            }
            if (report.skipped.containsKey(topic)) {
                return;
            }
            try {
                task.run(job, client);
                timeouts.set(0);
            } catch (ApiException | CorruptRecordException | InvalidRecordException e) {
                boolean isTimeout = e instanceof ApiException api && api.error() == Errors.REQUEST_TIMED_OUT;
                if (report.skipped.putIfAbsent(topic, Source.reasonOf(e)) == null && isTimeout) {
                    timeouts.incrementAndGet();
                }
            }
        };
    }

    private void examineEnd(PartitionCopy.Job job, Source.LiveTopic live, long end, LeaderClient client)
            throws InterruptedException {
        var uncommitted =
                new PartitionTarget(job.name(), Uuid.fromString(live.topic().id()), false, true);
        report.transactions.put(
                job.name(),
                OpenTransaction.at(
                        new RetryingLeader(client, uncommitted),
                        end,
                        highWatermark(job, live),
                        end
                                == (job.previous() == null
                                        ? job.start()
                                        : job.previous().end()),
                        start.timeMs()));
    }

    /** Keeps the work so far for the next run. */
    void writeCheckpoint() throws IOException {
        checkpoints.write();
    }

    /** Also reports the damage that this run has come across in the objects that it builds on. */
    List<SavedTopic> mergeSmallObjects(List<SavedTopic> topics) throws IOException, InterruptedException {
        List<SavedTopic> merged =
                new ChunkMerge(store, () -> new ChunkWriter(store, start.id(), objects), transfer).apply(topics);
        for (SavedTopic topic : merged) {
            Map<Chunk, Damage.Range> damaged = Damage.in(store, topic);
            Damage.note(store, damaged.keySet());
            damaged.values()
                    .forEach(range -> report.warnings.add(Problem.of(
                            range.partition(),
                            "The object with " + range
                                    + " is damaged. The next run saves again what the cluster still has.")));
        }
        return merged;
    }

    private List<PartitionCopy.Job> jobsOf(
            Source.LiveTopic live, Map<TopicPartition, Map<String, SavedPartition.Commit>> groups) {
        SavedTopic topic = live.topic();
        SavedTopic before = bases.previous(topic.name());
        List<SavedPartition> continued = List.of();
        long safeUntilMs = 0;
        if (before != null && !Accidents.isOtherTopic(before, topic)) {
            Run base = bases.baseOf(topic.name());
            continued = before.partitions();
            if (start.erasures().endedMs().getOrDefault(topic.name(), 0L)
                    > base.topics().get(topic.name()).erasedMs()) {
                report.fullCopies.put(topic.name(), "records were erased. Older runs still have them");
            }
            // If the policy has changed, or the clock has gone back, nothing tells for how long tombstones were kept.
            if (tombstoneLifeMs(before) >= 0 && tombstoneLifeMs(topic) >= 0 && base.startedMs() <= start.timeMs()) {
                long lifeMs = Math.min(tombstoneLifeMs(before), tombstoneLifeMs(topic));
                safeUntilMs = base.startedMs() + Durations.bounded(lifeMs);
            }
        }
        List<PartitionCopy.Job> jobs = new ArrayList<>();
        for (int index = 0; index < live.starts().size(); index++) {
            TopicPartition partition = new TopicPartition(topic.name(), index);
            Checkpoint.Entry interrupted = bases.interrupted(partition, originOf(topic));
            if (interrupted != null) {
                // This run can be interrupted too, before it gets to the partition.
                checkpoints.put(interrupted);
            }
            jobs.add(new PartitionCopy.Job(
                    partition,
                    live.starts().get(index),
                    live.ends().get(index),
                    groups.getOrDefault(partition, Map.of()),
                    index < continued.size() ? continued.get(index) : null,
                    interrupted == null ? null : interrupted.progress(),
                    options.full || report.fullCopies.containsKey(topic.name()),
                    safeUntilMs,
                    tombstoneLifeMs(topic)));
        }
        return jobs;
    }

    private Checkpoint.Origin originOf(SavedTopic topic) {
        return new Checkpoint.Origin(
                topic.id(), bases.erasedMs(topic.name(), start.erasures()), tombstoneLifeMs(topic));
    }

    private static long tombstoneLifeMs(SavedTopic topic) {
        return topic.hasPolicy("compact") ? topic.number(LogConfigKeys.DELETE_RETENTION_MS, 0) : -1;
    }
}
