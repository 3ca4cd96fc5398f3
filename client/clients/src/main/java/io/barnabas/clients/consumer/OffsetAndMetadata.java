package io.barnabas.clients.consumer;

import java.util.Objects;
import java.util.Optional;

/**
 * An offset that a group commits for a partition.
 *
 * @param offset the next record to read, 0 or more
 * @param leaderEpoch the leader epoch of the record before the offset; empty if unknown (KIP-320)
 * @param metadata text of the committer; never null
 */
public record OffsetAndMetadata(long offset, Optional<Integer> leaderEpoch, String metadata) {
    /**
     * @throws IllegalArgumentException when the offset is negative
     */
    public OffsetAndMetadata {
        if (offset < 0) {
            throw new IllegalArgumentException("Invalid negative offset");
        }
        Objects.requireNonNull(leaderEpoch, "leaderEpoch");
        metadata = metadata == null ? "" : metadata;
    }

    /** Without metadata. */
    public OffsetAndMetadata(long offset) {
        this(offset, Optional.empty(), "");
    }

    /** Without a leader epoch. */
    public OffsetAndMetadata(long offset, String metadata) {
        this(offset, Optional.empty(), metadata);
    }
}
