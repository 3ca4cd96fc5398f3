package io.barnabas.registry.storage;

import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.common.Time;
import io.barnabas.common.logging.LogLimit;
import io.barnabas.registry.model.RegistryState;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state of the registry, as its topic says. Thread-safe. */
public final class Store implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Store.class);
    /** The longest wait of a read for the end of the topic. A client that only reads is better served by an error than by a longer wait. */
    private static final long READ_TIMEOUT_MS = 2_000;

    /** A change that is decided, or none. */
    public record Decision<T>(List<Change> changes, T result) {
        /** Returns a decision that writes nothing. */
        public static <T> Decision<T> unchanged(T answer) {
            return new Decision<>(List.of(), answer);
        }
    }

    /** Decides on a change by the present state. It is called again if another registry writes in the meantime. */
    @FunctionalInterface
    public interface Decider<T> {
        Decision<T> decide();
    }

    private final Topic topic;
    private final long timeoutMs;
    private final LogLimit logLimit = new LogLimit(Time.SYSTEM);
    private final ReentrantLock writing = new ReentrantLock(true);
    private final ReadWriteLock stateLock = new ReentrantReadWriteLock();
    private RecordReader records = new RecordReader();
    /** The records since the beginning of the topic, until all have been read; then null. Used by the reader's thread. */
    private RecordReader loading;

    private volatile CountDownLatch loaded = new CountDownLatch(1);

    /**
     * Begins to read the topic.
     *
     * @param clientSettings the settings of its Kafka clients
     * @param timeoutMs how long a change may take
     */
    public Store(Map<String, String> clientSettings, String topic, long timeoutMs) {
        this(listener -> new KafkaTopic(clientSettings, topic, listener), timeoutMs);
    }

    Store(Function<Topic.Listener, Topic> topic, long timeoutMs) {
        this.timeoutMs = timeoutMs;
        this.topic = topic.apply(new Applier());
    }

    private final class Applier implements Topic.Listener {
        @Override
        public void onBeginning() {
            loading = new RecordReader();
            if (loaded.getCount() == 0) {
                loaded = new CountDownLatch(1);
            }
        }

        @Override
        public void onRecords(List<Change> changes) {
            if (loading != null) {
                changes.forEach(change -> apply(change, loading));
                return;
            }
            stateLock.writeLock().lock();
            try {
                changes.forEach(change -> apply(change, records));
            } finally {
                stateLock.writeLock().unlock();
            }
        }

        @Override
        public void onEnd() {
            if (loading != null) {
                stateLock.writeLock().lock();
                try {
                    records = loading;
                } finally {
                    stateLock.writeLock().unlock();
                }
                loading = null;
                loaded.countDown();
            }
        }

        private void apply(Change record, RecordReader into) {
            try {
                into.apply(record.key(), record.value());
            } catch (IllegalArgumentException e) {
                String end = logLimit.admit();
                if (end != null) {
                    LOG.warn("Ignoring the record {}: {}{}", record, e.getMessage(), end);
                }
            }
        }
    }

    /**
     * Waits until the whole topic has been read once.
     *
     * @throws TimeoutException if that takes longer than this time
     */
    public void awaitLoaded(long waitMs) {
        try {
            if (!loaded.await(waitMs, TimeUnit.MILLISECONDS)) {
                throw new TimeoutException("The topic could not be read within " + waitMs + " ms");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TimeoutException("The registry shuts down");
        }
    }

    /** Applies a function to the present state, under the read lock. The function must not keep references to parts that can change. */
    public <T> T read(Function<RegistryState, T> question) {
        stateLock.readLock().lock();
        try {
            return question.apply(records.state());
        } finally {
            stateLock.readLock().unlock();
        }
    }

    /**
     * Waits until the state contains everything that any registry has written before this call.
     *
     * @throws io.barnabas.common.protocol.ApiException if the brokers do not answer in time
     */
    public void catchUp() {
        long waitMs = Math.min(READ_TIMEOUT_MS, timeoutMs);
        lock(waitMs);
        try {
            catchUpLocked(waitMs);
        } finally {
            writing.unlock();
        }
    }

    private void catchUpLocked(long waitMs) {
        topic.catchUp(waitMs);
        awaitLoaded(waitMs);
    }

    private void lock(long waitMs) {
        try {
            if (writing.tryLock(waitMs, TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new TimeoutException("Earlier changes take longer than " + waitMs + " ms");
    }

    /**
     * Makes a change and waits until the state contains it.
     *
     * @throws TimeoutException if it is unknown whether the change is made or will be
     * @throws io.barnabas.common.protocol.ApiException if it cannot be written
     */
    public <T> T write(Decider<T> decider) {
        lock(timeoutMs);
        try {
            long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
            while (true) {
                catchUpLocked(leftMs(deadlineNs));
                ProducerSequence position = topic.position();
                Decision<T> decision = decider.decide();
                if (decision.changes().isEmpty()
                        || topic.append(position, complete(decision.changes()), leftMs(deadlineNs))) {
                    return decision.result();
                }
                if (System.nanoTime() >= deadlineNs) {
                    throw new TimeoutException("Other registries write all the time");
                }
            }
        } finally {
            writing.unlock();
        }
    }

    private List<Change> complete(List<Change> changes) {
        stateLock.readLock().lock();
        try {
            return records.withReservations(records.withRemovals(changes));
        } finally {
            stateLock.readLock().unlock();
        }
    }

    private static long leftMs(long deadlineNs) {
        return Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime()));
    }

    @Override
    public void close() {
        lock(timeoutMs);
        try {
            topic.close();
        } finally {
            writing.unlock();
        }
    }
}
