package io.barnabas.sql.connector;

import io.barnabas.sql.format.Registry;
import io.barnabas.sql.format.TimeForm;
import io.barnabas.sql.format.TopicFormat;
import io.barnabas.sql.format.UnfitValueException;
import io.barnabas.sql.format.ValueReader;
import java.io.IOException;
import java.util.List;
import org.apache.flink.api.common.serialization.DeserializationSchema;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.connector.kafka.source.reader.deserializer.KafkaRecordDeserializationSchema;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.util.Collector;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Converts records to rows. Records in another format than the topic's are counted and skipped. A value that does not fit its column and a
 * failure of the registry end the statement instead. Deletions have no value and are no rows.
 */
final class RecordReader implements KafkaRecordDeserializationSchema<RowData> {
    private static final long serialVersionUID = 1;

    private final String topic;
    private final TopicFormat format;
    private final List<RecordColumn> recordColumns;
    private final Registry registry;
    private final JobSettings job;
    private final TypeInformation<RowData> type;

    private transient ValueReader values;
    private transient KeyText keys;
    private transient RowData.FieldGetter[] fields;
    private transient Counter skipped;

    /**
     * @param recordColumns the metadata columns, which follow the columns of the value
     * @param job null unless the statement is an INSERT of a named job
     */
    RecordReader(
            String topic,
            TopicFormat format,
            List<RecordColumn> recordColumns,
            Registry registry,
            JobSettings job,
            TypeInformation<RowData> type) {
        this.topic = topic;
        this.format = format;
        this.recordColumns = List.copyOf(recordColumns);
        this.registry = registry;
        this.job = job;
        this.type = type;
    }

    @Override
    public void open(DeserializationSchema.InitializationContext context) {
        open(context.getMetricGroup());
    }

    void open(MetricGroup metrics) {
        values = format.newReader(registry.toRead(topic + "-value"));
        keys = new KeyText(registry.toRead(topic + "-key"), registry::hasSubject);
        RowType row = format.row();
        fields = new RowData.FieldGetter[row.getFieldCount()];
        for (int i = 0; i < fields.length; i++) {
            fields[i] = RowData.createFieldGetter(row.getTypeAt(i), i);
        }
        skipped = metrics.counter("skippedRecords");
    }

    @Override
    public void deserialize(ConsumerRecord<byte[], byte[]> record, Collector<RowData> out) {
        if (record.value() == null) {
            return;
        }
        RowData row;
        try {
            byte[] value = format.kind() == TopicFormat.Kind.TEXT ? record.value() : SchemaHeader.value(record);
            row = row(record, values.read(value));
        } catch (UnfitValueException e) {
            if (job != null && job.skipsUnfit()) {
                skip(record, e.problem());
                return;
            }
            String reason = job == null
                    ? e.getMessage()
                    : e.problem() + ". To resume without such records, add --skip-unfit. Other types need a new job,"
                            + " which writes all results again";
            throw new UnfitValueException(
                    "The record at " + place(record) + " of " + record.topic() + " cannot be read. " + reason);
        } catch (IOException e) {
            skip(record, e.getMessage());
            return;
        }
        out.collect(row);
    }

    private void skip(ConsumerRecord<?, ?> record, String reason) {
        skipped.inc();
        SkippedRecords.add(record.topic(), new SkippedRecords.Skipped(1, place(record) + ": " + reason));
    }

    private static String place(ConsumerRecord<?, ?> record) {
        return "offset " + record.offset() + " of partition " + record.partition();
    }

    private RowData row(ConsumerRecord<byte[], byte[]> record, RowData value) {
        GenericRowData row = new GenericRowData(fields.length + recordColumns.size());
        for (int i = 0; i < fields.length; i++) {
            row.setField(i, fields[i].getFieldOrNull(value));
        }
        int time = format.timeIndex();
        if (time >= 0) {
            row.setField(time, row.isNullAt(time) ? RecordColumn.timestamp(record) : eventTime(row.getField(time)));
        }
        for (int i = 0; i < recordColumns.size(); i++) {
            row.setField(fields.length + i, recordColumns.get(i).read(record, keys));
        }
        return row;
    }

    private TimestampData eventTime(Object field) {
        TimestampData exact = TimeForm.read(field);
        if (exact == null) {
            throw UnfitValueException.of(
                    field.toString(), TopicFormat.TIME_FIELD, format.columns().getTypeAt(format.timeIndex()));
        }
        return format.hasFineTime() ? exact : TimestampData.fromEpochMillis(exact.getMillisecond());
    }

    @Override
    public TypeInformation<RowData> getProducedType() {
        return type;
    }
}
