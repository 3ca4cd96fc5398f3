package io.barnabas.plugins.login;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.security.sasl.AbstractSaslClient;
import io.barnabas.common.security.sasl.SaslLogin;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.internals.SecurityManagerCompatibility;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClientCallbackHandler;
import org.apache.kafka.common.utils.Utils;

/**
 * The client's side of logins with a plugin. Apache's classes run the JAAS login and the mechanism, because plugins pass their
 * credentials to them in a {@code Subject}. A thread of Apache's renews tokens.
 */
final class PluginLogin implements SaslLogin {
    private final String mechanism;
    private final String className;
    private final Map<String, Object> values;
    private final AuthenticateCallbackHandler handler;
    private final LoginManager manager;

    /** Logs in. Blocks. */
    PluginLogin(String mechanism, String className, JaasContext jaas, Map<String, Object> values)
            throws LoginException {
        this.mechanism = mechanism;
        this.className = className;
        this.values = values;
        boolean usesTokens = mechanism.equals(OAuthBearerLoginModule.OAUTHBEARER_MECHANISM);
        Class<?> configured = (Class<?>) values.get(SaslConfigs.SASL_CLIENT_CALLBACK_HANDLER_CLASS);
        if (configured != null) {
            handler = Utils.newInstance(configured.asSubclass(AuthenticateCallbackHandler.class));
        } else {
            handler = usesTokens ? new OAuthBearerSaslClientCallbackHandler() : new SaslClientCallbackHandler();
        }
        handler.configure(values, mechanism, jaas.configurationEntries());
        manager = LoginManager.acquireLoginManager(
                jaas, mechanism, usesTokens ? OAuthBearerRefreshingLogin.class : DefaultLogin.class, values);
    }

    @Override
    public boolean canBlock() {
        return true;
    }

    @Override
    public SaslClient newClient(String serverHost) throws SaslException {
        SaslClient client = asSubject(() -> Sasl.createSaslClient(
                new String[] {mechanism}, null, manager.serviceName(), serverHost, values, handler));
        if (client == null) {
            throw new SaslException("The JAAS login module does not provide " + mechanism);
        }
        return new AbstractSaslClient(mechanism) {
            @Override
            public byte[] evaluateChallenge(byte[] challenge) throws SaslException {
                return asSubject(() -> client.evaluateChallenge(challenge));
            }

            @Override
            public boolean isComplete() {
                return client.isComplete();
            }
        };
    }

    private <T> T asSubject(Callable<T> step) throws SaslException {
        try {
            return SecurityManagerCompatibility.get().callAs(manager.subject(), step);
        } catch (RuntimeException | LinkageError e) {
            Throwable cause = Futures.cause(e);
            throw new SaslException("The login with the plugin " + className + " failed: " + cause, cause);
        }
    }

    void close() {
        manager.release();
        handler.close();
    }
}
