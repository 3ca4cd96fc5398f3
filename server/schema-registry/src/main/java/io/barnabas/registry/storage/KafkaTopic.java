package io.barnabas.registry.storage;

import io.barnabas.common.TopicPartition;
import java.util.List;
import java.util.Map;

/** The only partition of a Kafka topic. A thread reads it all the time. */
final class KafkaTopic implements Topic {
    private static final long CLOSE_TIMEOUT_MS = 1_000;

    private final ReadPosition position = new ReadPosition();
    private final TopicWriter writer;
    private final TopicReader reader;
    private final Thread readerThread;

    KafkaTopic(Map<String, String> clientSettings, String name, Listener listener) {
        TopicPartition partition = new TopicPartition(name, 0);
        writer = new TopicWriter(partition, new LeaderClient(clientSettings, partition, "registry-writer"), position);
        reader = new TopicReader(
                partition, new LeaderClient(clientSettings, partition, "registry-reader"), position, listener);
        readerThread = new Thread(reader, "registry-reader");
        readerThread.setDaemon(true);
        readerThread.start();
    }

    @Override
    public void catchUp(long timeoutMs) {
        writer.catchUp(timeoutMs);
    }

    @Override
    public ProducerSequence position() {
        return position.next();
    }

    @Override
    public boolean append(ProducerSequence at, List<Change> changes, long timeoutMs) {
        return writer.append(at, changes, timeoutMs);
    }

    @Override
    public void close() {
        reader.close();
        readerThread.interrupt();
        try {
            readerThread.join(CLOSE_TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        writer.close();
    }
}
