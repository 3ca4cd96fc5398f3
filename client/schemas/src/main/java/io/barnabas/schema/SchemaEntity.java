package io.barnabas.schema;

/**
 * A part of a schema that can have tags.
 *
 * @param path the path as the registry's REST API writes it in {@code entityPath}, such as {@code shop.Order.id}
 * @param isField false for a record, message or object
 */
public record SchemaEntity(String path, boolean isField) {}
