package io.barnabas.console.action;

/** A change was not confirmed, but may have been made. */
final class UnknownOutcomeException extends ActionException {
    private static final long serialVersionUID = 1L;

    UnknownOutcomeException(String message) {
        super(message);
    }
}
