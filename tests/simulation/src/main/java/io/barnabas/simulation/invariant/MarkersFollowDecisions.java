package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.TransactionLogKey;
import io.barnabas.common.message.TransactionLogValue;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.simulation.disk.StoredBatch;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A marker matches the coordinator's decision, which was committed in its log before. */
final class MarkersFollowDecisions extends Invariant {
    static final String TOPIC = "__transaction_state";
    private static final int MAX_ELEMENTS = 100_000;
    private static final int ONGOING = 1;
    private static final int PREPARE_COMMIT = 2;
    private static final int PREPARE_ABORT = 3;
    private static final int COMPLETE_COMMIT = 4;
    private static final int COMPLETE_ABORT = 5;

    private final Map<String, TransactionLogValue> states = new TreeMap<>();
    private final Map<Long, String> ids = new HashMap<>();
    /** Epochs of producers in which a commit, or an abort, was decided. */
    private final Set<String> decided = new HashSet<>();

    /** Epochs of producers in which a transaction was aborted after its time-out. */
    private final Set<String> timedOut = new HashSet<>();

    private final Consumer<String> cases;

    /** @param cases counts the rare ends of transactions */
    MarkersFollowDecisions(Histories histories, Consumer<String> cases) {
        super(histories);
        this.cases = cases;
    }

    @Override
    void onCommitted(PartitionHistory history, StoredBatch stored) {
        if (history.partition.topic().equals(TOPIC)) {
            stored.view().forEach(this::onState);
        }
    }

    private void onState(Record record) {
        ByteBuffer key = record.key().duplicate();
        short keyVersion = key.getShort();
        TransactionLogKey id = new TransactionLogKey();
        id.read(reader(key), keyVersion);
        if (!record.hasValue()) {
            states.remove(id.transactionalId());
            return;
        }
        ByteBuffer bytes = record.value().duplicate();
        short version = bytes.getShort();
        TransactionLogValue value = new TransactionLogValue();
        value.read(reader(bytes), version);
        TransactionLogValue before = states.put(id.transactionalId(), value);
        ids.put(value.producerId(), id.transactionalId());
        if (value.transactionStatus() == PREPARE_COMMIT || value.transactionStatus() == PREPARE_ABORT) {
            decided.add(key(value.producerId(), value.producerEpoch(), value.transactionStatus() == PREPARE_COMMIT));
            onDecision(before, value);
        }
    }

    private void onDecision(TransactionLogValue before, TransactionLogValue decision) {
        if (decision.producerEpoch() == Short.MAX_VALUE) {
            cases.accept("overflows");
        }
        if (before == null || decision.transactionStatus() != PREPARE_ABORT) {
            return;
        }
        long ageMs = decision.transactionLastUpdateTimestampMs() - before.transactionStartTimestampMs();
        if (!isOpen(before)) {
            cases.accept("empty aborts");
        } else if (ageMs > before.transactionTimeoutMs()) {
            cases.accept("time-outs");
            timedOut.add(key(before.producerId(), before.producerEpoch(), false));
        }
    }

    boolean hasTimedOut(long producerId, short epoch) {
        return timedOut.contains(key(producerId, epoch, false));
    }

    /** The last committed state of an id; null if it has none. */
    TransactionLogValue state(String transactionalId) {
        return states.get(transactionalId);
    }

    private static MessageReader reader(ByteBuffer bytes) {
        return new MessageReader(Unpooled.wrappedBuffer(bytes), MAX_ELEMENTS);
    }

    /** Checks a committed marker that ends a transaction. */
    void onMarker(PartitionHistory history, RecordBatch batch, boolean commit) {
        TransactionLogValue state = states.get(ids.getOrDefault(batch.producerId(), ""));
        boolean decided = state != null && state.producerId() == batch.producerId() && fits(state, batch, commit);
        if (!decided) {
            violated("a marker to " + (commit ? "commit" : "abort") + " producer " + batch.producerId() + " in epoch "
                    + batch.producerEpoch() + " is at offset " + batch.baseOffset() + " of " + history
                    + ", but the last that its coordinator has committed is " + state);
        }
    }

    private static String key(long producerId, short epoch, boolean commit) {
        return producerId + "/" + epoch + "/" + commit;
    }

    /**
     * A marker of the current epoch must match the last decision. A marker of an older epoch must match a decision of that epoch.
     */
    private boolean fits(TransactionLogValue state, RecordBatch batch, boolean commit) {
        boolean says = commit
                ? state.transactionStatus() == PREPARE_COMMIT || state.transactionStatus() == COMPLETE_COMMIT
                : state.transactionStatus() == PREPARE_ABORT || state.transactionStatus() == COMPLETE_ABORT;
        return batch.producerEpoch() < state.producerEpoch()
                ? decided.contains(key(batch.producerId(), batch.producerEpoch(), commit))
                : says;
    }

    /**
     * Returns the difference between the known end of a transaction and the end that its client was told; null for
     * none.
     */
    String whyNotEnded(String transactionalId, long producerId, short epoch, boolean commit) {
        TransactionLogValue state = states.get(transactionalId);
        if (state == null) {
            return "nothing of it is committed";
        }
        if (state.producerId() != producerId || state.producerEpoch() > epoch) {
            return null;
        }
        int status = state.transactionStatus();
        boolean fits = commit
                ? status == PREPARE_COMMIT || status == COMPLETE_COMMIT
                : status == PREPARE_ABORT || status == COMPLETE_ABORT;
        return fits ? null : "the last that its coordinator has committed is " + state;
    }

    /** The same for version 2, whose decision has an epoch of its own. */
    String whyNotDecided(long producerId, short epoch, boolean commit) {
        return decided.contains(key(producerId, epoch, commit))
                ? null
                : "no such decision is committed for epoch " + epoch + " of producer " + producerId;
    }

    /** The epoch that is committed for an id; null when none is. */
    Short epoch(String transactionalId, long producerId) {
        TransactionLogValue state = states.get(transactionalId);
        return state == null || state.producerId() != producerId ? null : state.producerEpoch();
    }

    /** Whether the coordinator's log has an open transaction of the producer that includes the partition. */
    boolean isOpen(long producerId, TopicPartition partition) {
        TransactionLogValue state = states.get(ids.getOrDefault(producerId, ""));
        return state != null
                && state.producerId() == producerId
                && isOpen(state)
                && state.transactionPartitions().stream()
                        .anyMatch(topic -> topic.topic().equals(partition.topic())
                                && topic.partitionIds().contains(partition.partition()));
    }

    private static boolean isOpen(TransactionLogValue state) {
        int status = state.transactionStatus();
        return status == ONGOING || status == PREPARE_COMMIT || status == PREPARE_ABORT;
    }

    /** Returns the transactional ids with an open transaction according to the coordinators' logs. */
    List<String> unfinished() {
        List<String> unfinished = new ArrayList<>();
        states.forEach((id, state) -> {
            if (isOpen(state)) {
                unfinished.add("the transaction of " + id + " has not ended: " + state);
            }
        });
        return unfinished;
    }
}
