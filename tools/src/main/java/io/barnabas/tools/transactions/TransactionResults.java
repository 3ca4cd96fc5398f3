package io.barnabas.tools.transactions;

import io.barnabas.clients.admin.ProducerState;
import io.barnabas.clients.admin.TransactionDescription;
import io.barnabas.clients.admin.TransactionListing;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeSet;

/** The results of the subcommands. */
final class TransactionResults {
    private static final String NONE = "None";
    private static final long MS_PER_MINUTE = 60_000;

    private TransactionResults() {}

    record Listed(int coordinatorId, TransactionListing listing) {}

    /** The result of {@code list}. */
    record Listing(List<Listed> transactions) implements Result {
        @Override
        public void printText(PrintStream out) {
            TabbedTable table = new TabbedTable("TransactionalId", "Coordinator", "ProducerId", "TransactionState");
            for (Listed each : transactions) {
                TransactionListing listing = each.listing();
                table.add(listing.transactionalId(), each.coordinatorId(), listing.producerId(), listing.state());
            }
            table.print(out);
        }

        @Override
        public JsonObject json() {
            return new JsonObject().withEach("transactions", transactions, each -> new JsonObject()
                    .with("transactionalId", each.listing().transactionalId())
                    .with("coordinatorId", each.coordinatorId())
                    .with("producerId", each.listing().producerId())
                    .with("state", each.listing().state().name()));
        }
    }

    /** The result of {@code describe}. */
    record Description(String id, TransactionDescription found, long nowMs) implements Result {
        /** Returns null if no transaction has started. */
        private Long durationMs() {
            return found.transactionStartTimeMs() < 0 ? null : nowMs - found.transactionStartTimeMs();
        }

        @Override
        public void printText(PrintStream out) {
            StringJoiner partitions = new StringJoiner(",");
            new TreeSet<>(found.topicPartitions()).forEach(each -> partitions.add(each.toString()));
            TabbedTable table = new TabbedTable(
                    "CoordinatorId",
                    "TransactionalId",
                    "ProducerId",
                    "ProducerEpoch",
                    "TransactionState",
                    "TransactionTimeoutMs",
                    "CurrentTransactionStartTimeMs",
                    "TransactionDurationMs",
                    "TopicPartitions");
            table.add(
                    found.coordinatorId(),
                    id,
                    found.producerId(),
                    found.producerEpoch(),
                    found.state(),
                    found.transactionTimeoutMs(),
                    durationMs() == null ? NONE : found.transactionStartTimeMs(),
                    durationMs() == null ? NONE : durationMs(),
                    partitions);
            table.print(out);
        }

        @Override
        public JsonObject json() {
            return new JsonObject()
                    .with("transactionalId", id)
                    .with("coordinatorId", found.coordinatorId())
                    .with("producerId", found.producerId())
                    .with("producerEpoch", found.producerEpoch())
                    .with("state", found.state().name())
                    .with("timeoutMs", found.transactionTimeoutMs())
                    .withKnown("startTimestampMs", found.transactionStartTimeMs())
                    .with("durationMs", durationMs())
                    .withEach("partitions", new TreeSet<>(found.topicPartitions()), JsonObject::ofPartition);
        }
    }

    /** The result of {@code describe-producers}. */
    record Producers(TopicPartition partition, List<ProducerState> producers) implements Result {
        @Override
        public void printText(PrintStream out) {
            TabbedTable table = new TabbedTable(
                    "ProducerId",
                    "ProducerEpoch",
                    "LatestCoordinatorEpoch",
                    "LastSequence",
                    "LastTimestamp",
                    "CurrentTransactionStartOffset");
            for (ProducerState each : producers) {
                long start = each.currentTransactionStartOffset();
                table.add(
                        each.producerId(),
                        each.producerEpoch(),
                        each.coordinatorEpoch(),
                        each.lastSequence(),
                        each.lastTimestamp(),
                        start < 0 ? NONE : start);
            }
            table.print(out);
        }

        @Override
        public JsonObject json() {
            return JsonObject.ofPartition(partition)
                    .withEach("producers", producers, each -> with(new JsonObject(), each));
        }
    }

    /** An open transaction in a partition. */
    record Open(TopicPartition partition, ProducerState producer) {}

    /** The result of {@code find-hanging}. */
    record Hanging(List<Open> transactions, long nowMs) implements Result {
        @Override
        public void printText(PrintStream out) {
            TabbedTable table = new TabbedTable(
                    "Topic",
                    "Partition",
                    "ProducerId",
                    "ProducerEpoch",
                    "CoordinatorEpoch",
                    "StartOffset",
                    "LastTimestamp",
                    "Duration(min)");
            for (Open open : transactions) {
                ProducerState producer = open.producer();
                table.add(
                        open.partition().topic(),
                        open.partition().partition(),
                        producer.producerId(),
                        producer.producerEpoch(),
                        producer.coordinatorEpoch(),
                        producer.currentTransactionStartOffset(),
                        producer.lastTimestamp(),
                        (nowMs - producer.lastTimestamp()) / MS_PER_MINUTE);
            }
            table.print(out);
        }

        @Override
        public JsonObject json() {
            return new JsonObject().withEach("transactions", transactions, open -> {
                long lastMs = open.producer().lastTimestamp();
                return with(JsonObject.ofPartition(open.partition()), open.producer())
                        .with("idleMs", lastMs < 0 ? null : nowMs - lastMs);
            });
        }
    }

    private static JsonObject with(JsonObject object, ProducerState producer) {
        return object.with("producerId", producer.producerId())
                .with("producerEpoch", producer.producerEpoch())
                .withKnown("coordinatorEpoch", producer.coordinatorEpoch())
                .withKnown("lastSequence", producer.lastSequence())
                .withKnown("lastTimestampMs", producer.lastTimestamp())
                .withKnown("startOffset", producer.currentTransactionStartOffset());
    }
}
