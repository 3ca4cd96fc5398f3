package io.barnabas.console.groups;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the lag of consumer groups up to date on a thread of its own, so that only the first reader waits. The thread exists only while
 * there are readers. Thread-safe.
 */
public final class GroupLag implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLag.class);
    private static final long INTERVAL_MS = 10_000;
    /** The longest wait for the first result. A silent leader must not make the scrape fail, and Prometheus waits 10 s by default. */
    private static final long FIRST_READ_TIMEOUT_MS = 3_000;
    /** The time without readers after which the thread ends. It is longer than the usual intervals between scrapes. */
    private static final long READER_GONE_NS = TimeUnit.MINUTES.toNanos(5);

    private final Supplier<List<ConsumerGroup>> groups;
    private final BiFunction<Collection<TopicPartition>, Long, Map<TopicPartition, Long>> find;
    private final Time time;
    private final CountDownLatch closed = new CountDownLatch(1);

    @GuardedBy("this")
    private CompletableFuture<List<ConsumerGroup>> latest = CompletableFuture.completedFuture(List.of());

    @GuardedBy("this")
    private long lastReadNs;

    @GuardedBy("this")
    private boolean running;

    /**
     * @param groups reads the groups with the offsets that they have committed, without their lag
     * @param find asks the leaders of partitions for their first or end offsets. Those that do not answer are missing in the result.
     */
    public GroupLag(
            Supplier<List<ConsumerGroup>> groups,
            BiFunction<Collection<TopicPartition>, Long, Map<TopicPartition, Long>> find,
            Time time) {
        this.groups = groups;
        this.find = find;
        this.time = time;
    }

    /**
     * The groups of some seconds ago. For the first reader after a while, the future completes when they have been read, or
     * without groups after {@value #FIRST_READ_TIMEOUT_MS} ms. It never fails.
     */
    public synchronized CompletableFuture<List<ConsumerGroup>> latest() {
        lastReadNs = time.nanoseconds();
        if (!running && closed.getCount() > 0) {
            running = true;
            latest = new CompletableFuture<>();
            latest.completeOnTimeout(List.of(), FIRST_READ_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            Thread thread = new Thread(this::run, "consumer-group-lag");
            thread.setDaemon(true);
            thread.start();
        }
        return latest;
    }

    private void run() {
        try {
            do {
                refresh();
            } while (!closed.await(INTERVAL_MS, TimeUnit.MILLISECONDS) && hasReader());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean hasReader() {
        running = time.nanoseconds() - lastReadNs < READER_GONE_NS;
        if (!running) {
            latest = CompletableFuture.completedFuture(List.of());
        }
        return running;
    }

    /** Reads everything once. */
    void refresh() {
        try {
            List<ConsumerGroup> committed = groups.get();
            UnaryOperator<List<GroupOffset>> withLag = GroupOffset.measure(
                    committed.stream().map(ConsumerGroup::offsets).toList(), find);
            publish(committed.stream()
                    .map(group -> new ConsumerGroup(group.id(), group.members(), withLag.apply(group.offsets())))
                    .toList());
        } catch (RuntimeException | Error e) {
            publish(List.of());
            LOG.warn(
                    "The lag of consumer groups cannot be read. Trying again in {} ms",
                    INTERVAL_MS,
                    Failures.triage(e));
        }
    }

    private void publish(List<ConsumerGroup> read) {
        CompletableFuture<List<ConsumerGroup>> awaited;
        synchronized (this) {
            awaited = latest;
            latest = CompletableFuture.completedFuture(read);
        }
        // Outside the lock, because this runs the code of the readers.
        awaited.complete(read);
    }

    /** Ends the thread. */
    @Override
    public void close() {
        closed.countDown();
    }
}
