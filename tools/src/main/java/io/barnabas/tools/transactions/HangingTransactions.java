package io.barnabas.tools.transactions;

import io.barnabas.cli.StandardStream;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.ListTransactionsOptions;
import io.barnabas.clients.admin.ProducerState;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.clients.admin.TransactionDescription;
import io.barnabas.clients.admin.TransactionListing;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Result;
import io.barnabas.tools.transactions.TransactionResults.Open;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Finds open transactions in a partition that no coordinator will end (KIP-664). Either their producer belongs to no
 * transactional id, or the coordinator does not list the partition in its transaction.
 */
final class HangingTransactions {
    private static final int MOST_AT_ONCE = 500;

    private final Admin admin;
    /** The broker to ask; null to ask the leaders. */
    private final Integer broker;

    private final long olderThanMs;
    private final long nowMs;

    /**
     * @param olderThanMs the minimum age of the last record; a more recent transaction may still end normally
     * @param nowMs ms since the epoch
     */
    HangingTransactions(Admin admin, Integer broker, long olderThanMs, long nowMs) {
        this.admin = admin;
        this.broker = broker;
        this.olderThanMs = olderThanMs;
        this.nowMs = nowMs;
    }

    /**
     * Finds them.
     *
     * @param topic null for all
     * @param partition null for all of the topic
     */
    Result find(String topic, Integer partition) throws InterruptedException {
        Map<Long, List<Open>> byProducer = new HashMap<>();
        for (Open open : openIn(partitions(topic, partition))) {
            byProducer
                    .computeIfAbsent(open.producer().producerId(), id -> new ArrayList<>())
                    .add(open);
        }
        return new TransactionResults.Hanging(byProducer.isEmpty() ? List.of() : hanging(byProducer), nowMs);
    }

    private List<TopicPartition> partitions(String topic, Integer partition) throws InterruptedException {
        if (topic != null && partition != null) {
            return List.of(new TopicPartition(topic, partition));
        }
        List<String> topics = topic != null
                ? List.of(topic)
                : new ArrayList<>(Responses.of(admin.listTopics(true), "Failed to list topics")
                        .keySet());
        List<TopicPartition> partitions = new ArrayList<>();
        for (int from = 0; from < topics.size(); from += MOST_AT_ONCE) {
            List<String> some = topics.subList(from, Math.min(topics.size(), from + MOST_AT_ONCE));
            String failed = "Failed to describe " + some.size() + " topics";
            for (CompletableFuture<TopicDescription> each :
                    admin.describeTopics(some).values()) {
                TopicDescription description = Responses.of(each, failed);
                for (TopicPartitionInfo info : description.partitions()) {
                    if (broker == null || hasReplica(info)) {
                        partitions.add(new TopicPartition(description.name(), info.partition()));
                    }
                }
            }
        }
        return partitions;
    }

    private boolean hasReplica(TopicPartitionInfo partition) {
        for (Node replica : partition.replicas()) {
            if (replica.id() == broker) {
                return true;
            }
        }
        return false;
    }

    private String onBroker() {
        if (StandardStream.ERR.isTerminal()) {
            return broker == null ? "" : " on broker " + broker;
        }
        return " on broker " + (broker == null ? "Optional.empty" : "Optional[" + broker + "]");
    }

    private List<Open> openIn(List<TopicPartition> partitions) throws InterruptedException {
        List<Open> found = new ArrayList<>();
        for (int from = 0; from < partitions.size(); from += MOST_AT_ONCE) {
            List<TopicPartition> some = partitions.subList(from, Math.min(partitions.size(), from + MOST_AT_ONCE));
            String failed = "Failed to describe producers for " + some.size() + " partitions" + onBroker();
            Map<TopicPartition, CompletableFuture<List<ProducerState>>> asked = broker == null
                    ? admin.describeProducers(some, CallOptions.DEFAULT)
                    : admin.describeProducersOn(broker, some, CallOptions.DEFAULT);
            for (Map.Entry<TopicPartition, CompletableFuture<List<ProducerState>>> each : asked.entrySet()) {
                for (ProducerState producer : Responses.of(each.getValue(), failed)) {
                    if (producer.currentTransactionStartOffset() >= 0
                            && nowMs - producer.lastTimestamp() > olderThanMs) {
                        found.add(new Open(each.getKey(), producer));
                    }
                }
            }
        }
        return found;
    }

    private List<Open> hanging(Map<Long, List<Open>> byProducer) throws InterruptedException {
        Map<Long, String> ids = idsOf(byProducer.keySet());
        Map<String, TransactionDescription> transactions = describe(ids.values());
        List<Open> hanging = new ArrayList<>();
        byProducer.forEach((producer, open) -> {
            TransactionDescription transaction = transactions.get(ids.get(producer));
            for (Open each : open) {
                if (transaction == null || !transaction.topicPartitions().contains(each.partition())) {
                    hanging.add(each);
                }
            }
        });
        hanging.sort(Comparator.comparing(Open::partition)
                .thenComparingLong(open -> open.producer().producerId()));
        return hanging;
    }

    private Map<Long, String> idsOf(Set<Long> producers) throws InterruptedException {
        ListTransactionsOptions theirs = new ListTransactionsOptions(Set.of(), producers, -1);
        Map<Long, String> ids = new HashMap<>();
        for (List<TransactionListing> ofBroker : Responses.of(
                        admin.listTransactions(theirs),
                        "Failed to list transactions for " + producers.size() + " producers")
                .values()) {
            for (TransactionListing listing : ofBroker) {
                if (producers.contains(listing.producerId())) {
                    ids.put(listing.producerId(), listing.transactionalId());
                }
            }
        }
        return ids;
    }

    /** Describes the transactional ids, and skips those that were deleted meanwhile. */
    private Map<String, TransactionDescription> describe(Collection<String> ids) throws InterruptedException {
        Map<String, TransactionDescription> found = new HashMap<>();
        for (Map.Entry<String, CompletableFuture<TransactionDescription>> each :
                admin.describeTransactions(ids).entrySet()) {
            try {
                found.put(each.getKey(), each.getValue().get());
            } catch (ExecutionException e) {
                if (Errors.forException(e) != Errors.TRANSACTIONAL_ID_NOT_FOUND) {
                    throw Responses.failure("Failed to describe " + ids.size() + " transactions", e.getCause());
                }
            }
        }
        return found;
    }
}
