package io.barnabas.storage.log;

import io.barnabas.common.Uuid;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The port through which logs reach the records that are only in tiered storage (KIP-405): those from the log start offset to the {@link
 * PartitionLog#localStartOffset local start offset}. No method blocks. Futures complete on any thread within a time limit, and fail with
 * an {@code ApiException}.
 */
public interface RemoteTier {
    /**
     * Reads like {@link PartitionLog#tryRead}. The end of a download is reported with {@link TieredLog#notifyReaders}.
     *
     * @param offset an offset below the local start offset, and below the limit of the isolation
     * @throws io.barnabas.common.protocol.ApiException never with OFFSET_OUT_OF_RANGE, after which consumers would skip records
     */
    FetchDataInfo tryRead(
            TieredLog log,
            long offset,
            int maxBytes,
            FetchIsolation isolation,
            boolean minOneMessage,
            int prepareBytes);

    /**
     * Finds the first record at or after a time (ms) between the log start offset and {@code endOffset}.
     *
     * @param endOffset exclusive: the local start offset
     * @return {@link TimestampAndOffset#NOT_FOUND} if there is none
     */
    CompletableFuture<TimestampAndOffset> search(TieredLog log, long timestamp, long endOffset);

    /** Like {@link #search}, for the first record with the largest timestamp, if that is at least {@code minTimestamp}. */
    CompletableFuture<TimestampAndOffset> searchMax(TieredLog log, long minTimestamp, long endOffset);

    /** Finds where a follower can start whose next records the leader has only in the tier. */
    CompletableFuture<TierStart> findStart(TieredLog log, int leaderId, int leaderEpoch);

    /** Whether the store has a segment of this partition, or may have one, because its metadata is not loaded. */
    boolean mayHaveSegments(Uuid topicId, int partition);

    /** Lists the store. Returns a sentence if it has objects of a topic, or if that cannot be ruled out. The future never fails. */
    CompletableFuture<Optional<String>> findRemains(Uuid topicId);
}
