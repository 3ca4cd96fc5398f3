package io.barnabas.cli;

/** The command line is invalid. The command prints the message, which is one line, and an example. */
public final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String hint;

    public UsageException(String message) {
        this(message, null);
    }

    /** @param hint advice for the user, or null */
    public UsageException(String message, String hint) {
        super(message, null, false, false);
        this.hint = hint;
    }

    /** @param option its name without dashes */
    public static UsageException missing(String option) {
        return new UsageException("Missing required argument \"[" + option + "]\"");
    }

    String hint() {
        return hint;
    }
}
