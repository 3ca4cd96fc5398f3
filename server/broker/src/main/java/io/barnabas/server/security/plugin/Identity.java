package io.barnabas.server.security.plugin;

import io.barnabas.server.security.KafkaPrincipal;

/**
 * The result of a login.
 *
 * @param byToken whether the client counts as the holder of a delegation token, so that it cannot manage tokens
 */
public record Identity(KafkaPrincipal principal, boolean byToken) {
    public static final Identity ANONYMOUS = new Identity(KafkaPrincipal.ANONYMOUS, false);
}
