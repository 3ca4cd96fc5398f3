package io.barnabas.plugins.login;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.Password;
import io.barnabas.common.security.sasl.ClientLoginAdapter;
import io.barnabas.common.security.sasl.SaslLogin;
import io.barnabas.plugins.PluginLoader;
import java.util.HashMap;
import java.util.Map;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.Login;

/** Gives the login plugins of a client their settings with Apache's types. */
public final class ClientAdapter implements ClientLoginAdapter {
    private static final Map<String, Class<?>> TYPES = Map.of(
            SaslConfigs.SASL_LOGIN_CLASS, Login.class,
            SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS, AuthenticateCallbackHandler.class,
            SaslConfigs.SASL_CLIENT_CALLBACK_HANDLER_CLASS, AuthenticateCallbackHandler.class);

    @Override
    public SaslLogin logIn(String mechanism, String className, Map<String, Object> parsed) {
        Map<String, Object> values = new HashMap<>(parsed);
        values.replaceAll(ClientAdapter::toApache);
        try {
            return new PluginLogin(mechanism, className, JaasContext.loadClientContext(values), values);
        } catch (LoginException | RuntimeException | LinkageError e) {
            throw new ConfigException("The login with the plugin " + className + " failed: " + e, e);
        }
    }

    private static Object toApache(String key, Object value) {
        if (value instanceof Password password) {
            return new org.apache.kafka.common.config.types.Password(password.value());
        }
        return value instanceof String className && TYPES.containsKey(key)
                ? PluginLoader.constructor(key, className, TYPES.get(key)).getDeclaringClass()
                : value;
    }
}
