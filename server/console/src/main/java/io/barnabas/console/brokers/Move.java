package io.barnabas.console.brokers;

import io.barnabas.common.TopicPartition;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A partition that moves.
 *
 * @param adding brokers that get it
 * @param removing brokers that lose it when the others have it
 * @param copiedBytes the size of the smallest new replica
 * @param bytes the size of the partition on its leader; 0 if it is unknown
 */
public record Move(
        TopicPartition partition, List<Integer> adding, List<Integer> removing, long copiedBytes, long bytes) {
    private static final long PERCENT = 100;

    /** From 0 to 100. */
    public long percent() {
        return bytes == 0 ? 0 : Math.min(PERCENT, PERCENT * copiedBytes / bytes);
    }

    /** The target brokers, as text. */
    public String to() {
        return text(adding);
    }

    /** The source brokers, as text. */
    public String from() {
        return text(removing);
    }

    private static String text(List<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
