package io.barnabas.sql.connector;

import io.barnabas.schema.serde.SchemaPrefix;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Reads the header in which a record can name the schema of its value. */
public final class SchemaHeader {
    private SchemaHeader() {}

    /** The value with the id of its schema in front, if it has one. */
    public static byte[] value(ConsumerRecord<byte[], byte[]> record) {
        Header header = record.headers().lastHeader(SchemaPrefix.VALUE_HEADER);
        return SchemaPrefix.join(header == null ? null : header.value(), record.value());
    }
}
