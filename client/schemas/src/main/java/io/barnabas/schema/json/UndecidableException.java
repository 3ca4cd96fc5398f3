package io.barnabas.schema.json;

/** A schema is beyond the limits against hostile input. The message says why. */
final class UndecidableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UndecidableException(String message) {
        super(message, null, false, false);
    }
}
