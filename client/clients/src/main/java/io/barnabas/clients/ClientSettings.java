package io.barnabas.clients;

import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.security.ClientSecurity;

/**
 * The network settings that every kind of client has.
 *
 * @param clientId the name brokers see
 * @param requestTimeoutMs how long an answer may take
 * @param reconnectBackoff the pause between attempts to connect to one node
 * @param retryBackoff the pause between attempts at one request or metadata update
 * @param connectTimeoutMs how long connecting and asking for API versions may take
 * @param bootstrapTimeoutMs see {@link ClientConfigs#BOOTSTRAP_TIMEOUT_MS}
 * @param maxInFlight requests without an answer per connection
 * @param sendBufferBytes see {@code send.buffer.bytes}; -1 for the system's choice
 * @param receiveBufferBytes see {@code receive.buffer.bytes}; -1 for the system's choice
 * @param security the protection of connections
 */
public record ClientSettings(
        String clientId,
        int requestTimeoutMs,
        Backoff reconnectBackoff,
        Backoff retryBackoff,
        long connectTimeoutMs,
        long bootstrapTimeoutMs,
        int maxInFlight,
        int sendBufferBytes,
        int receiveBufferBytes,
        ClientSecurity security) {}
