package io.barnabas.schema.serde;

import java.util.Arrays;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryData;

/**
 * Converts between Avro's binary encoding and the keys and values of records. These have a {@link SchemaPrefix}. If the whole
 * schema is {@code bytes}, they lack the length that Avro writes first, as with Confluent's serializers.
 */
public final class AvroFraming {
    private static final int MAX_LENGTH_BYTES = 5;

    private AvroFraming() {}

    /** The key or value of a record for a value in Avro's encoding. */
    public static byte[] wrap(int schemaId, Schema schema, byte[] encoded) {
        return SchemaPrefix.prepend(schemaId, payload(schema, encoded));
    }

    /** The same without the prefix. */
    static byte[] payload(Schema schema, byte[] encoded) {
        if (schema.getType() != Schema.Type.BYTES) {
            return encoded;
        }
        BinaryInput input = new BinaryInput(encoded, 0);
        return input.readBytes(input.readZigZag());
    }

    /** Avro's encoding of a key or value that has a prefix. */
    public static BinaryInput unwrap(Schema schema, byte[] data) {
        if (schema.getType() != Schema.Type.BYTES) {
            return new BinaryInput(data, SchemaPrefix.size(data));
        }
        int length = data.length - SchemaPrefix.size(data);
        byte[] prefix = new byte[MAX_LENGTH_BYTES];
        int start = BinaryData.encodeInt(length, prefix, 0);
        byte[] encoded = Arrays.copyOf(prefix, start + length);
        System.arraycopy(data, SchemaPrefix.size(data), encoded, start, length);
        return new BinaryInput(encoded, 0);
    }
}
