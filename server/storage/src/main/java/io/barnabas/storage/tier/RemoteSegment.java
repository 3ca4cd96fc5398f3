package io.barnabas.storage.tier;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.epoch.EpochEntry;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to copy a segment to the remote store, as {@code __remote_log_metadata} describes it (KIP-405).
 *
 * @param id random, and new for each attempt
 * @param endOffset inclusive: the base offset of the next segment, minus 1
 * @param maxTimestampMs the timestamp of its newest record
 * @param brokerId the broker that has written the last change
 * @param eventTimestampMs the time of the last change
 * @param epochs the leader epochs of its offsets, oldest first. The first one starts at {@code startOffset}
 * @param sizeBytes the size of its {@code .log} file
 * @param customMetadata what the store has returned for the copy; null for nothing. Read it through a duplicate
 * @param txnIndexEmpty whether it has no aborted transactions (KIP-1058); null if unknown. Apache Kafka never writes false
 */
public record RemoteSegment(
        Uuid topicId,
        TopicPartition partition,
        Uuid id,
        long startOffset,
        long endOffset,
        long maxTimestampMs,
        int brokerId,
        long eventTimestampMs,
        List<EpochEntry> epochs,
        int sizeBytes,
        @Nullable ByteBuffer customMetadata,
        State state,
        @Nullable Boolean txnIndexEmpty) {

    /** The steps in the life of a remote segment. The ordinal is the code in the metadata. */
    public enum State {
        COPY_STARTED,
        COPY_FINISHED,
        DELETE_STARTED,
        DELETE_FINISHED
    }

    /** Returns the segment after a change. */
    public RemoteSegment with(State next, @Nullable ByteBuffer custom, int byBroker, long atMs) {
        return new RemoteSegment(
                topicId,
                partition,
                id,
                startOffset,
                endOffset,
                maxTimestampMs,
                byBroker,
                atMs,
                epochs,
                sizeBytes,
                custom,
                next,
                txnIndexEmpty);
    }

    @Override
    public String toString() {
        return "remote segment " + id + " of " + partition + " (offsets " + startOffset + " to " + endOffset + ")";
    }
}
