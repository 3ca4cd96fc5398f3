package io.barnabas.clients.consumer;

import io.barnabas.common.TopicPartition;

/** The deserializer cannot read a record's key or value. The position stays at the record: seek past it to continue. */
public final class RecordDeserializationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient TopicPartition partition;
    private final long offset;

    RecordDeserializationException(TopicPartition partition, long offset, RuntimeException cause) {
        super(
                "Error deserializing key/value for partition " + partition + " at offset " + offset
                        + ". To skip this record, seek to offset " + (offset + 1) + ".",
                cause);
        this.partition = partition;
        this.offset = offset;
    }

    public TopicPartition topicPartition() {
        return partition;
    }

    public long offset() {
        return offset;
    }
}
