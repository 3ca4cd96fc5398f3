package io.barnabas.registry.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.UUID;

/**
 * A version of a subject.
 *
 * @param version the version's number, from 1
 * @param id names the content in its context; records contain it
 * @param guid names the content in all contexts and registries; records can contain it instead. Null to derive it
 * @param isDeleted whether it is hidden but can still be read by its id
 * @param otherFields further fields of the record, which newer registries may have written; null if there are none
 */
public record SchemaVersion(
        Subject subject, int version, int id, UUID guid, Content content, boolean isDeleted, ObjectNode otherFields) {
    public SchemaVersion {
        guid = guid == null ? Guids.derive(subject, content) : guid;
    }

    /** A new version. */
    public SchemaVersion(Subject subject, int version, int id, UUID guid, Content content) {
        this(subject, version, id, guid, content, false, null);
    }

    /** Whether its GUID is not the derived one, so that only the record can tell it. */
    public boolean hasOwnGuid() {
        return !guid.equals(Guids.derive(subject, content));
    }

    public SchemaVersion deleted() {
        return new SchemaVersion(subject, version, id, guid, content, true, otherFields);
    }

    public SchemaVersion withContent(Content newContent) {
        return new SchemaVersion(subject, version, id, guid, newContent, isDeleted, otherFields);
    }
}
