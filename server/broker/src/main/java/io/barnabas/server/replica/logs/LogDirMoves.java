package io.barnabas.server.replica.logs;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Failures;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.partition.Offline;
import io.barnabas.server.quota.ReplicationQuotaManager;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.storage.log.DiskFullException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves replicas between this broker's log directories (KIP-113), one piece at a time. A background thread reads each
 * piece. An event of the partition's owner writes it. A single event writes the last piece and swaps the two logs.
 */
public final class LogDirMoves {
    private static final long NO_SPACE_BACKOFF_MS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.ReplicaAlterLogDirsManager");
    private static final int PIECE_BYTES = 1024 * 1024;
    /** Pieces that may be copied in one event to catch up with a log that is being written to. */
    private static final int LAST_PIECES = 8;

    private static final int LAST_PIECE_BYTES = 64 * 1024;
    private static final long BACKOFF_MS = 100;

    private final PartitionLogs logs;
    private final ReplicationQuotaManager quota;
    private final Map<TopicPartition, LogMove> moves = new ConcurrentHashMap<>();
    private volatile @Nullable ScheduledExecutorService scheduler;

    /**
     * @param quota replica.alter.log.dirs.io.max.bytes.per.second
     * @param metrics gets the values of {@code ReplicaAlterLogDirsManager}
     */
    public LogDirMoves(PartitionLogs logs, ReplicationQuotaManager quota, Metrics metrics) {
        this.logs = logs;
        this.quota = quota;
        register(
                metrics,
                "MaxLag",
                () -> moves.values().stream().mapToLong(LogMove::lag).max().orElse(0));
        // Moves run on the scheduler's threads, which do not die.
        register(metrics, "DeadThreadCount", () -> 0);
    }

    private static void register(Metrics metrics, String name, Gauge gauge) {
        metrics.gauge(
                MetricName.of("kafka.server", "ReplicaAlterLogDirsManager", name)
                        .with("clientId", "ReplicaAlterLogDirs"),
                gauge);
    }

    public void start(ScheduledExecutorService newScheduler) {
        scheduler = newScheduler;
    }

    /** Runs a task that accesses the disk on the scheduler of the moves, or on the caller's thread before the start. */
    public void execute(Runnable task) {
        ScheduledExecutorService started = scheduler;
        if (started == null) {
            task.run();
        } else {
            started.execute(task);
        }
    }

    /**
     * Starts to move a replica, or cancels its move if the target is its current directory. For a replica that does not
     * exist yet, it records the directory. May access the disk.
     *
     * @param hosted the replica; null when there is none
     */
    public Errors alter(TopicPartition tp, String directory, @Nullable HostedPartition hosted) {
        try {
            Errors refusal = logs.checkDirectory(directory);
            if (refusal != Errors.NONE) {
                return refusal;
            }
            if (hosted == null || hosted.partition().state() instanceof Offline || scheduler == null) {
                logs.prefer(tp, directory);
                return Errors.REPLICA_NOT_AVAILABLE;
            }
            LogMove before = moves.get(tp);
            if (before != null && before.directory().equals(directory)) {
                return Errors.NONE;
            }
            stop(tp);
            if (!hosted.partition().log().isIn(directory)) {
                LogMove move = logs.beginMove(tp, directory, hosted::replaceLog);
                moves.put(tp, move);
                scheduler.execute(() -> copy(tp, hosted, move));
            }
            return Errors.NONE;
        } catch (ApiException e) {
            LOG.error("Could not move {} to {}", tp, directory, e);
            return e.error();
        }
    }

    /** Abandons the replica's move, if it has one. */
    void stop(TopicPartition tp) {
        LogMove move = moves.remove(tp);
        if (move != null) {
            move.abandon();
        }
    }

    private void copy(TopicPartition tp, HostedPartition hosted, LogMove move) {
        if (isOver(tp, hosted, move)) {
            return;
        }
        if (quota.isQuotaExceeded() || hosted.isStalled()) {
            copyLater(tp, hosted, move, BACKOFF_MS);
            return;
        }
        try {
            MemoryRecords piece = move.read(PIECE_BYTES);
            if (isLast(piece)) {
                move.flush();
            }
            hosted.executeOnDiskThread(() -> append(tp, hosted, move, piece));
        } catch (RuntimeException | Error e) {
            fail(tp, move, Failures.triage(e));
        }
    }

    private void copyLater(TopicPartition tp, HostedPartition hosted, LogMove move, long delayMs) {
        requireNonNull(scheduler).schedule(() -> copy(tp, hosted, move), delayMs, TimeUnit.MILLISECONDS);
    }

    private static boolean isLast(MemoryRecords piece) {
        return piece.sizeInBytes() < PIECE_BYTES / 2;
    }

    private void append(TopicPartition tp, HostedPartition hosted, LogMove move, MemoryRecords piece) {
        if (isOver(tp, hosted, move)) {
            return;
        }
        try {
            quota.record(move.append(piece));
            boolean atEnd = isLast(piece);
            for (int i = 0; atEnd && i < LAST_PIECES; i++) {
                MemoryRecords rest = move.read(LAST_PIECE_BYTES);
                if (rest.sizeInBytes() == 0) {
                    break;
                }
                quota.record(move.append(rest));
            }
            if (atEnd && move.maybeFinish()) {
                moves.remove(tp, move);
                LOG.info("Moved {} to {}", tp, move.directory());
            } else {
                copyLater(tp, hosted, move, atEnd ? BACKOFF_MS : 0);
            }
        } catch (DiskFullException e) {
            LOG.debug("The move of {} waits for room", tp, e);
            copyLater(tp, hosted, move, NO_SPACE_BACKOFF_MS);
        } catch (RuntimeException | Error e) {
            fail(tp, move, Failures.triage(e));
        }
    }

    /**
     * Whether the move was cancelled, or the replica was stopped. Its next role then has another owner, which would not learn of the
     * copy, and go on writing to the deleted original.
     */
    private boolean isOver(TopicPartition tp, HostedPartition hosted, LogMove move) {
        if (moves.get(tp) == move && hosted.partition().state() instanceof Offline) {
            stop(tp);
        }
        return moves.get(tp) != move;
    }

    private void fail(TopicPartition tp, LogMove move, RuntimeException failure) {
        LOG.error("Stopped moving {} to {}. The replica stays where it was", tp, move.directory(), failure);
        if (moves.remove(tp, move)) {
            move.abandon();
        }
    }
}
