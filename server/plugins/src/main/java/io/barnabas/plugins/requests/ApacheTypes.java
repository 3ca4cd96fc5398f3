package io.barnabas.plugins.requests;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.security.AuthorizableRequest;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Converts principals, requests and errors. */
final class ApacheTypes {
    /** The client id and connection id of the console's users. */
    private static final String CONSOLE = "barnabas-console";

    private ApacheTypes() {}

    /** The object that a principal builder returned, if there is one. Plugins keep tokens and groups in its subclass. */
    static KafkaPrincipal principal(io.barnabas.server.security.KafkaPrincipal principal, boolean byToken) {
        return principal.original() instanceof KafkaPrincipal original
                ? original
                : new KafkaPrincipal(principal.type(), principal.name(), byToken);
    }

    /** Converts a request's context to Apache's own class, not just its interface: plugins cast to it, or serialize its fields. */
    static RequestContext context(AuthorizableRequest request) {
        ApiKeys api = api(request.apiKey());
        RequestHeader header = new RequestHeader(api, api.latestVersion(), CONSOLE, 0);
        ClientInformation software = ClientInformation.EMPTY;
        String connectionId = CONSOLE;
        boolean byToken = false;
        if (request instanceof io.barnabas.server.handler.RequestContext ofClient) {
            header = new RequestHeader(api, ofClient.apiVersion(), ofClient.clientId(), ofClient.correlationId());
            software = new ClientInformation(
                    ofClient.clientInformation().softwareName(),
                    ofClient.clientInformation().softwareVersion());
            connectionId = ofClient.connectionId();
            byToken = ofClient.isTokenAuthenticated();
        }
        return new RequestContext(
                header,
                connectionId,
                request.clientAddress(),
                principal(request.principal(), byToken),
                new ListenerName(request.listenerName()),
                SecurityProtocol.valueOf(request.securityProtocol().name()),
                software,
                false);
    }

    /**
     * Returns Apache's key of an API. Plugins are built for Kafka 3.9, and see an API that it lacks as its counterpart for classic groups.
     */
    private static ApiKeys api(io.barnabas.common.protocol.ApiKeys ours) {
        return switch (ours) {
            case DESCRIBE_SHARE_GROUP_OFFSETS -> ApiKeys.OFFSET_FETCH;
            case ALTER_SHARE_GROUP_OFFSETS -> ApiKeys.OFFSET_COMMIT;
            case DELETE_SHARE_GROUP_OFFSETS -> ApiKeys.OFFSET_DELETE;
            default -> ApiKeys.forId(ours.id);
        };
    }

    /** The error for a client. Apache's exceptions keep their code and message. Any other one names the plugin. */
    static ApiException error(String className, Throwable thrown) {
        Throwable cause = Futures.cause(thrown);
        if (cause instanceof ConfigException) {
            return new ApiException(Errors.INVALID_CONFIG, cause.getMessage());
        }
        if (cause instanceof org.apache.kafka.common.errors.ApiException) {
            short code =
                    org.apache.kafka.common.protocol.Errors.forException(cause).code();
            return new ApiException(Errors.forCode(code), cause.getMessage());
        }
        // Its message may contain secrets, so only the log has it.
        return new ApiException(
                Errors.UNKNOWN_SERVER_ERROR, "The plugin " + className + " failed. The broker's log says why.");
    }
}
