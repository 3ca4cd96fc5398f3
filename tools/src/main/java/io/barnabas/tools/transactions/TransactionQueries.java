package io.barnabas.tools.transactions;

import io.barnabas.clients.admin.AbortTransactionSpec;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.ListTransactionsOptions;
import io.barnabas.clients.admin.ProducerState;
import io.barnabas.clients.admin.TransactionDescription;
import io.barnabas.clients.admin.TransactionListing;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.Result;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.transactions.TransactionResults.Listed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Sends the request of each subcommand. */
final class TransactionQueries {
    private final Admin admin;

    TransactionQueries(Admin admin) {
        this.admin = admin;
    }

    /** @param durationMs the minimum age of the transactions; negative for all */
    Result list(long durationMs) throws InterruptedException {
        ListTransactionsOptions options = new ListTransactionsOptions(Set.of(), Set.of(), durationMs);
        Map<Integer, List<TransactionListing>> listings =
                Responses.of(admin.listTransactions(options), "Failed to list transactions");
        List<Listed> found = new ArrayList<>();
        listings.forEach((broker, ofBroker) -> ofBroker.forEach(each -> found.add(new Listed(broker, each))));
        found.sort(Comparator.comparingInt(Listed::coordinatorId)
                .thenComparing(each -> each.listing().transactionalId()));
        return new TransactionResults.Listing(found);
    }

    Result describe(String id, long nowMs) throws InterruptedException {
        TransactionDescription found = Responses.of(
                admin.describeTransactions(List.of(id)).get(id),
                "Failed to describe transaction state of transactional-id `" + id + "`");
        return new TransactionResults.Description(id, found, nowMs);
    }

    /** @param broker the broker to ask; null to ask the leader */
    Result describeProducers(TopicPartition partition, Integer broker) throws InterruptedException {
        boolean ofBroker = broker != null;
        Map<TopicPartition, CompletableFuture<List<ProducerState>>> answers = ofBroker
                ? admin.describeProducersOn(broker, List.of(partition), CallOptions.DEFAULT)
                : admin.describeProducers(List.of(partition), CallOptions.DEFAULT);
        List<ProducerState> producers = Responses.of(
                answers.get(partition),
                "Failed to describe producers for partition " + partition + " on "
                        + (ofBroker ? "broker " + broker : "leader"));
        return new TransactionResults.Producers(
                partition,
                producers.stream()
                        .sorted(Comparator.comparingLong(ProducerState::producerId))
                        .toList());
    }

    void abort(AbortTransactionSpec spec) throws InterruptedException {
        Responses.of(admin.abortTransaction(spec, CallOptions.DEFAULT), "Failed to abort transaction " + spec);
    }

    /** Asks the leader for the open transaction that starts at the offset. */
    AbortTransactionSpec startingAt(TopicPartition partition, long startOffset) throws InterruptedException {
        List<ProducerState> producers = Responses.of(
                admin.describeProducers(List.of(partition), CallOptions.DEFAULT).get(partition),
                "Failed to validate producer state for partition " + partition);
        for (ProducerState each : producers) {
            if (each.currentTransactionStartOffset() == startOffset && startOffset >= 0) {
                return new AbortTransactionSpec(
                        partition,
                        each.producerId(),
                        (short) each.producerEpoch(),
                        Math.max(0, each.coordinatorEpoch()));
            }
        }
        throw new TerseException("Could not find any open transactions starting at offset " + startOffset
                + " on partition " + partition);
    }
}
