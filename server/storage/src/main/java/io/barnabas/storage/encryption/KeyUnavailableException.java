package io.barnabas.storage.encryption;

/** A key is missing, wrong or out of reach. This is no {@link java.io.IOException}, because it must not count as damage of a log or a disk. */
public final class KeyUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param message sentences without any secret */
    public KeyUnavailableException(String message) {
        super(message);
    }

    /** @param message sentences without any secret */
    public KeyUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
