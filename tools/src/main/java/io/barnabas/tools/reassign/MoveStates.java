package io.barnabas.tools.reassign;

import io.barnabas.clients.admin.ReplicaLogDirInfo;
import io.barnabas.clients.admin.TopicPartitionReplica;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of {@code --verify}.
 *
 * @param isMoving whether any move is still in progress, also one between brokers that the plan does not name
 */
record MoveStates(List<PartitionMove> partitions, List<LogDirMove> logDirs, boolean isMoving) implements Result {
    enum State {
        COMPLETED,
        IN_PROGRESS,
        /** The replicas are neither where the plan says, nor on their way there. */
        MISSED
    }

    /** @param replicas where the partition is now; none if it does not exist */
    record PartitionMove(ReassignmentFile.Move move, List<Integer> replicas, State state) {
        String text() {
            return switch (state) {
                case COMPLETED -> "Reassignment of partition " + move.partition() + " is completed.";
                case IN_PROGRESS -> "Reassignment of partition " + move.partition() + " is still in progress.";
                case MISSED ->
                    "There is no active reassignment of partition " + move.partition() + ", but replica set is "
                            + Assignments.joined(replicas) + " rather than " + Assignments.joined(move.replicas())
                            + ".";
            };
        }
    }

    /** @param wanted the directory in the plan */
    record LogDirMove(TopicPartitionReplica replica, ReplicaLogDirInfo place, String wanted, State state) {
        String text() {
            String partition = "Partition " + replica.topic() + "-" + replica.partition();
            if (place.currentReplicaLogDir() == null) {
                return partition + " cannot be found in any live log directory on broker " + replica.brokerId() + ".";
            }
            if (place.futureReplicaLogDir() == null) {
                return place.currentReplicaLogDir().equals(wanted)
                        ? "Reassignment of replica " + replica + " completed successfully."
                        : partition + " on broker " + replica.brokerId() + " is not being moved from log dir "
                                + place.currentReplicaLogDir() + " to " + wanted + ".";
            }
            return place.futureReplicaLogDir().equals(wanted)
                    ? "Reassignment of replica " + replica + " is still in progress."
                    : partition + " on broker " + replica.brokerId() + " is being moved to log dir "
                            + place.futureReplicaLogDir() + " instead of " + wanted + ".";
        }
    }

    /** The worst state of any move of the plan. */
    State state() {
        return Stream.concat(
                        partitions.stream().map(PartitionMove::state),
                        logDirs.stream().map(LogDirMove::state))
                .max(Comparator.naturalOrder())
                .orElse(State.COMPLETED);
    }

    @Override
    public void printText(PrintStream out) {
        out.println("Status of partition reassignment:");
        partitions.forEach(move -> out.println(move.text()));
        // Without such moves, this is an empty line, as in Apache's command.
        out.println(String.join("\n", logDirs.stream().map(LogDirMove::text).toList()));
    }

    @Override
    public JsonObject json() {
        return new JsonObject()
                .with("state", state().name())
                .withEach("partitions", partitions, each -> JsonObject.ofPartition(
                                each.move().partition())
                        .with("state", each.state().name())
                        .with("replicas", each.replicas())
                        .with("targetReplicas", each.move().replicas()))
                .withEach("logDirMoves", logDirs, each -> new JsonObject()
                        .with("topic", each.replica().topic())
                        .with("partition", each.replica().partition())
                        .with("brokerId", each.replica().brokerId())
                        .with("state", each.state().name())
                        .with("logDir", each.place().currentReplicaLogDir())
                        .with("futureLogDir", each.place().futureReplicaLogDir())
                        .with("targetLogDir", each.wanted()));
    }
}
