package io.barnabas.sql.format;

import io.barnabas.schema.client.SchemaRegistryException;
import java.io.IOException;
import org.apache.flink.table.data.RowData;

/** Reads the values of a topic. An instance belongs to one thread. */
public interface ValueReader {
    /**
     * The fields of a value.
     *
     * @throws IOException if the value does not have the form of the topic, so that it can never be read
     * @throws UnfitValueException if it has that form, but no correct row
     * @throws SchemaRegistryException if the registry fails. The value may be fine.
     */
    RowData read(byte[] value) throws IOException;
}
