package io.barnabas.clients.producer;

/**
 * Sees every record before it is sent and every outcome (KIP-42). Its exceptions are logged and otherwise ignored.
 *
 * @param <K> keys
 * @param <V> values
 */
public interface ProducerInterceptor<K, V> extends AutoCloseable {
    /** Returns the record to send, which may be the same one. It runs on the sending thread, before serialization. */
    ProducerRecord<K, V> onSend(ProducerRecord<K, V> record);

    /**
     * Receives the outcome of a record before its callback does. It usually runs on the producer's thread, so it must
     * be quick.
     */
    default void onAcknowledgement(RecordMetadata metadata, Exception failure) {}

    /** The producer is closed. */
    @Override
    default void close() {}
}
