package io.barnabas.sql.connector;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.sql.format.Losses;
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
 * Converts records to rows. An unreadable record, or a field that a copy would lack, ends the statement unless the user
 * has chosen to skip and count them. A failure of the registry always ends it. Deletions have no value and are no rows.
 */
final class RecordReader implements KafkaRecordDeserializationSchema<RowData> {
    private static final long serialVersionUID = 1;

    private final String topic;
    private final TopicFormat format;
    private final List<RecordColumn> recordColumns;
    private final Registry registry;
    private final Losses losses;
    private final boolean skipsUnfit;
    private final boolean isOfJob;
    private final TypeInformation<RowData> type;

    private transient ValueReader values;
    private transient KeyText keys;
    private transient RowData.FieldGetter[] fields;
    private transient Counter skipped;
    private transient Counter incomplete;
    /** The field of the current record that a copy would lack, or null. */
    private transient String unknownField;

    /**
     * @param recordColumns the metadata columns, which follow the columns of the value
     * @param losses null if the user has declared the columns, and so has chosen what to read
     */
    RecordReader(
            String topic,
            TopicFormat format,
            List<RecordColumn> recordColumns,
            ConnectorSettings settings,
            Losses losses,
            TypeInformation<RowData> type) {
        this.topic = topic;
        this.format = format;
        this.recordColumns = List.copyOf(recordColumns);
        this.registry = settings.registry();
        this.skipsUnfit = settings.skipsUnfit();
        this.isOfJob = settings.job() != null;
        this.losses = losses;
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
        incomplete = metrics.counter("recordsWithUnknownFields");
    }

    @Override
    public void deserialize(ConsumerRecord<byte[], byte[]> record, Collector<RowData> out) {
        if (record.value() == null) {
            return;
        }
        RowData row;
        try {
            byte[] value = format.kind() == TopicFormat.Kind.TEXT ? record.value() : SchemaHeader.value(record);
            row = row(record, values.read(value, this::inspect));
        } catch (UnfitValueException e) {
            // A job cannot follow the advice to declare other columns.
            skip(record, e.problem(), isOfJob ? e.problem() : e.getMessage());
            return;
        } catch (IOException e) {
            skip(record, e.getMessage(), "The reason is that " + e.getMessage());
            return;
        }
        if (unknownField != null) {
            dropUnknownField(record);
        }
        out.collect(row);
    }

    private void inspect(JsonNode fields) {
        unknownField = losses == null ? null : losses.unknownField(format.row(), fields);
    }

    private void skip(ConsumerRecord<?, ?> record, String reason, String explanation) {
        if (!skipsUnfit) {
            throw failure(record, "cannot be read. " + explanation + ". To go on without such records");
        }
        skipped.inc();
        SkippedRecords.add(
                "Skipped records of " + record.topic(), new SkippedRecords.Skipped(1, place(record) + ": " + reason));
    }

    private void dropUnknownField(ConsumerRecord<?, ?> record) {
        if (!skipsUnfit) {
            throw failure(
                    record,
                    "has the field " + unknownField + ", which the table lacks, so the copy would lose it."
                            + (isOfJob ? "" : " Declare all columns with CREATE TABLE before the statement.")
                            + " To copy such records without their unknown fields");
        }
        incomplete.inc();
        SkippedRecords.add(
                "Records of " + record.topic() + " that were copied without an unknown field",
                new SkippedRecords.Skipped(1, place(record) + ", and the field " + unknownField));
    }

    private UnfitValueException failure(ConsumerRecord<?, ?> record, String problem) {
        return new UnfitValueException(
                "The record at " + place(record) + " of " + record.topic() + " " + problem + ", add --skip-unfit"
                        + (isOfJob ? ". Other columns need a new job, which writes all results again" : ""));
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
