package io.barnabas.sql.connector;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.apache.flink.api.common.serialization.SerializationSchema;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.api.connector.sink2.CommitterInitContext;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.lineage.DefaultKafkaDatasetFacet;
import org.apache.flink.connector.kafka.lineage.DefaultKafkaDatasetIdentifier;
import org.apache.flink.connector.kafka.lineage.KafkaDatasetFacet;
import org.apache.flink.connector.kafka.lineage.KafkaDatasetFacetProvider;
import org.apache.flink.connector.kafka.sink.KafkaCommittable;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.KafkaWriterState;
import org.apache.flink.connector.kafka.sink.TransactionNamingStrategy;
import org.apache.flink.connector.kafka.sink.TwoPhaseCommittingStatefulSink;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.DataStreamSink;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.table.data.RowData;
import org.apache.flink.types.Either;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Flink's exactly-once sink, with one more record in each transaction: the name of its checkpoint. A job resumes from the last
 * checkpoint that was committed in this way. Flink alone resumes from the newest one, and loses that checkpoint's rows if the broker
 * has aborted their transaction meanwhile. The job must have one such sink, with one task.
 */
record TransactionalSink(KafkaSink<Either<RowData, String>> kafka, JobSettings job)
        implements TwoPhaseCommittingStatefulSink<Either<RowData, String>, KafkaWriterState, KafkaCommittable> {
    /** The producer's default for the delivery of a record. A longer outage ends the job. */
    private static final String TIMEOUT_MS = "120000";

    static DataStreamSink<?> write(
            DataStream<RowData> rows, String topic, RecordWriter writer, ConnectorSettings settings) {
        JobSettings job = settings.job();
        Properties client = new Properties();
        client.setProperty("transaction.timeout.ms", TIMEOUT_MS);
        client.setProperty("max.block.ms", TIMEOUT_MS);
        client.putAll(settings.client());
        KafkaSink<Either<RowData, String>> kafka = KafkaSink.<Either<RowData, String>>builder()
                .setKafkaProducerConfig(client)
                .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                .setTransactionalIdPrefix(job.transactionalIdPrefix())
                // The default leaves a transactional id in the broker for each checkpoint.
                .setTransactionNamingStrategy(TransactionNamingStrategy.POOLING)
                .setRecordSerializer(new Records(topic, writer, job.commitTopic()))
                .build();
        return rows.transform("checkpoint names", Types.EITHER(rows.getType(), Types.STRING), new CheckpointNames())
                .sinkTo(new TransactionalSink(kafka, job));
    }

    /** Adds the name of each checkpoint behind its rows. */
    private static final class CheckpointNames extends AbstractStreamOperator<Either<RowData, String>>
            implements OneInputStreamOperator<RowData, Either<RowData, String>> {
        private static final long serialVersionUID = 1;

        @Override
        public void processElement(StreamRecord<RowData> row) {
            output.collect(row.replace(Either.Left(row.getValue())));
        }

        @Override
        public void prepareSnapshotPreBarrier(long checkpointId) {
            String name = getRuntimeContext().getJobInfo().getJobId() + "/chk-" + checkpointId;
            output.collect(new StreamRecord<>(Either.Right(name)));
        }
    }

    private record Records(String topic, RecordWriter rows, String commitTopic)
            implements KafkaRecordSerializationSchema<Either<RowData, String>>, KafkaDatasetFacetProvider {
        @Override
        public void open(SerializationSchema.InitializationContext context, KafkaSinkContext sinkContext) {
            rows.open(context, sinkContext);
        }

        @Override
        public ProducerRecord<byte[], byte[]> serialize(
                Either<RowData, String> element, KafkaSinkContext context, Long timestamp) {
            return element.isLeft()
                    ? rows.serialize(element.left(), context, timestamp)
                    : new ProducerRecord<>(commitTopic, 0, utf8("checkpoint"), utf8(element.right()));
        }

        private static byte[] utf8(String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }

        /** Returns the topics in which Flink looks for open transactions. */
        @Override
        public Optional<KafkaDatasetFacet> getKafkaDatasetFacet() {
            return Optional.of(
                    new DefaultKafkaDatasetFacet(DefaultKafkaDatasetIdentifier.ofTopics(List.of(topic, commitTopic))));
        }
    }

    @Override
    public PrecommittingStatefulSinkWriter<Either<RowData, String>, KafkaWriterState, KafkaCommittable> createWriter(
            WriterInitContext context) throws IOException {
        return kafka.createWriter(context);
    }

    /** Creates a writer without the restored state, which lists the transactions that Flink would commit again. */
    @Override
    public PrecommittingStatefulSinkWriter<Either<RowData, String>, KafkaWriterState, KafkaCommittable> restoreWriter(
            WriterInitContext context, Collection<KafkaWriterState> state) throws IOException {
        return createWriter(context);
    }

    @Override
    public Committer<KafkaCommittable> createCommitter(CommitterInitContext context) {
        return new StrictCommitter(kafka.createCommitter(context), Path.of(job.folder()));
    }

    @Override
    public SimpleVersionedSerializer<KafkaCommittable> getCommittableSerializer() {
        return kafka.getCommittableSerializer();
    }

    @Override
    public SimpleVersionedSerializer<KafkaWriterState> getWriterStateSerializer() {
        return kafka.getWriterStateSerializer();
    }
}
