package io.barnabas.tools.erase;

import static io.barnabas.tools.JsonObject.constant;

import io.barnabas.common.message.DescribeErasuresResponseData.DescribedErasure;
import io.barnabas.common.message.DescribeErasuresResponseData.ErasedReplica;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.erase.Preview.Found;
import io.barnabas.tools.erase.RecordKeys.Key;
import java.util.List;
import java.util.stream.IntStream;

/** The JSON form of an {@link EraseReport}. Like the text, it names a key only by its position in the input, and has no hash of it. */
final class EraseJson {
    private EraseJson() {}

    /** The last three fields stay null until the erasure gets that far. */
    static void preview(JsonObject json, List<Found> found, List<Key> keys, long[] records, List<String> unmatched) {
        json.with(
                        "records",
                        found.stream().mapToLong(each -> each.sum().records()).sum())
                .withEach("partitions", found, EraseJson::partition)
                .with(
                        "keys",
                        IntStream.range(0, keys.size())
                                .mapToObj(key -> new JsonObject()
                                        .with("position", keys.get(key).position())
                                        .with("records", records[key]))
                                .toList())
                .with("notFound", unmatched)
                .with("id", null)
                .with("tombstones", null)
                .with("request", null);
    }

    private static JsonObject partition(Found found) {
        return JsonObject.ofPartition(found.partition())
                .with("records", found.sum().records())
                .withKnown("firstOffset", found.sum().firstOffset())
                .withKnown("lastOffset", found.sum().lastOffset())
                .with("brokerIds", found.holders())
                .with("readBytes", found.sum().readBytes())
                .with("searched", found.searched())
                .with("erasable", !found.sum().movesEnd())
                .with("problem", found.problem());
    }

    static JsonObject summary(DescribedErasure erasure) {
        return new JsonObject()
                .with("id", erasure.id())
                .with("state", constant(erasure.state()))
                .with("storedMs", erasure.createdMs())
                .withKnown("endedMs", erasure.endedMs())
                .with("principal", erasure.principal())
                .with("reference", erasure.reference().isEmpty() ? null : erasure.reference())
                .with("keyCount", erasure.keys())
                .with("topics", erasure.topics());
    }

    static JsonObject withReplicas(DescribedErasure erasure) {
        return summary(erasure)
                .with("formerlyTiered", erasure.formerlyTiered())
                .withEach("replicas", ReplicaStates.sorted(erasure), each -> replica(erasure, each));
    }

    private static JsonObject replica(DescribedErasure erasure, ErasedReplica replica) {
        boolean isSigned = replica.signedMs() >= 0;
        return new JsonObject()
                .with("topic", replica.topic())
                .with("partition", replica.partition())
                .with("brokerId", replica.brokerId())
                .with("state", constant(ReplicaStates.state(erasure, replica)))
                .withKnown("belowOffset", replica.endOffset())
                .with("removedRecords", isSigned ? replica.removedRecords() : null)
                .with("readBytes", isSigned ? replica.readBytes() : null)
                .withKnown("signedMs", replica.signedMs())
                .with("problem", !isSigned && erasure.state().equals("open") ? ReplicaStates.advice(replica) : null);
    }
}
