package io.barnabas.plugins.login;

import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.logging.LogLimit;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.security.sasl.SaslLogin;
import io.barnabas.plugins.LoadedPlugin;
import io.barnabas.plugins.PluginConfigs;
import io.barnabas.plugins.PluginLoader;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.ListenerSettings;
import io.barnabas.server.config.PluginSetting;
import io.barnabas.server.config.keys.BrokerConfigDef;
import io.barnabas.server.plugin.Plugin;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.plugin.PluginPool;
import io.barnabas.server.security.plugin.LoginAdapter;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Loads the login plugins of one listener, with the settings and JAAS entries that Apache's broker gives them. */
public final class ListenerAdapter implements LoginAdapter {
    private final List<Runnable> closers = new ArrayList<>();

    private PluginHost host;
    private KafkaConfig config;
    private String listener;

    @Override
    public void open(PluginHost newHost, KafkaConfig newConfig, String newListener) {
        host = newHost;
        config = newConfig;
        listener = newListener;
    }

    /** Parsed values without the listener's prefix. Those of a mechanism keep its prefix. Unknown keys stay as they are. */
    private Map<String, Object> values() {
        Map<String, Object> values = PluginConfigs.values(host, config);
        // The prefix of a mechanism counts only after that of a listener.
        values.keySet()
                .removeIf(name ->
                        BrokerConfigDef.DEF.key(name).isEmpty() && key(name).isPresent());
        String prefix = ListenerSettings.prefix(listener);
        config.originals().forEach((name, text) -> {
            if (name.startsWith(prefix)) {
                String own = name.substring(prefix.length());
                key(own).ifPresent(key -> {
                    values.remove(name);
                    values.put(own, PluginConfigs.toApache(key, key.parse(text)));
                });
            }
        });
        return values;
    }

    /** The broker's key of this name, which may begin with a mechanism. */
    private static Optional<ConfigKey<?>> key(String name) {
        return BrokerConfigDef.DEF.key(name).or(() -> BrokerConfigDef.DEF.key(name.substring(name.indexOf('.') + 1)));
    }

    private JaasContext jaas(String mechanism) {
        try {
            return JaasContext.loadServerContext(new ListenerName(listener), mechanism, values());
        } catch (IllegalArgumentException | SecurityException | KafkaException e) {
            throw new ConfigException("Listener " + listener + " has no usable JAAS configuration for " + mechanism
                    + ": " + e.getMessage());
        }
    }

    @Override
    public PrincipalBuilder principalBuilder(PluginSetting builder) {
        return new PluginPrincipals(
                host.plugin(builder.className()),
                PluginLoader.constructor(builder.name(), builder.className(), KafkaPrincipalBuilder.class),
                values(),
                listener,
                SecurityProtocol.forName(
                        config.listeners().securityProtocol(listener).name()));
    }

    @Override
    public Supplier<SaslServer> servers(String mechanism, PluginSetting setting) {
        List<AppConfigurationEntry> entries = jaas(mechanism).configurationEntries();
        LoadedPlugin<AuthenticateCallbackHandler> handler = PluginLoader.load(
                host,
                setting.name(),
                setting.className(),
                AuthenticateCallbackHandler.class,
                created -> created.configure(values(), mechanism, entries));
        closers.add(handler::close);
        LogLimit lines = new LogLimit(Time.SYSTEM);
        return () -> new HandlerServer(mechanism, handler, lines);
    }

    @Override
    public SaslLogin logIn(String mechanism, List<PluginSetting> plugins) {
        plugins.forEach(plugin -> PluginLoader.constructor(plugin.name(), plugin.className(), Object.class));
        JaasContext jaas = jaas(mechanism);
        Plugin guard = host.plugin(plugins.get(0).className());
        PluginLogin login =
                host.start(() -> guard.call(() -> new PluginLogin(mechanism, guard.className(), jaas, values())));
        Runnable closer = () -> guard.call(() -> {
            login.close();
            return null;
        });
        host.addCloser(closer);
        closers.add(() -> {
            host.removeCloser(closer);
            closer.run();
        });
        throwIfOwnServer(mechanism, guard.className());
        return new PooledLogin(login, guard, host.pool("link-logins"));
    }

    /**
     * Refuses a third-party SASL server. A JAAS module can install its own check of clients. Apache's broker would use that one, and ours
     * would not.
     */
    private static void throwIfOwnServer(String mechanism, String className) {
        for (Provider provider : Security.getProviders()) {
            Provider.Service server = provider.getService("SaslServerFactory", mechanism);
            if (server != null && !server.getClassName().startsWith("org.apache.kafka.common.security.")) {
                throw new ConfigException("The plugin " + className + " comes with its own SASL server, "
                        + server.getClassName() + ", which this release does not support. Check the logins with a"
                        + " sasl.server.callback.handler.class, or keep Apache Kafka on this broker.");
            }
        }
    }

    @Override
    public void close() {
        // The listener's own pool may hang. The pool logs a failure.
        closers.forEach(closer -> host.pool("unload").submit(() -> {
            closer.run();
            return null;
        }));
        closers.clear();
    }

    /** Runs the steps of a login to another broker under the time limit. */
    private record PooledLogin(PluginLogin login, Plugin guard, PluginPool pool) implements SaslLogin {
        @Override
        public boolean canBlock() {
            return true;
        }

        @Override
        public SaslClient newClient(String serverHost) throws SaslException {
            return login.newClient(serverHost);
        }

        @Override
        public <T> CompletableFuture<T> compute(Supplier<T> step, Executor blocking) {
            return pool.submit(() -> guard.call(() -> outcome(step))).thenCompose(Function.identity());
        }

        /** Runs a step, and returns the other broker's refusal as a failed future, because it is no failure of the plugin. */
        private static <T> CompletableFuture<T> outcome(Supplier<T> step) {
            try {
                return CompletableFuture.completedFuture(step.get());
            } catch (ApiException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
    }
}
