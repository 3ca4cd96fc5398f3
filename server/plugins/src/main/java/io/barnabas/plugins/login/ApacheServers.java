package io.barnabas.plugins.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.server.security.mechanism.AbstractSaslServer;
import io.barnabas.server.security.oauth.OAuthBearerServer;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslServer;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredJws;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;

/** Presents an accepted login to a principal builder as a server of Apache's. Builders test its class and read its properties. */
final class ApacheServers {
    private ApacheServers() {}

    /**
     * Returns a completed server of Apache's for an accepted login.
     *
     * @throws IllegalArgumentException if Apache's server would have refused the message
     */
    static SaslServer of(SaslServer accepted, byte[] lastMessage, Map<String, Object> values) {
        if (accepted instanceof HandlerServer handled) {
            return handled.apacheServer();
        }
        try {
            return switch (accepted.getMechanismName()) {
                case "GSSAPI" -> accepted;
                case "PLAIN" -> replayed(new PlainSaslServer(new Accepted(null)), lastMessage);
                case "OAUTHBEARER" ->
                    replayed(
                            new OAuthBearerSaslServer(new Accepted(token(accepted, lastMessage, values))), lastMessage);
                default -> new ScramView(accepted);
            };
        } catch (SaslException | NoSuchAlgorithmException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static SaslServer replayed(SaslServer server, byte[] message) throws SaslException {
        server.evaluateResponse(message);
        return server;
    }

    /** The token that was validated. If the message has several, Apache's server may choose another one. */
    private static OAuthBearerToken token(SaslServer accepted, byte[] message, Map<String, Object> values)
            throws SaslException {
        String jwt = OAuthBearerServer.bearerToken(new String(message, UTF_8));
        // That method reads only the standard alphabet of Base64.
        Map<String, Object> claims = OAuthBearerUnsecuredJws.toMap(
                jwt.split("\\.", -1)[1].replace('-', '+').replace('_', '/'));
        String scopeKey = SaslConfigs.SASL_OAUTHBEARER_SCOPE_CLAIM_NAME;
        Object scope =
                claims.getOrDefault(values.getOrDefault("oauthbearer." + scopeKey, values.get(scopeKey)), List.of());
        Collection<?> names = scope instanceof Collection<?> several ? several : List.of(scope);
        Set<String> scopes = names.stream().map(name -> name.toString().trim()).collect(Collectors.toSet());
        return new BasicOAuthBearerToken(
                jwt,
                scopes,
                (Long) accepted.getNegotiatedProperty(AbstractSaslServer.CREDENTIAL_EXPIRES_MS),
                accepted.getAuthorizationID(),
                claims.get("iat") instanceof Number seconds ? 1000 * seconds.longValue() : null);
    }

    /** Confirms a login that a built-in server has checked. Like Apache's validators, it accepts all extensions. */
    private record Accepted(OAuthBearerToken token) implements AuthenticateCallbackHandler {
        @Override
        public void handle(Callback[] callbacks) {
            for (Callback callback : callbacks) {
                if (callback instanceof PlainAuthenticateCallback password) {
                    password.authenticated(true);
                } else if (callback instanceof OAuthBearerValidatorCallback validator) {
                    validator.token(token);
                } else if (callback instanceof OAuthBearerExtensionsValidatorCallback extensions) {
                    extensions.inputExtensions().map().keySet().forEach(extensions::valid);
                }
            }
        }

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
            // It has no settings.
        }

        @Override
        public void close() {
            // Nothing is held.
        }
    }

    /** Presents an accepted SCRAM login as Apache's server, because a SCRAM exchange cannot be replayed. */
    private static final class ScramView extends ScramSaslServer {
        private final SaslServer accepted;

        ScramView(SaslServer accepted) throws NoSuchAlgorithmException {
            super(ScramMechanism.forMechanismName(accepted.getMechanismName()), Map.of(), null);
            this.accepted = accepted;
        }

        @Override
        public boolean isComplete() {
            return true;
        }

        @Override
        public String getAuthorizationID() {
            return accepted.getAuthorizationID();
        }

        @Override
        public Object getNegotiatedProperty(String name) {
            return switch (name) {
                case SaslInternalConfigs.CREDENTIAL_LIFETIME_MS_SASL_NEGOTIATED_PROPERTY_KEY ->
                    accepted.getNegotiatedProperty(AbstractSaslServer.CREDENTIAL_EXPIRES_MS);
                case ScramLoginModule.TOKEN_AUTH_CONFIG ->
                    Boolean.TRUE.equals(accepted.getNegotiatedProperty(AbstractSaslServer.BY_DELEGATION_TOKEN))
                            ? "true"
                            : null;
                default -> null;
            };
        }
    }
}
