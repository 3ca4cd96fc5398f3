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
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.link.BrokerLinks;
import io.barnabas.server.link.LinksByBroker;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.TransactionVerifier;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Finds a transaction's coordinator, the leader of its partition of {@code __transaction_state}, and sends it requests
 * over one link per broker. Questions that come during a request are sent together in the next one. Every question is
 * answered within two request timeouts.
 */
public final class CoordinatorVerifier implements TransactionVerifier, AutoCloseable {
    private static final double MILLISECONDS_PER_MICROSECOND = 0.001;

    private final MetadataCache metadataCache;
    private final Time time;
    private final Histogram durations;
    private final Meter failures;
    private final LinksByBroker<CoordinatorQueue> queues;

    /**
     * @param brokerId this broker
     * @param endPoints the address of a broker's inter-broker listener, null if the broker is not known to be alive
     * @param protocol chooses the version; before 3.5 some brokers cannot verify, and questions to them are answered with
     *     NONE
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
        this.queues = new LinksByBroker<>(
                links,
                endPoints,
                "AddPartitionsToTxnSender-" + brokerId,
                (coordinator, link) -> new CoordinatorQueue(coordinator, link, protocol, requestTimeoutMs),
                CoordinatorQueue::close);
        this.time = time;
        this.durations = metrics.histogram(name("VerificationTimeMs"), MILLISECONDS_PER_MICROSECOND);
        this.failures = metrics.meter(name("VerificationFailureRate"), "failures");
    }

    private static MetricName name(String name) {
        return MetricName.of("kafka.server", "AddPartitionsToTxnManager", name);
    }

    @Override
    public void verify(
            String transactionalId,
            long producerId,
            short producerEpoch,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, Errors>> done) {
        CoordinatorQueue queue = queueOf(transactionalId);
        if (queue == null) {
            done.accept(forEach(partitions, Errors.COORDINATOR_NOT_AVAILABLE));
            return;
        }
        long beginNs = time.nanoseconds();
        queue.ask(new Question.Producer(transactionalId, producerId, producerEpoch), partitions, outcomes -> {
            count(outcomes, time.nanoseconds() - beginNs);
            done.accept(outcomes);
        });
    }

    private void count(Map<TopicPartition, Errors> outcomes, long durationNs) {
        durations.update(durationNs / 1_000);
        for (Errors outcome : outcomes.values()) {
            if (outcome != Errors.NONE) {
                failures.mark();
            }
        }
    }

    /** The queue of the transactional id's coordinator; null when it is unknown. */
    private CoordinatorQueue queueOf(String transactionalId) {
        MetadataImage image = metadataCache.image();
        TopicImage topic = image.topic(InternalTopics.TRANSACTION_STATE);
        if (topic == null || topic.partitionCount() == 0) {
            return null;
        }
        PartitionImage state = topic.partition(GroupPartitioner.partitionFor(transactionalId, topic.indexLimit()));
        return state == null ? null : queues.get(state.leader());
    }

    static Map<TopicPartition, Errors> forEach(Collection<TopicPartition> partitions, Errors outcome) {
        Map<TopicPartition, Errors> outcomes = new LinkedHashMap<>();
        partitions.forEach(partition -> outcomes.put(partition, outcome));
        return outcomes;
    }

    /** Nothing is asked any more; open questions end with an error that producers retry after. */
    @Override
    public void close() {
        queues.close();
    }
}
