package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.client.SchemaRegistryException;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.flink.table.data.RowData;

/** Reads the values of a topic. An instance belongs to one thread. */
public interface ValueReader {
    /**
     * The fields of a value.
     *
     * @param inspector sees all fields as JSON, also those without a column. A text has no fields.
     * @throws IOException if the value does not have the form of the topic, so that it can never be read
     * @throws UnfitValueException if it has that form, but no correct row
     * @throws SchemaRegistryException if the registry fails. The value may be fine.
     */
    RowData read(byte[] value, Consumer<JsonNode> inspector) throws IOException;
}
