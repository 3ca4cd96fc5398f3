package com.example.plugins;

import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;

/** Accepts a {@link Ticket} that has not expired, and the extension {@code team} unless it is {@code none}. */
public final class TicketValidator implements AuthenticateCallbackHandler {
    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        // It has no settings.
    }

    @Override
    public void handle(Callback[] callbacks) {
        if (callbacks[0] instanceof OAuthBearerValidatorCallback validator) {
            String[] fields = validator.tokenValue().split("~", -1);
            if (fields.length == 2 && Long.parseLong(fields[1]) > System.currentTimeMillis()) {
                validator.token(new Ticket(fields[0], Long.parseLong(fields[1])));
            } else {
                validator.error("invalid_ticket", null, null);
            }
        } else if (callbacks[0] instanceof OAuthBearerExtensionsValidatorCallback extensions) {
            String team = extensions.inputExtensions().map().get("team");
            if ("none".equals(team)) {
                extensions.error("team", "no such team");
            } else if (team != null) {
                extensions.valid("team");
            }
        }
    }

    @Override
    public void close() {
        // Nothing is held.
    }
}
