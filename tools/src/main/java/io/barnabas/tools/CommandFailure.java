package io.barnabas.tools;

/**
 * A failure that a command reports to its user, so it has no stack trace. Apache's commands print their failures in
 * different forms, and each form has a subclass.
 */
public abstract class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String hint;

    protected CommandFailure(String message) {
        this(message, null, null);
    }

    /**
     * @param hint advice for the user, or null
     * @param cause the cluster's error, or null
     */
    protected CommandFailure(String message, String hint, Throwable cause) {
        super(message, cause, false, false);
        this.hint = hint;
    }

    /** Advice for the user, or null. */
    public final String hint() {
        return hint;
    }
}
