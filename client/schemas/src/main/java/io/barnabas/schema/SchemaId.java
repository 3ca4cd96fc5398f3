package io.barnabas.schema;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.Serializable;
import java.util.UUID;

/**
 * What a record says about its schema: the registry's id, or the GUID that newer serializers write.
 *
 * @param id 0 if there is a GUID
 * @param guid null if there is an id
 */
public record SchemaId(@JsonProperty("id") int id, @JsonProperty("guid") UUID guid) implements Serializable {
    public static SchemaId of(int id) {
        return new SchemaId(id, null);
    }

    public static SchemaId of(UUID guid) {
        return new SchemaId(0, guid);
    }

    @Override
    public String toString() {
        return guid == null ? Integer.toString(id) : guid.toString();
    }
}
