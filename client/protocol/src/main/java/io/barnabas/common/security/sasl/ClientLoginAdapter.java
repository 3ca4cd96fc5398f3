package io.barnabas.common.security.sasl;

import java.util.Map;

/** Runs the third-party login classes, callback handlers and JAAS modules of a client. */
public interface ClientLoginAdapter {
    /**
     * Logs in, and keeps the credentials fresh until the JVM ends. Clients with the same settings share the login. Blocks.
     *
     * @param className the plugin that error messages name
     * @param values the client's parsed settings, and the unknown ones as text
     * @throws io.barnabas.common.config.ConfigException if a class cannot be used, or if the login fails
     */
    SaslLogin logIn(String mechanism, String className, Map<String, Object> values);
}
