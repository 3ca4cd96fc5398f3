package io.barnabas.plugins.login;

import io.barnabas.plugins.PluginLoader;
import io.barnabas.server.plugin.Plugin;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.server.security.mechanism.AbstractSaslServer;
import io.barnabas.server.security.plugin.Identity;
import io.barnabas.server.security.plugin.LoginAdapter.PrincipalBuilder;
import io.barnabas.server.security.plugin.Peer;
import java.io.Closeable;
import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.utils.Utils;

/**
 * Calls a third-party principal builder. Builders need not be thread-safe, because Apache's broker makes one for each connection. So each
 * login gets a new one, which is closed after the call.
 */
final class PluginPrincipals implements PrincipalBuilder {
    private final Plugin guard;
    private final Constructor<? extends KafkaPrincipalBuilder> constructor;
    private final Map<String, Object> values;
    private final String listener;
    private final SecurityProtocol protocol;

    PluginPrincipals(
            Plugin guard,
            Constructor<? extends KafkaPrincipalBuilder> constructor,
            Map<String, Object> values,
            String listener,
            SecurityProtocol protocol) {
        this.guard = guard;
        this.constructor = constructor;
        this.values = values;
        this.listener = listener;
        this.protocol = protocol;
    }

    @Override
    public Identity build(Peer peer, SaslServer server, byte[] lastMessage) {
        AuthenticationContext context = context(peer, server, lastMessage);
        return guard.call(() -> {
            KafkaPrincipalBuilder builder = PluginLoader.create(constructor);
            try {
                if (builder instanceof Configurable configurable) {
                    configurable.configure(new HashMap<>(values));
                }
                var built = Objects.requireNonNull(builder.build(context), "It has returned no principal");
                boolean byToken = server != null
                        && Boolean.TRUE.equals(server.getNegotiatedProperty(AbstractSaslServer.BY_DELEGATION_TOKEN));
                if (byToken) {
                    built.tokenAuthenticated(true);
                }
                return new Identity(
                        new KafkaPrincipal(built.getPrincipalType(), built.getName(), built),
                        byToken || built.tokenAuthenticated());
            } finally {
                if (builder instanceof Closeable closeable) {
                    Utils.closeQuietly(closeable, guard.className());
                }
            }
        });
    }

    private AuthenticationContext context(Peer peer, SaslServer server, byte[] lastMessage) {
        return switch (protocol) {
            case PLAINTEXT -> new PlaintextAuthenticationContext(peer.address(), listener);
            case SSL -> new SslAuthenticationContext(peer.tls(), peer.address(), listener);
            case SASL_PLAINTEXT, SASL_SSL ->
                new SaslAuthenticationContext(
                        ApacheServers.of(server, lastMessage, values),
                        protocol,
                        peer.address(),
                        listener,
                        Optional.ofNullable(peer.tls()));
        };
    }
}
