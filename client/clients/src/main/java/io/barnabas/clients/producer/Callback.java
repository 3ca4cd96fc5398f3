package io.barnabas.clients.producer;

/** Receives the outcome of a record. It runs on the producer's thread, so it must be quick. */
@FunctionalInterface
public interface Callback {
    /**
     * @param metadata when there is a failure, all its numbers are -1; partition -1 when none was chosen yet
     * @param failure null when the record was written
     */
    void onCompletion(RecordMetadata metadata, Exception failure);
}
