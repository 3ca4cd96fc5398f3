package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AddOffsetsToTxnRequestData;
import io.barnabas.common.message.AddOffsetsToTxnResponseData;
import io.barnabas.common.message.AddPartitionsToTxnRequestData;
import io.barnabas.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import io.barnabas.common.message.AddPartitionsToTxnResponseData;
import io.barnabas.common.message.EndTxnRequestData;
import io.barnabas.common.message.EndTxnResponseData;
import io.barnabas.common.message.InitProducerIdRequestData;
import io.barnabas.common.message.InitProducerIdResponseData;
import io.barnabas.common.message.TxnOffsetCommitRequestData;
import io.barnabas.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import io.barnabas.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import io.barnabas.common.message.TxnOffsetCommitResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.simulation.client.TransactionErrors.Reaction;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * A transactional producer. It gets its epoch and runs one transaction after the other like Kafka's clients. It retries
 * until the answer is final, and is fenced when another producer takes its transactional id.
 *
 * <p>A new client follows {@code transaction.version} as Apache's Java client 4.4 does. With version 2, writes add their own
 * partitions, and EndTxn returns the next epoch (KIP-890).
 */
final class TransactionSession {
    /** The owner of the session. It is notified when a transaction ends, when the session is ready, and when it fails. */
    interface Owner {
        /** The next transaction may begin. */
        void onReady();

        /** The transaction has ended with a commit or an abort. */
        void onEnded(SimTransaction transaction, boolean committed);

        /** The session has failed and cannot be used any more. */
        void onFatal(Errors why);
    }

    private static final String INIT = "InitProducerId";
    private static final int INIT_VERSION = 4;
    /** The version of the other requests, in transaction versions 1 and 2. */
    private static final int VERSION = 3;

    private static final int VERSION_WITH_NEW_EPOCHS = 5;
    /** One in this many aborts of version 2 comes before the first batch has left the client. */
    private static final int EMPTY_ABORTS = 3;
    /** One in this many transactions with offsets pauses before it ends. */
    private static final int STALLS = 8;

    private static final int MAX_STALL_MS = 8_000;

    private final SimClient client;
    private final String transactionalId;
    private final int timeoutMs;
    private final TransactionWitness witness;
    private final Owner owner;
    private final CoordinatorCalls transactions;
    private final TransactionBatches batches;
    /** Null for an old client. */
    private final TransactionLevel level;

    private TransactionVersion version;
    /** The version of EndTxn. Null until the application has asked for the end of the transaction. */
    private TransactionVersion endVersion;
    /** The number of InitProducerId requests that had claimed the transactional id before this producer did. */
    private int earlierClaims;

    private CoordinatorCalls groups;
    private long producerId = -1;
    private short epoch = -1;
    private SimTransaction transaction;
    private int round;
    private boolean registered;
    private boolean aborting;
    private boolean bump;
    private boolean dead;
    private boolean stalls = true;

    TransactionSession(
            SimClient client,
            String transactionalId,
            int timeoutMs,
            TransactionLevel level,
            Witnesses witnesses,
            Owner owner) {
        this.level = level.isNextClientNew() ? level : null;
        this.client = client;
        this.transactionalId = transactionalId;
        this.timeoutMs = timeoutMs;
        this.witness = witnesses.transactions();
        this.owner = owner;
        this.transactions = new CoordinatorCalls(client, CoordinatorCalls.TRANSACTION, transactionalId);
        this.batches = new TransactionBatches(client, transactionalId, witnesses, this::onProduced, this::onRefused);
    }

    private TransactionVersion offeredVersion() {
        return level == null ? TransactionVersion.V1 : level.version();
    }

    private static int requestVersion(TransactionVersion of) {
        return of == TransactionVersion.V2 ? VERSION_WITH_NEW_EPOCHS : VERSION;
    }

    /** Requests the first or a new producer epoch. */
    void init() {
        if (producerId < 0) {
            earlierClaims = witness.claims(transactionalId);
        }
        InitProducerIdRequestData request = new InitProducerIdRequestData()
                .setTransactionalId(transactionalId)
                .setTransactionTimeoutMs(timeoutMs)
                .setProducerId(producerId)
                .setProducerEpoch(epoch);
        transactions.<InitProducerIdResponseData>call(
                request, level == null ? INIT_VERSION : VERSION_WITH_NEW_EPOCHS, response -> {
                    Errors error = Errors.forCode(response.errorCode());
                    if (reaction(INIT, error, TransactionErrors.ofCoordinator(error), this::init)) {
                        if (producerId < 0) {
                            version = offeredVersion();
                        }
                        use(response.producerId(), response.producerEpoch());
                        bump = false;
                        witness.onInitialized(transactionalId, producerId, epoch);
                        owner.onReady();
                    }
                });
    }

    private void use(long newProducerId, short newEpoch) {
        producerId = newProducerId;
        epoch = newEpoch;
        batches.begin(producerId, epoch);
    }

    /** Runs the transaction. */
    void run(SimTransaction next) {
        transaction = next;
        round = 0;
        endVersion = null;
        aborting = version == TransactionVersion.V2
                && !next.commit()
                && client.queue.random().nextInt(EMPTY_ABORTS) == 0;
        registered = aborting;
        step();
    }

    /** Whether a transaction is under way. */
    boolean isBusy() {
        return transaction != null;
    }

    boolean isDead() {
        return dead;
    }

    /** Describes the current activity, for failure messages. */
    String state() {
        String now = transaction == null ? "nothing" : transaction.name() + (aborting ? ", to be aborted" : "");
        return transactionalId + " (" + producerId + ", " + epoch + "): " + now;
    }

    /** Aborts the current transaction at the next opportunity. */
    void abandon() {
        aborting |= transaction != null;
    }

    /** From now on no transaction pauses before it ends. */
    void stopStalling() {
        stalls = false;
    }

    private void step() {
        if (aborting) {
            end(false);
        } else if (round == transaction.rounds().size() && transaction.offsets() == null) {
            end(transaction.commit());
        } else {
            // Without an answer the client does not know whether the partitions belong to the transaction.
            registered = true;
            if (round == transaction.rounds().size()) {
                addOffsets();
            } else {
                addPartitions(transaction.rounds().get(round).keySet());
            }
        }
    }

    private void addPartitions(Collection<TopicPartition> partitions) {
        if (version == TransactionVersion.V2) {
            produce();
            return;
        }
        Map<String, AddPartitionsToTxnTopic> topics = new TreeMap<>();
        partitions.forEach(partition -> topics.computeIfAbsent(
                        partition.topic(), name -> new AddPartitionsToTxnTopic().setName(name))
                .partitions()
                .add(partition.partition()));
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(transactionalId)
                .setV3AndBelowProducerId(producerId)
                .setV3AndBelowProducerEpoch(epoch);
        request.v3AndBelowTopics().addAll(topics.values());
        transactions.<AddPartitionsToTxnResponseData>call(request, VERSION, response -> {
            Errors error = worst(response);
            if (reaction(
                    "AddPartitionsToTxn",
                    error,
                    TransactionErrors.ofCoordinator(error),
                    () -> addPartitions(partitions))) {
                produce();
            }
        });
    }

    private static Errors worst(AddPartitionsToTxnResponseData response) {
        Errors worst = Errors.NONE;
        for (var topic : response.resultsByTopicV3AndBelow()) {
            for (var partition : topic.resultsByPartition()) {
                Errors error = Errors.forCode(partition.partitionErrorCode());
                worst = error == Errors.NONE || worst != Errors.NONE && error == Errors.OPERATION_NOT_ATTEMPTED
                        ? worst
                        : error;
            }
        }
        return worst;
    }

    private void produce() {
        boolean last = round == transaction.rounds().size() - 1 && transaction.offsets() == null;
        // it.
        if (last
                && transaction.commit()
                && version != offeredVersion()
                && client.queue.random().nextBoolean()) {
            // The application commits while these batches are still buffered, so they leave with the other version.
            beginToEnd();
        }
        batches.send(transaction.name(), transaction.rounds().get(round), version);
    }

    private void onProduced() {
        round++;
        step();
    }

    private void onRefused(Reaction reaction, Errors error) {
        if (reaction == Reaction.FATAL) {
            die(error);
            return;
        }
        aborting = true;
        bump |= reaction == Reaction.ABORT_AND_BUMP && version == TransactionVersion.V1;
        step();
    }

    private void addOffsets() {
        if (version == TransactionVersion.V2) {
            commitOffsets();
            return;
        }
        SimTransaction.GroupOffsets offsets = transaction.offsets();
        AddOffsetsToTxnRequestData request = new AddOffsetsToTxnRequestData()
                .setTransactionalId(transactionalId)
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setGroupId(offsets.group());
        transactions.<AddOffsetsToTxnResponseData>call(request, VERSION, response -> {
            Errors error = Errors.forCode(response.errorCode());
            if (reaction("AddOffsetsToTxn", error, TransactionErrors.ofCoordinator(error), this::addOffsets)) {
                commitOffsets();
            }
        });
    }

    private void commitOffsets() {
        SimTransaction.GroupOffsets offsets = transaction.offsets();
        TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData()
                .setTransactionalId(transactionalId)
                .setGroupId(offsets.group())
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setGenerationId(offsets.generation())
                .setMemberId(offsets.memberId());
        offsets.offsets().forEach((partition, offset) -> {
            witness.onSendingOffset(transaction.name(), offsets.group(), partition, offset);
            TxnOffsetCommitRequestTopic topic = new TxnOffsetCommitRequestTopic().setName(partition.topic());
            topic.partitions()
                    .add(new TxnOffsetCommitRequestPartition()
                            .setPartitionIndex(partition.partition())
                            .setCommittedOffset(offset)
                            .setCommittedMetadata(transaction.name()));
            request.topics().add(topic);
        });
        if (groups == null) {
            groups = new CoordinatorCalls(client, CoordinatorCalls.GROUP, offsets.group());
        }
        groups.<TxnOffsetCommitResponseData>call(request, requestVersion(version), response -> {
            Errors error = worst(response);
            if (reaction("TxnOffsetCommit", error, TransactionErrors.ofGroup(error, version), this::commitOffsets)) {
                endSoon();
            }
        });
    }

    /** Ends the transaction, sometimes after a pause. The client may be replaced during that pause. */
    private void endSoon() {
        if (client.queue.random().nextInt(STALLS) == 0 && stalls) {
            client.later(client.queue.random().nextInt(MAX_STALL_MS), () -> end(!aborting && transaction.commit()));
        } else {
            end(!aborting && transaction.commit());
        }
    }

    private static Errors worst(TxnOffsetCommitResponseData response) {
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                if (partition.errorCode() != Errors.NONE.code()) {
                    return Errors.forCode(partition.errorCode());
                }
            }
        }
        return Errors.NONE;
    }

    /** Reads the level again. EndTxn keeps the version so far, and an upgrade needs a new epoch after it. */
    private void beginToEnd() {
        endVersion = version;
        version = offeredVersion();
        if (version != endVersion) {
            client.queue.note(state() + " changes to " + version);
            witness.onSwitched(version);
            bump |= version == TransactionVersion.V2;
        }
    }

    private void end(boolean commit) {
        if (endVersion == null || !commit) {
            beginToEnd();
        }
        if (!registered) {
            onEnd(false);
            return;
        }
        witness.onDecided(transaction.name(), commit);
        sayEnd(commit);
    }

    private void sayEnd(boolean commit) {
        EndTxnRequestData request = new EndTxnRequestData()
                .setTransactionalId(transactionalId)
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setCommitted(commit);
        transactions.<EndTxnResponseData>call(request, requestVersion(endVersion), response -> {
            Errors error = Errors.forCode(response.errorCode());
            if (reaction("EndTxn", error, TransactionErrors.ofCoordinator(error), () -> sayEnd(commit))) {
                witness.onEnded(transaction.name(), transactionalId, producerId, epoch, commit, endVersion);
                // The Java client has already built its InitProducerId, with the epoch so far.
                if (endVersion == TransactionVersion.V2 && !bump) {
                    use(response.producerId(), response.producerEpoch());
                }
                onEnd(commit);
            }
        });
    }

    private void onEnd(boolean committed) {
        SimTransaction ended = transaction;
        transaction = null;
        owner.onEnded(ended, committed);
        if (bump) {
            init();
        } else {
            owner.onReady();
        }
    }

    /** Returns true if the caller can continue. Otherwise handles the error. */
    private boolean reaction(String api, Errors error, Reaction reaction, Runnable again) {
        if (dead) {
            return false;
        }
        switch (reaction) {
            case GO_ON -> {
                return true;
            }
            case RETRY -> client.later(CoordinatorCalls.BACKOFF_MS, again);
            case FIND_COORDINATOR -> {
                (api.equals("TxnOffsetCommit") ? groups : transactions).forgetCoordinator();
                client.later(CoordinatorCalls.BACKOFF_MS, again);
            }
            case ABORT, ABORT_AND_BUMP -> {
                client.queue.note(state() + ": " + api + " was refused: " + error);
                aborting = true;
                step();
            }
            case FATAL -> {
                client.queue.note(state() + ": " + api + " was refused: " + error);
                die(error);
            }
            default -> {
                witness.onUnexpected(client.name, api, error);
                die(error);
            }
        }
        return false;
    }

    private void die(Errors why) {
        if (level != null) {
            witness.onFatal(transactionalId, producerId, epoch, earlierClaims, why);
        }
        dead = true;
        transaction = null;
        batches.stop();
        owner.onFatal(why);
    }
}
