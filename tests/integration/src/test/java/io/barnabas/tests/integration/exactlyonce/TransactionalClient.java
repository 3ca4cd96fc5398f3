package io.barnabas.tests.integration.exactlyonce;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A consumer of one topic and a transactional producer, with the operations that both client libraries have. */
interface TransactionalClient extends AutoCloseable {
    /** A record that was read. */
    record Input(int partition, long offset, String key, String value) {}

    /** The action that a transactional application takes after a failed call. */
    enum Verdict {
        /** The same call may be made again. */
        RETRY,
        /** The application must abort the transaction and continue from the committed offsets. */
        ABORT,
        /** Another producer has the transactional id, or the transaction timed out. This producer cannot continue. */
        FENCED,
        /** This producer cannot continue for another reason. */
        FATAL
    }

    void initTransactions();

    /** Returns input records that are committed or not transactional. */
    List<Input> poll(Duration limit);

    void begin();

    void send(String topic, int partition, String key, String value);

    /** @param offsets the next offset to read, by input partition */
    void sendOffsets(Map<Integer, Long> offsets);

    /** Returns when everything sent was written or has failed. */
    void flush();

    void commit();

    void abort();

    /** Puts every assigned partition back to its committed offset. */
    void rewind();

    Verdict verdict(RuntimeException failure);

    @Override
    void close();
}
