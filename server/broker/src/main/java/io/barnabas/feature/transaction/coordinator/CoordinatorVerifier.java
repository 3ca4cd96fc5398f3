package io.barnabas.feature.transaction.coordinator;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.coordinator.common.GroupPartitioner;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.feature.transaction.coordinator.VerificationBatcher.Producer;
import io.barnabas.feature.transaction.coordinator.VerificationBatcher.Verification;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.link.BatchingSender;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.BrokerLinks;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.append.TransactionVerifier;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Finds a transaction's coordinator, the leader of its partition of {@code __transaction_state}, and sends it requests over one link per
 * broker. Verifications that come during a request are sent together in the next one. Every verification ends within two request timeouts.
 */
public final class CoordinatorVerifier implements TransactionVerifier, AutoCloseable {
    private static final double MILLISECONDS_PER_MICROSECOND = 0.001;

    private final MetadataCache metadataCache;
    private final Time time;
    private final Histogram durations;
    private final Meter failures;
    private final BrokerClient client;
    private final BatchingSender<Producer, Verification> sender;

    /**
     * Creates the verifier, and registers its metrics.
     *
     * @param brokerId this broker
     * @param endPoints the address of a broker's inter-broker listener, null if the broker is not known to be alive
     * @param protocol chooses the version; before 3.5 some brokers cannot verify, and requests to them get NONE
     * @param requestTimeoutMs request.timeout.ms
     * @param metrics gets the values of {@code AddPartitionsToTxnManager}
     */
    public CoordinatorVerifier(
            int brokerId,
            MetadataCache metadataCache,
            IntFunction<EndPoint> endPoints,
            BrokerLinks links,
            InterBrokerProtocol protocol,
            int requestTimeoutMs,
            Time time,
            Metrics metrics) {
        this.metadataCache = metadataCache;
        this.client = new BrokerClient(links, endPoints, "AddPartitionsToTxnSender-" + brokerId, requestTimeoutMs);
        VerificationBatcher batcher = new VerificationBatcher(protocol);
        this.sender = new BatchingSender<>(client, batcher.settings(), batcher);
        this.time = time;
        this.durations = metrics.histogram(name("VerificationTimeMs"), MILLISECONDS_PER_MICROSECOND);
        this.failures = metrics.meter(name("VerificationFailureRate"), "failures");
        metadataCache.addListener((image, delta) -> {
            if (delta.hasBrokerChanges()) {
                client.closeOutdated();
            }
        });
    }

    private static MetricName name(String name) {
        return MetricName.of("kafka.server", "AddPartitionsToTxnManager", name);
    }

    @Override
    public void verify(
            String transactionalId,
            long producerId,
            short producerEpoch,
            TransactionVersion version,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, Errors>> done) {
        Producer producer = new Producer(transactionalId, producerId, producerEpoch, version);
        int coordinator = coordinatorOf(transactionalId);
        long beginNs = time.nanoseconds();
        Verification counted = new Verification(producer, partitions, outcomes -> {
            count(outcomes, time.nanoseconds() - beginNs);
            done.accept(outcomes);
        });
        if (!sender.add(coordinator, producer, counted)) {
            // The metrics leave out verifications that have no coordinator.
            Verification refused = client.isAlive(coordinator) ? counted : new Verification(producer, partitions, done);
            refused.complete(partition -> Errors.COORDINATOR_NOT_AVAILABLE);
        }
    }

    private void count(Map<TopicPartition, Errors> outcomes, long durationNs) {
        durations.update(durationNs / 1_000);
        for (Errors outcome : outcomes.values()) {
            if (outcome != Errors.NONE) {
                failures.mark();
            }
        }
    }

    /** The id of the transactional id's coordinator; -1 when it is unknown. */
    private int coordinatorOf(String transactionalId) {
        MetadataImage image = metadataCache.image();
        TopicImage topic = image.topic(InternalTopics.TRANSACTION_STATE);
        if (topic == null || topic.partitionCount() == 0) {
            return -1;
        }
        PartitionImage state = topic.partition(GroupPartitioner.partitionFor(transactionalId, topic.indexLimit()));
        return state == null ? -1 : state.leader();
    }

    /** Stops sending requests. Open verifications end with an error after which producers retry. */
    @Override
    public void close() {
        client.close();
    }
}
