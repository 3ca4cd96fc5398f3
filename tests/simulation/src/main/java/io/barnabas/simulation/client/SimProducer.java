package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.InitProducerIdRequestData;
import io.barnabas.common.message.InitProducerIdResponseData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.simulation.world.SimNetwork;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Writes to some partitions, idempotently, with acks=all and up to five batches in flight per partition. Repeats the
 * batches in their order until they are acknowledged.
 */
public final class SimProducer extends SimClient {
    private static final short INIT_VERSION = 4;
    private static final short PRODUCE_VERSION = 9;
    private static final short ACKS_ALL = -1;
    private static final long BACKOFF_MS = 100;
    private static final int MAX_RECORDS = 3;
    private static final int MAX_IN_FLIGHT = 5;
    private static final int BURST_ONE_IN = 3;

    private final Witness witness;
    private final List<Stream> streams = new ArrayList<>();
    private final List<String> topics;
    private final int paceMs;
    private long producerId = -1;
    private boolean stopping;
    private int keys;
    private boolean compresses;
    private short acks = ACKS_ALL;
    private int requestTimeoutMs = TIMEOUT_MS;
    private int acksTimeoutMs = TIMEOUT_MS / 2;
    private Consumer<String> failureListener = description -> {};

    private record Batch(int sequence, int records) {}

    private static final class Stream {
        private final TopicPartition partition;
        private final List<Batch> unacknowledged = new ArrayList<>();
        private int nextSequence;
        private int inFlight;
        private boolean idle;
        private Errors lastError = Errors.NONE;

        Stream(TopicPartition partition) {
            this.partition = partition;
        }
    }

    /** @param paceMs pause between two writes to a partition, milliseconds */
    public SimProducer(
            SimNetwork network,
            String name,
            int node,
            List<Integer> brokers,
            List<TopicPartition> partitions,
            int paceMs,
            Witness witness) {
        super(network, name, node, brokers);
        this.witness = witness;
        this.paceMs = paceMs;
        partitions.forEach(partition -> streams.add(new Stream(partition)));
        this.topics = partitions.stream().map(TopicPartition::topic).distinct().toList();
    }

    /** Gives the records the keys k0, k1 and so on. Without this they have none. */
    public void useKeys(int count) {
        keys = count;
    }

    /** Compresses the batches with several records. So requests that the broker validates on other threads mix with those that it does not. */
    public void useCompression() {
        compresses = true;
    }

    /** Writes with acks=0, 1, or -1 for all. The first two are without idempotence. */
    public void useAcks(int newAcks) {
        acks = (short) newAcks;
    }

    /**
     * Reports each write that fails.
     *
     * @param newAcks 0, 1, or -1 for all. Only the last is idempotent
     * @param timeoutMs the value of request.timeout.ms
     */
    public void expectNoFailure(int newAcks, int timeoutMs, Consumer<String> listener) {
        acks = (short) newAcks;
        requestTimeoutMs = timeoutMs;
        acksTimeoutMs = timeoutMs;
        failureListener = listener;
    }

    /** The values of all records that it has made for a partition, in their order. */
    public List<String> values(TopicPartition partition) {
        return streams.stream()
                .filter(stream -> stream.partition.equals(partition))
                .flatMap(stream -> IntStream.range(0, stream.nextSequence).mapToObj(this::value))
                .toList();
    }

    /** Whether a record with this value comes from this producer. */
    public boolean isOwn(String value) {
        return value.startsWith(name + "/");
    }

    private String value(int sequence) {
        return name + "/" + sequence;
    }

    /** Begins to write. */
    public void start() {
        InitProducerIdRequestData request =
                new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(60_000);
        this.<InitProducerIdResponseData>send(
                anyBroker(),
                request,
                INIT_VERSION,
                response -> {
                    if (response.errorCode() != Errors.NONE.code()) {
                        queue.note(name + " gets no producer id: " + Errors.forCode(response.errorCode()));
                        later(BACKOFF_MS, this::start);
                        return;
                    }
                    producerId = response.producerId();
                    streams.forEach(this::next);
                },
                () -> later(BACKOFF_MS, this::start));
    }

    /** Begins no new batch. Unfinished batches are repeated until they are acknowledged. */
    public void stop() {
        stopping = true;
    }

    /** Pauses its process until the result is run. */
    public Runnable pause() {
        process.pause();
        return () -> process.resume(queue);
    }

    /** Ends its process at once. */
    public void kill() {
        process.end();
    }

    /** Whether all batches are acknowledged. */
    public boolean isDone() {
        return producerId >= 0 && streams.stream().allMatch(stream -> stream.idle);
    }

    /** Describes the unacknowledged batches, for failure messages. */
    public String unfinished() {
        return name + ": "
                + streams.stream()
                        .filter(stream -> !stream.idle)
                        .map(stream -> stream.partition + " waits for " + stream.unacknowledged)
                        .toList();
    }

    private void next(Stream stream) {
        if (stopping) {
            stream.idle = true;
            return;
        }
        int batches =
                queue.random().nextInt(BURST_ONE_IN) == 0 ? 1 + queue.random().nextInt(MAX_IN_FLIGHT) : 1;
        for (int i = 0; i < batches; i++) {
            Batch batch = new Batch(stream.nextSequence, 1 + queue.random().nextInt(MAX_RECORDS));
            stream.nextSequence += batch.records;
            stream.unacknowledged.add(batch);
        }
        transmit(stream);
    }

    private void transmit(Stream stream) {
        Leader leader = leader(stream.partition);
        if (leader == null) {
            again(stream);
            return;
        }
        stream.inFlight = stream.unacknowledged.size();
        for (Batch batch : stream.unacknowledged) {
            this.<ProduceResponseData>send(
                    leader.brokerId(),
                    request(stream, batch),
                    PRODUCE_VERSION,
                    requestTimeoutMs,
                    response -> {
                        onResponse(
                                stream,
                                batch,
                                leader,
                                response.responses().get(0).partitionResponses().get(0));
                        onReturned(stream);
                    },
                    () -> {
                        onFailure(stream, "no response");
                        onReturned(stream);
                    });
        }
        if (acks == 0) {
            stream.unacknowledged.clear();
            later(paceMs, () -> next(stream));
        }
    }

    private void onFailure(Stream stream, String reason) {
        failureListener.accept(name + " cannot write to " + stream.partition + " with acks=" + acks + ": " + reason);
    }

    private void onReturned(Stream stream) {
        if (--stream.inFlight > 0 || stream.idle) {
            return;
        }
        if (stream.unacknowledged.isEmpty()) {
            later(paceMs, () -> next(stream));
        } else {
            again(stream);
        }
    }

    private ProduceRequestData request(Stream stream, Batch batch) {
        RecordBatchBuilder records = new RecordBatchBuilder(
                compresses && batch.records > 1 ? Compression.of(CompressionType.LZ4) : Compression.NONE);
        if (acks == ACKS_ALL) {
            records.producerState(producerId, (short) 0, batch.sequence);
        }
        for (int i = 0; i < batch.records; i++) {
            String value = value(batch.sequence + i);
            byte[] key = keys == 0 ? null : ("k" + (batch.sequence + i) % keys).getBytes(StandardCharsets.US_ASCII);
            records.append(1_700_000_000_000L, key, value.getBytes(StandardCharsets.US_ASCII));
        }
        TopicProduceData topic = new TopicProduceData().setName(stream.partition.topic());
        topic.partitionData()
                .add(new PartitionProduceData()
                        .setIndex(stream.partition.partition())
                        .setRecords(records.build()));
        ProduceRequestData request = new ProduceRequestData().setAcks(acks).setTimeoutMs(acksTimeoutMs);
        request.topicData().add(topic);
        return request;
    }

    private void onResponse(
            Stream stream, Batch batch, Leader leader, ProduceResponseData.PartitionProduceResponse response) {
        Errors error = Errors.forCode(response.errorCode());
        if (error != Errors.NONE) {
            onFailure(stream, error.name());
        }
        if (error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER && !batch.equals(stream.unacknowledged.get(0))) {
            // A batch before it has failed.
            return;
        }
        if (error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER
                && witness.isOnlyRemote(stream.partition, producerId, batch.sequence)) {
            // As in Apache Kafka. Only the simulation's local retention is shorter than the retries of a producer.
            stream.unacknowledged.remove(batch);
            return;
        }
        switch (error) {
            case NONE -> {
                if (acks == ACKS_ALL) {
                    witness.onAcknowledged(
                            stream.partition, response.baseOffset(), producerId, batch.sequence, batch.records);
                }
                stream.unacknowledged.remove(batch);
                stream.lastError = error;
            }
            case OUT_OF_ORDER_SEQUENCE_NUMBER, UNKNOWN_PRODUCER_ID, INVALID_PRODUCER_EPOCH ->
                // An old leader that does not know of its successor may answer this.
                stream.idle |= witness.onLostSequence(
                        stream.partition, leader.brokerId(), name + " at " + batch.sequence + ": " + error);
            default -> {
                if (stream.lastError != error) {
                    stream.lastError = error;
                    queue.note(name + " writes to " + stream.partition + ": " + error + " "
                            + (response.errorMessage() == null ? "" : response.errorMessage()));
                }
            }
        }
    }

    private void again(Stream stream) {
        later(BACKOFF_MS, () -> refreshMetadata(topics, () -> transmit(stream)));
    }
}
