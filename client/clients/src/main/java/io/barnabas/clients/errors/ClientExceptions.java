package io.barnabas.clients.errors;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.EnumSet;
import java.util.Set;

/** Maps errors of a group or a producer to exceptions. */
public final class ClientExceptions {
    private static final Set<Errors> AUTHENTICATION =
            EnumSet.of(Errors.SASL_AUTHENTICATION_FAILED, Errors.UNSUPPORTED_SASL_MECHANISM, Errors.ILLEGAL_SASL_STATE);

    private ClientExceptions() {}

    /** The name of the exception that Kafka's clients throw in this case. Tools and logs show it. */
    public static String kafkaName(ApiException failure) {
        return failure instanceof SslAuthenticationException
                ? "org.apache.kafka.common.errors.SslAuthenticationException"
                : failure.error().exceptionName();
    }

    /** Whether a broker refused the login, or one side rejected the other's certificate. */
    public static boolean isAuthentication(ApiException failure) {
        return failure instanceof SslAuthenticationException || AUTHENTICATION.contains(failure.error());
    }

    /** The exception that the application receives. */
    public static ApiException ofGroup(Errors error, String groupId) {
        return switch (error) {
            case GROUP_AUTHORIZATION_FAILED -> new GroupAuthorizationException(groupId);
            case FENCED_INSTANCE_ID -> new FencedInstanceIdException(error.message());
            case INVALID_GROUP_ID -> new InvalidGroupIdException("The group id \"" + groupId + "\" is invalid");
            case REBALANCE_IN_PROGRESS -> new RebalanceInProgressException(error.message());
            case GROUP_MAX_SIZE_REACHED ->
                error.exception("Consumer group " + groupId + " already has the configured maximum number of members"
                        + " (group.max.size of the broker).");
            case INCONSISTENT_GROUP_PROTOCOL ->
                error.exception(error.message() + " Compare partition.assignment.strategy of the members of group "
                        + groupId + ". If it is a share group, choose another group id.");
            case INVALID_SESSION_TIMEOUT ->
                error.exception(error.message() + " Change session.timeout.ms of this consumer.");
            default -> error.exception();
        };
    }

    /**
     * The exception that a producer throws for the error.
     *
     * @param text null for the error's own
     */
    public static ApiException ofProducer(Errors error, String text) {
        String message = text == null ? error.message() : text;
        return switch (error) {
            case PRODUCER_FENCED -> new ProducerFencedException(message);
            case INVALID_PRODUCER_EPOCH -> new InvalidProducerEpochException(message);
            case TRANSACTIONAL_ID_AUTHORIZATION_FAILED -> new TransactionalIdAuthorizationException(message);
            default -> error.exception(message);
        };
    }
}
