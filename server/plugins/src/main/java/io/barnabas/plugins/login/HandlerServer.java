package io.barnabas.plugins.login;

import io.barnabas.common.logging.LogLimit;
import io.barnabas.common.logging.LogText;
import io.barnabas.plugins.LoadedPlugin;
import io.barnabas.server.security.mechanism.AbstractSaslServer;
import io.barnabas.server.security.mechanism.LoginRefusedException;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslServer;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One login that a third-party handler checks. Apache's server asks the handler, because principal builders expect its class.
 * Only {@link #evaluateResponse} runs code of the plugin: a token is such code, too.
 */
final class HandlerServer extends AbstractSaslServer {
    private static final Logger LOG = LoggerFactory.getLogger(HandlerServer.class);

    private final LoadedPlugin<AuthenticateCallbackHandler> handler;
    private final LogLimit lines;

    private SaslServer server;
    private SaslException refusal;
    private boolean isHandlerCalled;
    private String user;
    private Long expiresMs;
    private boolean byToken;

    HandlerServer(String mechanism, LoadedPlugin<AuthenticateCallbackHandler> handler, LogLimit lines) {
        super(mechanism);
        this.handler = handler;
        this.lines = lines;
    }

    SaslServer apacheServer() {
        return server;
    }

    @Override
    public byte[] evaluateResponse(byte[] response) throws SaslException {
        byte[] answer = handler.call(plugin -> {
            try {
                isHandlerCalled = false;
                return step(new Watched(plugin), response);
            } catch (SaslAuthenticationException e) {
                refusal = new LoginRefusedException(e.getMessage() == null ? "Authentication failed" : e.getMessage());
                logHidden(e.getCause());
            } catch (SaslException e) {
                refusal = e;
                logHidden(e.getCause());
            } catch (IllegalArgumentException | StackOverflowError e) {
                if (isHandlerCalled) {
                    throw e;
                }
                // Apache's parser throws these for malformed messages.
                refusal = new SaslException("The client's message is malformed");
            }
            return null;
        });
        if (refusal != null) {
            throw refusal;
        }
        return answer;
    }

    private byte[] step(AuthenticateCallbackHandler plugin, byte[] response)
            throws SaslException, NoSuchAlgorithmException {
        String mechanism = getMechanismName();
        if (server == null) {
            server = switch (mechanism) {
                case "PLAIN" -> new PlainSaslServer(plugin);
                case "OAUTHBEARER" -> new OAuthBearerSaslServer(plugin);
                default -> new ScramSaslServer(ScramMechanism.forMechanismName(mechanism), Map.of(), plugin);
            };
        }
        byte[] answer = server.evaluateResponse(response);
        if (server.isComplete()) {
            expiresMs = (Long) server.getNegotiatedProperty(
                    SaslInternalConfigs.CREDENTIAL_LIFETIME_MS_SASL_NEGOTIATED_PROPERTY_KEY);
            byToken = ScramMechanism.isScram(mechanism)
                    && Boolean.parseBoolean((String) server.getNegotiatedProperty(ScramLoginModule.TOKEN_AUTH_CONFIG));
            user = server.getAuthorizationID();
            if (user == null) {
                throw new IllegalStateException("It has accepted a token without a principal name");
            }
        }
        return answer;
    }

    /** Notes that the message has reached the plugin. */
    private final class Watched implements AuthenticateCallbackHandler {
        private final AuthenticateCallbackHandler plugin;

        Watched(AuthenticateCallbackHandler plugin) {
            this.plugin = plugin;
        }

        @Override
        public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
            isHandlerCalled = true;
            plugin.handle(callbacks);
        }

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
            // The listener has configured the plugin.
        }

        @Override
        public void close() {
            // The listener closes the plugin.
        }
    }

    /**
     * Logs a handler's exception. Apache's servers turn a handler's exception into a refusal. Without this line, a broken handler looks
     * like a wrong password.
     */
    private void logHidden(Throwable thrown) {
        String omitted = thrown == null || thrown instanceof AuthenticationException ? null : lines.admit();
        if (omitted != null) {
            LOG.warn(
                    "Refusing a login because the plugin {} failed: {}{}",
                    handler.className(),
                    LogText.escape(thrown.toString()),
                    omitted);
        }
    }

    @Override
    public boolean isComplete() {
        return user != null;
    }

    @Override
    public String getAuthorizationID() {
        return user;
    }

    @Override
    public Object getNegotiatedProperty(String name) {
        return switch (name) {
            case CREDENTIAL_EXPIRES_MS -> expiresMs;
            case BY_DELEGATION_TOKEN -> byToken;
            default -> null;
        };
    }
}
