package io.barnabas.tools.console;

/** A formatter cannot work, for example without its schema registry. The record may be fine and must not be skipped. */
final class FormatterUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FormatterUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
