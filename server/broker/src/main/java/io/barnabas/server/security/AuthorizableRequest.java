package io.barnabas.server.security;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import java.net.InetAddress;

/** The facts about a request that an authorizer may decide by, or write to its log. */
public interface AuthorizableRequest {
    /** The API of the request. */
    ApiKeys apiKey();

    /** The request's name in the audit log. */
    default String operationName() {
        return apiKey().name;
    }

    /** The authenticated principal; {@link KafkaPrincipal#ANONYMOUS} without authentication. */
    KafkaPrincipal principal();

    /** The peer's address. */
    InetAddress clientAddress();

    /** The listener the connection came in by, for example {@code PLAINTEXT}. */
    String listenerName();

    /** How the connection is protected. */
    SecurityProtocol securityProtocol();
}
