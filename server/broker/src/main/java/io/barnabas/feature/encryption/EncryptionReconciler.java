package io.barnabas.feature.encryption;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.message.DescribeEncryptionResponseData.EncryptedReplica;
import io.barnabas.common.message.RewrapKeysResponseData;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.diagnosis.ProblemGauge;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.metadata.TopicImage;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.ReplacementAbortedException;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.cleaner.LogRewrites;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.manager.LogKeys;
import io.barnabas.storage.manager.LogManager;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts or decrypts this broker's logs as their settings require, one segment at a time, so that an erasure need not wait long. It also
 * rotates and checks their keys.
 */
public final class EncryptionReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(EncryptionReconciler.class);
    private static final long CHECK_MS = 500;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(5);

    private static final String TIERED =
            "The topic is tiered, so the remote store may have readable records, and nothing is copied any more. Set barnabas.encryption=false for it.";
    private static final String MAY_HAVE_COPIES =
            "The remote store has readable records of it, or the metadata of tiered storage is not loaded yet.";

    private final LogRewrites rewrites;
    private final LogManager logs;
    private final LogKeys keys;
    private final Keyring ring;
    private final TopicGauges topicGauges;
    private final StrayKeys strays;
    private final KeyCheck keyCheck;
    /** Logs that had or needed a key, with the settings for which nothing was left to do. */
    private final Map<UnifiedLog, LogConfig> settled = new ConcurrentHashMap<>();

    private final Map<UnifiedLog, Problem> problems = new ConcurrentHashMap<>();
    private final Set<UnifiedLog> queued = new HashSet<>();
    private volatile Supplier<MetadataImage> metadata = () -> MetadataImage.EMPTY;
    private long retriedNs;
    private long followedNs;

    private record Problem(String sentence, long sinceNs) {}

    /** Creates the service and gives the logs their keyring. Call it before the logs are loaded. */
    public EncryptionReconciler(Keyring ring, LogRewrites rewrites, Metrics metrics) {
        this.rewrites = rewrites;
        this.logs = rewrites.logs();
        this.keys = logs.keys();
        this.ring = ring;
        this.topicGauges = new TopicGauges(metrics);
        this.strays = new StrayKeys(rewrites, ring);
        this.keyCheck = new KeyCheck(rewrites, ring, strays);
        this.retriedNs = rewrites.time().nanoseconds() - RETRY_NS;
        this.followedNs = retriedNs;
        keys.use(ring);
        metrics.gauge(name("EncryptedLogs"), () -> logs.allLogs().stream()
                .filter(log -> log.config().encrypted() && isSettled(log))
                .count());
        metrics.gauge(
                name("UnsettledLogs"),
                () -> logs.allLogs().stream().filter(log -> !isSettled(log)).count());
        metrics.gauge(name("PostponedLogs"), () -> logs.loading().postponed().size());
        metrics.gauge(ProblemGauge.FAILED_KEY_CHECK.metricName(), () -> keyCheck.problem() == null ? 0 : 1);
    }

    private static MetricName name(String name) {
        return MetricName.of("kafka.server", "Encryption", name);
    }

    /** Reads which master keys the cluster uses and has retired. Wait for it before the logs are loaded. */
    public CompletableFuture<Void> load(EncryptionRules cluster) {
        return ring.hasMasterKey() ? keyCheck.join(cluster) : CompletableFuture.completedFuture(null);
    }

    /** Starts the periodic check. Call it once, when the logs are loaded. */
    public void start() {
        // Without a master key, only the marks of the log directories may need work.
        long intervalMs = ring.hasMasterKey() ? CHECK_MS : TimeUnit.NANOSECONDS.toMillis(RETRY_NS);
        rewrites.setUrgentWork(() -> {
            if (rewrites.time().nanoseconds() - followedNs >= TimeUnit.MILLISECONDS.toNanos(CHECK_MS)) {
                followSettings();
            }
        });
        var unused = rewrites.thread()
                .scheduleWithFixedDelay(
                        () -> rewrites.runAlone(this::check),
                        ring.hasMasterKey() ? 0 : intervalMs,
                        intervalMs,
                        TimeUnit.MILLISECONDS);
    }

    /** Sets the source of the cluster's metadata. Until then, nothing is decrypted. */
    public void follow(Supplier<MetadataImage> cluster) {
        metadata = cluster;
    }

    /**
     * Takes the newest master key into use. The logs follow in the background. It may wait for Vault.
     *
     * @throws KeyUnavailableException if there is none, or it cannot be used
     */
    public RewrapKeysResponseData rotate() {
        RewrapKeysResponseData response = new RewrapKeysResponseData();
        Set<String> older = new HashSet<>();
        try {
            older.add(ring.proveMasterKey().masterKey());
            // An interrupted rotation has left some logs with the key before that one.
            logs.allLogs().forEach(log -> older.add(log.encryption().masterKey()));
            older.remove("");
        } catch (KeyUnavailableException e) {
            // It retires nothing, because the broker may have a wrong or outdated file.
            response.setOldKeyProblem(e.getMessage());
        }
        String before = ring.inUse();
        response.setMasterKey(ring.rotate());
        keyCheck.onRotation(response.masterKey(), !response.masterKey().equals(before), older);
        return response;
    }

    /** See {@link KeyCheck#failsNow}. */
    boolean keyCheckFailsNow() {
        return keyCheck.failsNow();
    }

    private void check() {
        if (ring.hasMasterKey()) {
            for (UnifiedLog log : rotationDue()) {
                if (!isPaused(log) && attempt(log, log.encryption()::updateKey)) {
                    // The next step drops the older keys that no segment needs.
                    settled.remove(log);
                    problems.remove(log);
                }
            }
        }
        if (rewrites.time().nanoseconds() - retriedNs >= RETRY_NS || (ring.hasMasterKey() && keyCheck.isRequested())) {
            retry();
            retriedNs = rewrites.time().nanoseconds();
        }
        followSettings();
        unmark();
    }

    /** Queues the work for the logs that do not match their settings. It also runs in the middle of the rewriting of a segment. */
    private void followSettings() {
        followedNs = rewrites.time().nanoseconds();
        if (ring.hasMasterKey()) {
            Predicate<UnifiedLog> isGone =
                    log -> logs.getLog(log.topicPartition()).orElse(null) != log
                            && !logs.futureLogs().contains(log);
            settled.keySet().removeIf(isGone);
            problems.keySet().removeIf(isGone);
            // First all keys, because appends wait for them.
            logs.futureLogs().stream()
                    .filter(copy -> !isPaused(copy))
                    .forEach(copy -> attempt(copy, copy.encryption()::updateKey));
            List<UnifiedLog> due = logs.allLogs().stream()
                    .filter(log -> !isRewritten(log) && !isPaused(log) && !isOrphan(log))
                    .sorted(Comparator.comparing(UnifiedLog::topicPartition))
                    .filter(log -> attempt(log, log.encryption()::updateKey))
                    .filter(log -> !isTieredAndEncrypted(log))
                    .toList();
            List<UnifiedLog> added = due.stream().filter(queued::add).toList();
            if (!added.isEmpty()) {
                rewrites.execute(0, () -> deleteOldCopies(added));
                added.forEach(this::queueStep);
            }
            topicGauges.show(logs.allLogs().stream()
                    .filter(log -> log.config().encrypted())
                    .collect(Collectors.toMap(
                            log -> log.topicPartition().topic(), this::isSettled, Boolean::logicalAnd)));
        }
    }

    /** Deletes the copies that interrupted moves have left of these logs. They may be readable, or need an old master key. */
    private void deleteOldCopies(List<UnifiedLog> due) {
        try {
            logs.copies()
                    .deleteOldCopies(
                            due.stream().map(UnifiedLog::topicPartition).collect(Collectors.toSet()));
        } catch (IOException e) {
            LOG.warn(
                    "The copy of an interrupted move may have readable records, and cannot be deleted: {}",
                    e.toString());
        }
    }

    /** The logs whose keys are due for rotation, whatever their settings are: memory may have the last copy of a key. */
    private List<UnifiedLog> rotationDue() {
        return Stream.concat(logs.allLogs().stream(), logs.futureLogs().stream())
                .filter(log -> log.encryption().isRotationDue())
                .sorted(Comparator.comparing(UnifiedLog::topicPartition))
                .toList();
    }

    private void retry() {
        if (keys.isMarked()) {
            strays.check(log -> isPlain(log) && !isOrphan(log));
        }
        if (ring.hasMasterKey()) {
            boolean mayHaveNewKey = keyCheck.isRequested();
            keyCheck.runIfDue();
            if (mayHaveNewKey) {
                // The logs that lack it need not wait for their next attempt.
                logs.loading().retryPostponed();
            }
            if (keyCheck.masterKeyWorks()) {
                keys.retryRefused();
            }
        }
    }

    private void unmark() {
        try {
            if (keys.isMarked()
                    && !keys.encryptsByDefault()
                    && logs.allLogs().stream().allMatch(this::isPlain)) {
                keys.unmarkIfUnused();
            }
        } catch (IOException e) {
            LOG.debug("The log directories stay marked for now", e);
        }
    }

    private boolean isPlain(UnifiedLog log) {
        return !log.config().encrypted() && log.encryption().masterKey().isEmpty();
    }

    /**
     * Whether a log is not set to be encrypted, and its topic is not in the metadata or has a {@link RetentionFreeze}. A topic that was
     * deleted while this broker was away has no settings any more, and a restore may have lost them. That is no request to decrypt its log.
     */
    private boolean isOrphan(UnifiedLog log) {
        TopicImage topic = metadata.get().topic(log.topicPartition().topic());
        return !log.config().encrypted()
                && (topic == null
                        || RetentionFreeze.isIn(log.config().overrides())
                        || (!topic.topicId().equals(Uuid.ZERO_UUID)
                                && !log.topicId().orElse(topic.topicId()).equals(topic.topicId())));
    }

    /** Whether a log has got both settings past the checks. Its old segments stay as they are, because one may be on its way to the store. */
    private static boolean isTieredAndEncrypted(UnifiedLog log) {
        return log.config().encrypted() && log.tier().isTiered();
    }

    private boolean isPaused(UnifiedLog log) {
        Problem problem = problems.get(log);
        return problem != null && rewrites.time().nanoseconds() - problem.sinceNs() < RETRY_NS;
    }

    private void queueStep(UnifiedLog log) {
        rewrites.execute(log.size(), () -> step(log));
    }

    private void step(UnifiedLog log) {
        boolean[] hasMore = {false};
        attempt(log, () -> {
            LogConfig config = log.config();
            if (isOrphan(log) || isTieredAndEncrypted(log)) {
                return;
            }
            if (rewrites.rewriter().recode(log)) {
                hasMore[0] = true;
            } else if (!config.encrypted() || !logs.copies().hasPlainCopy(log.topicPartition())) {
                settled.put(log, config);
                problems.remove(log);
            }
        });
        if (hasMore[0]) {
            queueStep(log);
        } else {
            queued.remove(log);
        }
    }

    private boolean attempt(UnifiedLog log, PlatformFiles.Change work) {
        try {
            work.run();
            return true;
        } catch (ReplacementAbortedException e) {
            LOG.debug("The encryption of {} continues later", log.topicPartition(), e);
        } catch (IOException | RuntimeException e) {
            String sentence = e instanceof KeyUnavailableException ? String.valueOf(e.getMessage()) : e.toString();
            Problem before =
                    problems.put(log, new Problem(sentence, rewrites.time().nanoseconds()));
            if ((before == null || !before.sentence().equals(sentence))
                    && logs.getLog(log.topicPartition()).isPresent()) {
                LOG.warn("The encryption of {} cannot follow its settings yet: {}", log.topicPartition(), sentence);
            }
        }
        return false;
    }

    /** Whether all records of a log are stored as its settings require. */
    private boolean isSettled(UnifiedLog log) {
        return isRewritten(log) && !(log.config().encrypted() && log.tier().mayHaveCopies());
    }

    /**
     * Whether a log's files match its settings, so that nothing is left to do. A log that has never had a key, or has given it up, has no
     * encrypted segment.
     */
    private boolean isRewritten(UnifiedLog log) {
        LogConfig config = log.config();
        if (!config.encrypted()) {
            return log.encryption().masterKey().isEmpty() && !problems.containsKey(log);
        }
        return settled.get(log) == config && !log.encryption().isRotationDue();
    }

    /**
     * Describes the encryption of this broker's replicas.
     *
     * @param wanted selects topics by their names
     */
    public DescribeEncryptionResponseData describe(Predicate<String> wanted) {
        // First, so that the rest is not older than the end of a rotation.
        boolean rotating = !rotationDue().isEmpty() || strays.isRotationDue();
        SortedMap<TopicPartition, EncryptedReplica> replicas = new TreeMap<>();
        Map<TopicPartition, String> offline = new HashMap<>(keys.refused());
        offline.putAll(logs.loading().postponed());
        offline.forEach((partition, reason) -> replicas.put(
                partition,
                new EncryptedReplica()
                        .setWanted(keys.encrypts(partition.topic()))
                        .setOffline(true)
                        .setMasterKey(logs.loading().masterKeyOfPostponed(partition))
                        .setProblem(reason)));
        logs.allLogs().stream()
                .filter(log -> wanted.test(log.topicPartition().topic()))
                .forEach(log -> replicas.put(log.topicPartition(), describe(log)));
        replicas.keySet().removeIf(partition -> !wanted.test(partition.topic()));
        replicas.forEach(
                (partition, replica) -> replica.setTopic(partition.topic()).setPartition(partition.partition()));
        return new DescribeEncryptionResponseData()
                .setMasterKey(ring.inUse())
                .setMasterKeyProblem(ring.hasMasterKey() ? keyCheck.problem() : Keyring.NO_MASTER_KEY)
                .setRotating(rotating)
                .setEncryptsByDefault(keys.encryptsByDefault())
                .setMarked(keys.isMarked())
                .setStrayKeys(strays.describe(wanted))
                .setReplicas(List.copyOf(replicas.values()));
    }

    private EncryptedReplica describe(UnifiedLog log) {
        boolean done = isSettled(log);
        List<LogSegment> segments = log.logSegments();
        return new EncryptedReplica()
                .setWanted(log.config().encrypted())
                .setEncryptedBytes(segments.stream()
                        .filter(LogSegment::isEncrypted)
                        .mapToLong(LogSegment::size)
                        .sum())
                .setPlainBytes(segments.stream()
                        .filter(each -> !each.isEncrypted())
                        .mapToLong(LogSegment::size)
                        .sum())
                .setMasterKey(log.encryption().masterKey())
                .setMayBeRemote(log.tier().mayHaveCopies())
                .setSettled(done)
                .setProblem(done ? null : problem(log));
    }

    private @Nullable String problem(UnifiedLog log) {
        Problem problem = problems.get(log);
        if (!ring.hasMasterKey()) {
            return Keyring.NO_MASTER_KEY;
        }
        if (isOrphan(log) && !metadata.get().brokers().isEmpty()) {
            return metadata.get().topic(log.topicPartition().topic()) != null
                            && RetentionFreeze.isIn(log.config().overrides())
                    ? "It is not decrypted until its topic's settings are confirmed. See docs/operate/backup-zookeeper.md."
                    : "The cluster does not know the topic of " + log.directory()
                            + ". It may be the last copy: see \"Stray logs\" in docs/repair/disks.md.";
        }
        if (problem != null) {
            return problem.sentence();
        }
        if (isTieredAndEncrypted(log)) {
            return TIERED;
        }
        return isRewritten(log) ? MAY_HAVE_COPIES : null;
    }
}
