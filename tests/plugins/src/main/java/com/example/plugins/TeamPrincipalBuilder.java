package com.example.plugins;

import java.util.Map;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslServer;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;

/**
 * Puts clients into a team by their kind of login: {@code guests} (PLAINTEXT), {@code certified} (SSL), {@code plain}, {@code scram},
 * or with OAUTHBEARER the token's scope and the extension {@code team}. With {@code example.team.in.name=true}, the name is
 * {@code USER@TEAM}. It fails for the user {@code nameless}.
 */
public final class TeamPrincipalBuilder extends DefaultKafkaPrincipalBuilder implements Configurable {
    private boolean isTeamInName;

    public TeamPrincipalBuilder() {
        super(null, SslPrincipalMapper.fromRules("RULE:^CN=([^,]*).*$/$1/"));
    }

    @Override
    public void configure(Map<String, ?> configs) {
        isTeamInName = "true".equals(configs.get("example.team.in.name"));
    }

    @Override
    public KafkaPrincipal build(AuthenticationContext context) {
        String user = super.build(context).getName();
        if (user.equals("nameless")) {
            throw new IllegalStateException("This user has no team");
        }
        String team = context instanceof SslAuthenticationContext ? "certified" : "guests";
        if (context instanceof SaslAuthenticationContext sasl) {
            team = teamOf(sasl.server());
        }
        return new TeamPrincipal(isTeamInName ? user + "@" + team : user, team);
    }

    /** Like published builders, it tests the class of the server. */
    private static String teamOf(SaslServer server) {
        if (server instanceof OAuthBearerSaslServer) {
            OAuthBearerToken token = (OAuthBearerToken) server.getNegotiatedProperty("OAUTHBEARER.token");
            return String.join("+", token.scope()) + "." + server.getNegotiatedProperty("team");
        }
        if (server instanceof PlainSaslServer) {
            return "plain";
        }
        return server instanceof ScramSaslServer ? "scram" : "unknown";
    }
}
