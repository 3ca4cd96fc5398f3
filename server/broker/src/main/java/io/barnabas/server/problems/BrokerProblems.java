package io.barnabas.server.problems;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Quantities;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.common.message.DescribeProblemsResponseData.DescribedProblem;
import io.barnabas.common.message.DescribeProblemsResponseData.ProblemExample;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.diagnosis.ProblemGauge;
import io.barnabas.diagnosis.ProblemKind;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Offline;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.LogRepair;
import io.barnabas.storage.log.StrayDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.cleaner.TombstoneHolds.Hold;
import io.barnabas.storage.manager.LogManager;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The problems that only this broker knows, with their ways out, for the doctor and the console. They are read from
 * memory. docs/reference/guarantees.md lists the same waits. Thread-safe.
 */
public final class BrokerProblems {
    private static final int MAX_EXAMPLES = 5;
    private static final long SAMPLE_INTERVAL_S = 5;

    private final ReplicaManager replicas;
    private final LogManager logs;
    private final Supplier<List<Hold>> holds;
    private final UnreachablePeers links;
    private final StalledLeaders stalled;
    private final MetadataCache metadata;
    private final Supplier<Optional<String>> zooKeeper;
    private final Time time;
    private final BooleanSupplier isRestored;
    private final Supplier<Optional<String>> transactionsObstacle;
    private final Supplier<List<WatchedCertificate>> certificates;
    private final Metrics metrics;

    /**
     * Creates the report, and registers its gauges.
     *
     * @param zooKeeper tells why ZooKeeper cannot be used
     * @param isRestored tells whether the broker has started on an old copy of ZooKeeper's data
     * @param transactionsObstacle tells why the brokers have switched {@code transaction.version} off
     */
    public BrokerProblems(
            ReplicaManager replicas,
            LogManager logs,
            Supplier<List<Hold>> holds,
            UnreachablePeers links,
            MetadataCache metadata,
            Supplier<Optional<String>> zooKeeper,
            Time time,
            BooleanSupplier isRestored,
            Supplier<Optional<String>> transactionsObstacle,
            Supplier<List<WatchedCertificate>> certificates,
            Metrics metrics) {
        this.replicas = replicas;
        this.logs = logs;
        this.holds = holds;
        this.links = links;
        this.stalled = new StalledLeaders(replicas, time);
        this.metadata = metadata;
        this.zooKeeper = zooKeeper;
        this.time = time;
        this.isRestored = isRestored;
        this.transactionsObstacle = transactionsObstacle;
        this.certificates = certificates;
        this.metrics = metrics;
        metrics.gauge(
                MetricName.of("kafka.log", "LogManager", "StrayLogCount"),
                () -> logs.strays().all().size());
        metrics.gauge(
                MetricName.of("kafka.log", "LogManager", "UnconfirmedLogCount"),
                () -> (isRestored.getAsBoolean() ? logs.allLogs() : unconfirmedLogs()).size());
        metrics.gauge(MetricName.of("kafka.log", "LogManager", "RetentionWaitsForClock"), () -> wrongClock()
                .count());
    }

    /** Starts to watch the links and the high watermarks. */
    public void start(ScheduledExecutorService scheduler) {
        scheduler.scheduleWithFixedDelay(this::sample, SAMPLE_INTERVAL_S, SAMPLE_INTERVAL_S, TimeUnit.SECONDS);
    }

    void sample() {
        links.updateGauges();
        stalled.sample();
    }

    /** The problems now, the causes of others first. */
    public DescribeProblemsResponseData describe() {
        return new DescribeProblemsResponseData()
                .setProblems(Stream.of(
                                List.of(certificates(true), noZooKeeper(), links.describe(), wrongClock()),
                                List.of(
                                        failedDirectories(),
                                        hangingDirectories(),
                                        fullDirectories(),
                                        waitingCleanings()),
                                List.of(gaps(), failedLoads(), withheldLogs(), erasingLogs(), failedKeyCheck()),
                                offlineReplicas(),
                                List.of(stalledLeaders()),
                                List.of(stuckFollowers(), HeldTombstones.describe(holds.get(), metadata.image())),
                                List.of(blockedDeletions(), lateTransactions(), unknownTopics(), strayLogs()),
                                List.of(oldZooKeeper(), unconfirmedSettings(), fullHeap(), unprotectedTransactions()),
                                List.of(certificates(false)))
                        .flatMap(List::stream)
                        .filter(problem -> problem.count() > 0)
                        .toList());
    }

    /** Expired certificates can be the cause of other problems, so they are reported apart from those that only expire soon. */
    private DescribedProblem certificates(boolean expired) {
        DescribedProblem problem = problem(
                expired ? ProblemKind.EXPIRED_CERTIFICATES : ProblemKind.EXPIRING_CERTIFICATES,
                "After that date, new connections fail. Replace the certificate's file. A broker needs no restart for"
                        + " that, and its logs/server.log says if it has refused the new file. A ZooKeeper server may"
                        + " need one. See \"Certificates that expire\" in docs/secure/tls-and-logins.md.");
        long nowMs = time.milliseconds();
        List<WatchedCertificate> selected = certificates.get().stream()
                .filter(each -> each.hasExpired(nowMs) == expired)
                .toList();
        WatchedCertificate.warnings(selected, nowMs).forEach(warning -> add(problem, "", warning));
        return problem;
    }

    private DescribedProblem noZooKeeper() {
        DescribedProblem problem = problem(
                ProblemKind.NO_ZOOKEEPER,
                "Until ZooKeeper is back, topics cannot be changed and no leader is elected. To check its servers:",
                "bin/kafka-doctor.sh --bootstrap-server HOST:PORT --zookeeper ZOOKEEPER");
        zooKeeper.get().ifPresent(reason -> add(problem, "", reason));
        return problem;
    }

    private DescribedProblem wrongClock() {
        DescribedProblem problem = problem(
                ProblemKind.WRONG_CLOCK,
                "Records and offsets expire by ZooKeeper's time, so they may stay longer and fill the disks. Retention"
                        + " by size goes on. Compare the clocks of the broker and of all ZooKeeper servers, and correct"
                        + " the wrong one. No restart is needed.");
        long nowMs = time.milliseconds();
        long expiryMs = time.expiryTimeMs();
        if (expiryMs == 0) {
            add(problem, "", "ZooKeeper has not told its time yet. Until then, nothing expires by time.");
        } else if (expiryMs < nowMs) {
            add(problem, "", "The clock is " + Quantities.duration(nowMs - expiryMs) + " ahead of ZooKeeper's.");
        }
        return problem;
    }

    private DescribedProblem failedDirectories() {
        DescribedProblem problem = problem(
                ProblemKind.FAILED_DIRECTORIES,
                "Their replicas are offline until the broker's next start. Repair the disk, or replace it:"
                        + " see \"A lost disk or machine\" in docs/repair/disks.md.");
        logs.logDirs().stream().filter(LogDir::isOffline).forEach(dir -> add(problem, "", dir.path() + " has failed."));
        return problem;
    }

    private DescribedProblem hangingDirectories() {
        DescribedProblem problem = problem(
                ProblemKind.HANGING_DIRECTORIES,
                "Partitions with another in-sync replica get a new leader. All others refuse reads and writes until"
                        + " the disk responds. A restart does not help. Check the device and the kernel's log. See"
                        + " \"Hanging disks\" in docs/repair/disks.md.");
        List<LogDir> hanging = logs.logDirs().stream()
                .filter(dir -> dir.watch().state() == DiskState.HANGING)
                .toList();
        hanging.forEach(dir -> add(problem, "", dir.path() + " does not respond."));
        return withOutageIfLeading(problem, hanging);
    }

    private DescribedProblem fullDirectories() {
        DescribedProblem problem = problem(
                ProblemKind.FULL_DIRECTORIES,
                "Their followers pause until there is free space. Their leaders hand over to an in-sync replica with"
                        + " room, and refuse writes if there is none. Enlarge the volume, or delete"
                        + " records. For a tiered topic, lower local.retention.ms, which loses none. This"
                        + " deletes those of a topic after one day, read or not, also in the tier:",
                "bin/kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type topics --entity-name TOPIC"
                        + " --add-config retention.ms=86400000");
        List<LogDir> full = logs.logDirs().stream()
                .filter(dir -> !dir.isOffline() && dir.space().isFull())
                .toList();
        full.forEach(dir -> add(problem, "", dir.path() + " is full."));
        return withOutageIfLeading(problem, full);
    }

    private DescribedProblem waitingCleanings() {
        DescribedProblem problem = problem(
                ProblemKind.NO_ROOM_FOR_COMPACTION,
                "They keep growing, because the cleaner needs room for the compacted copy of a segment, which can be as"
                        + " large as segment.bytes. Enlarge the volume, delete other records, or move partitions away."
                        + " The cleaner tries again by itself. See \"Full disks\" in docs/repair/disks.md.");
        logs.cleaning().waitingForRoom().forEach((tp, reason) -> add(problem, tp.topic(), tp + ": " + reason));
        return problem;
    }

    /** Marks the problem as an outage if a leader has its log in one of these directories. A fenced one may have a successor. */
    private DescribedProblem withOutageIfLeading(DescribedProblem problem, List<LogDir> dirs) {
        if (!dirs.isEmpty()) {
            replicas.forEachPartition(partition -> {
                if (partition.state() instanceof Leader
                        && !partition.isFenced()
                        && dirs.stream().map(dir -> dir.path().toString()).anyMatch(partition.log()::isIn)) {
                    problem.setOutage(true);
                }
            });
        }
        return problem;
    }

    private DescribedProblem gaps() {
        DescribedProblem problem = problem(
                ProblemKind.MISSING_SEGMENTS,
                "Until retention has passed the gap, a leader cannot serve it, and a follower leaves the lead to others."
                        + " Start a replica that has the records. Or stop the broker, and put the segment back. Or give"
                        + " the records up with kafka-delete-records.sh. See \"Missing files\" in docs/repair/disks.md.");
        replicas.forEachHosted((tp, hosted) -> {
            UnifiedLog log = logs.getLog(tp).orElse(null);
            if (hosted.partition().log() != null && log != null && log.hasGaps()) {
                boolean leads = hosted.partition().state() instanceof Leader;
                add(problem.setOutage(problem.outage() || leads), tp.topic(), tp + " has a gap.");
                if (leads && problem.commands().isEmpty() && log.repair().lacksOnlyStart()) {
                    problem.setCommands(givingUpStart(log));
                }
            }
        });
        return problem;
    }

    /** The commands that end a leader's wait for a replica with its oldest records. */
    private static List<String> givingUpStart(UnifiedLog log) {
        TopicPartition tp = log.topicPartition();
        long last = log.repair().lastOffsetOfMissingStart();
        return List.of(
                "# An empty follower cannot copy past the gap, so writes with acks=all may wait too. To end that now:",
                "# Delete the offsets " + log.logStartOffset() + " to " + last + " of " + tp
                        + " for good, even if a stopped replica or the tier has them",
                "echo '{\"partitions\":[{\"topic\":\"" + tp.topic() + "\",\"partition\":" + tp.partition()
                        + ",\"offset\":" + (last + 1) + "}]}' > offsets.json",
                "bin/kafka-delete-records.sh --bootstrap-server HOST:PORT --offset-json-file offsets.json");
    }

    private DescribedProblem withheldLogs() {
        DescribedProblem problem = problem(
                ProblemKind.WITHHELD_LOGS,
                "They may have erased records, for example from a restored disk, and are not served. A follower is"
                        + " copied anew when its leader serves. If such a log leads and no replica has a newer one,"
                        + " request the erasure of the same keys again, and accept the log. See \"Restored disks\" in"
                        + " docs/secure/erasure.md.",
                "bin/kafka-erase.sh --bootstrap-server HOST:PORT --topic TOPIC --key-file KEYS --execute --no-wait"
                        + " --allow-unmatched",
                "bin/kafka-erase.sh --bootstrap-server HOST:PORT --topic TOPIC --accept-restored");
        return addWithheld(problem, true, " waits for a leader that serves.");
    }

    private DescribedProblem erasingLogs() {
        DescribedProblem problem = problem(
                ProblemKind.ERASING_LOGS,
                "The broker has started during an erasure, and serves each of these logs when it has rewritten it. Wait, or"
                        + " raise log.cleaner.io.max.bytes.per.second. This shows whether the erasure fails:",
                "bin/kafka-erase.sh --bootstrap-server HOST:PORT --status");
        return addWithheld(problem, false, " does not follow yet.");
    }

    private DescribedProblem addWithheld(DescribedProblem problem, boolean outdated, String ofFollower) {
        replicas.forEachHosted((tp, hosted) -> {
            if (hosted.partition().isWithheld()
                    && logs.getLog(tp)
                            .filter(log -> log.repair().isOutdated() == outdated)
                            .isPresent()) {
                boolean leads = hosted.partition().state() instanceof Leader;
                add(problem.setOutage(problem.outage() || leads), tp.topic(), tp + (leads ? " leads." : ofFollower));
            }
        });
        return problem;
    }

    private DescribedProblem failedLoads() {
        DescribedProblem problem = problem(
                ProblemKind.FAILED_LOADS,
                "While such a replica leads, its groups or transactions are not served, and the broker retries. A"
                        + " corrupt one leaves the lead to another in-sync replica. If that one is not listed too, stop"
                        + " this broker, move the partition's folder out of log.dirs, and start it. Otherwise see"
                        + " \"Damaged files\" in docs/repair/disks.md.");
        replicas.forEachHosted((tp, hosted) -> {
            boolean leads = hosted.partition().state() instanceof Leader;
            logs.getLog(tp)
                    .map(UnifiedLog::repair)
                    .filter(repair -> leads || repair.isCorrupt())
                    .map(LogRepair::loadFailure)
                    .ifPresent(failure -> add(
                            problem.setOutage(problem.outage() || leads),
                            tp.topic(),
                            tp + ": " + Objects.toString(failure.getMessage(), failure.toString())));
        });
        return problem;
    }

    private DescribedProblem failedKeyCheck() {
        return problem(
                        ProblemKind.FAILED_KEY_CHECK,
                        "Restore the master key or the access to Vault. Until then, do not restart the broker: only its"
                                + " memory may have the keys of its open logs. If the key is lost, see \"A missing or"
                                + " wrong key\" in docs/secure/encryption.md. To see the reason:",
                        "bin/kafka-encryption.sh --bootstrap-server HOST:PORT --status")
                .setCount(ProblemGauge.FAILED_KEY_CHECK.read(metrics));
    }

    private List<DescribedProblem> offlineReplicas() {
        DescribedProblem postponed = problem(
                ProblemKind.POSTPONED_LOGS,
                "They are offline and unchanged, so do not delete them. The broker tries again every few seconds."
                        + " Restore the master key or the access to Vault, free disk space, or run the newer release that"
                        + " wrote them. To list the logs with their reasons:",
                "bin/kafka-encryption.sh --bootstrap-server HOST:PORT --status");
        DescribedProblem otherId = problem(
                ProblemKind.OTHER_TOPIC_ID,
                "Such a log has no retention or compaction, and is offline after the broker's next start at the latest."
                        + " Stop the broker. If the topic is the same and only its id was changed, delete"
                        + " partition.metadata in the log's folder. If the folder is left from a deleted topic, move it"
                        + " out of the log directory. Then start the broker.");
        DescribedProblem others = problem(
                ProblemKind.OFFLINE_REPLICAS,
                "The broker's logs/server.log has the cause. A log that lacked space, file descriptors or its topic's"
                        + " settings is created by itself later. For the others, remove the cause and restart the"
                        + " broker. Move a damaged log's folder away only while its partition has a leader.");
        Map<TopicPartition, String> retried = new HashMap<>(logs.keys().refused());
        retried.putAll(logs.loading().postponed());
        retried.forEach((tp, reason) -> add(postponed, tp.topic(), tp + ": " + reason));
        // A failed directory explains its replicas, and they would hide the others.
        boolean allDirsWork = logs.logDirs().stream().noneMatch(LogDir::isOffline);
        MetadataImage image = metadata.image();
        replicas.forEachHosted((tp, hosted) -> {
            if (!hosted.mayBe(image.topicId(tp.topic()))) {
                // It keeps the role that it had under the old id.
                add(otherId, tp.topic(), tp.toString());
            } else if (hosted.partition().state() instanceof Offline offline
                    && offline.logFailed()
                    && !retried.containsKey(tp)) {
                ApiException cause = hosted.logFailure();
                if (cause != null && cause.error() == Errors.INCONSISTENT_TOPIC_ID) {
                    add(otherId, tp.topic(), tp.toString());
                } else if (allDirsWork) {
                    add(others, tp.topic(), cause == null ? tp.toString() : tp + ": " + cause.getMessage());
                }
            }
        });
        return List.of(postponed, otherId, others);
    }

    private DescribedProblem stuckFollowers() {
        DescribedProblem problem = problem(
                ProblemKind.STUCK_FOLLOWERS,
                "They keep trying, but cannot be in sync, so do not stop their leaders. Search logs/server.log of this"
                        + " broker and of the leader for the partition, and remove the cause.");
        replicas.stuckFollowers()
                .forEach((tp, error) -> add(problem, tp.topic(), tp + " keeps failing with " + error.name()));
        return problem;
    }

    private DescribedProblem stalledLeaders() {
        DescribedProblem problem = problem(
                ProblemKind.STALLED_LEADERS,
                "Writes with acks=all fail, and consumers get no new records. Check that the followers reach the leader,"
                        + " and that the leader reaches the controller. Stopping the leader can lose records that were"
                        + " written with acks=0 or 1. See \"When links between brokers break\" in docs/repair/failover.md.");
        stalled.find().forEach((tp, clause) -> add(problem, tp.topic(), tp + " " + clause));
        return problem.setOutage(true);
    }

    private DescribedProblem blockedDeletions() {
        return problem(
                        ProblemKind.BLOCKED_DELETIONS,
                        "A deletion waits for every replica, and the topic's name cannot be used until then. Start the"
                                + " brokers that are down, or empty ones with their ids, and repair failed disks.")
                .setCount(ProblemGauge.BLOCKED_DELETIONS.read(metrics));
    }

    private DescribedProblem lateTransactions() {
        return problem(
                        ProblemKind.LATE_TRANSACTIONS,
                        "Consumers with read_committed cannot read past it. Find it, and end it with the command abort:",
                        "bin/kafka-transactions.sh --bootstrap-server HOST:PORT find-hanging --broker-id ID")
                .setCount(ProblemGauge.LATE_TRANSACTIONS.read(metrics));
    }

    private DescribedProblem unknownTopics() {
        DescribedProblem problem = problem(
                ProblemKind.UNKNOWN_TOPICS,
                "The cluster does not know their topics, for example because ZooKeeper was restored from an older"
                        + " backup. Clients do not see them, and they stay. Take them back or delete them while the"
                        + " broker is stopped: see \"Stray logs\" in docs/repair/disks.md.");
        MetadataImage image = metadata.image();
        if (image.brokers().isEmpty()) {
            return problem;
        }
        // A new topic's role arrives before its metadata.
        Set<TopicPartition> hosted = new HashSet<>();
        replicas.forEachHosted((tp, partition) -> hosted.add(tp));
        for (UnifiedLog log : logs.allLogs()) {
            TopicPartition tp = log.topicPartition();
            if (!image.hasPartition(tp, log.topicId()) && !hosted.contains(tp)) {
                add(problem, tp.topic(), log.directory() + " has " + log.size() + " bytes.");
            }
        }
        return problem;
    }

    private DescribedProblem strayLogs() {
        DescribedProblem problem = problem(
                ProblemKind.STRAY_LOGS,
                "The broker has set these records aside, because they may be the last copy. Clients do not see them,"
                        + " and they stay until you delete them. A log that is older than an erasure has erased records,"
                        + " and the broker deletes it if its new copy has all offsets. Do not take it back before you"
                        + " have erased its keys again. On the broker's machine, with DIR for the folder:",
                "# Read them. Add --key-file if they are encrypted",
                "bin/kafka-dump-log.sh --print-data-log --files DIR/SEGMENT.log",
                "# Take them back as a new topic. ID is this broker, and DATA is the log directory that gets rescued-0",
                "bin/kafka-topics.sh --bootstrap-server HOST:PORT --create --topic rescued --replica-assignment ID"
                        + " --config retention.ms=-1",
                "# Stop the broker for these two commands. If DIR has an encryption.key, copy that too",
                "rm DATA/rescued-0/0* DATA/rescued-0/leader-epoch-checkpoint",
                "cp DIR/*.log DATA/rescued-0/",
                "# Delete them, once you have read the new topic or do not need them. The broker may run",
                "rm -r DIR");
        for (StrayDir stray : logs.strays().all()) {
            add(problem, stray.partition().topic(), stray.path() + " has " + stray.bytes() + " bytes.");
        }
        return problem;
    }

    private DescribedProblem oldZooKeeper() {
        return problem(
                        ProblemKind.OLD_ZOOKEEPER,
                        "Settings, users and ACLs are those of the copy, and its pending deletions run again. Retention"
                                + " and compaction wait, so the disks fill up. Any restart ends that, so first correct"
                                + " retention and cleanup.policy of topics and brokers. Then restart the broker. See \"If"
                                + " ZooKeeper's own files were put back\" in docs/operate/backup-zookeeper.md.")
                .setCount(isRestored.getAsBoolean() ? 1 : 0);
    }

    private DescribedProblem unconfirmedSettings() {
        DescribedProblem problem = problem(
                ProblemKind.UNCONFIRMED_SETTINGS,
                "These topics were restored, and have a retention freeze: nothing is deleted or compacted, so the disks"
                        + " fill up. After kafka-backup.sh --restore, end it with kafka-backup.sh --end-freeze."
                        + " After a restore of ZooKeeper or of a whole cluster, see \"Confirm the settings\""
                        + " in docs/operate/backup-zookeeper.md, and list the topics with:",
                "bin/zookeeper-backup.sh --zookeeper ZOOKEEPER --confirm");
        List<TopicPartition> partitions = unconfirmedLogs();
        partitions.stream()
                .map(TopicPartition::topic)
                .distinct()
                .sorted(Comparator.comparing(InternalTopics::contains).thenComparing(Comparator.naturalOrder()))
                .forEach(topic -> add(problem, topic, topic + " waits."));
        return problem.setCount(partitions.size());
    }

    private DescribedProblem fullHeap() {
        DescribedProblem problem = problem(
                ProblemKind.FULL_HEAP,
                "In the last ten minutes, the broker has refused producers, group members, offsets or transactions."
                        + " Its logs/server.log names them. Give the brokers more heap with KAFKA_HEAP_OPTS, delete"
                        + " unused groups, or lower producer.id.expiration.ms. See docs/deploy/sizing.md.");
        replicas.producerMemory().shortage().ifPresent(use -> add(problem.setOutage(true), "", use));
        return problem;
    }

    private DescribedProblem unprotectedTransactions() {
        DescribedProblem problem = problem(
                ProblemKind.UNPROTECTED_TRANSACTIONS,
                "A delayed request can tear a transaction, and producers that still use version 2 fail at that broker."
                        + " See \"If an Apache broker joins later\" in docs/migrate/from-kafka.md.",
                "# When all brokers offer the feature again",
                "bin/kafka-features.sh --bootstrap-server HOST:PORT upgrade --feature transaction.version=2",
                "# Or accept that it is off",
                "bin/kafka-features.sh --bootstrap-server HOST:PORT disable --feature transaction.version");
        transactionsObstacle
                .get()
                .ifPresent(reason -> add(problem, "", "transaction.version was switched off, because " + reason));
        return problem;
    }

    /** The partitions whose logs have the {@link RetentionFreeze}. */
    private List<TopicPartition> unconfirmedLogs() {
        return logs.allLogs().stream()
                .filter(log -> RetentionFreeze.isIn(log.config().overrides()))
                .map(UnifiedLog::topicPartition)
                .toList();
    }

    private static DescribedProblem problem(ProblemKind kind, String advice, String... commands) {
        return kind.newProblem().setAdvice(advice).setCommands(List.of(commands));
    }

    private static void add(DescribedProblem problem, String topic, String text) {
        problem.setCount(problem.count() + 1);
        if (problem.examples().size() < MAX_EXAMPLES) {
            problem.examples()
                    .add(new ProblemExample().setTopic(topic).setText(text.endsWith(".") ? text : text + "."));
        }
    }
}
