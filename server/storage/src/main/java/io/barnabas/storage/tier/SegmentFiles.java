package io.barnabas.storage.tier;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a segment that are copied to the remote store. The indexes are trimmed to their entries.
 *
 * @param transactionIndex null if the segment has no aborted transaction
 * @param producerSnapshot the producers at the segment's end
 * @param leaderEpochs the text of a {@code leader-epoch-checkpoint}, from the log's start to the segment's end. Read it through a duplicate
 */
public record SegmentFiles(
        Path log,
        Path offsetIndex,
        Path timeIndex,
        @Nullable Path transactionIndex,
        Path producerSnapshot,
        ByteBuffer leaderEpochs) {}
