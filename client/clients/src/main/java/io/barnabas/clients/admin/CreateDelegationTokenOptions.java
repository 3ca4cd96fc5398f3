package io.barnabas.clients.admin;

import java.util.List;

/**
 * Options for creating a delegation token. Principals are texts such as {@code User:alice}.
 *
 * @param owner the principal that clients with the token act as; null for this client's. Another one needs a broker of
 *     version 3.3 or newer
 * @param renewers the principals that may renew or expire the token, besides the owner
 * @param maxLifetimeMs the time after which the token cannot be renewed; -1 for the broker's limit
 * @param timeoutMs when to give up, in ms; null for {@code default.api.timeout.ms}
 */
public record CreateDelegationTokenOptions(
        String owner, List<String> renewers, long maxLifetimeMs, Integer timeoutMs) {}
