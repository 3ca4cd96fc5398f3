package io.barnabas.clients.consumer;

import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.consumer.group.HeartbeatThread;
import io.barnabas.clients.consumer.group.ShareMembership;
import io.barnabas.clients.serialization.Deserializer;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Reads topics as a member of a share group (KIP-932). The members share single records, not partitions. A record that a poll
 * returns is locked for this member, 30 seconds by default. The application acknowledges each one before its next poll.
 *
 * <p>A thread sends heartbeats between the calls. They keep the membership, but do not renew locks. Only {@link #wakeup} is
 * thread-safe.
 */
public final class ShareConsumer<K, V> implements AutoCloseable {
    private static final long HEARTBEAT_ROUND_MS = 100;
    private static final long LEAVE_TIMEOUT_MS = 2000;

    /** Settings of other consumers. Ignoring them would change which records the application gets. */
    private static final Map<String, String> GROUP_SETTINGS = Map.of(
            ConsumerConfig.AUTO_OFFSET_RESET, "share.auto.offset.reset",
            ConsumerConfig.ISOLATION_LEVEL, "share.isolation.level",
            ConsumerConfig.SESSION_TIMEOUT_MS, "share.session.timeout.ms",
            ConsumerConfig.HEARTBEAT_INTERVAL_MS, "share.heartbeat.interval.ms");

    private static final List<String> WITHOUT_MEANING = List.of(
            ConsumerConfig.ENABLE_AUTO_COMMIT,
            ConsumerConfig.GROUP_INSTANCE_ID,
            ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY);

    private final ConsumerLock access = new ConsumerLock();
    private final int maxPollRecords;
    private final Metadata metadata;
    private final NetworkClient client;
    private final Waiter waiter;
    private final ShareMembership membership;
    private final ShareFetcher<K, V> fetcher;
    private final HeartbeatThread heartbeats;
    private boolean subscribed;

    /**
     * @param settings the same settings as for {@link Consumer}. {@code group.id} is required
     * @throws ConfigException if a setting is invalid, or does not apply to share groups
     */
    public ShareConsumer(Map<String, String> settings, Deserializer<K> keys, Deserializer<V> values) {
        settings.keySet().forEach(ShareConsumer::throwIfRefused);
        ConsumerConfig config = new ConsumerConfig(settings);
        if (config.groupId() == null) {
            throw new ConfigException("A share consumer needs the setting group.id.");
        }
        RecordReader<K, V> reader = new RecordReader<>(
                config.orNamed(keys, ConsumerConfig.KEY_DESERIALIZER),
                config.orNamed(values, ConsumerConfig.VALUE_DESERIALIZER));
        ClientLogger log = ConsumerParts.log("ShareConsumer", config);
        maxPollRecords = config.number(ConsumerConfig.MAX_POLL_RECORDS);
        metadata = ConsumerParts.metadata(config, log);
        client = ConsumerParts.client(config, metadata, log);
        waiter = new Waiter(client, metadata, config.retryBackoff().initialMs());
        membership = new ShareMembership(client, config.groupSettings(), config.rackId(), log);
        fetcher = new ShareFetcher<>(config, client, metadata, membership, reader, log);
        heartbeats = new HeartbeatThread(access.lock(), this::beat, log);
        heartbeats.start(config.groupId());
    }

    private static void throwIfRefused(String name) {
        if (GROUP_SETTINGS.containsKey(name)) {
            throw new ConfigException(name + " does not apply to a share consumer. Set " + GROUP_SETTINGS.get(name)
                    + " for the group with kafka-configs.sh --group.");
        }
        if (WITHOUT_MEANING.contains(name)) {
            throw new ConfigException(name + " does not apply to a share consumer. Remove it.");
        }
    }

    private long beat() {
        if (subscribed) {
            membership.tick();
            client.poll(0);
        }
        return HEARTBEAT_ROUND_MS;
    }

    /** Replaces the topics to read. There must be at least one. The member joins in its first poll. */
    public void subscribe(Collection<String> topics) {
        if (topics.isEmpty() || topics.stream().anyMatch(String::isBlank)) {
            throw new IllegalArgumentException("Name at least one topic, and no empty one.");
        }
        run(() -> {
            metadata.setTopics(topics);
            membership.subscribe(topics);
            subscribed = true;
        });
    }

    /**
     * Commits, and then waits for records. A leader that does not answer can prolong the wait by {@code request.timeout.ms}. A
     * record that cannot be read is released, and the next poll throws the reason.
     *
     * @param maxRecords 1 or more. No more records are acquired than this and {@code max.poll.records} allow
     * @throws AcknowledgementFailedException as {@link #commit} does
     * @throws IllegalStateException without a subscription, or if a record of the last poll is not acknowledged
     * @throws WakeupException after {@link #wakeup}
     * @throws ApiException if the cluster refuses the member, for example because it has no share groups
     */
    public ConsumerRecords<K, V> poll(Duration timeout, int maxRecords) {
        if (maxRecords < 1) {
            throw new IllegalArgumentException("maxRecords must be at least 1, but is " + maxRecords);
        }
        access.enter();
        try {
            if (!subscribed) {
                throw new IllegalStateException("Subscribe to a topic before the first poll.");
            }
            long deadlineMs = waiter.deadlineMs(Waiter.millis(timeout));
            ConsumerRecords<K, V> records;
            do {
                fetcher.commit();
                waiter.throwIfWaitMustEnd();
                membership.onPoll();
                records = fetcher.fetch(Math.min(maxRecords, maxPollRecords), Math.max(0, deadlineMs - client.nowMs()));
            } while (records.isEmpty() && client.nowMs() < deadlineMs);
            return records;
        } finally {
            access.exit();
        }
    }

    /**
     * Notes the outcome of a record. The next commit sends it.
     *
     * @throws IllegalStateException if the record is not from the last poll, or is already acknowledged
     */
    public void acknowledge(ConsumerRecord<K, V> record, AcknowledgeType type) {
        run(() -> fetcher.acknowledge(record, type));
    }

    /**
     * Sends the acknowledgements, and waits until the leader has stored them.
     *
     * @throws AcknowledgementFailedException if a lock has expired, or the leader or the connection has changed
     */
    public void commit() {
        run(fetcher::commit);
    }

    /** Ends the current or the next poll, after the fetch that is under way. */
    public void wakeup() {
        waiter.wakeup();
    }

    /**
     * Releases the records that are not acknowledged, commits, and leaves the group.
     *
     * @throws AcknowledgementFailedException as {@link #commit} does. The consumer is closed nevertheless
     */
    @Override
    public void close() {
        if (!access.enterToClose()) {
            return;
        }
        try {
            heartbeats.close();
            fetcher.releaseRest();
            fetcher.commit();
        } finally {
            waiter.awaitQuietly(waiter.deadlineMs(LEAVE_TIMEOUT_MS), membership::leave);
            // The leaders end the sessions with their connections.
            client.close();
            access.exitClosed();
        }
    }

    private void run(Runnable call) {
        access.enter();
        try {
            call.run();
        } finally {
            access.exit();
        }
    }

    /** Whether any broker has sent its metadata. Until then, an empty poll says nothing about the topics. */
    public boolean hasReachedCluster() {
        return !metadata.cluster().nodes().isEmpty();
    }
}
