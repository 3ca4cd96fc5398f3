package io.barnabas.sql.connector;

import io.barnabas.schema.serde.SchemaPrefix;
import io.barnabas.sql.format.Registry;
import io.barnabas.sql.format.RowFit;
import io.barnabas.sql.format.RowWriter;
import io.barnabas.sql.format.TopicFormat;
import java.util.List;
import org.apache.flink.api.common.serialization.SerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.table.connector.RuntimeConverter;
import org.apache.flink.table.connector.sink.DynamicTableSink.DataStructureConverter;
import org.apache.flink.table.data.RowData;
import org.apache.flink.types.Row;
import org.apache.flink.types.RowKind;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/** Converts rows to records. An updated row becomes a new record with the same key, and a retracted row a tombstone. */
final class RecordWriter implements KafkaRecordSerializationSchema<RowData> {
    private static final long serialVersionUID = 1;

    private final String topic;
    private final TopicFormat format;
    private final RowFit fit;
    private final int[] keyColumns;
    private final DataStructureConverter converter;
    private final Registry registry;

    private transient RowWriter values;

    /**
     * @param fit null if the rows already have the columns of the format
     * @param keyColumns null if rows have no key. Then they never change.
     * @param converter converts Flink's internal data with the type {@link TopicFormat#row}
     */
    RecordWriter(
            String topic,
            TopicFormat format,
            RowFit fit,
            int[] keyColumns,
            DataStructureConverter converter,
            Registry registry) {
        this.topic = topic;
        this.format = format;
        this.fit = fit;
        this.keyColumns = keyColumns;
        this.converter = converter;
        this.registry = registry;
    }

    @Override
    public void open(SerializationSchema.InitializationContext context, KafkaSinkContext sinkContext) {
        converter.open(RuntimeConverter.Context.create(RecordWriter.class.getClassLoader()));
        values = new RowWriter(format, row -> (Row) converter.toExternal(row), registry.toWrite(topic + "-value"));
    }

    @Override
    public ProducerRecord<byte[], byte[]> serialize(RowData result, KafkaSinkContext context, Long timestamp) {
        RowData row = fit == null ? result : fit.apply(result);
        byte[] key = keyColumns == null ? null : values.key(row, keyColumns);
        // After a filter such as HAVING, no new row may follow the old one of an update.
        if (row.getRowKind() == RowKind.DELETE || row.getRowKind() == RowKind.UPDATE_BEFORE) {
            return new ProducerRecord<>(topic, key, null);
        }
        if (format.hasFineTime() && !row.isNullAt(format.timeIndex())) {
            // Flink passes only a time that can drive windows.
            timestamp =
                    row.getTimestamp(format.timeIndex(), format.timeDigits()).getMillisecond();
        }
        Long eventTime = timestamp == null || timestamp < 0 ? null : timestamp;
        byte[] schema = values.schemaHeader();
        List<Header> headers = schema == null ? null : List.of(new RecordHeader(SchemaPrefix.VALUE_HEADER, schema));
        return new ProducerRecord<>(topic, null, eventTime, key, values.write(row), headers);
    }
}
