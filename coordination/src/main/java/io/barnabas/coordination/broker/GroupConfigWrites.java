package io.barnabas.coordination.broker;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ConfigChangeZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.metadata.ConfigEntity;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Changes the znodes with the settings of groups, and limits their number. A client can give settings to groups that do not
 * exist. Every broker keeps all of them in memory, and must be able to list them in one response of ZooKeeper.
 */
final class GroupConfigWrites {
    /** The room for all group ids, in bytes: half of ZooKeeper's default limit for a response. */
    private static final int MAX_BYTES = 512 * 1024;

    /** The bytes that a group counts in addition to its name, so that short names cannot cause many entries. */
    private static final int BYTES_PER_GROUP = 32;

    /**
     * The length of the longest usual group id. Groups with longer ids may fill only half of the room. Otherwise 16 of them would leave
     * none for others.
     */
    private static final int MAX_USUAL_LENGTH = 255;

    private static final String FOLDER = ConfigZNode.typePath(ConfigEntity.GROUPS);

    private final MetadataStore store;

    GroupConfigWrites(MetadataStore store) {
        this.store = store;
    }

    /**
     * Returns the transaction of a change. A group without settings has no znode.
     *
     * @param node null if the group has none yet
     * @return fails with POLICY_VIOLATION if there is no room for another group
     */
    CompletableFuture<List<Write>> writes(ConfigEntity group, @Nullable Node node, Map<String, String> settings) {
        String path = ConfigZNode.path(group);
        byte[] data = ConfigZNode.encode(settings);
        Write notice = Write.createSequential(ConfigChangeZNode.createPath(group), ConfigChangeZNode.encode(group));
        if (node != null) {
            int version = node.stat().version();
            return CompletableFuture.completedFuture(List.of(
                    settings.isEmpty() ? Write.delete(path, version) : Write.setData(path, data, version), notice));
        }
        if (settings.isEmpty()) {
            return CompletableFuture.completedFuture(List.of(notice));
        }
        return store.get(FOLDER).thenCompose(folder -> store.children(FOLDER).thenApply(names -> {
            throwIfFull(names, group.name());
            // The folder's version fails the transaction if another broker has added a group since the listing.
            return List.of(Write.setData(FOLDER, null, folder.stat().version()), Write.create(path, data), notice);
        }));
    }

    private static void throwIfFull(List<String> names, String added) {
        long bytes = names.stream().mapToLong(String::length).sum() + added.length();
        int maxBytes = added.length() > MAX_USUAL_LENGTH ? MAX_BYTES / 2 : MAX_BYTES;
        if (bytes + (names.size() + 1L) * BYTES_PER_GROUP > maxBytes) {
            throw new ApiException(
                    Errors.POLICY_VIOLATION,
                    "There is no room for the settings of another group"
                            + (maxBytes < MAX_BYTES ? " with such a long id: " : ": ")
                            + names.size() + " groups have some, and their ids may have " + maxBytes / 1024
                            + " KiB in all. Delete the settings of groups that are no longer used.");
        }
    }
}
