package io.barnabas.registry.model;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * A version of a subject.
 *
 * @param version the version's number, from 1
 * @param id names the content in its context; records contain it
 * @param guids name the content in all contexts and registries; records can contain one instead. Null to derive them
 * @param isDeleted whether it is hidden but can still be read by its id
 * @param otherFields further fields of the record, which newer registries may have written; null if there are none
 */
public record SchemaVersion(
        Subject subject, int version, int id, Guids guids, Content content, boolean isDeleted, ObjectNode otherFields) {
    public SchemaVersion {
        guids = guids == null ? Guids.derive(subject, content) : guids;
    }

    /** A new version. */
    public SchemaVersion(Subject subject, int version, int id, Guids guids, Content content) {
        this(subject, version, id, guids, content, false, null);
    }

    public SchemaVersion deleted() {
        return new SchemaVersion(subject, version, id, guids, content, true, otherFields);
    }

    public SchemaVersion withContent(Content newContent) {
        return new SchemaVersion(subject, version, id, guids, newContent, isDeleted, otherFields);
    }
}
