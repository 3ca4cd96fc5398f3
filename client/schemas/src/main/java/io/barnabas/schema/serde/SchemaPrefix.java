package io.barnabas.schema.serde;

import io.barnabas.schema.SchemaId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;

/**
 * The beginning of keys and values with a schema: a 0 and the schema's id in 4 bytes, or a 1 and its GUID in 16. Serializers can
 * also put it into a header of the record. Source: "Wire format" in the documentation of Confluent's serializers.
 */
public final class SchemaPrefix {
    /** The record header that has the prefix of the key. */
    public static final String KEY_HEADER = "__key_schema_id";
    /** The record header that has the prefix of the value. */
    public static final String VALUE_HEADER = "__value_schema_id";

    private static final byte ID = 0;
    private static final byte GUID = 1;
    private static final int ID_BYTES = 1 + Integer.BYTES;
    private static final int GUID_BYTES = 1 + 2 * Long.BYTES;

    private SchemaPrefix() {}

    /** Whether bytes can begin with a prefix. Other data may look the same. */
    public static boolean isPresent(byte[] data) {
        return data != null && data.length > 0 && (data[0] == ID || data[0] == GUID) && data.length >= size(data);
    }

    /** The bytes that the prefix takes in data that has one. */
    public static int size(byte[] data) {
        return data[0] == ID ? ID_BYTES : GUID_BYTES;
    }

    /** The schema of data that has a prefix. */
    public static SchemaId schemaId(byte[] data) {
        ByteBuffer bytes = ByteBuffer.wrap(data).position(1);
        return data[0] == ID ? SchemaId.of(bytes.getInt()) : SchemaId.of(new UUID(bytes.getLong(), bytes.getLong()));
    }

    /** The prefix that names a schema. */
    public static byte[] of(SchemaId schema) {
        UUID guid = schema.guid();
        return guid == null
                ? ByteBuffer.allocate(ID_BYTES).put(ID).putInt(schema.id()).array()
                : ByteBuffer.allocate(GUID_BYTES)
                        .put(GUID)
                        .putLong(guid.getMostSignificantBits())
                        .putLong(guid.getLeastSignificantBits())
                        .array();
    }

    /** The encoded value after a prefix with an id. */
    public static byte[] prepend(int schemaId, byte[] value) {
        return join(of(SchemaId.of(schemaId)), value);
    }

    /**
     * A key or value with its prefix in front, wherever the record has it. Protobuf's message indexes move with it.
     *
     * @param header the value of the record's last {@link #KEY_HEADER} or {@link #VALUE_HEADER}; null if it has none
     * @param data null stays null
     */
    public static byte[] join(byte[] header, byte[] data) {
        if (data == null || !isPresent(header)) {
            return data;
        }
        byte[] joined = Arrays.copyOf(header, header.length + data.length);
        System.arraycopy(data, 0, joined, header.length, data.length);
        return joined;
    }
}
