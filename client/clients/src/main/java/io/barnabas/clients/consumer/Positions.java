package io.barnabas.clients.consumer;

import io.barnabas.common.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The partitions that a consumer reads, with their positions. */
final class Positions {
    private static final long UNKNOWN = -1;
    private static final int NO_EPOCH = -1;

    /** The position in one partition. */
    private static final class Progress {
        private long offset = UNKNOWN;
        /** Epoch of the leader that wrote the record before the offset (KIP-320). */
        private int offsetEpoch = NO_EPOCH;

        private boolean wantsCommitted;
        private OffsetResetStrategy reset;
        private long requestAllowedMs = Long.MIN_VALUE;
        private boolean requestInFlight;
        private boolean validate;
        private int validatedEpoch = NO_EPOCH;
        private boolean beingRevoked;
        private boolean paused;

        private void settle(long settled, int epoch) {
            offset = settled;
            offsetEpoch = epoch;
            reset = null;
            wantsCommitted = false;
            requestInFlight = false;
            requestAllowedMs = Long.MIN_VALUE;
            validate = epoch != NO_EPOCH;
        }

        private boolean isReadable() {
            return offset != UNKNOWN && !beingRevoked && !validate && !paused;
        }
    }

    private final Map<TopicPartition, Progress> byPartition = new LinkedHashMap<>();

    /**
     * Assigns exactly these partitions. Those that were already assigned keep their position.
     *
     * @param start where new ones begin; null for what the group has committed
     */
    void assign(Collection<TopicPartition> partitions, OffsetResetStrategy start) {
        byPartition.keySet().retainAll(Set.copyOf(partitions));
        for (TopicPartition partition : partitions) {
            byPartition.computeIfAbsent(partition, added -> {
                Progress progress = new Progress();
                progress.reset = start;
                progress.wantsCommitted = start == null;
                return progress;
            });
        }
    }

    Set<TopicPartition> partitions() {
        return byPartition.keySet();
    }

    boolean isAssigned(TopicPartition partition) {
        return byPartition.containsKey(partition);
    }

    private Progress progress(TopicPartition partition) {
        Progress progress = byPartition.get(partition);
        if (progress == null) {
            throw new IllegalStateException("No current assignment for partition " + partition);
        }
        return progress;
    }

    void seek(TopicPartition partition, long offset) {
        progress(partition).settle(offset, NO_EPOCH);
    }

    /** Looks up the position again with the next request. */
    void reset(TopicPartition partition, OffsetResetStrategy strategy) {
        Progress progress = progress(partition);
        progress.settle(UNKNOWN, NO_EPOCH);
        progress.reset = strategy;
    }

    /** Sets the position that an offset reset has found, unless that reset is no longer needed. */
    void found(TopicPartition partition, OffsetResetStrategy strategy, long offset) {
        Progress progress = byPartition.get(partition);
        if (progress != null && progress.reset == strategy) {
            progress.settle(offset, NO_EPOCH);
        }
    }

    /** Sets the committed offset, or null if there is none, unless it is no longer needed. */
    void committed(TopicPartition partition, OffsetAndMetadata committed, OffsetResetStrategy otherwise) {
        Progress progress = byPartition.get(partition);
        if (progress == null || !progress.wantsCommitted) {
            return;
        }
        if (committed == null) {
            reset(partition, otherwise);
        } else {
            progress.settle(committed.offset(), committed.leaderEpoch().orElse(NO_EPOCH));
        }
    }

    /** Records that a request for the position is in flight. */
    void requested(TopicPartition partition) {
        progress(partition).requestInFlight = true;
    }

    /** Records that a request has not returned the position, and when it may be retried. */
    void requestFailed(TopicPartition partition, long allowedMs) {
        Progress progress = byPartition.get(partition);
        if (progress != null) {
            progress.requestInFlight = false;
            progress.requestAllowedMs = allowedMs;
        }
    }

    /** Partitions whose position must be requested now, and from which start. */
    Map<TopicPartition, OffsetResetStrategy> dueResets(long nowMs) {
        Map<TopicPartition, OffsetResetStrategy> due = null;
        for (Map.Entry<TopicPartition, Progress> entry : byPartition.entrySet()) {
            Progress progress = entry.getValue();
            if (progress.reset != null && !progress.requestInFlight && progress.requestAllowedMs <= nowMs) {
                due = due == null ? new LinkedHashMap<>() : due;
                due.put(entry.getKey(), progress.reset);
            }
        }
        return due == null ? Map.of() : due;
    }

    /** Partitions whose committed offset must be requested now. */
    Set<TopicPartition> wantingCommitted(long nowMs) {
        Set<TopicPartition> wanting = null;
        for (Map.Entry<TopicPartition, Progress> entry : byPartition.entrySet()) {
            Progress progress = entry.getValue();
            if (progress.wantsCommitted && !progress.requestInFlight && progress.requestAllowedMs <= nowMs) {
                wanting = wanting == null ? new TreeSet<>() : wanting;
                wanting.add(entry.getKey());
            }
        }
        return wanting == null ? Set.of() : wanting;
    }

    /** Partitions whose position must be validated now, because the log may have been truncated below it. */
    List<TopicPartition> wantingValidation(long nowMs) {
        List<TopicPartition> wanting = null;
        for (Map.Entry<TopicPartition, Progress> entry : byPartition.entrySet()) {
            Progress progress = entry.getValue();
            if (progress.validate && !progress.requestInFlight && progress.requestAllowedMs <= nowMs) {
                wanting = wanting == null ? new ArrayList<>() : wanting;
                wanting.add(entry.getKey());
            }
        }
        return wanting == null ? List.of() : wanting;
    }

    /** A new leader may have truncated the log. So a position with an epoch is validated before the next fetch. */
    void onLeaderEpoch(TopicPartition partition, int leaderEpoch) {
        Progress progress = byPartition.get(partition);
        if (progress != null && leaderEpoch > progress.validatedEpoch) {
            boolean known = progress.validatedEpoch != NO_EPOCH;
            progress.validatedEpoch = leaderEpoch;
            if (known && progress.offset != UNKNOWN && progress.offsetEpoch != NO_EPOCH) {
                progress.validate = true;
            }
        }
    }

    /** Marks the position as valid: the log still contains the records before it. */
    void validated(TopicPartition partition) {
        Progress progress = byPartition.get(partition);
        if (progress != null) {
            progress.validate = false;
            progress.requestInFlight = false;
        }
    }

    /** Advances the position after records were returned. */
    void advance(TopicPartition partition, long offset, int epoch) {
        Progress progress = byPartition.get(partition);
        if (progress != null) {
            progress.offset = offset;
            progress.offsetEpoch = epoch;
        }
    }

    /** The offset of the next record to return; -1 if unknown. */
    long offset(TopicPartition partition) {
        return progress(partition).offset;
    }

    /** Epoch of the record before the position; -1 if unknown. */
    int offsetEpoch(TopicPartition partition) {
        return progress(partition).offsetEpoch;
    }

    /** Whether the position is known and needs no validation. */
    boolean isSettled(TopicPartition partition) {
        Progress progress = progress(partition);
        return progress.offset != UNKNOWN && !progress.validate;
    }

    /** Stops returning records of these partitions, because they are being revoked. */
    void revoking(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> progress(partition).beingRevoked = true);
    }

    /** Changes none of the partitions if one of them is not assigned. */
    void setPaused(Collection<TopicPartition> partitions, boolean paused) {
        partitions.stream().map(this::progress).toList().forEach(progress -> progress.paused = paused);
    }

    boolean isPaused(TopicPartition partition) {
        Progress progress = byPartition.get(partition);
        return progress != null && progress.paused;
    }

    /** Whether records of the partition may be returned. */
    boolean isReadable(TopicPartition partition) {
        Progress progress = byPartition.get(partition);
        return progress != null && progress.isReadable();
    }

    /** Partitions that can be read from. */
    List<TopicPartition> readable() {
        List<TopicPartition> readable = new ArrayList<>(byPartition.size());
        byPartition.forEach((partition, progress) -> {
            if (progress.isReadable()) {
                readable.add(partition);
            }
        });
        return readable;
    }

    /** Whether some partition waits for its position. */
    boolean isWaiting() {
        for (Progress progress : byPartition.values()) {
            if (progress.offset == UNKNOWN || progress.validate) {
                return true;
            }
        }
        return false;
    }

    /** Returns all known positions as offsets to commit. */
    Map<TopicPartition, OffsetAndMetadata> consumed() {
        Map<TopicPartition, OffsetAndMetadata> consumed = new LinkedHashMap<>();
        byPartition.forEach((partition, progress) -> {
            if (progress.offset != UNKNOWN) {
                Optional<Integer> epoch =
                        progress.offsetEpoch == NO_EPOCH ? Optional.empty() : Optional.of(progress.offsetEpoch);
                consumed.put(partition, new OffsetAndMetadata(progress.offset, epoch, ""));
            }
        });
        return consumed;
    }
}
