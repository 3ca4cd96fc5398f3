package io.barnabas.feature.transaction.rules;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData.VersionedProducer;
import io.barnabas.common.message.DescribeTransactionsResponseData;
import io.barnabas.common.message.ListTransactionsResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.CoordinatorShard;
import io.barnabas.coordinator.common.CoordinatorTimer;
import io.barnabas.coordinator.common.ShardMemory;
import io.barnabas.coordinator.common.TransactionVersion;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The transactions of one partition of {@code __transaction_state}. Every event contains its reply, which is called
 * exactly once, after the result is committed or has failed. Transactional ids must not be empty.
 */
public final class TransactionShard implements CoordinatorShard {
    /** The longest wait of {@link #waitIfBusy}. Apache Kafka 4 retries for as long by default. */
    public static final long MAX_WAIT_MS = 100;

    private final long firstConnection;
    private final ShardMemory memory;
    private final Transactions transactions;
    private final TransactionWaits waits;
    private final TransactionMarkers markers;
    private final TransactionEnds ends;
    private final InitProducerIds initProducerIds;
    private final TransactionPartitions partitions;
    private final TransactionExpiry expiry;

    /**
     * A shard without transactions; replay what was written, then {@link #onLoaded}.
     *
     * @param partition the shard's partition of {@code __transaction_state}, for log lines
     * @param coordinatorEpoch the first leader epoch of this term
     * @param markers where markers go out during this term
     * @param firstConnection the connections that the broker has accepted before this term have lower numbers
     */
    public TransactionShard(
            TransactionConfig config,
            TopicPartition partition,
            int coordinatorEpoch,
            CoordinatorTimer timer,
            TransactionMarkers markers,
            long firstConnection) {
        this.firstConnection = firstConnection;
        TransactionLogger log = new TransactionLogger(config.brokerId());
        this.memory = new ShardMemory(config.memory(), text -> log.warn("{}", text));
        this.transactions = new Transactions(memory);
        this.waits = new TransactionWaits(timer);
        TransactionWrites writes = new TransactionWrites(transactions, waits, timer);
        this.markers = markers;
        this.ends = new TransactionEnds(coordinatorEpoch, transactions, writes, markers, timer, log);
        this.initProducerIds = new InitProducerIds(config, partition, transactions, writes, ends, log);
        this.partitions = new TransactionPartitions(transactions, writes);
        this.expiry = new TransactionExpiry(config, transactions, timer, log);
    }

    @Override
    public void replay(long offset, long timestampMs, CoordinatorRecord record) {
        transactions.replay(record);
    }

    /** Completes the commits and aborts that a former coordinator prepared. Open transactions end by EndTxn or time-out. */
    @Override
    public void onLoaded(long nowMs) {
        memory.setActive(true);
        for (TransactionEntry entry : transactions.all()) {
            entry.onCommitted();
            if (entry.state().isPrepare()) {
                ends.onPrepared(entry.metadata().transactionalId());
            } else if (entry.state() == TransactionState.ONGOING) {
                // It may have begun at another coordinator, after the producer had abandoned a connection to this one.
                entry.onConnectionUsed(firstConnection);
            }
        }
    }

    @Override
    public void onUnloaded(Errors error) {
        memory.setActive(false);
        markers.close();
        waits.wakeAll();
    }

    /** How many transactional ids there are. */
    public int size() {
        return transactions.all().size();
    }

    /** Handles InitProducerId with a transactional id. */
    public CoordinatorResult initProducerId(InitProducerIdRequest request, Consumer<ProducerEpochResult> reply) {
        return initProducerIds.init(request, reply);
    }

    /**
     * Handles AddPartitionsToTxn and AddOffsetsToTxn.
     *
     * @param nowMs ms since the epoch
     * @param reply receives NONE, INVALID_PRODUCER_ID_MAPPING, PRODUCER_FENCED, CONCURRENT_TRANSACTIONS, or why it could not be written
     */
    public CoordinatorResult addPartitions(
            long nowMs,
            String transactionalId,
            ProducerIdAndEpoch producer,
            TransactionVersion version,
            Collection<TopicPartition> added,
            Consumer<Errors> reply) {
        return partitions.add(nowMs, transactionalId, producer, version, added, reply);
    }

    /**
     * Waits if the id would answer CONCURRENT_TRANSACTIONS because of a change that began less than {@link #MAX_WAIT_MS} ago.
     *
     * @param retry called once, in an event of this shard: when the change is complete, the time is up or the shard is unloaded
     * @return false if there is nothing to wait for. Then {@code retry} is not called
     */
    public boolean waitIfBusy(long nowMs, String transactionalId, Runnable retry) {
        return waits.waitIfBusy(nowMs, transactions.find(transactionalId), retry);
    }

    /** Handles AddPartitionsToTxn that only verifies. Partitions outside the transaction get TRANSACTION_ABORTABLE. */
    public CoordinatorResult verifyPartitions(
            long nowMs,
            String transactionalId,
            ProducerIdAndEpoch producer,
            Collection<TopicPartition> asked,
            Consumer<Map<TopicPartition, Errors>> reply) {
        return partitions.verify(nowMs, transactionalId, producer, asked, reply);
    }

    /**
     * Wraps the reply to a request of version 1 that the producer itself has sent, so that {@link #isLateEnd} learns the connection if the
     * request succeeds. A refused request must not count, because any client can send one.
     */
    public Consumer<Errors> notingConnection(String transactionalId, long connection, Consumer<Errors> reply) {
        return error -> {
            TransactionEntry entry = error == Errors.NONE ? transactions.find(transactionalId) : null;
            if (entry != null) {
                entry.onConnectionUsed(connection);
            }
            reply.accept(error);
        };
    }

    /**
     * Whether an EndTxn of version 1 may belong to an earlier transaction than the open one. Its epoch cannot tell (KAFKA-17754). But a
     * producer retries on a new connection, and begins the next transaction there, so the delayed attempt has an older connection.
     */
    public boolean isLateEnd(String transactionalId, ProducerIdAndEpoch producer, long connection) {
        TransactionEntry entry = transactions.find(transactionalId);
        return entry != null
                && entry.state() == TransactionState.ONGOING
                && entry.metadata().producer().equals(producer)
                && connection < entry.newestConnection();
    }

    /**
     * Handles EndTxn of transaction version 1. The response does not wait for the markers.
     *
     * @param nowMs ms since the epoch
     * @param reply receives NONE (also when that was the end already), INVALID_PRODUCER_ID_MAPPING, PRODUCER_FENCED,
     *     CONCURRENT_TRANSACTIONS, INVALID_TXN_STATE, or why it could not be written
     */
    public CoordinatorResult endTransaction(
            long nowMs, String transactionalId, ProducerIdAndEpoch producer, boolean commit, Consumer<Errors> reply) {
        return ends.end(nowMs, transactionalId, producer, commit, reply);
    }

    /** Handles EndTxn of transaction version 2, with the same errors. The response has the producer's next epoch. */
    public CoordinatorResult endTransaction(EndTransactionRequest request, Consumer<ProducerEpochResult> reply) {
        return ends.end(request, reply);
    }

    /** Notes the partitions that have their marker or no longer need one, and completes the transaction after the last. */
    public CoordinatorResult onMarkersWritten(long nowMs, TransactionMarker marker, Collection<TopicPartition> done) {
        return ends.onMarkersWritten(nowMs, marker, done);
    }

    /**
     * Notes that a partition knows later epochs than this coordinator, whose log has lost records. The producer id is then useless. So the
     * transaction completes with the last epoch, and the next InitProducerId gets another id.
     */
    public CoordinatorResult onMarkerOutdated(TransactionMarker marker) {
        ends.onMarkerOutdated(marker);
        return CoordinatorResult.nothing();
    }

    /** Returns the transactions that have exceeded their timeout, for {@link #abortTimedOut}. */
    public List<String> timedOut(long nowMs) {
        return ends.timedOut(nowMs);
    }

    /** Aborts a transaction that has exceeded its timeout, and fences its producer. */
    public CoordinatorResult abortTimedOut(long nowMs, String transactionalId) {
        return ends.abortTimedOut(nowMs, transactionalId);
    }

    /** Removes expired ids, every transaction.remove.expired.transaction.cleanup.interval.ms. */
    public CoordinatorResult expire(long nowMs) {
        return expiry.expire(nowMs);
    }

    /** Describes one id for DescribeTransactions. */
    public CoordinatorResult describe(
            String transactionalId, Consumer<DescribeTransactionsResponseData.TransactionState> reply) {
        var answer = TransactionDescriptions.describe(transactionalId, transactions.find(transactionalId));
        return CoordinatorResult.read(
                () -> reply.accept(answer),
                error -> reply.accept(new DescribeTransactionsResponseData.TransactionState()
                        .setTransactionalId(transactionalId)
                        .setErrorCode(TransactionWrites.asClientError(error).code())));
    }

    /** Lists the transactions of this partition that pass the filter, for ListTransactions. */
    public CoordinatorResult list(
            TransactionFilter filter, Consumer<List<ListTransactionsResponseData.TransactionState>> reply) {
        var listed = TransactionDescriptions.list(transactions.all(), filter);
        return CoordinatorResult.respond(() -> reply.accept(listed));
    }

    /**
     * Lists the producers of this partition that may use transactions of version 2.
     *
     * @param switchMs when {@code transaction.version} was last set, ms since the epoch; 0 if never
     */
    public CoordinatorResult describeVersions(
            long nowMs, long switchMs, Consumer<List<VersionedProducer>> reply, Consumer<Errors> failed) {
        var listed = TransactionDescriptions.versions(transactions.all(), switchMs, nowMs);
        return CoordinatorResult.read(() -> reply.accept(listed), failed);
    }
}
