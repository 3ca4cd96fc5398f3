package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ProduceResponseData.PartitionProduceResponse;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.simulation.client.TransactionErrors.Reaction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The writing part of a transactional producer. It has up to five batches in flight per partition, and repeats them in
 * their order until they are acknowledged.
 */
final class TransactionBatches {
    private static final int PRODUCE_VERSION = 9;
    private static final int PRODUCE_VERSION_THAT_ADDS = 12;
    private static final long BACKOFF_MS = 100;
    /** A short timeout, so that the client sometimes gives up on a batch that is still written later. */
    private static final int TIMEOUT_MS = 1_200;

    /** The client gives up the batch after one in this many lost responses, as after a delivery time-out. */
    private static final int GIVES_UP = 3;

    private static final int MAX_IN_FLIGHT = 5;

    private final SimClient client;
    private final String transactionalId;
    private final Witnesses witnesses;
    private final Runnable onProduced;
    private final BiConsumer<Reaction, Errors> onRefused;
    private final Map<TopicPartition, Integer> nextSequences = new HashMap<>();
    private long producerId;
    private short epoch;
    private TransactionVersion version;
    private int waiting;
    private Reaction refusal;
    private Errors refusedWith = Errors.NONE;
    private boolean stopped;

    private record Batch(String transaction, TopicPartition partition, List<SimTransaction.Item> items, int sequence) {}

    /** The batches of one partition. */
    private static final class Stream {
        private final TopicPartition partition;
        private final List<Batch> unacknowledged = new ArrayList<>();
        private int inFlight;
        private boolean lost;

        Stream(TopicPartition partition) {
            this.partition = partition;
        }
    }

    TransactionBatches(
            SimClient client,
            String transactionalId,
            Witnesses witnesses,
            Runnable onProduced,
            BiConsumer<Reaction, Errors> onRefused) {
        this.client = client;
        this.transactionalId = transactionalId;
        this.witnesses = witnesses;
        this.onProduced = onProduced;
        this.onRefused = onRefused;
    }

    /** The producer has another epoch, so its numbering restarts. */
    void begin(long newProducerId, short newEpoch) {
        if (producerId != newProducerId || epoch != newEpoch) {
            nextSequences.clear();
        }
        producerId = newProducerId;
        epoch = newEpoch;
    }

    void stop() {
        stopped = true;
    }

    /** Writes these batches at the same time, and calls one of the two callbacks when none is in flight any more. */
    void send(String transaction, Map<TopicPartition, List<SimTransaction.Item>> all, TransactionVersion newVersion) {
        version = newVersion;
        refusal = Reaction.GO_ON;
        refusedWith = Errors.NONE;
        waiting = all.size();
        all.forEach((partition, items) -> {
            witnesses.transactions().onSending(transaction, partition, items.size());
            transmit(split(transaction, partition, items));
        });
    }

    private Stream split(String transaction, TopicPartition partition, List<SimTransaction.Item> items) {
        int sequence = nextSequences.getOrDefault(partition, 0);
        nextSequences.put(partition, sequence + items.size());
        Stream stream = new Stream(partition);
        int count = Math.min(items.size(), 1 + client.queue.random().nextInt(MAX_IN_FLIGHT));
        for (int i = 0; i < count; i++) {
            int from = items.size() * i / count;
            int to = items.size() * (i + 1) / count;
            stream.unacknowledged.add(new Batch(transaction, partition, items.subList(from, to), sequence + from));
        }
        return stream;
    }

    private void transmit(Stream stream) {
        if (stopped) {
            return;
        }
        SimClient.Leader leader = client.leader(stream.partition);
        if (leader == null) {
            again(stream);
            return;
        }
        stream.lost = false;
        stream.inFlight = stream.unacknowledged.size();
        for (Batch batch : stream.unacknowledged) {
            client.<ProduceResponseData>send(
                    leader.brokerId(),
                    request(batch),
                    version == TransactionVersion.V2 ? PRODUCE_VERSION_THAT_ADDS : PRODUCE_VERSION,
                    TIMEOUT_MS,
                    response -> {
                        onResponse(
                                stream,
                                batch,
                                response.responses().get(0).partitionResponses().get(0));
                        onReturned(stream);
                    },
                    () -> {
                        stream.lost = true;
                        onReturned(stream);
                    });
        }
    }

    private ProduceRequestData request(Batch batch) {
        RecordBatchBuilder records = new RecordBatchBuilder(Compression.NONE);
        records.producerState(producerId, epoch, batch.sequence).transactional(true);
        for (SimTransaction.Item item : batch.items) {
            records.append(
                    1_700_000_000_000L,
                    bytes(item.key()),
                    bytes(item.value()),
                    new Header(TransactionWitness.NAME, bytes(batch.transaction)));
        }
        TopicProduceData topic = new TopicProduceData().setName(batch.partition.topic());
        topic.partitionData()
                .add(new PartitionProduceData()
                        .setIndex(batch.partition.partition())
                        .setRecords(records.build()));
        ProduceRequestData request = new ProduceRequestData()
                .setTransactionalId(transactionalId)
                .setAcks((short) -1)
                .setTimeoutMs(TIMEOUT_MS / 2);
        request.topicData().add(topic);
        return request;
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.US_ASCII);
    }

    private void onReturned(Stream stream) {
        if (--stream.inFlight > 0) {
            return;
        }
        if (stream.lost && client.queue.random().nextInt(GIVES_UP) == 0) {
            // The batch may still be written, so the sequence continues with another epoch.
            refused(Reaction.ABORT_AND_BUMP, Errors.NETWORK_EXCEPTION);
        }
        if (stream.unacknowledged.isEmpty()) {
            done();
        } else {
            again(stream);
        }
    }

    private void onResponse(Stream stream, Batch batch, PartitionProduceResponse response) {
        Errors error = Errors.forCode(response.errorCode());
        if (error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER && !batch.equals(stream.unacknowledged.get(0))) {
            // A batch before it has failed.
            return;
        }
        if (error == Errors.UNKNOWN_SERVER_ERROR) {
            witnesses.transactions().onAppendFailed(client.name, batch.partition);
        }
        Reaction reaction = TransactionErrors.ofProduce(error, version);
        switch (reaction) {
            case GO_ON -> {
                if (error == Errors.NONE) {
                    witnesses
                            .plain()
                            .onAcknowledged(
                                    batch.partition,
                                    response.baseOffset(),
                                    producerId,
                                    batch.sequence,
                                    batch.items.size());
                }
                stream.unacknowledged.remove(batch);
            }
            case RETRY -> {}
            case UNEXPECTED -> witnesses.transactions().onUnexpected(client.name, "Produce", error);
            default -> {
                client.queue.note(
                        client.name + " may not write to " + batch.partition + " in epoch " + epoch + ": " + error);
                refused(reaction, error);
            }
        }
    }

    private void refused(Reaction reaction, Errors error) {
        refusal = refusal == Reaction.FATAL ? refusal : reaction;
        refusedWith = error;
    }

    private void done() {
        waiting--;
        if (stopped || waiting > 0) {
            return;
        }
        if (refusal == Reaction.GO_ON) {
            onProduced.run();
        } else {
            onRefused.accept(refusal, refusedWith);
        }
    }

    private void again(Stream stream) {
        if (refusal != Reaction.GO_ON) {
            // The transaction has already failed, so these batches are not retried.
            done();
            return;
        }
        client.later(
                BACKOFF_MS, () -> client.refreshMetadata(List.of(stream.partition.topic()), () -> transmit(stream)));
    }
}
