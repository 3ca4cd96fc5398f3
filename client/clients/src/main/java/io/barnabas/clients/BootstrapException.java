package io.barnabas.clients;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.List;
import java.util.StringJoiner;

/** No bootstrap server answered within {@code bootstrap.timeout.ms}. */
public final class BootstrapException extends ApiException {
    private static final long serialVersionUID = 1L;

    /** The kind of failure at a server. */
    public enum Cause {
        /** The connection was refused: nothing listens on the port. */
        REFUSED,
        /** The server has not responded. */
        NO_RESPONSE,
        /** A connection was made, but the other side closed it before it sent anything. */
        CLOSED,
        /** The response is not in Kafka's protocol. */
        NOT_KAFKA,
        /** The host's name has no address. */
        UNKNOWN_HOST
    }

    /**
     * The failure of one server.
     *
     * @param server {@code host:port}
     * @param cause the cause of the last failure
     */
    public record Failure(String server, Cause cause) {}

    private final transient List<Failure> failures;

    BootstrapException(List<Failure> failures) {
        super(Errors.BROKER_NOT_AVAILABLE, "No broker answers at " + servers(failures));
        this.failures = List.copyOf(failures);
    }

    private static String servers(List<Failure> failures) {
        StringJoiner servers = new StringJoiner(", ");
        failures.forEach(failure -> servers.add(failure.server()));
        return servers.toString();
    }

    /** One for each bootstrap server that was tried. */
    public List<Failure> failures() {
        return failures;
    }
}
