package io.barnabas.sql.format;

import io.barnabas.schema.serde.MessageIndexes;
import java.io.Serializable;
import java.util.List;

/**
 * The message that gives a table its columns.
 *
 * @param indexes its position in the table's schema
 * @param finder finds it, and the messages of the records
 */
public record ProtobufMessage(List<Integer> indexes, MessageIndexes finder) implements Serializable {}
