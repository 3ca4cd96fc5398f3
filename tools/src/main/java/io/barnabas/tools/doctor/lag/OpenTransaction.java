package io.barnabas.tools.doctor.lag;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.ListTransactionsOptions;
import io.barnabas.clients.admin.TransactionDescription;
import io.barnabas.clients.admin.TransactionListing;
import io.barnabas.common.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The transaction at which the readers of a partition stop.
 *
 * @param transactionalId null if no coordinator has shown a transaction of this producer in the partition
 * @param timeoutMs the producer's transaction.timeout.ms; null without a transactional id
 * @param ageMs null without a transactional id
 */
record OpenTransaction(long producerId, String transactionalId, Long timeoutMs, Long ageMs) {
    /** Looks up the transactions that hold the group. Those of a topic that the client may not read are missing. */
    static Map<TopicPartition, OpenTransaction> find(Admin admin, Sample sample, List<TopicPartition> partitions) {
        Map<TopicPartition, Long> producers = new HashMap<>();
        admin.describeProducers(partitions, CallOptions.DEFAULT).forEach((partition, asked) -> {
            long offset = sample.positions().get(partition).stableEnd();
            Stream.ofNullable(Sampler.orNull(asked))
                    .flatMap(List::stream)
                    .filter(producer -> producer.currentTransactionStartOffset() == offset)
                    .forEach(producer -> producers.put(partition, producer.producerId()));
        });
        Map<TopicPartition, OpenTransaction> found = new HashMap<>();
        if (producers.isEmpty()) {
            return found;
        }
        producers.forEach((partition, id) -> found.put(partition, new OpenTransaction(id, null, null, null)));
        var listed = admin.listTransactions(new ListTransactionsOptions(Set.of(), Set.copyOf(producers.values()), -1));
        List<String> ids = Stream.ofNullable(Sampler.orNull(listed))
                .flatMap(byBroker -> byBroker.values().stream())
                .flatMap(List::stream)
                .map(TransactionListing::transactionalId)
                .toList();
        admin.describeTransactions(ids).forEach((id, asked) -> {
            TransactionDescription known = Sampler.orNull(asked);
            if (known != null) {
                long ageMs = Math.max(0, System.currentTimeMillis() - known.transactionStartTimeMs());
                known.topicPartitions().stream()
                        .filter(partition -> Long.valueOf(known.producerId()).equals(producers.get(partition)))
                        .forEach(partition -> found.put(
                                partition,
                                new OpenTransaction(known.producerId(), id, known.transactionTimeoutMs(), ageMs)));
            }
        });
        return found;
    }
}
