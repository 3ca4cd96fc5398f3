package io.barnabas.server.quota;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ConfigStore.ConfigChangeListener;
import io.barnabas.metadata.ConfigEntity;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Applies the quotas stored in ZooKeeper to this broker, and follows their changes. */
public final class StoredClientQuotas implements ConfigChangeListener {
    private final ConfigStore store;
    private final ClientQuotas quotas;
    private final Executor executor;
    /** The latest read of all quotas. Reads follow one another, so that none overwrites the result of a later one. */
    @GuardedBy("this")
    private CompletableFuture<Void> lastRead = CompletableFuture.completedFuture(null);

    /** The entities that have settings. Used on the executor alone. */
    private final Set<ConfigEntity> known = new HashSet<>();

    /** The entities that changed during the read, whose result may be outdated. Used only on the executor. */
    private final Set<ConfigEntity> changed = new HashSet<>();

    /** Whether a read is running, or has failed and will be repeated. Used only on the executor. */
    private boolean reading;

    /** @param executor runs one task at a time, in order; a task may look up a host name */
    public StoredClientQuotas(ConfigStore store, ClientQuotas quotas, Executor executor) {
        this.store = store;
        this.quotas = quotas;
        this.executor = executor;
    }

    /** Reads all quotas, and follows changes from then on. The future completes when they apply, or fails with the error of the read. */
    public CompletableFuture<Void> start() {
        store.addListener(this);
        return onMissedChanges();
    }

    @Override
    public void onConfigChange(ConfigEntity entity, Map<String, String> configs) {
        if (QuotaEntity.of(entity) != null) {
            executor.execute(() -> onChange(entity, configs));
        }
    }

    @Override
    public synchronized CompletableFuture<Void> onMissedChanges() {
        lastRead = lastRead.exceptionally(failure -> null)
                .thenCompose(nothing -> CompletableFuture.runAsync(() -> setReading(true), executor))
                .thenCompose(nothing -> new QuotaReader(store).all())
                .thenAcceptAsync(this::apply, executor);
        return lastRead;
    }

    private void setReading(boolean isReading) {
        reading = isReading;
        changed.clear();
    }

    private void onChange(ConfigEntity entity, Map<String, String> configs) {
        if (reading) {
            changed.add(entity);
        }
        update(entity, configs);
    }

    private void apply(Map<ConfigEntity, Map<String, String>> stored) {
        Set<ConfigEntity> entities = new HashSet<>(known);
        entities.addAll(stored.keySet());
        entities.removeAll(changed);
        entities.forEach(entity -> update(entity, stored.getOrDefault(entity, Map.of())));
        setReading(false);
    }

    private void update(ConfigEntity entity, Map<String, String> configs) {
        if (configs.isEmpty()) {
            known.remove(entity);
        } else {
            known.add(entity);
        }
        quotas.update(entity, configs);
    }
}
