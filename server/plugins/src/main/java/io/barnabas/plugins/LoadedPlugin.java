package io.barnabas.plugins;

import io.barnabas.common.config.ConfigException;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.plugin.Plugin;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.plugin.ReconfigurablePlugin;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.Reconfigurable;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.server.quota.ClientQuotaCallback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One instance of a plugin. It gets dynamic changes if it is {@link Reconfigurable}, and is closed with the broker.
 *
 * @param <T> Apache's interface
 */
public final class LoadedPlugin<T> {
    private static final Logger LOG = LoggerFactory.getLogger(LoadedPlugin.class);

    /** A call into the plugin. */
    @FunctionalInterface
    public interface Call<T, R> {
        R apply(T plugin) throws Exception;
    }

    /** A call without a result. */
    @FunctionalInterface
    public interface Action<T> {
        void apply(T plugin) throws Exception;
    }

    private final PluginHost host;
    private final Plugin guard;
    private final T instance;
    private final Changes changes = new Changes();
    private final Runnable closer = this::close;
    private volatile boolean isClosed;

    LoadedPlugin(PluginHost host, Plugin guard, T instance) {
        this.host = host;
        this.guard = guard;
        this.instance = instance;
    }

    /** Registers the configured plugin with the host, for its closing and for dynamic changes. */
    void onConfigured() {
        host.addCloser(closer);
        if (instance instanceof Reconfigurable) {
            changes.readNames();
            host.addReconfigurable(changes);
        }
    }

    public String className() {
        return guard.className();
    }

    /** Calls the plugin through {@link Plugin#call}, and returns the result. */
    public <R> R call(Call<T, R> call) {
        return guard.call(() -> call.apply(instance));
    }

    /** Calls the plugin through {@link Plugin#call}, without a result. */
    public void run(Action<T> action) {
        call(plugin -> {
            action.apply(plugin);
            return null;
        });
    }

    /** Closes the plugin before the broker stops. Call it on a pool. */
    public void close() {
        isClosed = true;
        host.removeCloser(closer);
        host.removeReconfigurable(changes);
        run(LoadedPlugin::closeInstance);
    }

    /** Closes a plugin that has a close method. Some of Apache's interfaces have a close method without being {@link AutoCloseable}. */
    private static void closeInstance(Object plugin) throws Exception {
        if (plugin instanceof AutoCloseable closeable) {
            closeable.close();
        } else if (plugin instanceof ClientQuotaCallback callback) {
            callback.close();
        } else if (plugin instanceof AuthenticateCallbackHandler handler) {
            handler.close();
        }
    }

    private final class Changes implements ReconfigurablePlugin {
        /**
         * The settings that the plugin follows. They are cached, so that a plugin that hangs does not hold up the changes of other
         * settings.
         */
        private volatile Set<String> names;

        void readNames() {
            names = call(plugin -> {
                Set<String> followed = ((Reconfigurable) plugin).reconfigurableConfigs();
                return followed == null ? Set.of() : new HashSet<>(followed);
            });
        }

        @Override
        public boolean isAffected(KafkaConfig before, KafkaConfig after) {
            return names.stream()
                    .anyMatch(name -> !Objects.equals(
                            before.originals().get(name), after.originals().get(name)));
        }

        @Override
        public void validate(KafkaConfig before, KafkaConfig after) {
            Map<String, Object> values = PluginConfigs.values(host, after);
            String refusal = call(plugin -> {
                try {
                    ((Reconfigurable) plugin).validateReconfiguration(values);
                    return null;
                } catch (org.apache.kafka.common.config.ConfigException e) {
                    return String.valueOf(e.getMessage());
                } catch (RuntimeException e) {
                    // Its message may contain secrets, so only the log has it.
                    LOG.error("The plugin {} failed to check a change of its settings", className(), e);
                    return "it has failed. The broker's log says why.";
                }
            });
            if (refusal != null) {
                throw new ConfigException("The plugin " + className() + " refuses the change: " + refusal);
            }
        }

        @Override
        public void reconfigure(KafkaConfig before, KafkaConfig after) {
            // The change that has closed the plugin may still be queued for it.
            if (!isClosed) {
                // Other brokers and tools store settings for all brokers without asking this one.
                validate(before, after);
                Map<String, Object> values = PluginConfigs.values(host, after);
                run(plugin -> ((Reconfigurable) plugin).reconfigure(values));
                readNames();
            }
        }
    }
}
