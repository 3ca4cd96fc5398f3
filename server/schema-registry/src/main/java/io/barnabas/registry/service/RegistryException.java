package io.barnabas.registry.service;

import io.barnabas.registry.model.Subject;

/** A request that cannot be fulfilled, with the code and the message that clients of Confluent's registry know. */
public final class RegistryException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int CODES_PER_STATUS = 100;
    private static final int MAX_STATUS = 599;

    private final int code;

    /** @param code an HTTP status, or one with two more digits */
    public RegistryException(int code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** The HTTP status of the response. */
    public int status() {
        return code > MAX_STATUS ? code / CODES_PER_STATUS : code;
    }

    public static RegistryException subjectNotFound(Subject subject) {
        return new RegistryException(40401, "Subject '" + subject + "' not found.");
    }

    public static RegistryException versionNotFound(Object version) {
        return new RegistryException(40402, "Version " + version + " not found.");
    }

    public static RegistryException schemaNotFound(Object id) {
        return new RegistryException(40403, "Schema " + id + " not found");
    }

    static RegistryException invalidSchema(String message) {
        return new RegistryException(42201, message);
    }

    static RegistryException notPermitted(String message) {
        return new RegistryException(42205, message);
    }
}
