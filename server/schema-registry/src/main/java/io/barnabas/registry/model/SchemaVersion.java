package io.barnabas.registry.model;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * A version of a subject.
 *
 * @param version from 1
 * @param id names the content in its context; records contain it
 * @param isDeleted whether it is hidden but can still be read by its id
 * @param otherFields of the record, which newer registries may have written; null if there are none
 */
public record SchemaVersion(
        Subject subject, int version, int id, Content content, boolean isDeleted, ObjectNode otherFields) {
    public SchemaVersion deleted() {
        return new SchemaVersion(subject, version, id, content, true, otherFields);
    }

    public SchemaVersion withContent(Content newContent) {
        return new SchemaVersion(subject, version, id, newContent, isDeleted, otherFields);
    }
}
