package io.barnabas.tests.integration;

import io.barnabas.common.Await;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Sends numbered records to all partitions of a topic round-robin, at a steady rate. Tracks them in a {@link Ledger}. */
public final class SteadyProducer implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(150);
    private static final int KEYS = 10;
    private static final Duration MIN_GAP = Duration.ofMillis(2);
    private static final Duration MAX_GAP = Duration.ofMillis(250);
    private static final Duration HURRY = Duration.ofSeconds(2);

    private final RecordSink sink;
    private final String topic;
    private final int perSecond;
    private final Ledger ledger;
    private final Thread thread;
    private volatile boolean stopping;
    private volatile Throwable failure;
    private volatile long lastAcknowledgedAt = System.nanoTime();
    private volatile long longestPause;
    private volatile long hurriesUntil = System.nanoTime();

    /**
     * Starts sending at once. This producer closes the sink.
     *
     * @param perSecond records per second over all partitions
     */
    public SteadyProducer(RecordSink sink, String topic, int partitions, int perSecond) {
        this.sink = sink;
        this.topic = topic;
        this.perSecond = perSecond;
        this.ledger = new Ledger(partitions);
        this.thread = new Thread(this::run, "steady producer of " + topic);
        thread.setDaemon(true);
        thread.start();
    }

    /** With kafka-clients. */
    public static SteadyProducer apache(String bootstrap, String topic, int partitions, int perSecond) {
        return new SteadyProducer(RecordSink.apache(bootstrap), topic, partitions, perSecond);
    }

    /** With kafka-clients, and further settings. */
    public static SteadyProducer apache(
            String bootstrap, Map<String, String> further, String topic, int partitions, int perSecond) {
        return new SteadyProducer(RecordSink.apache(bootstrap, further), topic, partitions, perSecond);
    }

    private void run() {
        try {
            long start = System.nanoTime();
            long interval = Duration.ofSeconds(1).toNanos() / perSecond;
            for (long n = 0; !stopping; n++) {
                for (long left = start + n * interval - System.nanoTime(); left > 0 && !stopping; ) {
                    LockSupport.parkNanos(Math.max(left, gapNs()));
                    left = start + n * interval - System.nanoTime();
                }
                send((int) (n % ledger.partitions()));
            }
        } catch (RuntimeException | Error e) {
            failure = e;
        }
    }

    /**
     * The least time between two bursts of records. On a busy machine they are larger and rarer, at the same rate of records. Otherwise
     * the brokers would spend all the CPU time that they get on tiny requests, and the steps that the test waits for would get little.
     */
    private long gapNs() {
        double load = System.nanoTime() - hurriesUntil < 0 ? 1 : Await.threadsPerCore();
        return (long) Math.min(MIN_GAP.toNanos() * load * load * load, MAX_GAP.toNanos());
    }

    /** Sends without gaps for a moment, and returns once that has begun. A fault that follows then hits requests in flight. */
    public void hurry(BrokerCluster cluster) {
        hurriesUntil = System.nanoTime() + HURRY.toNanos();
        LockSupport.unpark(thread);
        // The last burst may still be unanswered.
        awaitMore(1 + (int) (perSecond * MAX_GAP.toMillis() / 1_000), cluster);
    }

    private void send(int partition) {
        int number = ledger.next(partition);
        sink.send(topic, partition, "key-" + number % KEYS, Integer.toString(number), (offset, thrown) -> {
            if (thrown == null) {
                ledger.acknowledged(partition, number, offset);
                long now = System.nanoTime();
                longestPause = Math.max(longestPause, now - lastAcknowledgedAt);
                lastAcknowledgedAt = now;
            } else {
                ledger.failed(partition, number, thrown);
            }
        });
    }

    public Ledger ledger() {
        return ledger;
    }

    /** The longest time without any acknowledgement so far. */
    public Duration longestPause() {
        return Duration.ofNanos(longestPause);
    }

    /** Waits until {@code records} more records are acknowledged. */
    public void awaitMore(int records, BrokerCluster cluster) {
        int goal = ledger.acknowledged() + records;
        Await.until(
                records + " more records are acknowledged",
                LIMIT,
                () -> ledger.acknowledged() >= goal || failure != null,
                () -> ledger + "\n" + cluster.state());
        throwIfFailed();
    }

    /** Stops sending and waits until every record is acknowledged or has failed. */
    public Ledger finish() {
        stopping = true;
        join();
        sink.close();
        throwIfFailed();
        return ledger;
    }

    private void throwIfFailed() {
        if (failure != null) {
            throw new AssertionError("the producer failed: " + ledger, failure);
        }
    }

    private void join() {
        try {
            thread.join(LIMIT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stopping = true;
        thread.interrupt();
    }
}
