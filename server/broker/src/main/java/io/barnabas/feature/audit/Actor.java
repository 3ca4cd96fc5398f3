package io.barnabas.feature.audit;

import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.ClientText;
import org.jspecify.annotations.Nullable;

/** The origin of an event. Unknown parts are null. */
record Actor(@Nullable String user, @Nullable String address, @Nullable String listener, @Nullable String clientId) {
    /** The broker itself. */
    static final Actor BROKER = new Actor(null, null, null, null);

    Actor {
        user = ClientText.shorten(user);
        clientId = ClientText.shorten(clientId);
    }

    static Actor of(AuthorizableRequest request) {
        return new Actor(
                request.principal().toString(),
                request.clientAddress().getHostAddress(),
                request.listenerName(),
                request instanceof RequestContext context ? context.clientId() : null);
    }
}
