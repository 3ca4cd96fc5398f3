package io.barnabas.coordination.zookeeper;

import io.barnabas.common.Json;
import io.barnabas.common.NewerFormatException;
import io.barnabas.common.Time;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.broker.StoreConfigStore;
import io.barnabas.coordination.broker.StoreErasureStore;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.AclZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.MasterKeyZNode;
import io.barnabas.metadata.ConfigEntity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads all settings, quotas, users and ACLs with the broker's decoders, and notes the invalid znodes instead of failing. Blocks. */
final class SettingsScan {
    private static final int MAX_IN_FLIGHT = 100;

    final Map<ConfigEntity, Map<String, String>> configs = new ConcurrentHashMap<>();

    /** Only the paths, because the decoders' messages quote data that may be secret. */
    final Set<String> invalid = new ConcurrentSkipListSet<>();

    final Set<AclBinding> ineffectiveDenials = ConcurrentHashMap.newKeySet();

    private final ZooKeeperMetadataStore store;
    private volatile @Nullable NewerFormatException newer;

    private SettingsScan(ZooKeeperMetadataStore store) {
        this.store = store;
    }

    static SettingsScan of(ZooKeeperMetadataStore store) {
        SettingsScan scan = new SettingsScan(store);
        ConfigStore settings = new StoreConfigStore(store, Time.SYSTEM);
        for (String type : List.of(ConfigEntity.TOPICS, "brokers", ConfigEntity.GROUPS, ConfigEntity.FEATURES)) {
            scan.readType(type, settings::read);
        }
        for (String type : ConfigEntity.QUOTA_TYPES) {
            scan.readType(type, scan::quotas);
        }
        for (String user : scan.children(ConfigZNode.typePath("users"))) {
            scan.readType("users/" + user + "/clients", scan::quotas);
        }
        for (ResourceType type : AclZNode.RESOURCE_TYPES) {
            scan.readAcls(type, PatternType.LITERAL);
            scan.readAcls(type, PatternType.PREFIXED);
        }
        scan.readOwnZnodes();
        if (scan.newer != null) {
            throw new CoordinationException("A broker of this release would not start. " + scan.newer.getMessage());
        }
        return scan;
    }

    /** Reads the other znodes without which a broker does not start, only to see whether they are of a newer release. */
    private void readOwnZnodes() {
        StoreErasureStore erasures = new StoreErasureStore(store);
        CompletableFuture<?> masterKey =
                store.get(MasterKeyZNode.PATH).thenApply(node -> MasterKeyZNode.decode(node.data()));
        for (CompletableFuture<?> read : List.of(masterKey, erasures.all(), erasures.finished())) {
            store.await(read.exceptionally(thrown -> {
                noteNewer(thrown);
                return null;
            }));
        }
    }

    private void noteNewer(Throwable thrown) {
        if (Futures.cause(thrown) instanceof NewerFormatException format) {
            newer = format;
        }
    }

    /** Reads the znode itself, because a {@link ConfigStore} hides that quotas are invalid. */
    private CompletableFuture<Map<String, String>> quotas(ConfigEntity entity) {
        return store.get(ConfigZNode.path(entity)).thenApply(node -> ConfigZNode.decode(entity, node.data()));
    }

    private void readType(String type, Function<ConfigEntity, CompletableFuture<Map<String, String>>> reader) {
        readFolder(ConfigZNode.typePath(type), name -> {
            ConfigEntity entity = new ConfigEntity(type + "/" + name);
            return reader.apply(entity).thenAccept(settings -> configs.put(entity, settings));
        });
    }

    private void readAcls(ResourceType type, PatternType patternType) {
        readFolder(AclZNode.folder(type, patternType), name -> {
            ResourcePattern pattern = new ResourcePattern(type, name, patternType);
            return store.get(AclZNode.path(pattern)).thenAccept(node -> {
                Set<AccessControlEntry> entries = AclZNode.decode(pattern, node.data());
                entries.stream()
                        .filter(AccessControlEntry::deniesNobody)
                        .forEach(entry -> ineffectiveDenials.add(new AclBinding(pattern, entry)));
                if (!entries.isEmpty()) {
                    // Our decoder repairs old JSON that Apache's brokers ignore. Such ACLs would take effect during the
                    // roll.
                    Json.object(node.data(), name);
                }
            });
        });
    }

    private void readFolder(String folder, Function<String, CompletableFuture<Void>> reader) {
        for (List<String> names : StoreFutures.chunks(children(folder), MAX_IN_FLIGHT)) {
            store.await(Futures.all(names.stream()
                    .map(name ->
                            reader.apply(name).exceptionallyCompose(thrown -> onFailure(folder + "/" + name, thrown)))
                    .toList()));
        }
    }

    private CompletableFuture<Void> onFailure(String path, Throwable thrown) {
        if (Futures.cause(thrown) instanceof IllegalArgumentException) {
            noteNewer(thrown);
            invalid.add(path);
        } else if (MetadataStoreException.codeOf(thrown) != Code.NO_NODE) {
            return CompletableFuture.failedFuture(thrown);
        }
        return CompletableFuture.completedFuture(null);
    }

    private List<String> children(String folder) {
        return store.await(StoreFutures.orElse(store.children(folder), Code.NO_NODE, List.of()));
    }
}
