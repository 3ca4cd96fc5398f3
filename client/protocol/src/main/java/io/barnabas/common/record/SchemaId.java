package io.barnabas.common.record;

import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The id or GUID by which a record names a schema. The clients' library for schemas has the same, but it is not on the broker's
 * class path. Source: "Wire format" in the documentation of Confluent's serializers.
 *
 * @param id 0 if there is a GUID
 * @param guid null if there is an id
 * @param subject that of the key or value, in whose context the id is looked up; null for the default context
 */
public record SchemaId(int id, @Nullable UUID guid, @Nullable String subject) {
    /** The record header that names the key's schema in place of the key's first bytes. */
    public static final String KEY_HEADER = "__key_schema_id";
    /** The record header that names the value's schema in place of the value's first bytes. */
    public static final String VALUE_HEADER = "__value_schema_id";

    public SchemaId(int id, @Nullable UUID guid) {
        this(id, guid, null);
    }

    /** The same id with another subject. A GUID stays as it is, because it is valid in all contexts. */
    public SchemaId in(@Nullable String other) {
        return guid == null ? new SchemaId(id, null, other) : this;
    }

    public static SchemaId of(int id) {
        return new SchemaId(id, null);
    }

    /**
     * Reads a 0 and an id of 4 bytes, or a 1 and a GUID of 16, from index 0.
     *
     * @return null if the bytes begin with neither
     */
    public static @Nullable SchemaId read(ByteBuffer bytes) {
        if (bytes.limit() > Integer.BYTES && bytes.get(0) == 0) {
            return of(bytes.getInt(1));
        }
        return bytes.limit() > 2 * Long.BYTES && bytes.get(0) == 1
                ? new SchemaId(0, new UUID(bytes.getLong(1), bytes.getLong(1 + Long.BYTES)))
                : null;
    }

    @Override
    public String toString() {
        return guid == null ? Integer.toString(id) : guid.toString();
    }
}
