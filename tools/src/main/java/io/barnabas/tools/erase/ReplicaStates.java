package io.barnabas.tools.erase;

import io.barnabas.common.message.DescribeErasuresResponseData.DescribedErasure;
import io.barnabas.common.message.DescribeErasuresResponseData.ErasedReplica;
import java.util.Comparator;
import java.util.List;

/** What the text and the JSON say about the replicas of an erasure. */
final class ReplicaStates {
    private ReplicaStates() {}

    static List<ErasedReplica> sorted(DescribedErasure erasure) {
        return erasure.replicas().stream()
                .sorted(Comparator.comparing(ErasedReplica::topic)
                        .thenComparing(ErasedReplica::partition)
                        .thenComparing(ErasedReplica::brokerId))
                .toList();
    }

    static String state(DescribedErasure erasure, ErasedReplica replica) {
        return !erasure.state().equals("open") && replica.signedMs() < 0 ? "unsigned" : replica.state();
    }

    static String advice(ErasedReplica replica) {
        return "Broker " + replica.brokerId() + " "
                + switch (replica.state()) {
                    case "absent" ->
                        "is absent. Start it: it erases before it serves. If it is gone for good, destroy its disks"
                                + " and reassign its replicas.";
                    case "apache" ->
                        "runs Apache Kafka, which cannot erase. Replace it with Barnabas, or reassign its replicas.";
                    case "failing" -> "fails, and tries again: " + replica.problem();
                    default ->
                        replica.endOffset() < 0
                                ? "waits for the end offset, which needs a leader that serves and a committed log. If this"
                                        + " lasts, run kafka-doctor.sh."
                                : "is still working.";
                };
    }
}
