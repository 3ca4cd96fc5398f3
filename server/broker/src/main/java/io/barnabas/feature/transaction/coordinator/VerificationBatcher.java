package io.barnabas.feature.transaction.coordinator;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AddPartitionsToTxnRequestData;
import io.barnabas.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import io.barnabas.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import io.barnabas.common.message.AddPartitionsToTxnResponseData;
import io.barnabas.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.server.link.BatchingSender;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Batches the verifications of transactions for their coordinators. One request is in flight to each broker. */
final class VerificationBatcher
        implements BatchingSender.Batcher<VerificationBatcher.Producer, VerificationBatcher.Verification> {
    /** The maximum number of waiting producers. Others get a retriable error. */
    private static final int MAX_WAITING = 10_000;
    /** The most producers in one request. */
    private static final int MAX_IN_REQUEST = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.AddPartitionsToTxnManager");

    /** The producer of a transaction. */
    record Producer(String transactionalId, long id, short epoch, TransactionVersion version) {}

    /** The partitions that one caller wants verified. */
    record Verification(
            Producer producer, Collection<TopicPartition> partitions, Consumer<Map<TopicPartition, Errors>> done) {
        void complete(Function<TopicPartition, Errors> outcome) {
            Map<TopicPartition, Errors> outcomes = new LinkedHashMap<>();
            partitions.forEach(partition -> outcomes.put(partition, outcome.apply(partition)));
            done.accept(outcomes);
        }
    }

    private final InterBrokerProtocol protocol;

    VerificationBatcher(InterBrokerProtocol protocol) {
        this.protocol = protocol;
    }

    /** The settings of the sender. Below inter.broker.protocol.version 3.5, a broker may not support verification until it is upgraded. */
    BatchingSender.Settings settings() {
        Map<ApiKeys, Short> required = protocol.isTransactionVerificationSupported()
                ? Map.of()
                : Map.of(ApiKeys.ADD_PARTITIONS_TO_TXN, protocol.addPartitionsToTxnVersion());
        return new BatchingSender.Settings(1, MAX_WAITING, required, false);
    }

    /**
     * Removes the verifications of the next request. A batch has one producer of each transactional id, because the response identifies
     * results only by that id.
     */
    @Override
    public List<Verification> take(Map<Producer, Queue<Verification>> lanes) {
        List<Verification> batch = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        var waiting = lanes.entrySet().iterator();
        while (waiting.hasNext() && ids.size() < MAX_IN_REQUEST) {
            var lane = waiting.next();
            if (ids.add(lane.getKey().transactionalId())) {
                batch.addAll(lane.getValue());
                waiting.remove();
            }
        }
        return batch;
    }

    @Override
    public ApiMessage request(List<Verification> batch) {
        Map<Producer, Set<TopicPartition>> byProducer = new LinkedHashMap<>();
        for (Verification each : batch) {
            byProducer
                    .computeIfAbsent(each.producer(), producer -> new LinkedHashSet<>())
                    .addAll(each.partitions());
        }
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData();
        byProducer.forEach((producer, partitions) -> request.transactions().add(transaction(producer, partitions)));
        return request;
    }

    private static AddPartitionsToTxnTransaction transaction(Producer producer, Set<TopicPartition> partitions) {
        Map<String, AddPartitionsToTxnTopic> topics = new LinkedHashMap<>();
        for (TopicPartition tp : partitions) {
            topics.computeIfAbsent(tp.topic(), name -> new AddPartitionsToTxnTopic().setName(name))
                    .partitions()
                    .add(tp.partition());
        }
        return new AddPartitionsToTxnTransaction()
                .setTransactionalId(producer.transactionalId())
                .setProducerId(producer.id())
                .setProducerEpoch(producer.epoch())
                .setVerifyOnly(producer.version() == TransactionVersion.V1)
                .setTopics(new ArrayList<>(topics.values()));
    }

    @Override
    public short version(List<Verification> batch) {
        return protocol.addPartitionsToTxnVersion();
    }

    @Override
    public void onResponse(int coordinator, List<Verification> batch, ApiMessage message) {
        AddPartitionsToTxnResponseData response = (AddPartitionsToTxnResponseData) message;
        Errors error = Errors.forCode(response.errorCode());
        if (error != Errors.NONE) {
            LOG.error("AddPartitionsToTxnRequest for node {} returned with error {}.", coordinator, error);
            // A producer must not see an authorization failure between brokers.
            completeAll(batch, error == Errors.CLUSTER_AUTHORIZATION_FAILED ? Errors.INVALID_TXN_STATE : error);
            return;
        }
        Map<String, Map<TopicPartition, Errors>> results = new HashMap<>();
        response.resultsByTransaction().forEach(result -> results.put(result.transactionalId(), outcomes(result)));
        for (Verification each : batch) {
            Map<TopicPartition, Errors> outcomes =
                    results.getOrDefault(each.producer().transactionalId(), Map.of());
            each.complete(partition -> outcomes.getOrDefault(partition, Errors.COORDINATOR_NOT_AVAILABLE));
        }
    }

    private static Map<TopicPartition, Errors> outcomes(AddPartitionsToTxnResult result) {
        Map<TopicPartition, Errors> outcomes = new HashMap<>();
        for (var topic : result.topicResults()) {
            for (var partition : topic.resultsByPartition()) {
                Errors error = Errors.forCode(partition.partitionErrorCode());
                outcomes.put(new TopicPartition(topic.name(), partition.partitionIndex()), forProducer(error));
            }
        }
        return outcomes;
    }

    private static Errors forProducer(Errors error) {
        return switch (error) {
            // Producers and coordinators use different errors for a fenced producer.
            case PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            // The coordinator has not heard of another partition in the request yet.
            case OPERATION_NOT_ATTEMPTED -> Errors.COORDINATOR_NOT_AVAILABLE;
            default -> error;
        };
    }

    @Override
    public void onFailure(int coordinator, List<Verification> items, Errors error, String reason) {
        if (error == Errors.NETWORK_EXCEPTION) {
            LOG.warn("AddPartitionsToTxnRequest failed for node {} with a network exception: {}", coordinator, reason);
            completeAll(items, error);
        } else if (error == Errors.UNSUPPORTED_VERSION) {
            // An old coordinator cannot verify, so the producer is trusted. But in version 2 nothing else would add the
            // partitions.
            items.forEach(each -> each.complete(
                    partition -> each.producer().version() == TransactionVersion.V1 ? Errors.NONE : error));
        } else {
            completeAll(items, Errors.COORDINATOR_NOT_AVAILABLE);
        }
    }

    private static void completeAll(List<Verification> items, Errors outcome) {
        items.forEach(each -> each.complete(partition -> outcome));
    }
}
