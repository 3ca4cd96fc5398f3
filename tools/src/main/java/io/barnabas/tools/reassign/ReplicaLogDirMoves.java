package io.barnabas.tools.reassign;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.ReplicaLogDirInfo;
import io.barnabas.clients.admin.TopicPartitionReplica;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.CommandFailure;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.ToolException;
import io.barnabas.tools.reassign.MoveStates.LogDirMove;
import io.barnabas.tools.reassign.MoveStates.State;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;

/** Moves of replicas from one folder of their broker to another (KIP-113). */
final class ReplicaLogDirMoves {
    private static final Comparator<TopicPartitionReplica> ORDER = Comparator.comparingInt(
                    TopicPartitionReplica::brokerId)
            .thenComparing(TopicPartitionReplica::topic)
            .thenComparingInt(TopicPartitionReplica::partition);
    private static final long RETRY_MS = 100;

    private final Admin admin;
    private final PrintStream out;
    private final LongSupplier nanoTime;

    ReplicaLogDirMoves(Admin admin, PrintStream out, LongSupplier nanoTime) {
        this.admin = admin;
        this.out = out;
        this.nanoTime = nanoTime;
    }

    private Map<TopicPartitionReplica, ReplicaLogDirInfo> places(Map<TopicPartitionReplica, String> folders)
            throws ExecutionException, InterruptedException {
        Map<TopicPartitionReplica, ReplicaLogDirInfo> places = new TreeMap<>(ORDER);
        for (Map.Entry<TopicPartitionReplica, CompletableFuture<ReplicaLogDirInfo>> each : admin.describeReplicaLogDirs(
                        folders.keySet(), CallOptions.DEFAULT)
                .entrySet()) {
            places.put(each.getKey(), each.getValue().get());
        }
        return places;
    }

    /** @param underWay the partitions that move between brokers, whose new replicas may have no directory yet */
    List<LogDirMove> states(Map<TopicPartitionReplica, String> folders, Set<TopicPartition> underWay)
            throws ExecutionException, InterruptedException {
        List<LogDirMove> moves = new ArrayList<>();
        places(folders).forEach((replica, place) -> {
            String wanted = folders.get(replica);
            String future = place.futureReplicaLogDir();
            State state = State.MISSED;
            if (future == null && wanted.equals(place.currentReplicaLogDir())) {
                state = State.COMPLETED;
            } else if (wanted.equals(future)
                    || underWay.contains(new TopicPartition(replica.topic(), replica.partition()))) {
                state = State.IN_PROGRESS;
            }
            moves.add(new LogDirMove(replica, place, wanted, state));
        });
        return moves;
    }

    /** The current directories of the moving replicas. */
    Map<TopicPartitionReplica, String> sources(Map<TopicPartitionReplica, String> folders)
            throws ExecutionException, InterruptedException {
        Map<TopicPartitionReplica, String> sources = new LinkedHashMap<>();
        if (!folders.isEmpty()) {
            places(folders).forEach((replica, place) -> {
                if (place.currentReplicaLogDir() != null && place.futureReplicaLogDir() != null) {
                    sources.put(replica, place.currentReplicaLogDir());
                }
            });
        }
        return sources;
    }

    /**
     * Starts moves. If a broker does not have the replica yet, the request is retried for a while.
     *
     * @param timeoutMs how long the request is retried
     * @throws TerseException when some could not be started in that time
     * @throws ToolException when a broker refuses
     */
    void start(Map<TopicPartitionReplica, String> folders, long timeoutMs) throws InterruptedException {
        long startNanos = nanoTime.getAsLong();
        Map<TopicPartitionReplica, String> pending = new TreeMap<>(ORDER);
        pending.putAll(folders);
        while (true) {
            request(pending);
            if (pending.isEmpty()) {
                return;
            }
            if ((nanoTime.getAsLong() - startNanos) / 1_000_000 >= timeoutMs) {
                StringJoiner names = new StringJoiner(",");
                pending.keySet().forEach(replica -> names.add(replica.toString()));
                throw new TerseException("Timed out before log directory move" + (pending.size() == 1 ? "" : "s")
                        + " could be started for: " + names);
            }
            Thread.sleep(RETRY_MS);
        }
    }

    private void request(Map<TopicPartitionReplica, String> pending) throws InterruptedException {
        Map<TopicPartitionReplica, String> started = new TreeMap<>(ORDER);
        for (Map.Entry<TopicPartitionReplica, CompletableFuture<Void>> each :
                admin.alterReplicaLogDirs(pending, CallOptions.DEFAULT).entrySet()) {
            TopicPartitionReplica replica = each.getKey();
            try {
                each.getValue().get();
                started.put(replica, pending.get(replica));
            } catch (ExecutionException e) {
                boolean notYet =
                        e.getCause() instanceof ApiException api && api.error() == Errors.REPLICA_NOT_AVAILABLE;
                if (!notYet) {
                    throw new FolderRefusedException(replica, e.getCause());
                }
            }
        }
        started.forEach((replica, folder) -> {
            out.println("Successfully started moving log directory to " + folder + " for replica " + replica.topic()
                    + "-" + replica.partition() + " with broker " + replica.brokerId() + " ");
            pending.remove(replica);
        });
    }

    /** A broker has refused to move a replica to another log directory. */
    static final class FolderRefusedException extends CommandFailure {
        private static final long serialVersionUID = 1L;

        FolderRefusedException(TopicPartitionReplica replica, Throwable cause) {
            super("Failed to alter dir for " + replica, hintFor(cause), cause);
        }

        private static String hintFor(Throwable cause) {
            boolean unknown = cause instanceof ApiException api && api.error() == Errors.LOG_DIR_NOT_FOUND;
            return unknown
                    ? "\"log_dirs\" takes the absolute paths in log.dirs of that broker; kafka-log-dirs.sh --describe"
                            + " shows them."
                    : cause.getMessage();
        }
    }
}
