package io.barnabas.coordination.broker;

import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.metadata.ConfigEntity;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Deletes the znodes of users, client ids and addresses that have no settings any more, as Apache Kafka does. Their number
 * would grow forever otherwise.
 */
final class UnusedConfigs {
    private final MetadataStore store;

    UnusedConfigs(MetadataStore store) {
        this.store = store;
    }

    /** Deletes the entity's znode and the folders above it if they are empty. Never fails: an empty znode does no harm. */
    CompletableFuture<Void> delete(ConfigEntity entity) {
        return ConfigEntity.QUOTA_TYPES.contains(entity.type())
                ? deleteUpwards(entity.path()).exceptionally(failure -> null)
                : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> deleteUpwards(String entityPath) {
        if (ConfigEntity.QUOTA_TYPES.contains(entityPath)) {
            return CompletableFuture.completedFuture(null);
        }
        ConfigEntity entity = new ConfigEntity(entityPath);
        String path = ConfigZNode.path(entity);
        return store.get(path).thenCompose(node -> store.children(path).thenCompose(children -> {
            if (!children.isEmpty() || hasSettings(entity, node)) {
                return CompletableFuture.completedFuture(null);
            }
            // The version makes sure that settings which were added in the meantime stay.
            return store.multi(List.of(Write.delete(path, node.stat().version())))
                    .thenCompose(deleted -> deleteUpwards(entityPath.substring(0, entityPath.lastIndexOf('/'))));
        }));
    }

    private static boolean hasSettings(ConfigEntity entity, Node node) {
        return !ConfigZNode.decode(entity, node.data()).isEmpty();
    }
}
