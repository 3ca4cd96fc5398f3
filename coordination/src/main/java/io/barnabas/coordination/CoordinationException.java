package io.barnabas.coordination;

import org.jspecify.annotations.Nullable;

/** Thrown when the store cannot be used. The one-line message tells the operator what failed, where, and how to fix it. */
public class CoordinationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CoordinationException(String message) {
        super(message);
    }

    public CoordinationException(@Nullable String message, Throwable cause) {
        super(message, cause);
    }
}
