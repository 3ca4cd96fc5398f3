package io.barnabas.common.security.oauthbearer;

import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.jaas.JaasEntry;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.common.security.tls.TlsKeys;
import io.barnabas.common.security.tls.TlsRenewal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/** Rules for connections to an OAuth provider (KIP-768). Clients fetch tokens there, and brokers fetch keys. */
public final class IdentityProvider {
    /** The system property with the only URLs that may be used, separated by commas. */
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private IdentityProvider() {}

    /**
     * Checks a URL against the JVM's list of allowed ones.
     *
     * @throws ConfigException if the JVM has a list of allowed URLs without this one
     */
    public static void throwIfNotAllowed(String setting, String url) {
        String allowed = System.getProperty(ALLOWED_URLS);
        if (allowed != null
                && Arrays.stream(allowed.split(",")).map(String::trim).noneMatch(url::equals)) {
            throw new ConfigException(setting + " is not in -D" + ALLOWED_URLS);
        }
    }

    /**
     * Returns sockets with the {@link #tls TLS options} of a login entry. They follow renewed files.
     *
     * @return null without such options: the JDK's trusted certificates apply
     * @throws ConfigException if an option would have no effect, or its file cannot be used
     */
    public static SSLSocketFactory sockets(JaasEntry entry) {
        return tls(entry).map(TlsRenewal::clientSockets).orElse(null);
    }

    /**
     * Returns the {@code ssl.*} options of a login entry, if it has any. The {@code ssl.*} settings beside it are for brokers.
     *
     * @throws ConfigException if an option would have no effect
     */
    public static Optional<TlsConfig> tls(JaasEntry entry) {
        Map<String, String> options = new HashMap<>(entry.options());
        options.keySet().removeIf(option -> !option.startsWith("ssl."));
        if (options.isEmpty()) {
            return Optional.empty();
        }
        ConfigDef keys = ConfigDef.of(TlsKeys.ofClients());
        for (String option : options.keySet()) {
            if (!keys.names().contains(option) || option.equals("ssl.engine.factory.class")) {
                throw new ConfigException("The JAAS option " + option + " has no effect on connections to the identity"
                        + " provider. Remove it.");
            }
        }
        return Optional.of(TlsConfig.of(keys.parse(options)));
    }
}
