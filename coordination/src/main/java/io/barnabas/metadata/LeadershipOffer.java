package io.barnabas.metadata;

import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The tagged field by which a partition in AlterPartition asks for another leader. Apache's controller ignores it. Its data is the ids of
 * the possible successors, with four bytes each.
 */
public final class LeadershipOffer {
    private static final int TAG = 10_000;

    private LeadershipOffer() {}

    public static RawTaggedField encode(List<Integer> successors) {
        return new RawTaggedField(TAG, MessageWriter.toBytes(writer -> successors.forEach(writer::writeInt)));
    }

    /** Whether a partition's tagged fields name the broker as a successor. */
    public static boolean names(List<RawTaggedField> fields, int brokerId) {
        return fields.stream()
                .filter(field -> field.tag() == TAG)
                .map(field -> ByteBuffer.wrap(field.data()).asIntBuffer())
                .anyMatch(ids -> IntStream.range(0, ids.limit()).anyMatch(i -> ids.get(i) == brokerId));
    }
}
