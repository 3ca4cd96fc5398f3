package io.barnabas.sql.format;

import io.barnabas.schema.serde.SchemaPrefix;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.flink.formats.avro.RowDataToAvroConverters;
import org.apache.flink.formats.avro.RowDataToAvroConverters.RowDataToAvroConverter;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.types.Row;

/** Writes rows as values of a topic. An instance belongs to one thread. */
public final class RowWriter {
    private final TopicFormat format;
    private final RowData.FieldGetter[] columns;
    private final Function<RowData, byte[]> encoder;

    /** @param toRow converts Flink's internal data with the type {@link TopicFormat#row} */
    public RowWriter(TopicFormat format, Function<RowData, Row> toRow) {
        this.format = format;
        RowType types = format.columns();
        columns = new RowData.FieldGetter[types.getFieldCount()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = RowData.createFieldGetter(types.getTypeAt(i), i);
        }
        encoder = switch (format.kind()) {
            case JSON ->
                row -> RowToJson.object(toRow.apply(row), format.row().getFieldNames())
                        .toString()
                        .getBytes(StandardCharsets.UTF_8);
            case AVRO -> avroEncoder(format);
            case TEXT -> row -> row.isNullAt(0) ? null : row.getString(0).toBytes();
        };
    }

    public byte[] write(RowData row) {
        GenericRowData fields = new GenericRowData(columns.length);
        for (int i = 0; i < columns.length; i++) {
            fields.setField(i, columns[i].getFieldOrNull(row));
        }
        int time = format.timeIndex();
        if (time >= 0 && !row.isNullAt(time)) {
            fields.setField(time, format.time().write(row.getTimestamp(time, 3)));
        }
        return encoder.apply(fields);
    }

    private static Function<RowData, byte[]> avroEncoder(TopicFormat format) {
        Schema schema = new Schema.Parser()
                .setValidateDefaults(false)
                .parse(format.avro().schema());
        RowDataToAvroConverter converter = RowDataToAvroConverters.createConverter(format.row(), false);
        GenericDatumWriter<Object> writer = new GenericDatumWriter<>(schema);
        return row -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            BinaryEncoder encoder = EncoderFactory.get().directBinaryEncoder(bytes, null);
            try {
                writer.write(converter.convert(schema, row), encoder);
            } catch (IOException e) {
                throw new UncheckedIOException("Memory can be written", e);
            }
            return SchemaPrefix.prepend(format.avro().id(), bytes.toByteArray());
        };
    }
}
