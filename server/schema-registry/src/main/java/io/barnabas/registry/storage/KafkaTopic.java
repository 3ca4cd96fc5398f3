package io.barnabas.registry.storage;

import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.clients.partition.LeaderClient;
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
        writer = new TopicWriter(
                partition,
                LeaderClient.factory(clientSettings, "registry-writer", List.of(name))
                        .get(),
                position);
        reader = new TopicReader(
                partition,
                LeaderClient.factory(clientSettings, "registry-reader", List.of(name))
                        .get(),
                position,
                listener);
        readerThread = new Thread(reader, "registry-reader");
        readerThread.setDaemon(true);
        readerThread.start();
    }

    @Override
    public void catchUp(long timeoutMs) {
        try {
            writer.catchUp(timeoutMs);
        } catch (InterruptedException e) {
            throw shuttingDown();
        }
    }

    @Override
    public ProducerSequence position() {
        return position.next();
    }

    @Override
    public boolean append(ProducerSequence at, List<Change> changes, long timeoutMs) {
        try {
            return writer.append(at, changes, timeoutMs);
        } catch (InterruptedException e) {
            throw shuttingDown();
        }
    }

    private static TimeoutException shuttingDown() {
        Thread.currentThread().interrupt();
        return new TimeoutException("The registry shuts down");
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
