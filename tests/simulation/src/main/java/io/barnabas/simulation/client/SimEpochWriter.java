package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.InitProducerIdRequestData;
import io.barnabas.common.message.InitProducerIdResponseData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.TransactionLogKey;
import io.barnabas.common.message.TransactionLogValue;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.coordinator.common.GroupPartitioner;
import io.barnabas.simulation.broker.Codec;
import io.barnabas.simulation.world.SimNetwork;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Gives transactional ids an epoch that overflows soon, as after 32,000 transactions. It gets a producer id, and writes a
 * record with a high epoch to {@code __transaction_state}. A coordinator reads that record when it loads the partition again.
 */
public final class SimEpochWriter extends SimClient {
    /** Only this client id may write to internal topics. */
    private static final String CLIENT_ID = "__admin_client";

    private static final String TOPIC = "__transaction_state";
    private static final int PARTITIONS = 2;
    private static final int INIT_VERSION = 4;
    private static final int PRODUCE_VERSION = 9;
    private static final short RECORD_VERSION = 0;
    private static final int MAX_EPOCHS_LEFT = 20;

    private int unwritten;

    public SimEpochWriter(SimNetwork network, int node, List<Integer> brokers) {
        super(network, CLIENT_ID, node, brokers);
    }

    /** Starts to write the record of this id. */
    public void age(String transactionalId) {
        unwritten++;
        init(transactionalId);
    }

    public boolean isDone() {
        return unwritten == 0;
    }

    private void init(String transactionalId) {
        InitProducerIdRequestData request = new InitProducerIdRequestData()
                .setTransactionalId(transactionalId)
                .setTransactionTimeoutMs(TIMEOUT_MS);
        new CoordinatorCalls(this, CoordinatorCalls.TRANSACTION, transactionalId)
                .<InitProducerIdResponseData>call(request, INIT_VERSION, response -> {
                    if (response.errorCode() == Errors.NONE.code()) {
                        refreshMetadata(List.of(TOPIC), () -> write(transactionalId, response.producerId()));
                    } else {
                        retry(transactionalId);
                    }
                });
    }

    private void retry(String transactionalId) {
        later(CoordinatorCalls.BACKOFF_MS, () -> init(transactionalId));
    }

    private void write(String transactionalId, long producerId) {
        int partition = GroupPartitioner.partitionFor(transactionalId, PARTITIONS);
        Leader leader = leader(new TopicPartition(TOPIC, partition));
        if (leader == null) {
            retry(transactionalId);
            return;
        }
        TransactionLogValue empty = new TransactionLogValue()
                .setProducerId(producerId)
                .setProducerEpoch((short) (Short.MAX_VALUE - 1 - queue.random().nextInt(MAX_EPOCHS_LEFT)))
                .setTransactionTimeoutMs(TIMEOUT_MS)
                .setTransactionPartitions(null)
                .setTransactionLastUpdateTimestampMs(queue.cleanerTime().milliseconds())
                .setTransactionStartTimestampMs(-1);
        RecordBatchBuilder records = new RecordBatchBuilder(Compression.NONE);
        records.append(
                empty.transactionLastUpdateTimestampMs(),
                stored(new TransactionLogKey().setTransactionalId(transactionalId)),
                stored(empty));
        TopicProduceData topic = new TopicProduceData().setName(TOPIC);
        topic.partitionData().add(new PartitionProduceData().setIndex(partition).setRecords(records.build()));
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS / 2);
        request.topicData().add(topic);
        this.<ProduceResponseData>send(
                leader.brokerId(),
                request,
                PRODUCE_VERSION,
                response -> {
                    if (response.responses().get(0).partitionResponses().get(0).errorCode() == Errors.NONE.code()) {
                        unwritten--;
                    } else {
                        retry(transactionalId);
                    }
                },
                () -> retry(transactionalId));
    }

    private static byte[] stored(ApiMessage message) {
        byte[] fields = Codec.encode(message, RECORD_VERSION);
        return ByteBuffer.allocate(Short.BYTES + fields.length)
                .putShort(RECORD_VERSION)
                .put(fields)
                .array();
    }
}
