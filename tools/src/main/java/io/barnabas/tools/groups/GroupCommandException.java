package io.barnabas.tools.groups;

import io.barnabas.clients.BootstrapException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.CommandFailure;
import io.barnabas.tools.Tool;

/** A failure of the whole command. Its text is that of Apache's command, including the names of the wrapping exceptions. */
final class GroupCommandException extends CommandFailure {
    private static final long serialVersionUID = 1L;

    private static final String EXECUTION = "java.util.concurrent.ExecutionException: ";
    private static final String TIMEOUT = "org.apache.kafka.common.errors.TimeoutException: ";
    private static final String RUNTIME = "java.lang.RuntimeException: ";

    private final String firstLine;

    private GroupCommandException(String message, String firstLine, Throwable cause, String hint) {
        super(message, hint, cause);
        this.firstLine = firstLine;
    }

    /**
     * A call to the brokers failed.
     *
     * @param call its name, shown when no broker could be asked
     */
    static GroupCommandException ofCall(Throwable cause, String call) {
        return ofCall(cause, call, null);
    }

    /** @param hint advice for the user; null for the usual advice about the cause */
    static GroupCommandException ofCall(Throwable cause, String call, String hint) {
        String text = text(cause, call);
        return new GroupCommandException(text, EXECUTION + text, cause, hint);
    }

    /** No broker has returned the list of brokers. */
    static GroupCommandException ofNoBrokers(Throwable cause) {
        return new GroupCommandException(GroupLister.NO_BROKERS, EXECUTION + GroupLister.NO_BROKERS, cause, null);
    }

    /** A call to the brokers failed where Apache's command wraps that once more. */
    static GroupCommandException ofWrappedCall(Throwable cause, String call) {
        return wrapped(EXECUTION + text(cause, call), cause, null);
    }

    /** Something else failed that Apache's command wraps; {@code text} is its exception's name and message. */
    static GroupCommandException wrapped(String text, Throwable cause, String hint) {
        return new GroupCommandException(text, RUNTIME + text, cause, hint);
    }

    /** Something else failed that Apache's command shows as it is. */
    static GroupCommandException plain(String kafkaClass, String message, String hint) {
        return new GroupCommandException(message, kafkaClass + ": " + message, null, hint);
    }

    /** The name of the exception that Apache's command shows, with its text. */
    static String text(Throwable cause, String call) {
        if (!(cause instanceof BootstrapException)) {
            return Tool.kafkaText(cause);
        }
        return call.equals(GroupLister.CALL)
                ? GroupLister.NO_BROKERS
                : TIMEOUT + "Timed out waiting for a node assignment. Call: " + call;
    }

    /** The client could not be created. {@code reason} is the cause of the exception that Apache's command shows. */
    static GroupCommandException notCreated(Throwable reason) {
        String message = "Failed to create new KafkaAdminClient";
        return new GroupCommandException(
                message,
                "org.apache.kafka.common.KafkaException: " + message + "\nCaused by: " + Tool.kafkaText(reason),
                reason,
                null);
    }

    /** The error code of the protocol. For an unreachable broker, it is that of a timeout. */
    static Errors error(Throwable cause) {
        return cause instanceof BootstrapException ? Errors.REQUEST_TIMED_OUT : Errors.forException(cause);
    }

    /** The first line of the stack trace that Apache's command prints. */
    String firstLine() {
        return firstLine;
    }
}
