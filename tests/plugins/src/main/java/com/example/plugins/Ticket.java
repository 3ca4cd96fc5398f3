package com.example.plugins;

import java.util.Set;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;

/** A token that is no JWT, so that no built-in code can make or accept it: {@code USER~EXPIRY}. */
record Ticket(String principalName, long lifetimeMs) implements OAuthBearerToken {
    @Override
    public String value() {
        return principalName + "~" + lifetimeMs;
    }

    @Override
    public Set<String> scope() {
        return Set.of("ticket");
    }

    @Override
    public Long startTimeMs() {
        return null;
    }
}
