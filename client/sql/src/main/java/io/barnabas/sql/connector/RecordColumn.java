package io.barnabas.sql.connector;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.types.DataType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** The columns for the parts of a record other than its value. */
public enum RecordColumn {
    KEY("_key", DataTypes.STRING(), (record, keys) -> StringData.fromString(keys.of(record))),
    PARTITION("_partition", DataTypes.INT(), (record, keys) -> record.partition()),
    OFFSET("_offset", DataTypes.BIGINT(), (record, keys) -> record.offset()),
    TIMESTAMP("_timestamp", DataTypes.TIMESTAMP_LTZ(3), (record, keys) -> timestamp(record)),
    HEADERS("_headers", DataTypes.MAP(DataTypes.STRING(), DataTypes.STRING()), (record, keys) -> headers(record)),
    /** The column {@code ts} of topics whose values have no such field. Flink allows one column for each name here. */
    TIME("time", DataTypes.TIMESTAMP_LTZ(3), (record, keys) -> timestamp(record));

    /** The columns that each table has. {@code SELECT *} leaves them out. */
    public static final Set<RecordColumn> HIDDEN = Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(TIME)));

    private final String columnName;
    private final DataType type;
    private final BiFunction<ConsumerRecord<byte[], byte[]>, KeyText, Object> reader;

    RecordColumn(String columnName, DataType type, BiFunction<ConsumerRecord<byte[], byte[]>, KeyText, Object> reader) {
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
    Object read(ConsumerRecord<byte[], byte[]> record, KeyText keys) {
        return reader.apply(record, keys);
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

    private static GenericMapData headers(ConsumerRecord<byte[], byte[]> record) {
        Map<StringData, StringData> headers = new HashMap<>();
        for (Header header : record.headers()) {
            headers.put(StringData.fromString(header.key()), StringData.fromString(KeyText.ofBytes(header.value())));
        }
        return new GenericMapData(headers);
    }
}
