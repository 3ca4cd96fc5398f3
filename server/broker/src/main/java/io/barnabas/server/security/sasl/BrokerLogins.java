package io.barnabas.server.security.sasl;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.Password;
import io.barnabas.common.security.SaslLogins;
import io.barnabas.common.security.jaas.JaasConfig;
import io.barnabas.common.security.jaas.JaasEntry;
import io.barnabas.common.security.oauthbearer.IdentityProvider;
import io.barnabas.common.security.sasl.SaslLogin;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.ListenerSettings;
import io.barnabas.server.config.PluginSetting;
import io.barnabas.server.security.plugin.ListenerPlugins;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The login entries of one listener. They are searched in its settings, in its section of the JAAS file, and in the section of
 * all listeners. A {@code sasl.jaas.config} without a prefix does not count: it would admit more users than Apache's broker.
 */
public final class BrokerLogins {
    private static final String SECTION = "KafkaServer";

    private final KafkaConfig config;
    private final String listener;

    public BrokerLogins(KafkaConfig config, String listener) {
        this.config = config;
        this.listener = listener;
    }

    /** The entry of a mechanism. */
    Optional<JaasEntry> entry(String mechanism) {
        String key = key(mechanism);
        String value = config.originals().get(key);
        String module = SaslLogins.module(mechanism);
        if (value != null) {
            JaasEntry entry = JaasConfig.parse(key, new Password(value));
            if (!entry.loginModule().equals(module)) {
                throw new ConfigException(key + " names the login module " + entry.loginModule()
                        + ". Without a third-party callback handler, " + mechanism + " needs " + module + ".");
            }
            return Optional.of(entry);
        }
        String section = section();
        List<String> modules = JaasConfig.loginModules(section);
        if (!modules.isEmpty() && !modules.contains(module)) {
            throw new ConfigException("The JAAS section " + section + " has only " + String.join(", ", modules)
                    + ". Listener " + listener + " needs " + module + " for " + mechanism + ". Add it there, or set "
                    + key + ".");
        }
        return JaasConfig.section(section, module);
    }

    /** Returns the name of the listener's JAAS section. A listener with its own section must not admit the users of the common one. */
    private String section() {
        String own = listener.toLowerCase(Locale.ROOT) + "." + SECTION;
        return JaasConfig.loginModules(own).isEmpty() ? SECTION : own;
    }

    /** The modules in the JAAS configuration of a mechanism that are not built in. */
    List<PluginSetting> foreignModules(String mechanism) {
        String key = key(mechanism);
        String value = config.originals().get(key);
        List<String> modules = value == null
                ? JaasConfig.loginModules(section())
                : List.of(JaasConfig.parse(key, new Password(value)).loginModule());
        String source = value == null ? "The JAAS section " + section() : key;
        return modules.stream()
                .filter(module -> !SaslLogins.isBuiltIn(module))
                .map(module -> new PluginSetting(PluginSetting.Kind.LOGIN, source, module))
                .toList();
    }

    /**
     * Returns the entry of a mechanism.
     *
     * @throws ConfigException if there is none; the message says where it belongs
     */
    JaasEntry required(String mechanism) {
        return entry(mechanism)
                .orElseThrow(() -> new ConfigException("Listener " + listener + " has no JAAS configuration for "
                        + mechanism + ". Set " + key(mechanism) + ", or the section " + SECTION
                        + " of the file in -D" + JaasConfig.FILE_PROPERTY + "."));
    }

    /**
     * The login of this broker to this listener of other brokers.
     *
     * @throws ConfigException if the mechanism has no usable JAAS configuration
     */
    public SaslLogin toOtherBrokers(String mechanism, ListenerPlugins plugins) {
        return plugins.toOtherBrokers(mechanism, foreignModules(mechanism))
                .orElseGet(() -> SaslLogins.of(
                        mechanism, required(mechanism), new ListenerSettings(config, listener).sasl(mechanism)));
    }

    /** The name with which this broker logs in by a built-in mechanism with passwords. It is empty if a plugin provides the login. */
    public Optional<String> user(String mechanism) {
        try {
            return entry(mechanism).map(entry -> entry.option("username"));
        } catch (ConfigException ofPlugin) {
            return Optional.empty();
        }
    }

    /** The TLS options of this broker's connections to an OAuth provider. It is empty if a plugin makes those connections. */
    public Optional<TlsConfig> tlsToIdentityProvider() {
        try {
            return entry("OAUTHBEARER").flatMap(IdentityProvider::tls);
        } catch (ConfigException ofPluginOrOtherMechanism) {
            return Optional.empty();
        }
    }

    private String key(String mechanism) {
        return ListenerSettings.prefix(listener) + mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config";
    }
}
