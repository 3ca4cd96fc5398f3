/** Values of records as rows of a table, and rows as values: JSON, Avro, Protobuf and plain text. */
package io.barnabas.sql.format;
