package io.barnabas.common.protocol;

/**
 * Thrown when a peer has sent bytes that do not conform to the protocol. The message names the field, the value, and the available bytes.
 * The receiver closes the connection.
 */
public final class SchemaException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception without a stack trace, because a hostile peer could cause thousands of them. */
    public SchemaException(String message) {
        super(message, null, false, false);
    }
}
