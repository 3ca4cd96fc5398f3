package io.barnabas.server.security.plugin;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.PluginAdapters;
import io.barnabas.common.security.sasl.SaslLogin;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.ListenerSettings;
import io.barnabas.server.config.PluginSetting;
import io.barnabas.server.config.PluginSetting.Kind;
import io.barnabas.server.plugin.PluginException;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.plugin.PluginPool;
import io.barnabas.server.security.plugin.LoginAdapter.PrincipalBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.security.sasl.SaslServer;

/**
 * The login plugins of one listener. It chooses their settings as Apache Kafka does. Each listener has its own pool, so that a
 * plugin that hangs stops no other listener. Thread-safe once the listener is set up.
 */
public final class ListenerPlugins {
    public static final ListenerPlugins NONE = new ListenerPlugins(null, "", null, List.of());

    private final KafkaConfig config;
    private final String listener;
    private final String prefix;
    private final PluginHost host;
    private final List<PluginSetting> settings;
    private final Set<String> handledMechanisms = new HashSet<>();

    private boolean hasBuilder;
    // These are null until a plugin is loaded.
    private LoginAdapter adapter;
    private PluginPool pool;
    private PrincipalBuilder builder;

    /** @param host null to check the settings only. Then no plugin runs, and logins that need one fail */
    public ListenerPlugins(KafkaConfig config, String listener, PluginHost host) {
        this(config, listener, host, PluginSetting.of(config));
    }

    private ListenerPlugins(KafkaConfig config, String listener, PluginHost host, List<PluginSetting> settings) {
        this.config = config;
        this.listener = listener;
        this.prefix = ListenerSettings.prefix(listener);
        this.host = host;
        this.settings = settings;
    }

    /**
     * Loads the principal builder, if the listener has one.
     *
     * @throws ConfigException if its setting is misplaced, or the plugin cannot be used
     */
    public void loadBuilder() {
        if (settings.isEmpty()) {
            return;
        }
        String key = prefix + Kind.PRINCIPAL_BUILDER.key();
        throwIfMisplaced(key, List.of(key));
        ofListener(Kind.PRINCIPAL_BUILDER).ifPresent(setting -> {
            hasBuilder = true;
            builder = load(setting).map(it -> it.principalBuilder(setting)).orElse(null);
        });
    }

    /**
     * Loads the server callback handler of a mechanism, and returns its servers. Empty if the built-in check applies.
     *
     * @throws ConfigException if its setting is misplaced, or the plugin cannot be used
     */
    public Optional<Supplier<SaslServer>> loadHandler(String mechanism) {
        String plain = Kind.SERVER_CALLBACK_HANDLER.key();
        String key = key(mechanism, Kind.SERVER_CALLBACK_HANDLER);
        throwIfMisplaced(key, List.of(key, plain, prefix + plain, mechanism + "." + plain));
        return named(key).map(setting -> {
            throwIfKerberos(mechanism, setting);
            handledMechanisms.add(mechanism);
            return load(setting).map(it -> it.servers(mechanism, setting)).orElse(() -> null);
        });
    }

    /**
     * Runs the third-party JAAS modules of a mechanism, as Apache's broker does when it opens a listener. They can prepare a handler. Other
     * login plugins matter only to the links, except with Kerberos.
     *
     * @throws ConfigException if a plugin cannot be used
     */
    public void runModules(String mechanism, List<PluginSetting> modules) {
        List<PluginSetting> plugins = loginPlugins(mechanism, modules);
        plugins.forEach(plugin -> throwIfKerberos(mechanism, plugin));
        if (!modules.isEmpty()) {
            logIn(mechanism, plugins);
        }
    }

    /**
     * The login to other brokers. Empty if no plugin takes part in it.
     *
     * @throws ConfigException if a plugin cannot be used
     */
    public Optional<SaslLogin> toOtherBrokers(String mechanism, List<PluginSetting> modules) {
        List<PluginSetting> plugins = loginPlugins(mechanism, modules);
        ofListener(Kind.CLIENT_CALLBACK_HANDLER).ifPresent(plugins::add);
        plugins.forEach(plugin -> throwIfKerberos(mechanism, plugin));
        return plugins.isEmpty() ? Optional.empty() : Optional.of(logIn(mechanism, plugins));
    }

    private List<PluginSetting> loginPlugins(String mechanism, List<PluginSetting> modules) {
        List<PluginSetting> plugins = new ArrayList<>(modules);
        named(key(mechanism, Kind.LOGIN)).ifPresent(plugins::add);
        named(key(mechanism, Kind.LOGIN_CALLBACK_HANDLER)).ifPresent(plugins::add);
        return plugins;
    }

    private SaslLogin logIn(String mechanism, List<PluginSetting> plugins) {
        return load(plugins.get(0)).map(it -> it.logIn(mechanism, plugins)).orElse(LoginAdapter.NOT_LOADED);
    }

    /** Returns the adapter, which it opens for the first plugin. Empty if the settings are only checked. */
    private Optional<LoginAdapter> load(PluginSetting setting) {
        if (!PluginAdapters.areAvailable()) {
            throw new ConfigException(PluginAdapters.whyUnavailable(setting.name(), setting.className()));
        }
        if (adapter == null && host != null) {
            adapter = PluginAdapters.find(LoginAdapter.class, setting.name(), setting.className());
            adapter.open(host, config, listener);
            pool = host.pool("logins-" + listener);
        }
        return Optional.ofNullable(adapter);
    }

    private String key(String mechanism, Kind kind) {
        return prefix + mechanism.toLowerCase(Locale.ROOT) + "." + kind.key();
    }

    private Optional<PluginSetting> named(String key) {
        return settings.stream().filter(setting -> setting.name().equals(key)).findFirst();
    }

    /** Returns the listener's plugin of this kind. The listener's own setting counts even if it names a built-in class. */
    private Optional<PluginSetting> ofListener(Kind kind) {
        return named(isSet(prefix + kind.key()) ? prefix + kind.key() : kind.key());
    }

    private boolean isSet(String key) {
        return !settings.isEmpty() && config.originals().containsKey(key);
    }

    /** Refuses these spellings of a key. Apache's broker ignores them, and admits the users of its built-in check. */
    private void throwIfMisplaced(String key, List<String> spellings) {
        for (PluginSetting setting : settings) {
            if (!isSet(key) && spellings.stream().anyMatch(setting.name()::equalsIgnoreCase)) {
                throw new ConfigException(setting.name() + "=" + setting.className() + " has no effect on listener "
                        + listener + ", as in Apache Kafka. Rename the setting to " + key + ", or remove it.");
            }
        }
    }

    private static void throwIfKerberos(String mechanism, PluginSetting setting) {
        if (mechanism.equals("GSSAPI")) {
            throw new ConfigException(
                    setting.name() + " names the plugin " + setting.className() + ", but GSSAPI"
                            + " works only with Kafka's own login and handlers. Remove it, or keep Apache Kafka on this broker.");
        }
    }

    /** Whether a plugin names the clients. */
    public boolean hasBuilder() {
        return hasBuilder;
    }

    /** Whether the steps of a mechanism call a plugin, so that they need {@link #submit}. */
    public boolean takePartIn(String mechanism) {
        return hasBuilder || handledMechanisms.contains(mechanism);
    }

    /**
     * Runs work on the listener's pool, as {@link PluginPool#submit} does. The future fails with a {@link PluginException} if no plugin is
     * loaded.
     */
    public <T> CompletableFuture<T> submit(Supplier<T> work) {
        return pool == null
                ? CompletableFuture.failedFuture(new PluginException("The listener's plugins are not loaded", null))
                : pool.submit(work);
    }

    /** Has the builder name a client that has logged in. Only inside {@link #submit}. */
    public Identity build(Peer peer, SaslServer server, byte[] lastMessage) {
        return builder.build(peer, server, lastMessage);
    }

    /**
     * Has the builder name a client of a listener without SASL. Does not block. The future fails with a {@link PluginException} if the
     * plugin does.
     */
    public CompletableFuture<Identity> identify(Peer peer) {
        return submit(() -> build(peer, null, null));
    }

    /** Closes the plugins of a listener that is not used any more. Does not wait. */
    public void close() {
        if (adapter != null) {
            adapter.close();
        }
    }
}
