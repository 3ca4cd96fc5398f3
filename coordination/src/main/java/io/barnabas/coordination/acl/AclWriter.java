package io.barnabas.coordination.acl;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.AclChangeZNode;
import io.barnabas.coordination.znode.AclZNode;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the ACLs of patterns in the store. A change and its notification are one transaction. */
final class AclWriter {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.security.authorizer.AclAuthorizer");

    private final MetadataStore store;

    AclWriter(MetadataStore store) {
        this.store = store;
    }

    /**
     * Changes the entries of a pattern. If another broker changes them at the same time, or if a reply is lost, the change is
     * applied again to what is there.
     *
     * @param isExpired ends the attempts; the future then completes without a change
     */
    CompletableFuture<Void> update(
            ResourcePattern pattern, UnaryOperator<Set<AccessControlEntry>> change, BooleanSupplier isExpired) {
        return AclReader.node(store, pattern).thenCompose(node -> {
            if (isExpired.getAsBoolean()) {
                return CompletableFuture.completedFuture(null);
            }
            Set<AccessControlEntry> before = AclReader.entries(pattern, node);
            Set<AccessControlEntry> after = change.apply(before);
            if (after.equals(before)) {
                return CompletableFuture.completedFuture(null);
            }
            if (!before.containsAll(after)) {
                pattern.warning().ifPresent(LOG::warn);
            }
            return store.multi(List.of(
                            write(pattern, node, after),
                            Write.createSequential(AclChangeZNode.createPath(pattern), AclChangeZNode.encode(pattern))))
                    .handle((results, thrown) -> {
                        if (thrown == null) {
                            LOG.info(
                                    "Updated ACLs for {} with new version {}",
                                    pattern,
                                    results.get(0)
                                            .stat()
                                            .map(MetadataStore.Stat::version)
                                            .orElse(0));
                            return CompletableFuture.<Void>completedFuture(null);
                        }
                        return retry(thrown).thenCompose(nothing -> update(pattern, change, isExpired));
                    })
                    .thenCompose(next -> next);
        });
    }

    private static Write write(ResourcePattern pattern, Node node, Set<AccessControlEntry> entries) {
        String path = AclZNode.path(pattern);
        if (node == null) {
            return Write.create(path, AclZNode.encode(entries));
        }
        int version = node.stat().version();
        return entries.isEmpty() ? Write.delete(path, version) : Write.setData(path, AclZNode.encode(entries), version);
    }

    /** Prepares another attempt, or fails if the error is not retriable. */
    private CompletableFuture<Void> retry(Throwable thrown) {
        Code code = MetadataStoreException.codeOf(thrown);
        if (code == Code.NO_NODE) {
            return StoreFutures.createMissing(store, AclZNode.folders());
        }
        return code == Code.BAD_VERSION || code == Code.NODE_EXISTS || code.isAmbiguous()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(thrown);
    }
}
