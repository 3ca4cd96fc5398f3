package io.barnabas.testkit.runtime;

import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.KafkaServer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits until all running brokers have heard of a change, so that a test does not meet a state in between. */
final class MetadataMonitor {
    private static final long LIMIT_MS = 30_000;

    private final Supplier<List<KafkaServer>> running;

    /** @param running the brokers that run at the moment */
    MetadataMonitor(Supplier<List<KafkaServer>> running) {
        this.running = running;
    }

    /** A broker has new metadata. */
    synchronized void onChange() {
        notifyAll();
    }

    /** Waits until the running brokers know each other and the controller. */
    void awaitBrokers() {
        int count = running.get().size();
        await("the brokers know each other", image -> image.brokers().size() == count && image.controllerId() >= 0);
    }

    /** Waits until clients can use the topic at each broker. */
    void awaitLeaders(String topic, int partitions) {
        await("topic " + topic + " has leaders", image -> {
            for (int partition = 0; partition < partitions; partition++) {
                if (!image.hasLeader(topic, partition)) {
                    return false;
                }
            }
            return true;
        });
    }

    /** Waits until the broker has all records of its replicas, so that another broker can be stopped. */
    void awaitInSync(int brokerId) {
        await("broker " + brokerId + " is in sync", image -> image.topicNames().stream()
                .flatMap(topic -> image.topic(topic).partitions().stream())
                .filter(partition -> partition.replicas().contains(brokerId))
                .allMatch(partition -> partition.isr().contains(brokerId)));
    }

    private synchronized void await(String what, Predicate<MetadataImage> condition) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LIMIT_MS);
        while (!running.get().stream()
                .allMatch(broker -> condition.test(broker.metadata().image()))) {
            long remainingMs = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (remainingMs <= 0) {
                throw new IllegalStateException("Waited " + LIMIT_MS + " ms in vain until " + what);
            }
            try {
                wait(remainingMs);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Interrupted while waiting until " + what, e);
            }
        }
    }
}
