package com.example.plugins;

import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SaslExtensions;
import org.apache.kafka.common.security.auth.SaslExtensionsCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/** Issues a {@link Ticket} for the JAAS options {@code user} and {@code team}. It is valid for the setting {@code example.ticket.ms}. */
public final class TicketLoginHandler implements AuthenticateCallbackHandler {
    private Map<String, ?> options;
    private long validMs;

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        options = entries.get(0).getOptions();
        validMs = Long.parseLong((String) configs.get("example.ticket.ms"));
    }

    @Override
    public void handle(Callback[] callbacks) {
        if (callbacks[0] instanceof OAuthBearerTokenCallback token) {
            token.token(new Ticket((String) options.get("user"), System.currentTimeMillis() + validMs));
        } else if (callbacks[0] instanceof SaslExtensionsCallback extensions) {
            extensions.extensions(new SaslExtensions(Map.of("team", (String) options.get("team"))));
        }
    }

    @Override
    public void close() {
        // Nothing is held.
    }
}
