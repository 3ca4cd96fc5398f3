package io.barnabas.tools;

/** An error that a command reports in its own words, without the name of an exception. */
public final class TerseException extends CommandFailure {
    private static final long serialVersionUID = 1L;

    public TerseException(String message) {
        this(message, null, null);
    }

    /** @param hint advice for the user, or null */
    public TerseException(String message, String hint) {
        this(message, hint, null);
    }

    /**
     * @param hint advice for the user, or null
     * @param cause the cluster's error, or null
     */
    public TerseException(String message, String hint, Throwable cause) {
        super(message, hint, cause);
    }
}
