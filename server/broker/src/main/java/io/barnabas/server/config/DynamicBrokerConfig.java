package io.barnabas.server.config;

import io.barnabas.common.Failures;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ConfigStore.ConfigChangeListener;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.keys.BrokerConfigDef;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configuration in effect while a broker runs (KIP-226). It follows the settings stored for all brokers and for
 * this one, and notifies the parts of the broker that can change. It logs a warning for changes that have no effect.
 */
public final class DynamicBrokerConfig {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.DynamicBrokerConfig");

    /** The keys that are read when a broker starts. A change takes effect at the next start. */
    private static final Set<String> AT_START =
            Set.of("num.network.threads", "num.io.threads", "num.recovery.threads.per.data.dir");

    private final ConfigEntity ofAll = ConfigEntity.defaultBroker();
    private final ConfigEntity ofBroker;
    private final Executor executor;
    private final BrokerSecrets secrets;
    private final List<BrokerReconfigurable> reconfigurables = new CopyOnWriteArrayList<>();
    private final List<Consumer<BrokerConfigs>> listeners = new CopyOnWriteArrayList<>();
    private volatile BrokerConfigs current;

    /**
     * @param initial what the broker starts with
     * @param executor notifies parts of the broker, one task at a time
     */
    public DynamicBrokerConfig(int brokerId, BrokerConfigs initial, Executor executor) {
        this.ofBroker = ConfigEntity.broker(brokerId);
        this.current = initial;
        this.executor = executor;
        this.secrets = new BrokerSecrets(initial.fileConfig());
    }

    /** The configuration in force. */
    public BrokerConfigs current() {
        return current;
    }

    /** Adds a listener, which is notified from the next change on. */
    public void addReconfigurable(BrokerReconfigurable reconfigurable) {
        reconfigurables.add(reconfigurable);
    }

    /**
     * Adds a listener. It is called with the current configuration and after every change, also for keys that are not
     * broker settings.
     */
    public void addListener(Consumer<BrokerConfigs> listener) {
        listeners.add(listener);
        listener.accept(current);
    }

    /** Follows changes in the store from now on, and applies those made since the broker began to start. */
    public void follow(ConfigStore store) {
        ConfigChangeListener listener = new ConfigChangeListener() {
            @Override
            public void onConfigChange(ConfigEntity entity, Map<String, String> overrides) {
                if (entity.equals(ofAll) || entity.equals(ofBroker)) {
                    executor.execute(() -> update(entity, overrides));
                }
            }

            @Override
            public CompletableFuture<Void> onMissedChanges() {
                return CompletableFuture.allOf(read(ofAll), read(ofBroker));
            }

            private CompletableFuture<Void> read(ConfigEntity entity) {
                return store.read(entity).thenAccept(overrides -> onConfigChange(entity, overrides));
            }
        };
        store.addListener(listener);
        listener.onMissedChanges().exceptionally(failure -> {
            LOG.warn("Could not read the stored configuration of brokers until the next ZooKeeper session", failure);
            return null;
        });
    }

    /** Applies the stored overrides of all brokers or of this one. Runs on the executor. */
    private void update(ConfigEntity entity, Map<String, String> stored) {
        Map<String, String> overrides = secrets.decrypt(stored, ignored -> LOG.error("{}", ignored));
        BrokerConfigs before = current;
        boolean perBroker = entity.equals(ofBroker);
        BrokerConfigs after = BrokerConfigs.of(before.fileConfig())
                .withStoredOverrides(
                        perBroker ? before.defaultOverrides() : overrides,
                        perBroker ? overrides : before.brokerOverrides(),
                        ignored -> LOG.error("{}", ignored));
        if (after.equals(before)) {
            return;
        }
        current = after;
        Set<String> changed = changed(before, after);
        if (!changed.isEmpty()) {
            LOG.info("Dynamic configuration of {} changed: {}", entity.name(), changed);
        }
        listeners.forEach(listener -> notifyListener(listener, after));
        for (BrokerReconfigurable each : reconfigurables) {
            if (changed.stream().anyMatch(name -> follows(each, name))) {
                notifyListener(each, before.effective(), after.effective());
            }
        }
        warnAboutChangesWithoutEffect(changed);
    }

    /** Whether a part follows this key, with or without the prefix of a listener. */
    private static boolean follows(BrokerReconfigurable part, String name) {
        return part.reconfigurableConfigs().contains(name)
                || part.reconfigurableConfigs().contains(ConfigSynonyms.baseName(name));
    }

    /** The keys whose effective value has changed. */
    private static Set<String> changed(BrokerConfigs before, BrokerConfigs after) {
        Set<String> names = new TreeSet<>();
        for (BrokerConfigs each : List.of(before, after)) {
            names.addAll(each.defaultOverrides().keySet());
            names.addAll(each.brokerOverrides().keySet());
        }
        names.removeIf(name -> Objects.equals(text(before, name), text(after, name)));
        return names;
    }

    private static String text(BrokerConfigs configs, String name) {
        return configs.effective().originals().get(name);
    }

    private static void notifyListener(Consumer<BrokerConfigs> listener, BrokerConfigs after) {
        try {
            listener.accept(after);
        } catch (RuntimeException | Error e) {
            LOG.error("Could not apply a changed configuration. The previous one stays in effect", Failures.triage(e));
        }
    }

    private static void notifyListener(BrokerReconfigurable part, KafkaConfig before, KafkaConfig after) {
        try {
            part.reconfigure(before, after);
        } catch (RuntimeException | Error e) {
            LOG.error(
                    "Could not apply the changed configuration of {}. The previous one stays in effect",
                    part.reconfigurableConfigs(),
                    Failures.triage(e));
        }
    }

    private void warnAboutChangesWithoutEffect(Set<String> changed) {
        Set<String> forNewListeners = new TreeSet<>();
        Set<String> atStart = new TreeSet<>();
        Set<String> never = new TreeSet<>();
        for (String name : changed) {
            // The plugin host follows the reporters as a listener.
            boolean reaches = name.equals(PluginSetting.Kind.METRICS_REPORTER.key())
                    || reconfigurables.stream().anyMatch(each -> follows(each, name));
            String base = ConfigSynonyms.baseName(name);
            if (!reaches && base.startsWith("sasl.")) {
                forNewListeners.add(name);
            } else if (!reaches && AT_START.contains(name)) {
                atStart.add(name);
            } else if (!reaches && BrokerConfigDef.DEF.key(base).isPresent()) {
                never.add(name);
            }
        }
        if (!forNewListeners.isEmpty()) {
            LOG.info("Takes effect for new listeners, and when this broker is restarted: {}", forNewListeners);
        }
        if (!atStart.isEmpty()) {
            LOG.warn("Takes effect when this broker is restarted: {}", atStart);
        }
        if (!never.isEmpty()) {
            LOG.warn("Stored for the cluster, but not supported by this broker: {}", never);
        }
    }
}
