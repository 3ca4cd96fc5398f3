package io.barnabas.server.config;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.logging.LogText;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ConfigStore.ConfigChangeListener;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Sanitizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This broker's copy of the settings of all groups. It follows their changes. Any thread may call it. */
public final class StoredGroupConfigs implements ConfigChangeListener {
    private static final Logger LOG = LoggerFactory.getLogger(StoredGroupConfigs.class);

    private final KafkaConfig config;
    private final ConfigStore store;
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();

    /** The settings of each group with overrides, by group id. The store limits their number. */
    private final Map<String, GroupConfig> groups = new ConcurrentHashMap<>();

    /** The latest read of all settings. Reads follow one another, so that none overwrites the result of a later one. */
    @GuardedBy("this")
    private CompletableFuture<Void> lastRead = CompletableFuture.completedFuture(null);

    /** The changes during the running read, which may be newer than its result. Null between reads. */
    @GuardedBy("this")
    private Map<ConfigEntity, Map<String, String>> changed;

    public StoredGroupConfigs(KafkaConfig config, ConfigStore store) {
        this.config = config;
        this.store = store;
    }

    /** Reads all settings, and follows changes from then on. Call once. */
    public void start() {
        store.addListener(this);
        onMissedChanges().whenComplete((nothing, thrown) -> {
            if (thrown == null) {
                loaded.complete(null);
            } else {
                loaded.completeExceptionally(thrown);
            }
        });
    }

    /** Returns a future that completes after the first read, or fails with its error. */
    public CompletableFuture<Void> loaded() {
        return loaded;
    }

    /** Returns the group's override within this broker's limits, or else the broker's value. It allocates nothing. */
    public <T> T get(String groupId, GroupConfigKey<T> key) {
        GroupConfig group = groups.get(groupId);
        return group == null ? key.defaultIn(config) : group.get(key);
    }

    /** Returns the group's overrides as they are stored, for values that must be from the same change. */
    public Map<String, String> stored(String groupId) {
        GroupConfig group = groups.get(groupId);
        return group == null ? Map.of() : group.stored();
    }

    /** The groups that have overrides, in alphabetical order. They need not exist. */
    public List<String> groupIds() {
        return groups.keySet().stream().sorted().toList();
    }

    @Override
    public synchronized void onConfigChange(ConfigEntity entity, Map<String, String> overrides) {
        if (entity.type().equals(ConfigEntity.GROUPS)) {
            if (changed != null) {
                changed.put(entity, overrides);
            }
            apply(entity, overrides);
        }
    }

    @Override
    public synchronized CompletableFuture<Void> onMissedChanges() {
        lastRead = lastRead.exceptionally(thrown -> null)
                .thenCompose(nothing -> read())
                .whenComplete((stored, thrown) -> onRead(stored))
                .thenApply(stored -> null);
        return lastRead;
    }

    private synchronized CompletableFuture<Map<ConfigEntity, Map<String, String>>> read() {
        changed = new HashMap<>();
        return store.readAll(ConfigEntity.GROUPS);
    }

    /**
     * Applies the result of a read, and the changes that arrived during it.
     *
     * @param stored null if the read has failed
     */
    private synchronized void onRead(Map<ConfigEntity, Map<String, String>> stored) {
        Map<ConfigEntity, Map<String, String>> newer = changed;
        changed = null;
        if (stored != null) {
            Map<ConfigEntity, Map<String, String>> all = new HashMap<>(stored);
            all.putAll(newer);
            groups.keySet().removeIf(groupId -> !all.containsKey(ConfigEntity.group(groupId)));
            all.forEach(this::apply);
        }
    }

    private void apply(ConfigEntity entity, Map<String, String> overrides) {
        String groupId = Sanitizer.desanitize(entity.name());
        if (overrides.isEmpty()) {
            groups.remove(groupId);
        } else {
            groups.put(
                    groupId,
                    GroupConfig.of(
                            config,
                            overrides,
                            reason -> LOG.warn(
                                    "Using the broker's value instead of a setting of group {}: {}",
                                    LogText.escape(groupId),
                                    reason)));
        }
    }
}
