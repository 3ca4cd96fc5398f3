package io.barnabas.feature.erasure;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.coordination.ErasureStore.Progress;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.Erasure.Receipt;
import io.barnabas.storage.compaction.BatchEraser;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.RemoteTier;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.cleaner.LogRewrites;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.tier.MetadataRecords;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This broker's part in one erasure. The loop calls it, and so do the threads that load logs. The work is done on the rewriter's thread.
 */
final class OpenErasure {
    private static final Logger LOG = LoggerFactory.getLogger(OpenErasure.class);
    /** The most problems whose text a report has. It keeps a report far below ZooKeeper's limit. */
    private static final int MAX_PROBLEMS = 100;

    private static final long NOT_SWEPT = -2;
    private static final long BEFORE_RECEIPTS = -1;
    private static final long SWEEP_RETRY_NS = TimeUnit.SECONDS.toNanos(5);

    private final int brokerId;
    private final Uuid id;
    private final KeyHashes keys;
    private final LogRewrites rewrites;
    private final LogManager logs;
    private final LogAges ages;
    private final BooleanSupplier clusterHasTier;
    private final Set<String> formerlyTiered;
    private final StoreListings listings;
    private final Map<TopicPartition, LogErasure> byPartition = new ConcurrentHashMap<>();
    private final Map<TopicPartition, MarkFailure> markFailures = new ConcurrentHashMap<>();
    /** The partitions whose work is queued or runs. */
    private final Set<TopicPartition> busy = ConcurrentHashMap.newKeySet();

    /** The partitions whose logs were loaded without a receipt, and have not been rewritten since. */
    private final Set<TopicPartition> withheld = ConcurrentHashMap.newKeySet();

    private volatile boolean sweeps;
    private volatile View view;
    private volatile boolean ended;
    private volatile long sweptFor = NOT_SWEPT;
    private volatile long nextSweepNs;
    private volatile String sweepProblem = "";

    private record MarkFailure(String problem, long atNs) {}

    private record View(Progress progress, SortedMap<TopicPartition, Long> ends, Map<String, Uuid> topicIds) {
        View(Progress progress) {
            this(
                    progress,
                    progress.erasure().endOffsets(),
                    progress.erasure().topics().stream()
                            .collect(Collectors.toMap(Erasure.Topic::name, Erasure.Topic::id)));
        }
    }

    OpenErasure(
            int brokerId,
            Progress progress,
            KeyHashes keys,
            LogRewrites rewrites,
            LogAges ages,
            BooleanSupplier clusterHasTier) {
        this.brokerId = brokerId;
        this.id = progress.erasure().id();
        this.keys = keys;
        this.rewrites = rewrites;
        this.logs = rewrites.logs();
        this.ages = ages;
        this.clusterHasTier = clusterHasTier;
        this.formerlyTiered = Set.copyOf(progress.erasure().formerlyTiered());
        this.listings = new StoreListings(rewrites.time());
        this.view = new View(progress);
        this.nextSweepNs = rewrites.time().nanoseconds();
    }

    Progress progress() {
        return view.progress();
    }

    void update(Progress progress) {
        view = new View(progress);
    }

    /** Aborts its work, and lets its logs be served as they are. */
    void end() {
        ended = true;
        withheld.forEach(this::release);
    }

    /** The partitions that still exist, and have no end offset. */
    List<TopicPartition> unpinned() {
        View now = view;
        return now.progress().replicas().keySet().stream()
                .filter(each -> now.ends().getOrDefault(each, 0L) == Erasure.UNFIXED)
                .toList();
    }

    /** Notes a log that was just loaded. If it may have the keys, it is not served until it has been rewritten. */
    void onLoaded(TopicPartition partition) {
        View now = view;
        if (now.ends().containsKey(partition)
                && !now.progress().receipt(partition, brokerId).isConfirmed()) {
            withheld.add(partition);
        }
    }

    boolean withholds(TopicPartition partition) {
        return withheld.contains(partition);
    }

    /**
     * Starts to erase a withheld log. That must wait for neither the end offset nor the high watermark, because both may need this replica
     * to be served. Whatever the log has is older than an end offset that is pinned later, because it does not grow meanwhile.
     */
    private void eraseWithheld(TopicPartition partition, long end, Runnable onWorked) {
        // A postponed log is not there yet, and the copy in another directory would bring the records back.
        if (busy.contains(partition) || logs.copies().hasOtherLog(partition)) {
            return;
        }
        UnifiedLog log = logs.getLog(partition).filter(this::isOfTopic).orElse(null);
        if (log == null || log.tier().isTiered()) {
            release(partition);
        } else if (of(partition).mayTry(rewrites.time())) {
            busy.add(partition);
            PlatformFiles.Change work = () -> {
                erase(log, end == Erasure.UNFIXED ? Long.MAX_VALUE : end);
                if (!logs.copies().hasOtherLog(partition)
                        && logs.getLog(partition).equals(Optional.of(log))) {
                    release(partition);
                }
            };
            submit(log.size(), work, () -> busy.remove(partition), onWorked);
        }
    }

    /** The replica is served from its next role on. */
    private void release(TopicPartition partition) {
        withheld.remove(partition);
        logs.getLog(partition).ifPresent(log -> log.repair().requestRole());
    }

    /** Whether a log belongs to the erasure's topic, and not to a later one of the same name. */
    private boolean isOfTopic(UnifiedLog log) {
        Uuid wanted = view.topicIds().getOrDefault(log.topicPartition().topic(), Uuid.ZERO_UUID);
        return wanted.equals(Uuid.ZERO_UUID) || log.topicId().orElse(wanted).equals(wanted);
    }

    private void erase(UnifiedLog log, long end) throws IOException {
        of(log.topicPartition())
                .erase(
                        id,
                        log,
                        keys,
                        end,
                        rewrites.rewriter(),
                        () -> ended || log.tier().isTiered(),
                        rewrites.time());
        markIfErased(log, end);
    }

    /**
     * Whether a log is erased up to the end offset, but not marked yet. A follower that has not reached the end offset may still copy the
     * keys.
     */
    private boolean needsMark(UnifiedLog log, long end) {
        return !isMarked(log) && of(log.topicPartition()).isProven(log, end, end);
    }

    private boolean isMarked(UnifiedLog log) {
        return log.repair().erasureMark().further().contains(id);
    }

    private void markIfErased(UnifiedLog log, long end) {
        try {
            if (needsMark(log, end)) {
                ages.onErased(log, id);
                markFailures.remove(log.topicPartition());
            }
        } catch (IOException e) {
            markFailures.put(
                    log.topicPartition(),
                    new MarkFailure(
                            "Its mark cannot be written: " + e, rewrites.time().nanoseconds()));
        }
    }

    private boolean isMarkDue(UnifiedLog log, long end) {
        MarkFailure failure = markFailures.get(log.topicPartition());
        return needsMark(log, end)
                && (failure == null || rewrites.time().nanoseconds() - failure.atNs() >= SWEEP_RETRY_NS);
    }

    private LogErasure of(TopicPartition partition) {
        return byPartition.computeIfAbsent(
                partition,
                each -> new LogErasure(progress().receipt(each, brokerId).removedRecords()));
    }

    private boolean isReplica(TopicPartition partition) {
        return progress().replicas().getOrDefault(partition, List.of()).contains(brokerId);
    }

    /**
     * Starts the work that is due, also in logs that the cluster no longer counts as replicas.
     *
     * @param onWorked called on any thread after each piece
     * @return whether nothing on this broker has a key, as far as the erasure stands now
     */
    boolean work(Runnable onWorked) {
        boolean clean = busy.isEmpty() && !sweeps;
        for (Map.Entry<TopicPartition, Long> each : view.ends().entrySet()) {
            TopicPartition partition = each.getKey();
            long end = each.getValue();
            boolean replica = isReplica(partition);
            UnifiedLog log = logs.getLog(partition).filter(this::isOfTopic).orElse(null);
            clean &= !logs.copies().hasOtherLog(partition)
                    || !progress().replicas().containsKey(partition);
            if (withholds(partition)) {
                clean = false;
                eraseWithheld(partition, end, onWorked);
            } else if (log == null || end == Erasure.UNFIXED) {
                clean &= !replica;
            } else if (log.tier().isTiered()) {
                // A segment must not change while it is copied.
                clean = false;
            } else {
                long committed = replica ? end : 0;
                clean &= of(partition).isProven(log, end, committed);
                if (!busy.contains(partition) && of(partition).isDue(log, end, committed, rewrites.time())) {
                    busy.add(partition);
                    submit(log.size(), () -> erase(log, end), () -> busy.remove(partition), onWorked);
                } else if (!busy.contains(partition) && isMarkDue(log, end)) {
                    busy.add(partition);
                    submit(0, () -> markIfErased(log, end), () -> busy.remove(partition), onWorked);
                }
            }
        }
        if (sweptFor == NOT_SWEPT) {
            sweep(BEFORE_RECEIPTS, onWorked);
            return false;
        }
        // Once more when all have confirmed, because a replica that was removed meanwhile has left a directory behind.
        Progress progress = progress();
        return clean && sweep(progress.isConfirmedByAll() ? progress.revision() : BEFORE_RECEIPTS, onWorked);
    }

    private boolean sweep(long stage, Runnable onWorked) {
        View now = view;
        if (!sweeps && sweptFor != stage && rewrites.time().nanoseconds() - nextSweepNs >= 0) {
            sweeps = true;
            submit(0, () -> sweep(now, stage), () -> sweeps = false, onWorked);
        }
        return sweptFor == stage;
    }

    private void sweep(View now, long stage) {
        try {
            for (String topic : now.progress().erasure().topicNames()) {
                logs.copies().sweep(topic, this::eraseStray);
            }
            sweptFor = stage;
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "Erasure {} stays open, because a directory that is no replica in use cannot be cleared: {}",
                    id,
                    e.toString());
            sweepProblem = "A directory that is no replica in use cannot be cleared: " + e;
            nextSweepNs = rewrites.time().nanoseconds() + SWEEP_RETRY_NS;
        }
    }

    private void eraseStray(UnifiedLog stray) throws IOException {
        BatchEraser.Left left = rewrites.rewriter()
                .erase(stray, keys, Long.MAX_VALUE, () -> ended, count -> {})
                .left();
        if (left != null) {
            throw new IOException(stray.directory() + ": " + left.sentence());
        }
    }

    private void submit(long bytes, PlatformFiles.Change work, Runnable release, Runnable onWorked) {
        rewrites.execute(bytes, () -> {
            try {
                work.run();
            } catch (IOException | RuntimeException e) {
                LOG.debug("Erasure {} continues later", id, e);
            } finally {
                release.run();
                onWorked.run();
            }
        });
    }

    /** The current receipts of this broker's replicas. */
    SortedMap<TopicPartition, Receipt> receipts() {
        SortedMap<TopicPartition, Receipt> receipts = new TreeMap<>();
        Map<TopicPartition, String> postponed = logs.loading().postponed();
        int problems = 0;
        for (Map.Entry<TopicPartition, Long> each : view.ends().entrySet()) {
            TopicPartition partition = each.getKey();
            Receipt receipt =
                    isReplica(partition) ? receipt(partition, each.getValue(), postponed.get(partition)) : Receipt.NONE;
            if (!receipt.problem().isEmpty() && ++problems > MAX_PROBLEMS) {
                receipt = of(partition).unsigned("See the log.");
            }
            if (!receipt.equals(Receipt.NONE)) {
                receipts.put(partition, receipt);
            }
        }
        return receipts;
    }

    /** Says why tiered storage may have records of a log, which no erasure reaches. Null if it has none, and empty while that is checked. */
    private @Nullable String whyRemote(UnifiedLog log) {
        String topic = log.topicPartition().topic();
        if (log.tier().isTiered()) {
            return "The topic is tiered, and records in the remote store cannot be erased.";
        } else if (log.tier().mayHaveCopies()) {
            return "The remote store has records of it, which cannot be erased, or the metadata of tiered storage is not loaded yet.";
        } else if (!log.config().brokerHasTier() && clusterHasTier.getAsBoolean()) {
            return "The cluster has " + MetadataRecords.TOPIC
                    + ", but this broker has no remote store. So it cannot tell whether"
                    + " the store has records of the topic. See \"Tiered topics\" in docs/secure/erasure.md.";
        } else if (!formerlyTiered.contains(topic)) {
            return null;
        }
        RemoteTier tier = logs.tier();
        return tier == null
                ? "The topic was tiered, but this broker has no remote store that it could list. Give it the store."
                : listings.obstacle(tier, requireNonNull(view.topicIds().get(topic)))
                        .orElse(null);
    }

    private Receipt receipt(TopicPartition partition, long end, @Nullable String postponed) {
        LogErasure erasure = of(partition);
        UnifiedLog log = logs.getLog(partition).filter(this::isOfTopic).orElse(null);
        if (postponed != null) {
            return erasure.unsigned("The log is offline. " + postponed);
        }
        if (logs.isOffline(partition)) {
            return erasure.unsigned("The log or its directory has failed.");
        }
        if (sweptFor == NOT_SWEPT) {
            // An erasure does not wait for a broker that has confirmed and then stopped.
            return erasure.unsigned(sweepProblem);
        }
        String remote = log == null ? null : whyRemote(log);
        if (remote != null) {
            return erasure.unsigned(remote);
        }
        // A copy in another directory may have old records. It is erased when it has taken the log's place.
        if (log == null || end == Erasure.UNFIXED || logs.copies().hasOtherLog(partition)) {
            return erasure.unsigned("");
        }
        Receipt receipt = erasure.receipt(log, end);
        if (receipt.isConfirmed() && !isMarked(log)) {
            // The erasure could finish, and the log would then count as a restored one.
            MarkFailure failure = markFailures.get(partition);
            return erasure.unsigned(failure == null ? "" : failure.problem());
        }
        return receipt;
    }
}
