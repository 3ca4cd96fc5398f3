package io.barnabas.tools;

/** The command line is invalid. The tool prints the message and its usage text, and exits with 1. */
public final class UsageException extends CommandFailure {
    private static final long serialVersionUID = 1L;

    public UsageException(String message) {
        super(message);
    }
}
