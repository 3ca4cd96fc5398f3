package io.barnabas.server.replica.append;

import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.Partition;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.producer.ForgottenBatchException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds refused batches that may be duplicates while a thread of the log directory searches for their originals, one at a time. They are
 * never appended, so no other batch has to wait for them. All methods except {@link #search} are called in an event of the partition's
 * owner.
 */
final class PendingDuplicates {
    /** The maximum number of waiting appends per partition. Their memory has a separate limit. */
    static final int MAX_WAITING = 1_000;

    private static final long MAX_SEARCH_BYTES = 256L << 20;
    private static final Logger LOG = LoggerFactory.getLogger(PendingDuplicates.class);

    private final HostedPartition hosted;
    private final Queue<Waiting> waiting = new ArrayDeque<>(0);

    private record Waiting(PartitionAppend append, ForgottenBatchException refusal, int leaderEpoch) {}

    PendingDuplicates(HostedPartition hosted) {
        this.hosted = hosted;
    }

    /** Keeps the append, and calls {@link PartitionAppend#finishSearch} now or in a later event. */
    void add(PartitionAppend append, ForgottenBatchException refusal, int leaderEpoch) {
        if (waiting.size() == MAX_WAITING) {
            append.finishSearch(null, Errors.REQUEST_TIMED_OUT.exception("Too many repeated batches wait"));
            return;
        }
        waiting.add(new Waiting(append, refusal, leaderEpoch));
        if (waiting.size() == 1) {
            searchNext();
        }
    }

    private void searchNext() {
        PartitionLog log = hosted.partition().log();
        ForgottenBatchException refusal = waiting.element().refusal();
        if (!Loop.tryExecute(log.diskThreads(), () -> search(log, refusal))) {
            hosted.executeAlways(() -> finish(null, new ApiException(Errors.NOT_LEADER_OR_FOLLOWER)));
        }
    }

    private void search(PartitionLog log, ForgottenBatchException refusal) {
        try {
            LogAppendInfo original = new DuplicateSearch(log, refusal, MAX_SEARCH_BYTES).run();
            hosted.executeAlways(() -> finish(original, original == null ? refusal : null));
        } catch (IOException | RuntimeException | Error e) {
            // The cleaner or retention may have removed the file. A retriable error causes no duplicate.
            LOG.warn(
                    "Could not search {} for a repeated batch. Its producer will retry",
                    hosted.partition().topicPartition(),
                    Failures.triage(e));
            hosted.executeAlways(() -> finish(null, new ApiException(Errors.KAFKA_STORAGE_ERROR)));
        }
    }

    private void finish(@Nullable LogAppendInfo original, @Nullable ApiException failure) {
        assert hosted.owner().isCurrent();
        Waiting first = waiting.remove();
        if (!waiting.isEmpty()) {
            searchNext();
        }
        Partition partition = hosted.partition();
        if (partition.hasLedSince(first.leaderEpoch())) {
            first.append().finishSearch(original, failure);
        } else {
            // The log may have been truncated during the search.
            first.append().finishSearch(null, new ApiException(Errors.NOT_LEADER_OR_FOLLOWER));
        }
    }
}
