package com.example.plugins;

import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** A principal with more than a name. Only the object that {@link TeamPrincipalBuilder} returned has the team. */
public final class TeamPrincipal extends KafkaPrincipal {
    private final String team;

    public TeamPrincipal(String name, String team) {
        super(USER_TYPE, name);
        this.team = team;
    }

    public String team() {
        return team;
    }
}
