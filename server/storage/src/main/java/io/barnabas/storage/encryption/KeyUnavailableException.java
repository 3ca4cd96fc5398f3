package io.barnabas.storage.encryption;

import io.barnabas.common.NewerFormatException;

/**
 * Thrown when a key is missing, wrong or out of reach. This is no {@link java.io.IOException}, because it must not count as damage of a log
 * or a disk.
 */
public final class KeyUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception without a cause.
     *
     * @param message sentences without any secret
     */
    public KeyUnavailableException(String message) {
        super(message);
    }

    /** Creates the exception for a file of a newer release. Its log stays offline and unchanged, as without its key. */
    public KeyUnavailableException(NewerFormatException cause) {
        super(cause.getMessage(), cause);
    }

    /**
     * Creates the exception with its cause.
     *
     * @param message sentences without any secret
     */
    public KeyUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Whether the file needs a newer release, so that no key would help. */
    public boolean isNewer() {
        return getCause() instanceof NewerFormatException
                || (getCause() instanceof KeyUnavailableException inner && inner.isNewer());
    }
}
