package io.barnabas.sql.connector;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.types.DataType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** The columns for the parts of a record other than its value. */
public enum RecordColumn {
    KEY("_key", DataTypes.STRING(), record -> text(record.key())),
    PARTITION("_partition", DataTypes.INT(), ConsumerRecord::partition),
    OFFSET("_offset", DataTypes.BIGINT(), ConsumerRecord::offset),
    TIMESTAMP("_timestamp", DataTypes.TIMESTAMP_LTZ(3), RecordColumn::timestamp),
    HEADERS("_headers", DataTypes.MAP(DataTypes.STRING(), DataTypes.STRING()), RecordColumn::headers),
    /** The column {@code ts} of topics whose values have no such field. Flink allows one column for each name here. */
    TIME("time", DataTypes.TIMESTAMP_LTZ(3), RecordColumn::timestamp);

    /** The columns that each table has. {@code SELECT *} leaves them out. */
    public static final Set<RecordColumn> HIDDEN = Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(TIME)));

    private final String columnName;
    private final DataType type;
    private final Function<ConsumerRecord<byte[], byte[]>, Object> reader;

    RecordColumn(String columnName, DataType type, Function<ConsumerRecord<byte[], byte[]>, Object> reader) {
        this.columnName = columnName;
        this.type = type;
        this.reader = reader;
    }

    /** The column's name, which does not need quotes. */
    public String columnName() {
        return columnName;
    }

    public DataType type() {
        return type;
    }

    /** The value as Flink's internal data. */
    Object read(ConsumerRecord<byte[], byte[]> record) {
        return reader.apply(record);
    }

    static RecordColumn of(String columnName) {
        return Arrays.stream(values())
                .filter(column -> column.columnName.equals(columnName))
                .findFirst()
                .orElseThrow();
    }

    static TimestampData timestamp(ConsumerRecord<byte[], byte[]> record) {
        return TimestampData.fromEpochMillis(record.timestamp());
    }

    private static StringData text(byte[] bytes) {
        return bytes == null ? null : StringData.fromString(new String(bytes, StandardCharsets.UTF_8));
    }

    private static GenericMapData headers(ConsumerRecord<byte[], byte[]> record) {
        Map<StringData, StringData> headers = new HashMap<>();
        for (Header header : record.headers()) {
            headers.put(StringData.fromString(header.key()), text(header.value()));
        }
        return new GenericMapData(headers);
    }
}
