package io.barnabas.coordination.acl;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.AclZNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads ACLs from the store. */
final class AclReader {
    /** Denies everything. Used for a pattern whose znode cannot be decoded, because it may have contained a denial. */
    static final Set<AccessControlEntry> CLOSED = Set.of(new AccessControlEntry(
            AccessControlEntry.EVERYBODY, AccessControlEntry.ANY_HOST, AclOperation.ALL, AclPermissionType.DENY));

    private static final Logger LOG = LoggerFactory.getLogger("kafka.security.authorizer.AclAuthorizer");
    /** The most reads that are in flight at a time. */
    private static final int MAX_IN_FLIGHT = 1_000;

    private final MetadataStore store;

    AclReader(MetadataStore store) {
        this.store = store;
    }

    /** All patterns with their entries. */
    CompletableFuture<Map<ResourcePattern, Set<AccessControlEntry>>> readAll() {
        List<CompletableFuture<List<ResourcePattern>>> folders = new ArrayList<>();
        for (PatternType patternType : List.of(PatternType.LITERAL, PatternType.PREFIXED)) {
            AclZNode.RESOURCE_TYPES.forEach(type -> folders.add(patterns(type, patternType)));
        }
        return Futures.all(folders)
                .thenCompose(nothing -> read(
                        folders.stream().flatMap(each -> each.join().stream()).toList()));
    }

    private CompletableFuture<List<ResourcePattern>> patterns(ResourceType type, PatternType patternType) {
        return store.children(AclZNode.folder(type, patternType)).thenApply(names -> names.stream()
                .map(name -> new ResourcePattern(type, name, patternType))
                .toList());
    }

    /** The entries of these patterns; none for a pattern that does not exist. */
    CompletableFuture<Map<ResourcePattern, Set<AccessControlEntry>>> read(Collection<ResourcePattern> patterns) {
        Map<ResourcePattern, Set<AccessControlEntry>> entries = new ConcurrentHashMap<>();
        return read(patterns.iterator(), entries).thenApply(nothing -> entries);
    }

    private CompletableFuture<Void> read(
            Iterator<ResourcePattern> patterns, Map<ResourcePattern, Set<AccessControlEntry>> entries) {
        List<CompletableFuture<Void>> reads = new ArrayList<>();
        while (patterns.hasNext() && reads.size() < MAX_IN_FLIGHT) {
            ResourcePattern pattern = patterns.next();
            reads.add(node(store, pattern).thenAccept(node -> entries.put(pattern, entries(pattern, node))));
        }
        CompletableFuture<Void> done = Futures.all(reads);
        return patterns.hasNext() ? done.thenCompose(nothing -> read(patterns, entries)) : done;
    }

    static CompletableFuture<@Nullable Node> node(MetadataStore store, ResourcePattern pattern) {
        return StoreFutures.orElse(store.get(AclZNode.path(pattern)), Code.NO_NODE, null);
    }

    static Set<AccessControlEntry> entries(ResourcePattern pattern, @Nullable Node node) {
        if (node == null) {
            return Set.of();
        }
        try {
            return AclZNode.decode(pattern, node.data());
        } catch (IllegalArgumentException e) {
            LOG.error(
                    "Only super users have access to {}, because its ACLs cannot be read: {}. To replace them, remove"
                            + " all ACLs of this pattern with kafka-acls.sh and add them again",
                    pattern,
                    e.getMessage());
            return CLOSED;
        }
    }
}
