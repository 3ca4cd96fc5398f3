package io.barnabas.registry.service;

import io.barnabas.registry.model.Subject;

/** A request that cannot be fulfilled, with the code and the message that clients of Confluent's registry know. */
public final class RegistryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final RegistryError error;

    public RegistryException(RegistryError error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    public RegistryError error() {
        return error;
    }

    public static RegistryException subjectNotFound(Subject subject) {
        return new RegistryException(RegistryError.SUBJECT_NOT_FOUND, "Subject '" + subject + "' not found.");
    }

    public static RegistryException versionNotFound(Object version) {
        return new RegistryException(RegistryError.VERSION_NOT_FOUND, "Version " + version + " not found.");
    }

    public static RegistryException schemaNotFound(Object id) {
        return new RegistryException(RegistryError.SCHEMA_NOT_FOUND, "Schema " + id + " not found");
    }

    static RegistryException invalidSchema(String message) {
        return new RegistryException(RegistryError.INVALID_SCHEMA, message);
    }

    static RegistryException notPermitted(String message) {
        return new RegistryException(RegistryError.NOT_PERMITTED, message);
    }

    static RegistryException stillReferenced(Subject subject, int version) {
        return new RegistryException(
                RegistryError.STILL_REFERENCED,
                "One or more references exist to the schema {magic=1,keytype=SCHEMA,subject=" + subject + ",version="
                        + version + "}.");
    }
}
