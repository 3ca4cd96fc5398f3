package io.barnabas.tools.topicbackup;

import io.barnabas.common.Uuid;
import io.barnabas.storage.log.LogConfigKeys;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/** Tells an accident between two runs from the work of retention. Pruning keeps the run before an accident. */
final class Accidents {
    static final String CREATED_AGAIN = "was deleted and created again";

    private Accidents() {}

    /** Finds the offset up to which a retention deletes that keeps everything from a time on. */
    @FunctionalInterface
    private interface Expiry {
        long offset(SavedPartition partition, long timeMs);
    }

    /** Whether a topic was deleted and created again. An upgrade to Kafka 2.8 only gives a topic its first id. */
    static boolean isOtherTopic(SavedTopic before, SavedTopic after) {
        return !before.id().equals(after.id()) && !before.id().equals(Uuid.ZERO_UUID.toString());
    }

    /** Returns what has happened to a topic, as a predicate, or empty if it still has what its settings promised to keep. */
    static Optional<String> between(SavedTopic before, SavedTopic after, long nowMs, BackupStore store) {
        // The index has only the newest timestamp of each object, and so takes too many records for unexpired. That can
        // look like a loss, or hide the effect of a lower retention. Only in these cases is it worth reading objects.
        boolean isLowered = after.retention(LogConfigKeys.RETENTION_MS) < before.retention(LogConfigKeys.RETENTION_MS);
        return isLowered
                        || between(before, after, nowMs, (partition, timeMs) -> expiry(partition, timeMs, Chunk::from))
                                .isPresent()
                ? between(
                        before,
                        after,
                        nowMs,
                        (partition, timeMs) -> expiry(partition, timeMs, chunk -> expiryIn(chunk, timeMs, store)))
                : Optional.empty();
    }

    private static long expiry(SavedPartition partition, long timeMs, ToLongFunction<Chunk> inChunk) {
        return partition.chunks().stream()
                .filter(chunk -> chunk.maxTimestamp() >= timeMs)
                .mapToLong(chunk -> timeMs < 0 ? chunk.from() : inChunk.applyAsLong(chunk))
                .findFirst()
                .orElse(partition.end());
    }

    private static long expiryIn(Chunk chunk, long timeMs, BackupStore store) {
        AtomicLong first = new AtomicLong(chunk.to());
        try {
            store.read(List.of(chunk), batch -> {
                if (batch.maxTimestamp() >= timeMs) {
                    first.accumulateAndGet(batch.baseOffset(), Math::min);
                }
            });
            return first.get();
        } catch (IOException | UnusableException e) {
            // The index alone must do. A new run is worth more than this detail.
            return chunk.from();
        }
    }

    private static long recordsFrom(SavedPartition partition, long offset) {
        return Chunk.within(partition.chunks(), offset, partition.end()).stream()
                .mapToLong(Chunk::records)
                .sum();
    }

    private static Optional<String> between(SavedTopic before, SavedTopic after, long nowMs, Expiry expiry) {
        if (isOtherTopic(before, after)
                || after.partitions().size() < before.partitions().size()) {
            return Optional.of(CREATED_AGAIN);
        }
        // The old retention counts, because a wrong new one is the most common accident.
        long expiredBeforeMs = nowMs - before.retention(LogConfigKeys.RETENTION_MS);
        long limitBytes = before.retention(LogConfigKeys.RETENTION_BYTES);
        boolean isEmptied = false;
        boolean isAboutToBeEmptied = false;
        long unexpiredOfTopic = 0;
        for (int index = 0; index < before.partitions().size(); index++) {
            SavedPartition old = before.partitions().get(index);
            SavedPartition now = after.partitions().get(index);
            if (now.history().truncations() > old.history().truncations()) {
                return Optional.of("was truncated");
            }
            if (SavedTopic.isRepartition(after.name())) {
                continue;
            }
            long unexpired = recordsFrom(old, expiry.offset(old, expiredBeforeMs));
            // A limit of the size deletes whole segments, which can be far larger than the limit. It leaves at least
            // the limit, of which markers and aborted records are not in the backup.
            if (now.bytes() > 0 && now.bytes() >= limitBytes / 2) {
                unexpired = Math.min(unexpired, now.records());
            }
            unexpiredOfTopic += unexpired;
            // New records can hide the loss of old ones, so only the old ones count, unless they had to make room for
            // the new ones.
            isEmptied |=
                    (limitBytes < Long.MAX_VALUE ? now.records() : recordsFrom(old, now.start())) < unexpired / 2.0;
            // Brokers apply a new retention only minutes later. If a run comes in between, the next one takes it for
            // the old retention.
            long retentionMs = after.retention(LogConfigKeys.RETENTION_MS);
            isAboutToBeEmptied |= (retentionMs < before.retention(LogConfigKeys.RETENTION_MS)
                            && recordsFrom(now, expiry.offset(now, nowMs - retentionMs)) < unexpired / 2.0)
                    || after.retention(LogConfigKeys.RETENTION_BYTES)
                            < Math.min(before.retention(LogConfigKeys.RETENTION_BYTES), now.bytes()) / 2;
        }
        // Tombstones, or a mistaken cleanup.policy=compact, empty a topic without moving its start.
        if (isEmptied || after.records() < unexpiredOfTopic / 2.0) {
            return Optional.of("has suddenly lost most records of at least one partition");
        }
        return isAboutToBeEmptied
                ? Optional.of("got a lower retention that deletes most of its records")
                : Optional.empty();
    }
}
