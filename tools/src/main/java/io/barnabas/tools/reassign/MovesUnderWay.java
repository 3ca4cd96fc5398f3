package io.barnabas.tools.reassign;

import io.barnabas.clients.admin.PartitionReassignment;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.Map;

/** The result of {@code --list}. */
record MovesUnderWay(Map<TopicPartition, PartitionReassignment> moves) implements Result {
    @Override
    public void printText(PrintStream out) {
        out.println(moves.isEmpty() ? "No partition reassignments found." : "Current partition reassignments:");
        moves.forEach((partition, move) -> out.println(partition + ": replicas: "
                + Assignments.joined(move.replicas()) + "."
                + (move.addingReplicas().isEmpty() ? "" : " adding: " + Assignments.joined(move.addingReplicas()) + ".")
                + (move.removingReplicas().isEmpty()
                        ? ""
                        : " removing: " + Assignments.joined(move.removingReplicas()) + ".")));
    }

    @Override
    public JsonObject json() {
        return new JsonObject().withEach("partitions", moves.entrySet(), each -> JsonObject.ofPartition(each.getKey())
                .with("replicas", each.getValue().replicas())
                .with("addingReplicas", each.getValue().addingReplicas())
                .with("removingReplicas", each.getValue().removingReplicas()));
    }
}
