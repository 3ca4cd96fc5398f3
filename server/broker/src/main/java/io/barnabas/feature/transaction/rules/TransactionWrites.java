package io.barnabas.feature.transaction.rules;

import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.CoordinatorTimer;
import io.barnabas.coordinator.common.TransactionVersion;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes the next state of one transactional id. The id accepts no other change until it is committed. If an appended
 * record is not committed in time, its state stays pending without a time limit. It will be committed unless this
 * broker stops leading, and then the next coordinator reads the log.
 */
final class TransactionWrites {
    private static final long LOOK_AGAIN_MS = 100;

    /** No producer can have the empty id, with Apache Kafka either. So its tombstone changes no state and extends no time-out. */
    private static final String UNUSED_ID = "";

    private final Transactions transactions;
    private final TransactionWaits waits;
    private final CoordinatorTimer timer;

    TransactionWrites(Transactions transactions, TransactionWaits waits, CoordinatorTimer timer) {
        this.waits = waits;
        this.transactions = transactions;
        this.timer = timer;
    }

    /**
     * Writes a state. The transactional id must have no uncommitted record.
     *
     * @param onCommitted called when the state is committed, even after the time-out. Not called if the append failed or this
     *     broker no longer leads
     * @param reply gets NONE if it was committed in time, otherwise the error for the client
     */
    CoordinatorResult write(TransactionMetadata next, Runnable onCommitted, Consumer<Errors> reply) {
        String transactionalId = next.transactionalId();
        return CoordinatorResult.write(
                List.of(TransactionRecords.of(next)),
                () -> {
                    settle(transactionalId);
                    reply.accept(Errors.NONE);
                    onCommitted.run();
                },
                error -> {
                    maybeLookAgain(transactionalId, onCommitted, error);
                    reply.accept(asClientError(error));
                });
    }

    /**
     * Refuses a request. In version 2, a producer's transaction begins through the leader of a partition, which may know a newer
     * coordinator than the producer does. A deposed coordinator must not end that producer because of an outdated state. So a fatal
     * error waits until a new record is committed, which proves that this broker still leads.
     *
     * @param reply gets the error, or a retriable one if the proof fails
     */
    static CoordinatorResult refuse(Errors error, TransactionVersion version, Consumer<Errors> reply) {
        Runnable answer = () -> reply.accept(error);
        if (version != TransactionVersion.V2 || error.retriable()) {
            return CoordinatorResult.respond(answer);
        }
        return CoordinatorResult.write(
                List.of(TransactionRecords.tombstone(UNUSED_ID)),
                answer,
                failure -> reply.accept(asClientError(failure)));
    }

    private void settle(String transactionalId) {
        TransactionEntry entry = transactions.find(transactionalId);
        if (entry != null) {
            entry.onCommitted();
            if (!entry.isBusy()) {
                waits.wake(transactionalId);
            }
        }
    }

    private void maybeLookAgain(String transactionalId, Runnable onCommitted, Errors error) {
        TransactionEntry entry = transactions.find(transactionalId);
        boolean appended = entry != null && entry.isUncommitted();
        if (!appended || error == Errors.NOT_COORDINATOR) {
            return;
        }
        timer.schedule(
                "commit " + transactionalId,
                LOOK_AGAIN_MS,
                nowMs -> CoordinatorResult.read(
                        () -> {
                            settle(transactionalId);
                            onCommitted.run();
                        },
                        stillNot -> maybeLookAgain(transactionalId, onCommitted, stillNot)));
    }

    /** Maps errors of an append to errors that make clients find the coordinator again or fail. */
    static Errors asClientError(Errors append) {
        return switch (append) {
            case UNKNOWN_TOPIC_OR_PARTITION, NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND, REQUEST_TIMED_OUT ->
                Errors.COORDINATOR_NOT_AVAILABLE;
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> Errors.NOT_COORDINATOR;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> Errors.UNKNOWN_SERVER_ERROR;
            default -> append;
        };
    }
}
