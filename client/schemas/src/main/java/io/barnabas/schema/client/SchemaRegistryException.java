package io.barnabas.schema.client;

/** The registry refused a request or did not answer. */
public final class SchemaRegistryException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int SUBJECT_NOT_FOUND = 40_401;
    static final int SCHEMA_NOT_FOUND = 40_403;

    private final int errorCode;

    /** @param errorCode the registry's error code, such as 40403; 0 if it did not answer */
    public SchemaRegistryException(String message, int errorCode, Throwable cause) {
        super(message, cause);
        this.errorCode = errorCode;
    }

    public int errorCode() {
        return errorCode;
    }

    /**
     * Whether the registry answered that it has no such schema. After any other error, such as a wrong password, the record that
     * names the schema may be fine and must not be skipped.
     */
    public boolean isUnknownSchema() {
        return errorCode == SCHEMA_NOT_FOUND;
    }

    /** Whether the registry answered that it has no such subject. */
    public boolean isUnknownSubject() {
        return errorCode == SUBJECT_NOT_FOUND;
    }

    /** Whether the same request may succeed later. */
    public boolean isRetriable() {
        // A code is an HTTP status, or one with two more digits.
        int status = errorCode >= 10_000 ? errorCode / 100 : errorCode;
        return status == 0 || status == 408 || status == 429 || status >= 500;
    }
}
