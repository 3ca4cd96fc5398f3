package io.barnabas.coordination.broker;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.ConfigStore.ConfigChangeListener;
import io.barnabas.coordination.store.ChangeFollower;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.NotificationFolder;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ConfigChangeZNode;
import io.barnabas.metadata.ConfigEntity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Follows {@code /config/changes} and {@code /barnabas/config/changes}. The broker has read all earlier changes at its start. */
final class ConfigChanges {
    private final ChangeFollower follower;
    private final Function<ConfigEntity, CompletableFuture<Map<String, String>>> reader;
    private final List<ConfigChangeListener> listeners = new CopyOnWriteArrayList<>();
    private final AtomicBoolean followed = new AtomicBoolean();

    ConfigChanges(
            MetadataStore store,
            Time time,
            ScheduledExecutorService timer,
            Metrics metrics,
            Function<ConfigEntity, CompletableFuture<Map<String, String>>> reader) {
        this.reader = reader;
        List<NotificationFolder> folders = new ArrayList<>();
        for (String parent : List.of(ConfigChangeZNode.PARENT, ConfigChangeZNode.OUR_PARENT)) {
            folders.add(
                    new NotificationFolder(store, time, parent, ConfigChangeZNode.NAME_PREFIX, this::onNotification));
        }
        this.follower = new ChangeFollower(
                store,
                time,
                timer,
                metrics,
                new ChangeFollower.State("configs", List.of(), folders, () -> reload(store)));
    }

    void addListener(ConfigChangeListener listener) {
        listeners.add(listener);
        if (followed.compareAndSet(false, true)) {
            follower.start(() -> CompletableFuture.completedFuture(null));
        }
    }

    /**
     * Creates the missing folders, and makes all listeners read again. The follower must not create the folders: that would put its first
     * listing behind the reads of the listeners.
     */
    private CompletableFuture<Void> reload(MetadataStore store) {
        return StoreFutures.createMissing(store, ConfigChangeZNode.OUR_FOLDERS)
                .thenCompose(nothing -> Futures.all(listeners.stream()
                        .map(ConfigChangeListener::onMissedChanges)
                        .toList()));
    }

    private CompletableFuture<Void> onNotification(String name, byte @Nullable [] data) {
        ConfigEntity entity = ConfigChangeZNode.decode(name, data);
        return reader.apply(entity)
                .thenAccept(configs -> listeners.forEach(listener -> listener.onConfigChange(entity, configs)));
    }
}
