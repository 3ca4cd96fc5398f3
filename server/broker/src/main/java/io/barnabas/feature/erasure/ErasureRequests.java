package io.barnabas.feature.erasure;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeErasuresResponseData.DescribedErasure;
import io.barnabas.common.message.DescribeErasuresResponseData.ErasedReplica;
import io.barnabas.common.message.EraseRecordsRequestData;
import io.barnabas.common.message.PreviewErasureRequestData;
import io.barnabas.common.message.PreviewErasureResponseData;
import io.barnabas.common.message.PreviewErasureResponseData.MatchedKey;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.coordination.ErasureStore;
import io.barnabas.coordination.ErasureStore.Progress;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.Erasure.Receipt;
import io.barnabas.storage.compaction.BatchEraser;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.cleaner.LogRewrites;
import io.barnabas.storage.log.cleaner.SegmentRewriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the clients' requests about erasures. The caller has checked their permissions. Thread-safe. Refusals are {@link ApiException}s.
 */
public final class ErasureRequests {
    private static final Logger LOG = LoggerFactory.getLogger(ErasureRunner.class);
    private static final int MAX_TOPICS = 100;
    /** The most partitions of one erasure. The receipts of one broker must fit into a znode. */
    private static final int MAX_PARTITIONS = 10_000;

    /** Matches a valid reference. It has no control characters, because it is printed on the terminals of other users. */
    private static final Pattern REFERENCE = Pattern.compile("\\P{Cc}{0,200}");

    private static final int PREVIEW_BYTES = 16 * 1024 * 1024;

    private final ErasureRunner erasures;
    private final ErasureStore store;
    private final LogRewrites rewrites;
    private final TieringCheck tiering;

    ErasureRequests(ErasureRunner erasures, LogRewrites rewrites, TieringCheck tiering) {
        this.erasures = erasures;
        this.store = erasures.store();
        this.rewrites = rewrites;
        this.tiering = tiering;
    }

    /**
     * Counts the records that an erasure would remove from a part of a log. It may wait for the disk.
     *
     * @throws ApiException INVALID_TOPIC_EXCEPTION for an internal topic, INVALID_REQUEST for invalid hashes or a tiered topic, NOT_LEADER_OR_FOLLOWER if
     *     this broker has no such log, KAFKA_STORAGE_ERROR if the log cannot be read
     */
    public PreviewErasureResponseData preview(PreviewErasureRequestData request) {
        throwIfInternal(request.topic());
        KeyHashes keys = keys(request.secret(), request.hashes());
        TopicPartition partition = new TopicPartition(request.topic(), request.partition());
        UnifiedLog log = rewrites.logs().getLog(partition).orElseThrow(Errors.NOT_LEADER_OR_FOLLOWER::exception);
        if (log.tier().isTiered()) {
            throw TieringCheck.refusal(request.topic());
        }
        try {
            SegmentRewriter.Inspected part =
                    SegmentRewriter.inspect(log, keys, Math.max(0, request.fromOffset()), PREVIEW_BYTES);
            BatchEraser.Left unreadable = part.found().left();
            return new PreviewErasureResponseData()
                    .setUnreadableOffset(unreadable == null ? -1 : unreadable.offset())
                    .setRecords(part.found().matches())
                    .setKeys(part.found().recordsByKey().entrySet().stream()
                            .map(key -> new MatchedKey().setIndex(key.getKey()).setRecords(key.getValue()))
                            .toList())
                    .setFirstOffset(part.found().firstMatch())
                    .setLastOffset(part.found().lastMatch())
                    .setMovesEnd(part.found().movesEnd())
                    .setReadBytes(part.readBytes())
                    .setNextOffset(part.nextOffset());
        } catch (IOException e) {
            // Also if the log was truncated meanwhile. The error is retriable.
            throw new ApiException(Errors.KAFKA_STORAGE_ERROR, "The log of " + partition + " cannot be read: " + e);
        }
    }

    /**
     * Opens an erasure. The future completes when the request is stored, and fails with INVALID_REQUEST if the topics have too many
     * partitions, or if one is tiered.
     *
     * @throws ApiException INVALID_REQUEST for an invalid id, reference, hashes or number of topics; INVALID_TOPIC_EXCEPTION for an
     *     internal topic
     */
    public CompletableFuture<Void> erase(EraseRecordsRequestData request, String principal) {
        KeyHashes keys = keys(request.secret(), request.hashes());
        Set<String> names = new TreeSet<>(request.topics());
        if (request.id().equals(Uuid.ZERO_UUID) || names.isEmpty() || names.size() > MAX_TOPICS) {
            throw new ApiException(Errors.INVALID_REQUEST, "A request has an id, and 1 to " + MAX_TOPICS + " topics.");
        }
        if (!REFERENCE.matcher(request.reference()).matches()) {
            throw new ApiException(
                    Errors.INVALID_REQUEST, "A reference has at most 200 characters, and no control characters.");
        }
        names.forEach(ErasureRequests::throwIfInternal);
        return store.topics(names)
                .thenCompose(tiering::checkErasure)
                .thenCompose(topics -> {
                    if (topics.stream()
                                    .mapToInt(topic -> topic.endOffsets().size())
                                    .sum()
                            > MAX_PARTITIONS) {
                        throw new ApiException(
                                Errors.INVALID_REQUEST,
                                "A request covers at most " + MAX_PARTITIONS + " partitions. Name fewer topics.");
                    }
                    Erasure erasure = new Erasure(
                            request.id(),
                            principal,
                            request.reference(),
                            keys.size(),
                            topics,
                            Erasure.State.OPEN,
                            rewrites.time().milliseconds(),
                            -1);
                    return store.create(erasure, keys);
                })
                .thenRun(() -> {
                    LOG.info(
                            "{} has asked for erasure {} of {} keys in the topics {}",
                            principal,
                            request.id(),
                            keys.size(),
                            names);
                    erasures.onTaken(request.id());
                });
    }

    /**
     * Lets withheld logs be served, and returns their partitions. Only leaders are accepted: their followers copy them, and those of other
     * leaders must not bring erased records back. It waits for the disk.
     *
     * @throws ApiException KAFKA_STORAGE_ERROR if a log is moving to another directory
     */
    public List<String> acceptRestored(Set<String> topics, String principal) {
        List<String> accepted = new ArrayList<>();
        for (UnifiedLog log : rewrites.logs().allLogs()) {
            TopicPartition partition = log.topicPartition();
            if (!log.repair().isOutdated() || !topics.contains(partition.topic())) {
                continue;
            }
            if (erasures.leads(partition)) {
                // The copy of a running move has the old mark.
                if (rewrites.logs().copies().hasOtherLog(partition)) {
                    throw new ApiException(
                            Errors.KAFKA_STORAGE_ERROR,
                            partition + " is moving to another log directory. Try again later.");
                }
                try {
                    erasures.ages().accept(log);
                } catch (IOException e) {
                    throw log.failed("Error while writing the erasure mark of " + partition, e);
                }
                LOG.warn(
                        "{} has accepted {}, which is older than an erasure. Erase its keys again",
                        principal,
                        log.directory());
                accepted.add(partition.toString());
            }
            log.repair().requestRole();
        }
        return accepted;
    }

    /** Reads an erasure without its receipts. The result is empty if there is no such erasure. */
    public CompletableFuture<Optional<Erasure>> find(Uuid id) {
        return store.summary(id);
    }

    /** Ends an open erasure as abandoned. It does nothing if the erasure has ended. */
    public CompletableFuture<Void> abandon(Erasure erasure, String principal) {
        return read(erasure).thenCompose(found -> found.filter(
                        seen -> seen.erasure().state() == Erasure.State.OPEN)
                .map(seen -> store.end(
                                seen, Erasure.State.ABANDONED, rewrites.time().milliseconds())
                        .thenRun(() -> LOG.warn("{} has abandoned erasure {}", principal, erasure.id())))
                .orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    /** Describes all erasures, without their replicas. */
    public CompletableFuture<List<DescribedErasure>> describeAll() {
        return store.all()
                .thenApply(all -> all.stream().map(ErasureRequests::describe).toList());
    }

    /** Describes an erasure with its replicas, if it still exists. */
    public CompletableFuture<List<DescribedErasure>> describeReplicas(Erasure erasure) {
        return read(erasure).thenApply(found -> found.stream()
                .map(progress -> describe(progress.erasure()).setReplicas(replicas(progress)))
                .toList());
    }

    /**
     * Reads an erasure's progress, unless its topics differ from the authorized ones. Clients choose the ids, so one that was pruned may
     * belong to other topics by now.
     */
    private CompletableFuture<Optional<Progress>> read(Erasure authorized) {
        return store.read(authorized.id())
                .thenApply(
                        found -> found.filter(now -> now.erasure().topicNames().equals(authorized.topicNames())));
    }

    private static DescribedErasure describe(Erasure erasure) {
        return new DescribedErasure()
                .setId(erasure.id())
                .setPrincipal(erasure.principal())
                .setReference(erasure.reference())
                .setTopics(erasure.topicNames())
                .setFormerlyTiered(erasure.formerlyTiered())
                .setKeys(erasure.keys())
                .setState(erasure.state().name().toLowerCase(Locale.ROOT))
                .setCreatedMs(erasure.createdMs())
                .setEndedMs(erasure.endedMs());
    }

    private static List<ErasedReplica> replicas(Progress progress) {
        SortedMap<TopicPartition, List<Integer>> replicas = progress.replicas();
        if (progress.erasure().state() == Erasure.State.DONE) {
            // They may have moved since.
            SortedMap<TopicPartition, List<Integer>> confirmers = new TreeMap<>();
            progress.reports().forEach((broker, report) -> report.receipts().forEach((partition, receipt) -> {
                if (receipt.isConfirmed()) {
                    confirmers
                            .computeIfAbsent(partition, each -> new ArrayList<>())
                            .add(broker);
                }
            }));
            replicas = confirmers;
        }
        Map<TopicPartition, Long> ends = progress.erasure().endOffsets();
        List<ErasedReplica> described = new ArrayList<>();
        replicas.forEach((partition, brokers) -> brokers.stream().sorted().forEach(broker -> {
            Receipt receipt = progress.receipt(partition, broker);
            String state = state(receipt, progress.liveBrokers().get(broker));
            described.add(new ErasedReplica()
                    .setTopic(partition.topic())
                    .setPartition(partition.partition())
                    .setBrokerId(broker)
                    .setEndOffset(ends.getOrDefault(partition, Erasure.UNFIXED))
                    .setState(state)
                    .setSignedMs(receipt.confirmedMs())
                    .setRemovedRecords(receipt.removedRecords())
                    .setReadBytes(receipt.readBytes())
                    .setProblem(state.equals("failing") ? receipt.problem() : null));
        }));
        return described;
    }

    /**
     * The state of a replica as DescribeErasures shows it.
     *
     * @param isOurs null if the broker does not run
     */
    private static String state(Receipt receipt, @Nullable Boolean isOurs) {
        if (receipt.isConfirmed()) {
            return "signed";
        }
        return isOurs == null
                ? "absent"
                : !isOurs ? "apache" : receipt.problem().isEmpty() ? "working" : "failing";
    }

    private static void throwIfInternal(String topic) {
        if (InternalTopics.contains(topic)) {
            throw new ApiException(
                    Errors.INVALID_TOPIC_EXCEPTION,
                    "Records of the internal topic " + topic + " cannot be erased: its coordinator depends on them.");
        }
    }

    private static KeyHashes keys(byte[] secret, byte[] hashes) {
        try {
            return new KeyHashes(secret, hashes);
        } catch (IllegalArgumentException e) {
            throw new ApiException(Errors.INVALID_REQUEST, e.getMessage());
        }
    }
}
