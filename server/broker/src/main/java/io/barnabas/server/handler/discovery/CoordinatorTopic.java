package io.barnabas.server.handler.discovery;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.OffsetsConfigs;
import io.barnabas.server.config.keys.TransactionConfigs;
import io.barnabas.server.handler.AutoTopicCreation;
import io.barnabas.server.handler.NewTopics;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.metadata.MetadataWaits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates {@code __consumer_offsets} on the first request for a group's coordinator, {@code __transaction_state} on
 * the first request for a transaction's coordinator, and {@code __share_group_state} for the first share partition.
 */
public final class CoordinatorTopic {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.DefaultAutoTopicCreationManager");
    /** How long a request waits for a topic that is being created. After that the client has to retry. Milliseconds. */
    private static final long LEADER_WAIT_MS = 2_000;

    /** The minimum interval between two error lines. Clients retry ten times a second. */
    private static final long LOG_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    /**
     * One of the coordinators' topics.
     *
     * @param topic its name
     * @param words what log lines call it
     * @param served what cannot be served without it
     * @param replicationFactorKey the setting with the number of replicas
     */
    public record Kind(String topic, String words, String served, ConfigKey<Short> replicationFactorKey) {
        /** The topic of consumer groups. */
        public static final Kind OFFSETS = new Kind(
                InternalTopics.GROUP_METADATA,
                "offsets topic",
                "no consumer group",
                OffsetsConfigs.OFFSETS_TOPIC_REPLICATION_FACTOR);

        /** The topic of transactions. */
        public static final Kind TRANSACTIONS = new Kind(
                InternalTopics.TRANSACTION_STATE,
                "transactions state topic",
                "no transactional producer",
                TransactionConfigs.TRANSACTION_STATE_LOG_REPLICATION_FACTOR);

        /** The topic of share groups. */
        public static Kind shareStates(KafkaConfig config) {
            return new Kind(
                    InternalTopics.SHARE_GROUP_STATE,
                    "share group state topic",
                    "no share group",
                    NewTopics.shareReplicationFactorKey(config));
        }
    }

    private final Kind kind;
    private final AutoTopicCreation creation;
    private final MetadataCache metadataCache;
    private final MetadataWaits waits;
    private final short replicationFactor;
    private final Time time;
    private final AtomicLong nextLogNs;

    /**
     * @param kind selects the topic
     * @param creation creates the topic once, also for concurrent requests
     * @param waits waits for the topic's leaders
     */
    public CoordinatorTopic(
            Kind kind,
            AutoTopicCreation creation,
            MetadataCache metadataCache,
            MetadataWaits waits,
            KafkaConfig config,
            Time time) {
        this.kind = kind;
        this.creation = creation;
        this.metadataCache = metadataCache;
        this.waits = waits;
        this.replicationFactor = config.get(kind.replicationFactorKey());
        this.time = time;
        this.nextLogNs = new AtomicLong(time.nanoseconds());
    }

    /**
     * Creates the topic if enough brokers are alive. The future completes when the topic has a leader, or when there is no point in waiting
     * longer. It never fails.
     */
    public CompletableFuture<Void> create() {
        if (!metadataCache.image().brokers().isEmpty()) {
            return createNow();
        }
        // This broker has just started. The controller has not sent the brokers and topics yet.
        return waits.await(image -> !image.brokers().isEmpty(), LEADER_WAIT_MS)
                .thenCompose(told -> told ? createNow() : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> createNow() {
        int alive = metadataCache.image().brokers().size();
        if (alive < replicationFactor) {
            logOnce("Number of alive brokers '" + alive + "' does not meet the required replication factor '"
                    + replicationFactor + "' for the " + kind.words() + " (configured via '"
                    + kind.replicationFactorKey() + "'), so " + kind.served()
                    + " can be served. Start more brokers, or lower that setting."
                    + " This is normal while the cluster starts.");
            return CompletableFuture.completedFuture(null);
        }
        return creation.create(List.of(kind.topic()), null)
                .thenCompose(outcomes -> awaitLeaders(outcomes.get(kind.topic())))
                .handle((led, failure) -> null);
    }

    private CompletableFuture<Boolean> awaitLeaders(Errors outcome) {
        if (outcome != Errors.LEADER_NOT_AVAILABLE) {
            logOnce("The " + kind.words() + " cannot be created, so " + kind.served() + " can be served: "
                    + outcome.message());
            return CompletableFuture.completedFuture(false);
        }
        return waits.await(image -> image.hasLeader(kind.topic(), 0), LEADER_WAIT_MS);
    }

    private void logOnce(String reason) {
        long now = time.nanoseconds();
        long next = nextLogNs.get();
        if (now - next >= 0 && nextLogNs.compareAndSet(next, now + LOG_INTERVAL_NS)) {
            LOG.error("{}", reason);
        }
    }
}
