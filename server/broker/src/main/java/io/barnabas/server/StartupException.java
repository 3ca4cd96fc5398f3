package io.barnabas.server;

/** The broker cannot start for a reason that the operator can fix. The one-line message gives the cause and the fix. */
public final class StartupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StartupException(String message) {
        super(message);
    }

    public StartupException(String message, Throwable cause) {
        super(message, cause);
    }
}
