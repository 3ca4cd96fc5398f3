package io.barnabas.coordination;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * The offsets that consumers before Kafka 0.8.2 keep in the store ({@code /consumers}). Version 0 of OffsetCommit and OffsetFetch
 * uses them. Futures complete on the store's thread. They fail with a {@link CoordinationException} if the store refuses a
 * request or does not answer.
 */
public interface ConsumerOffsets {
    /** The offset, empty when there is none. */
    CompletableFuture<OptionalLong> read(String group, String topic, int partition);

    /** Sets the offset and overwrites any other value. */
    CompletableFuture<Void> write(String group, String topic, int partition, long offset);
}
