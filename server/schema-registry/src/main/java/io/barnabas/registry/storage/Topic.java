package io.barnabas.registry.storage;

import java.util.List;

/** The records of all registries, in one order. */
interface Topic extends AutoCloseable {
    /** Receives the records that are read. */
    interface Listener {
        /** Receives the records of one batch. */
        void onRecords(List<Change> records);

        /** Called when the topic is read from its beginning. The records that follow replace the earlier ones. */
        void onBeginning();

        /** Called when all records have been read. */
        void onEnd();
    }

    /** Waits until everything has been read that is in the topic now. */
    void catchUp(long timeoutMs);

    /** Identifies what has been read. */
    ProducerSequence position();

    /**
     * Appends records, and waits until they have been read.
     *
     * @param position the position at which the records were decided
     * @return false if another registry has written since then
     * @throws io.barnabas.clients.errors.TimeoutException if it is unknown whether the records were or will be written
     * @throws io.barnabas.common.protocol.ApiException if they cannot be written
     */
    boolean append(ProducerSequence position, List<Change> changes, long timeoutMs);

    @Override
    void close();
}
