package io.barnabas.clients.consumer;

import io.barnabas.clients.PartitionMetadata;
import io.barnabas.clients.TopicMetadata;
import io.barnabas.clients.errors.FencedInstanceIdException;
import io.barnabas.clients.errors.InterruptException;
import io.barnabas.clients.errors.InvalidGroupIdException;
import io.barnabas.clients.errors.RebalanceInProgressException;
import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.clients.serialization.Deserializer;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import java.time.Duration;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads partitions that a group assigns ({@link #subscribe(Collection)}) or that the application selects ({@link
 * #assign}). It is for one thread: only {@link #wakeup} may be called by others, every other call from a second thread
 * throws {@link ConcurrentModificationException}. All work happens inside the calls, mainly in {@link #poll}. A
 * background thread only sends heartbeats.
 *
 * <p>Calls that wait without a {@code Duration} wait for {@code default.api.timeout.ms} and then throw {@link TimeoutException};
 * all that wait may throw {@link WakeupException}, {@link InterruptException}, and {@link ApiException} for errors that are not
 * retriable.
 *
 * @param <K> keys
 * @param <V> values
 */
public final class Consumer<K, V> implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final ConsumerConfig config;
    private final Duration apiTimeout;
    private final ConsumerParts<K, V> parts;
    private final ConsumerLock access;
    private final Positions positions;
    private final Subscriptions subscriptions;
    private final Waiter waiter;
    private final ClusterQueries queries;
    /** Null without a group. */
    private final ConsumerCoordinator coordinator;

    /**
     * Makes a consumer. Connecting begins with the first call that needs it.
     *
     * @param settings see {@link ConsumerConfig}; {@code bootstrap.servers} is needed
     * @param keyDeserializer null for the one that {@code key.deserializer} names
     * @param valueDeserializer null for the one that {@code value.deserializer} names
     * @throws ConfigException when a setting cannot be used, or no bootstrap server's name can be resolved
     */
    public Consumer(Map<String, String> settings, Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer) {
        this.config = new ConsumerConfig(settings);
        this.apiTimeout = Duration.ofMillis(config.number(ConsumerConfig.DEFAULT_API_TIMEOUT_MS));
        this.parts = new ConsumerParts<>(
                config,
                new RecordReader<>(
                        config.orNamed(keyDeserializer, ConsumerConfig.KEY_DESERIALIZER),
                        config.orNamed(valueDeserializer, ConsumerConfig.VALUE_DESERIALIZER)));
        this.access = parts.access;
        this.positions = parts.positions;
        this.subscriptions = parts.subscriptions;
        this.waiter = parts.waiter;
        this.queries = parts.queries;
        this.coordinator = parts.coordinator;
    }

    private ConsumerCoordinator group() {
        if (coordinator == null) {
            throw new InvalidGroupIdException("To use the group management or offset commit APIs, you must provide a "
                    + "valid group.id in the consumer configuration.");
        }
        return coordinator;
    }

    /** Subscribes to these topics without a listener. See {@link #subscribe(Collection, ConsumerRebalanceListener)}. */
    public void subscribe(Collection<String> topics) {
        subscribe(topics, null);
    }

    /**
     * Subscribes to these topics. The consumer joins its group in the next {@link #poll}.
     *
     * @param topics the topics, which replace those of an earlier call; an empty collection is the same as
     *     {@link #unsubscribe}
     * @param listener notified of assigned and revoked partitions; may be null
     * @throws InvalidGroupIdException without a {@code group.id}
     * @throws IllegalStateException when it reads by pattern or by assignment
     */
    public void subscribe(Collection<String> topics, ConsumerRebalanceListener listener) {
        access.enter();
        try {
            group();
            for (String topic : topics) {
                if (topic == null || topic.isBlank()) {
                    throw new IllegalArgumentException(
                            "Topic collection to subscribe to cannot contain null or empty topic");
                }
            }
            if (topics.isEmpty()) {
                leave();
            } else {
                subscriptions.subscribe(topics, listener);
            }
        } finally {
            access.exit();
        }
    }

    /** As {@link #subscribe(Pattern, ConsumerRebalanceListener)}. */
    public void subscribe(Pattern pattern) {
        subscribe(pattern, null);
    }

    /**
     * Subscribes to all topics whose whole name matches, including future ones.
     *
     * @param listener notified of assigned and revoked partitions; may be null
     */
    public void subscribe(Pattern pattern, ConsumerRebalanceListener listener) {
        access.enter();
        try {
            group();
            if (pattern.pattern().isEmpty()) {
                throw new IllegalArgumentException("Topic pattern to subscribe to cannot be empty");
            }
            subscriptions.subscribe(pattern, listener);
        } finally {
            access.exit();
        }
    }

    /**
     * Reads exactly these partitions, without a group assignment. Each starts at the committed offset, or if there is
     * none, where {@code auto.offset.reset} says. An empty collection is the same as {@link #unsubscribe}.
     */
    public void assign(Collection<TopicPartition> partitions) {
        access.enter();
        try {
            if (partitions.isEmpty()) {
                leave();
                return;
            }
            if (coordinator != null) {
                coordinator.autoCommitNow();
            }
            subscriptions.assign(partitions, coordinator == null ? config.resetStrategy() : null);
        } finally {
            access.exit();
        }
    }

    /** Leaves the group, or drops what was assigned. */
    public void unsubscribe() {
        access.enter();
        try {
            leave();
        } finally {
            access.exit();
        }
    }

    private void leave() {
        try {
            if (coordinator != null) {
                coordinator.leave("the consumer unsubscribed from all topics");
            }
        } finally {
            subscriptions.unsubscribe();
        }
        if (coordinator != null) {
            coordinator.throwListenerFailure();
        }
    }

    /** The topics subscribed to; empty when partitions were assigned by hand. */
    public Set<String> subscription() {
        access.enter();
        try {
            return Set.copyOf(subscriptions.topics());
        } finally {
            access.exit();
        }
    }

    /** The partitions being read. */
    public Set<TopicPartition> assignment() {
        access.enter();
        try {
            return Set.copyOf(positions.partitions());
        } finally {
            access.exit();
        }
    }

    /**
     * Returns at most {@code max.poll.records} records. It waits up to the time-out for the first one. A member that does not
     * call this at least every {@code max.poll.interval.ms} loses its partitions.
     *
     * @throws IllegalStateException when there is nothing to read
     * @throws NoOffsetForPartitionException when there is no position and {@code auto.offset.reset=none}
     * @throws FencedInstanceIdException when another member has taken over {@code group.instance.id}
     */
    public ConsumerRecords<K, V> poll(Duration timeout) {
        access.enter();
        try {
            return parts.loop.poll(Waiter.millis(timeout));
        } finally {
            access.exit();
        }
    }

    /** Continues at this offset. */
    public void seek(TopicPartition partition, long offset) {
        if (offset < 0) {
            throw new IllegalArgumentException("seek offset must not be a negative number");
        }
        access.enter();
        try {
            positions.seek(partition, offset);
        } finally {
            access.exit();
        }
    }

    /** Continues at the log start offset. An empty collection means all assigned partitions. */
    public void seekToBeginning(Collection<TopicPartition> partitions) {
        access.enter();
        try {
            orAll(partitions).forEach(partition -> positions.reset(partition, OffsetResetStrategy.EARLIEST));
        } finally {
            access.exit();
        }
    }

    /** Continues at the end of the log. An empty collection means all assigned partitions. */
    public void seekToEnd(Collection<TopicPartition> partitions) {
        access.enter();
        try {
            orAll(partitions).forEach(partition -> positions.reset(partition, OffsetResetStrategy.LATEST));
        } finally {
            access.exit();
        }
    }

    private Collection<TopicPartition> orAll(Collection<TopicPartition> partitions) {
        return partitions.isEmpty() ? List.copyOf(positions.partitions()) : partitions;
    }

    /** Returns the offset of the next record. It asks the brokers if necessary. */
    public long position(TopicPartition partition) {
        return position(partition, apiTimeout);
    }

    /**
     * Returns the offset of the next record. It asks the brokers if necessary.
     *
     * @throws IllegalStateException when the partition is not read
     */
    public long position(TopicPartition partition, Duration timeout) {
        access.enter();
        try {
            positions.offset(partition);
            waiter.await(
                    "the position for partition " + partition + " could be determined", Waiter.millis(timeout), () -> {
                        parts.updates.poll();
                        return positions.isSettled(partition);
                    });
            return positions.offset(partition);
        } finally {
            access.exit();
        }
    }

    /**
     * Makes {@link #poll} return no records of these partitions until they are resumed. The consumer keeps them, unless a rebalance
     * revokes them. A partition that is assigned anew is not paused.
     *
     * @throws IllegalStateException when a partition is not assigned
     */
    public void pause(Collection<TopicPartition> partitions) {
        setPaused(partitions, true);
    }

    /**
     * Continues these partitions at their positions, if they are paused.
     *
     * @throws IllegalStateException when a partition is not assigned
     */
    public void resume(Collection<TopicPartition> partitions) {
        setPaused(partitions, false);
    }

    private void setPaused(Collection<TopicPartition> partitions, boolean paused) {
        access.enter();
        try {
            positions.setPaused(partitions, paused);
        } finally {
            access.exit();
        }
    }

    /** The assigned partitions that are paused. */
    public Set<TopicPartition> paused() {
        access.enter();
        try {
            return positions.partitions().stream().filter(positions::isPaused).collect(Collectors.toUnmodifiableSet());
        } finally {
            access.exit();
        }
    }

    /** As {@link #beginningOffsets(Collection, Duration)}. */
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return beginningOffsets(partitions, apiTimeout);
    }

    /** The log start offsets. The partitions need not be assigned. */
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return bounds(partitions, OffsetResetStrategy.EARLIEST, timeout);
    }

    /** As {@link #endOffsets(Collection, Duration)}. */
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return endOffsets(partitions, apiTimeout);
    }

    /**
     * The offsets after the last records that this consumer can read: the high watermarks, or with {@code read_committed} the last
     * stable offsets. The partitions need not be assigned.
     */
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return bounds(partitions, OffsetResetStrategy.LATEST, timeout);
    }

    private Map<TopicPartition, Long> bounds(
            Collection<TopicPartition> partitions, OffsetResetStrategy end, Duration timeout) {
        access.enter();
        try {
            return parts.offsets.bounds(partitions, end, Waiter.millis(timeout));
        } finally {
            access.exit();
        }
    }

    /** As {@link #offsetsForTimes(Map, Duration)}. */
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestamps) {
        return offsetsForTimes(timestamps, apiTimeout);
    }

    /**
     * Finds in each partition the first record whose timestamp is at least the given one. The partitions need not be assigned.
     *
     * @param timestamps ms since the epoch
     * @return null for a partition without such a record
     * @throws IllegalArgumentException when a time is negative
     */
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
            Map<TopicPartition, Long> timestamps, Duration timeout) {
        access.enter();
        try {
            return parts.offsets.forTimes(timestamps, Waiter.millis(timeout));
        } finally {
            access.exit();
        }
    }

    /** Commits the positions of all partitions, as of the last {@link #poll}. */
    public void commitSync() {
        commitSync(apiTimeout);
    }

    /** Commits the positions of all partitions. */
    public void commitSync(Duration timeout) {
        access.enter();
        try {
            group();
            parts.commits.commitSync(positions.consumed(), Waiter.millis(timeout));
        } finally {
            access.exit();
        }
    }

    /** Commits these offsets. */
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        commitSync(offsets, apiTimeout);
    }

    /**
     * Commits these offsets. Each is the offset of the next record to read.
     *
     * @throws CommitFailedException when the group has given the partitions to others
     * @throws RebalanceInProgressException when a rebalance is under way: {@link #poll} completes it
     */
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        access.enter();
        try {
            group();
            parts.commits.commitSync(offsets, Waiter.millis(timeout));
        } finally {
            access.exit();
        }
    }

    /**
     * Starts to commit these offsets. A failed commit is not retried.
     *
     * @param callback receives the result in a later call; may be null
     */
    public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        access.enter();
        try {
            group().commits().begin(offsets, callback);
        } finally {
            access.exit();
        }
    }

    /** What the group has committed; null for a partition without a commit. */
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions) {
        return committed(partitions, apiTimeout);
    }

    /** What the group has committed; null for a partition without a commit. */
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions, Duration timeout) {
        access.enter();
        try {
            group();
            return parts.commits.committed(partitions, Waiter.millis(timeout));
        } finally {
            access.exit();
        }
    }

    /** The partitions of a topic; see {@link #partitionsFor(String, Duration)}. */
    public List<PartitionMetadata> partitionsFor(String topic) {
        return partitionsFor(topic, apiTimeout);
    }

    /**
     * The partitions of a topic, none when there is no such topic. Asking may create it, unless {@code
     * allow.auto.create.topics} is off.
     */
    public List<PartitionMetadata> partitionsFor(String topic, Duration timeout) {
        access.enter();
        try {
            return queries.partitionsOf(topic, Waiter.millis(timeout));
        } finally {
            access.exit();
        }
    }

    /** The partitions of every topic this client may see. */
    public Map<String, List<PartitionMetadata>> listTopics() {
        return listTopics(apiTimeout);
    }

    /** The partitions of every topic this client may see. */
    public Map<String, List<PartitionMetadata>> listTopics(Duration timeout) {
        access.enter();
        try {
            return queries.topics(Waiter.millis(timeout));
        } finally {
            access.exit();
        }
    }

    /**
     * The id by which the consumer now fetches a topic, or {@link Uuid#ZERO_UUID} if it knows none. It changes when the topic is deleted
     * and created again, although the positions stay. No request is sent.
     */
    public Uuid topicId(String topic) {
        TopicMetadata known = parts.metadata.cluster().topic(topic);
        return known == null ? Uuid.ZERO_UUID : known.id();
    }

    /** Returns the current group metadata of this member. */
    public ConsumerGroupMetadata groupMetadata() {
        access.enter();
        try {
            return group().groupMetadata();
        } finally {
            access.exit();
        }
    }

    /** Makes the waiting call, or else the next one, throw {@link WakeupException}. Any thread may call it. */
    public void wakeup() {
        waiter.wakeup();
    }

    /** As {@link #close(Duration)}, within 30 seconds. */
    @Override
    public void close() {
        close(CLOSE_TIMEOUT);
    }

    /**
     * Commits the offsets if automatic commits are enabled, leaves the group unless it is a static member, and closes
     * the connections. Waits for brokers no longer than the given time. Calling it again does nothing.
     */
    public void close(Duration timeout) {
        if (!access.enterToClose()) {
            return;
        }
        try {
            long deadlineMs = waiter.deadlineMs(Waiter.millis(timeout));
            if (coordinator != null) {
                coordinator.close(deadlineMs, waiter);
            }
        } finally {
            parts.close();
            access.exitClosed();
        }
    }

    /** Whether any broker has sent its metadata. Until then, an empty poll says nothing about the topics. */
    public boolean hasReachedCluster() {
        return !parts.metadata.cluster().nodes().isEmpty();
    }

    /** Whether the automatic commit in {@link #close} has failed or timed out. Closing only logs that, as Kafka's consumer does. */
    public boolean hasLastCommitFailed() {
        return coordinator != null && coordinator.hasLastCommitFailed();
    }
}
