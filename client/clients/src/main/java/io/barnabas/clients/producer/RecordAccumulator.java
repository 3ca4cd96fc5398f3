package io.barnabas.clients.producer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.clients.ClusterMetadata;
import io.barnabas.clients.producer.transaction.ProducerIdentity;
import io.barnabas.clients.producer.transaction.TransactionManager;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.record.Compression;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Collects records in batches until they are ready to send. Its memory is limited. */
final class RecordAccumulator {
    /**
     * The nodes that have batches ready to send.
     *
     * @param nodes the leaders of partitions with a batch that is due
     * @param nextCheckMs the ms until another batch may become due or expire
     * @param unknownLeaders topics with due batches whose partition has no known leader
     */
    record Ready(Set<Node> nodes, long nextCheckMs, Set<String> unknownLeaders) {}

    private static final long NEVER_MS = Long.MAX_VALUE;

    private final int batchSize;
    private final long lingerMs;
    private final int deliveryTimeoutMs;
    private final Compression compression;
    private final BatchOrder order;
    private final BufferMemory memory;
    private final PartitionChooser chooser;
    private final LongSupplier clockMs;
    private final Runnable wakeup;
    /** Null without transactions. */
    private final TransactionManager transactions;

    private final Map<String, TopicQueues> topics = new ConcurrentHashMap<>();
    private final Set<ProducerBatch> incomplete = ConcurrentHashMap.newKeySet();
    private final AtomicInteger flushes = new AtomicInteger();
    private volatile boolean closed;
    private int drainFrom;

    /**
     * @param clockMs monotonic milliseconds
     * @param wakeup called when the producer's thread has a new batch to send or to wait for
     * @param transactions decides which records may be taken and sent; null for all
     */
    RecordAccumulator(
            ProducerConfig config,
            PartitionChooser chooser,
            LongSupplier clockMs,
            Runnable wakeup,
            TransactionManager transactions) {
        this.batchSize = Math.max(PendingRecord.EMPTY_BATCH_BYTES, config.batchSize());
        this.lingerMs = config.lingerMs();
        this.deliveryTimeoutMs = config.deliveryTimeoutMs();
        this.compression = config.compression();
        this.order = BatchOrder.of(config);
        this.memory = new BufferMemory(config.bufferMemory(), batchSize);
        this.chooser = chooser;
        this.clockMs = clockMs;
        this.wakeup = wakeup;
        this.transactions = transactions;
    }

    /**
     * Adds a record; blocks up to {@code maxBlockMs} while the memory is used up.
     *
     * @throws IllegalStateException when the producer is closed, or is transactional and not in a transaction
     */
    SendFuture append(ClusterMetadata cluster, PendingRecord record, long maxBlockMs) throws InterruptedException {
        TopicQueues topic = topic(record.topic());
        BufferMemory.Lease lease = null;
        boolean due = false;
        try {
            while (true) {
                PartitionQueue queue =
                        topic.queue(record.isUnpartitioned() ? topic.sticky().current(cluster) : record.partition());
                SendFuture future;
                synchronized (queue) {
                    throwIfClosed();
                    if (transactions != null) {
                        transactions.maybeAddPartition(queue.partition());
                    }
                    if (record.isUnpartitioned() && !topic.sticky().isCurrent(queue.number())) {
                        continue;
                    }
                    future = tryAppend(queue, record);
                    if (future == null && record.isUnpartitioned() && moveOn(queue, cluster)) {
                        // The previous batch is full and can be sent.
                        due = true;
                        continue;
                    }
                    if (future == null && lease != null) {
                        future = begin(queue, record, lease);
                        lease = null;
                        due = true;
                    }
                    due |= future != null && count(queue, record, cluster);
                }
                if (future == null) {
                    lease = memory.reserve(Math.max(batchSize, record.sizeUpperBound()), maxBlockMs);
                    continue;
                }
                if (due) {
                    wakeup.run();
                }
                return future;
            }
        } finally {
            if (lease != null) {
                memory.release(lease, true);
            }
        }
    }

    /** Counts an appended record for the sticky partitioner. Returns whether its batch is full now. */
    @GuardedBy("queue")
    private static boolean count(PartitionQueue queue, PendingRecord record, ClusterMetadata cluster) {
        TopicQueues topic = queue.topic();
        boolean full = queue.last().isFull(topic.ratio().estimate());
        if (full) {
            queue.last().close();
        }
        if (record.isUnpartitioned()) {
            topic.sticky().onAppended(record.recordSizeUpperBound(), full, cluster);
        }
        return full;
    }

    /** Whether the topic was used recently, or is about to be used for the first time. */
    boolean isUsed(String topic, long maxIdleMs) {
        TopicQueues known = topics.get(topic);
        return known == null || clockMs.getAsLong() - known.lastUseMs() < maxIdleMs;
    }

    private TopicQueues topic(String name) {
        TopicQueues topic = topics.get(name);
        return topic != null
                ? topic
                : topics.computeIfAbsent(
                        name,
                        absent -> new TopicQueues(
                                absent,
                                order,
                                batchSize,
                                chooser,
                                new CompressionRatio(compression != Compression.NONE)));
    }

    @GuardedBy("queue")
    private static SendFuture tryAppend(PartitionQueue queue, PendingRecord record) {
        ProducerBatch last = queue.last();
        if (last == null) {
            return null;
        }
        SendFuture future = last.tryAppend(record, queue.topic().ratio().estimate());
        if (future == null) {
            last.close();
        }
        return future;
    }

    @GuardedBy("queue")
    private static boolean moveOn(PartitionQueue queue, ClusterMetadata cluster) {
        return queue.topic().sticky().maybeMoveOn(queue.last() != null, cluster);
    }

    @GuardedBy("queue")
    private SendFuture begin(PartitionQueue queue, PendingRecord record, BufferMemory.Lease lease) {
        long nowMs = clockMs.getAsLong();
        queue.topic().onUsed(nowMs);
        ProducerBatch batch =
                new ProducerBatch(queue, compression, batchSize, lease, nowMs).transactional(transactions != null);
        SendFuture future = batch.tryAppend(record, queue.topic().ratio().estimate());
        queue.add(batch);
        incomplete.add(batch);
        return future;
    }

    private void throwIfClosed() {
        if (closed) {
            throw new IllegalStateException("Cannot perform operation after producer has been closed");
        }
    }

    /** Finds the nodes that have batches ready to send. */
    Ready ready(ClusterMetadata cluster, long nowMs) {
        Set<Node> nodes = new HashSet<>();
        Set<String> unknown = new HashSet<>();
        long nextCheckMs = NEVER_MS;
        boolean hurry = closed || flushes.get() > 0 || memory.isExhausted();
        for (PartitionQueue queue : waitingQueues()) {
            long waitMs;
            synchronized (queue) {
                ProducerBatch head = queue.first();
                waitMs = head == null ? NEVER_MS : waitMs(queue, head, hurry, nowMs);
                nextCheckMs = head == null ? nextCheckMs : Math.min(nextCheckMs, timeToExpiryMs(head, nowMs));
            }
            if (waitMs > 0) {
                nextCheckMs = Math.min(nextCheckMs, waitMs);
                continue;
            }
            Node leader = cluster.leader(queue.partition());
            if (leader == null) {
                unknown.add(queue.partition().topic());
            } else {
                nodes.add(leader);
            }
        }
        return new Ready(nodes, nextCheckMs, unknown);
    }

    /** The queues with waiting batches. */
    private List<PartitionQueue> waitingQueues() {
        List<PartitionQueue> waiting = new ArrayList<>();
        for (TopicQueues topic : topics.values()) {
            for (PartitionQueue queue : topic.queues()) {
                if (queue != null && queue.length() > 0) {
                    waiting.add(queue);
                }
            }
        }
        return waiting;
    }

    private long waitMs(PartitionQueue queue, ProducerBatch head, boolean hurry, long nowMs) {
        if (head.attempts() > 0) {
            return head.nextAttemptMs() <= nowMs ? 0 : head.nextAttemptMs() - nowMs;
        }
        boolean full = queue.length() > 1 || head.isFull(queue.topic().ratio().estimate());
        return full || hurry ? 0 : Math.max(0, head.createdMs() + lingerMs - nowMs);
    }

    /** Takes one batch from each partition that the node leads, as many as fit into a request. The starting partition rotates. */
    List<ProducerBatch> drain(ClusterMetadata cluster, Node node, int maxBytes, ProducerIdentity identity, long nowMs) {
        List<ProducerBatch> drained = new ArrayList<>();
        List<PartitionQueue> waiting = waitingQueues();
        int bytes = 0;
        for (int i = 0; i < waiting.size(); i++) {
            PartitionQueue queue = waiting.get((drainFrom + i) % waiting.size());
            Node leader = cluster.leader(queue.partition());
            if (leader == null || leader.id() != node.id()) {
                continue;
            }
            ProducerBatch batch;
            synchronized (queue) {
                ProducerBatch head = queue.first();
                if (head == null || head.nextAttemptMs() > nowMs || !mayDrain(queue)) {
                    continue;
                }
                if (!drained.isEmpty() && bytes + head.sizeInBytes() > maxBytes) {
                    drainFrom = (drainFrom + i) % waiting.size();
                    break;
                }
                batch = queue.drain(identity);
            }
            bytes += batch.records().sizeInBytes();
            queue.topic().ratio().observe(batch.compressionRatio());
            drained.add(batch);
        }
        return drained;
    }

    @GuardedBy("queue")
    private boolean mayDrain(PartitionQueue queue) {
        return queue.mayDrain() && (transactions == null || transactions.isSendAllowed(queue.partition()));
    }

    /** Removes and returns the batches of these partitions that no broker can have written. */
    List<ProducerBatch> removeUnwritten(Predicate<TopicPartition> partitions) {
        List<ProducerBatch> unseen = new ArrayList<>();
        for (PartitionQueue queue : waitingQueues()) {
            if (partitions.test(queue.partition())) {
                synchronized (queue) {
                    unseen.addAll(queue.removeUnwritten());
                }
            }
        }
        return unseen;
    }

    /** Removes and returns the waiting batches whose delivery time-out has expired. */
    List<ProducerBatch> expired(long nowMs) {
        List<ProducerBatch> expired = new ArrayList<>();
        for (PartitionQueue queue : waitingQueues()) {
            synchronized (queue) {
                for (ProducerBatch head = queue.first(); head != null && isExpired(head, nowMs); head = queue.first()) {
                    queue.onGivenUp(head);
                    expired.add(head);
                }
            }
        }
        return expired;
    }

    /** The ms until the batch expires; 0 if it has expired. */
    long timeToExpiryMs(ProducerBatch batch, long nowMs) {
        return Math.max(0, batch.createdMs() + deliveryTimeoutMs - nowMs);
    }

    boolean isExpired(ProducerBatch batch, long nowMs) {
        return nowMs - batch.createdMs() >= deliveryTimeoutMs;
    }

    /** The queues of all partitions that were ever used. */
    List<PartitionQueue> queues() {
        List<PartitionQueue> queues = new ArrayList<>();
        for (TopicQueues topic : topics.values()) {
            for (PartitionQueue queue : topic.queues()) {
                if (queue != null) {
                    queues.add(queue);
                }
            }
        }
        return queues;
    }

    /** Puts the parts of a batch that was too large in its place. */
    void split(ProducerBatch batch) {
        PartitionQueue queue = batch.queue();
        queue.topic().ratio().reset();
        // Parts have at most half the size.
        // Otherwise a topic with a limit below the batch size would get the same batch again and again.
        Deque<ProducerBatch> parts =
                batch.split(Math.min(batchSize, batch.records().sizeInBytes() / 2));
        synchronized (queue) {
            queue.splitInto(batch, parts);
        }
        incomplete.addAll(parts);
        settled(batch);
    }

    /** Releases the memory of a completed batch. */
    void settled(ProducerBatch batch) {
        if (incomplete.remove(batch) && batch.lease() != null) {
            memory.release(batch.lease(), !batch.isInFlight());
        }
    }

    boolean hasIncomplete() {
        return !incomplete.isEmpty();
    }

    Collection<ProducerBatch> incomplete() {
        return incomplete;
    }

    /** Sends all batches without lingering. The future completes when all records appended so far have an outcome. */
    CompletableFuture<Void> flush() {
        flushes.incrementAndGet();
        List<CompletableFuture<Void>> pending = new ArrayList<>();
        incomplete.forEach(batch -> pending.add(batch.settled()));
        return Futures.all(pending).whenComplete((nothing, failure) -> flushes.decrementAndGet());
    }

    /** Accepts no more records. Threads that wait for memory fail. */
    void close() {
        closed = true;
        memory.close();
    }

    /** Returns when every accepted record is in a queue. Call it after {@link #close}. */
    void awaitAppends() {
        for (PartitionQueue queue : queues()) {
            synchronized (queue) {
                // A thread that appends checks the flag and adds its batch under this lock.
                queue.length();
            }
        }
    }
}
