package io.barnabas.clients;

import io.barnabas.clients.errors.ClientExceptions;
import io.barnabas.common.protocol.ApiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a client's log lines under Apache Kafka's logger names. It loads the logging backend with the first line, so
 * that a command without log output does not pay for it.
 */
public final class ClientLogger {
    private static volatile boolean terse;

    private final String prefix;

    /**
     * @param prefix the text before every line, such as {@code [Producer clientId=console-producer] }; may be empty
     */
    public ClientLogger(String prefix) {
        this.prefix = prefix;
    }

    /**
     * Adapts the clients of this process to a person at a terminal. They then log no errors that their calls also throw, and no warnings
     * about states that end within moments.
     */
    public static void setTerse(boolean newTerse) {
        terse = newTerse;
    }

    public static boolean isTerse() {
        return terse;
    }

    public void info(String logger, String text) {
        logger(logger).info("{}{}", prefix, text);
    }

    public void warn(String logger, String text) {
        logger(logger).warn("{}{}", prefix, text);
    }

    /** Logs a warning. The next lines have the name and message of the failure and of its cause, as in Kafka's clients. */
    public void warn(String logger, String text, ApiException failure) {
        logger(logger).warn(prefix + text, new Shown(failure));
    }

    public void error(String logger, String text) {
        logger(logger).error("{}{}", prefix, text);
    }

    /** Logs an error with a stack trace. Use it for bugs, not for mistakes of a peer or a user. */
    public void error(String logger, String text, Throwable bug) {
        logger(logger).error(prefix + text, bug);
    }

    /** Synchronized because SLF4J complains on stderr if a second thread uses it while the backend is being bound. */
    private static synchronized Logger logger(String name) {
        return LoggerFactory.getLogger(name);
    }

    /** A failure under the name of Kafka's exception, without a stack trace. */
    private static final class Shown extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final String shown;

        Shown(ApiException failure) {
            super(failure.getMessage(), null, false, false);
            this.shown = ClientExceptions.kafkaName(failure) + ": " + failure.getMessage()
                    + (failure.getCause() == null ? "" : "\nCaused by: " + failure.getCause());
        }

        @Override
        public String toString() {
            return shown;
        }
    }
}
