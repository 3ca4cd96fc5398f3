package io.barnabas.sql.connector;

import io.barnabas.sql.format.RowFit;
import io.barnabas.sql.format.RowWriter;
import io.barnabas.sql.format.TopicFormat;
import java.util.Properties;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.sink.DataStreamSinkProvider;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.connector.sink.SinkV2Provider;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.utils.TypeConversions;
import org.apache.flink.types.RowKind;

/** Writes to a topic. */
public final class TopicSink implements DynamicTableSink {
    private final String topic;
    private final TopicFormat format;
    private final RowFit fit;
    private final ConnectorSettings settings;
    private int[] key;

    /** @param fit converts the query's rows, or is null if Flink has cast them to the columns of the format */
    public TopicSink(String topic, TopicFormat format, RowFit fit, ConnectorSettings settings) {
        if (!RowWriter.canWrite(format)) {
            throw new IllegalArgumentException(
                    "INSERT cannot write to the topic " + topic
                            + ". It writes plain JSON, text, and Avro with the columns of its schema, but not JSON Schema or Protobuf");
        }
        this.topic = topic;
        this.format = fit == null ? format : fit.format();
        this.fit = fit;
        this.settings = settings;
    }

    /** Sets the positions of the columns that identify a row. Without them, records have no key. */
    public void setKey(int[] columns) {
        key = fit == null ? columns.clone() : fit.positions(columns);
    }

    @Override
    public ChangelogMode getChangelogMode(ChangelogMode requestedMode) {
        return ChangelogMode.newBuilder()
                .addContainedKind(RowKind.INSERT)
                .addContainedKind(RowKind.UPDATE_AFTER)
                .addContainedKind(RowKind.DELETE)
                .build();
    }

    @Override
    public SinkRuntimeProvider getSinkRuntimeProvider(Context context) {
        RecordWriter writer = new RecordWriter(
                topic,
                format,
                fit,
                key,
                context.createDataStructureConverter(TypeConversions.fromLogicalToDataType(format.row())),
                settings.registry());
        if (settings.job() != null) {
            return (DataStreamSinkProvider) (provider, rows) -> TransactionalSink.write(rows, topic, writer, settings);
        }
        Properties client = new Properties();
        client.putAll(settings.client());
        return SinkV2Provider.of(KafkaSink.<RowData>builder()
                .setKafkaProducerConfig(client)
                .setBootstrapServers(settings.client().get("bootstrap.servers"))
                .setDeliveryGuarantee(DeliveryGuarantee.AT_LEAST_ONCE)
                .setRecordSerializer(writer)
                .build());
    }

    @Override
    public DynamicTableSink copy() {
        TopicSink copy = new TopicSink(topic, format, fit, settings);
        copy.key = key;
        return copy;
    }

    @Override
    public String asSummaryString() {
        return "topic " + topic;
    }
}
