package io.barnabas.sql.format;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.schema.serde.MessageIndexes;
import java.io.Serializable;
import java.util.List;

/**
 * The message that gives a table its columns.
 *
 * @param indexes its position in the table's schema
 * @param finder finds it, and the messages of the records
 */
public record ProtobufMessage(
        @JsonProperty("indexes") List<Integer> indexes, @JsonProperty("finder") MessageIndexes finder)
        implements Serializable {}
