package io.barnabas.coordination.broker;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.DelegationTokenStore;
import io.barnabas.coordination.store.ChangeFollower;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.NotificationFolder;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.DelegationTokenChangeZNode;
import io.barnabas.coordination.znode.DelegationTokenZNode;
import io.barnabas.metadata.DelegationToken;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Keeps the delegation tokens in {@code /delegation_token} in the store. A change and its notification are one transaction. */
final class StoreDelegationTokenStore implements DelegationTokenStore {
    private static final int MAX_ATTEMPTS = 10;

    private final MetadataStore store;
    private final ChangeFollower follower;
    private final ChangeQueues queues;
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();
    /** The listener; null until the tokens are followed. */
    private volatile @Nullable Listener listener;

    StoreDelegationTokenStore(MetadataStore store, Time time, ScheduledExecutorService timer, Metrics metrics) {
        this.store = store;
        this.queues = new ChangeQueues(time);
        NotificationFolder folder = new NotificationFolder(
                store,
                time,
                DelegationTokenChangeZNode.PARENT,
                DelegationTokenChangeZNode.NAME_PREFIX,
                (name, data) -> onNotification(DelegationTokenChangeZNode.decode(data)));
        this.follower = new ChangeFollower(
                store,
                time,
                timer,
                metrics,
                new ChangeFollower.State("tokens", DelegationTokenZNode.folders(), List.of(folder), this::load));
    }

    @Override
    public CompletableFuture<Void> follow(Listener newListener) {
        listener = newListener;
        follower.start(this::load);
        return loaded;
    }

    private CompletableFuture<Void> load() {
        return readAll().thenRun(() -> loaded.complete(null));
    }

    private CompletableFuture<Void> readAll() {
        return store.children(DelegationTokenZNode.PARENT).thenCompose(ids -> {
            List<CompletableFuture<Optional<DelegationToken>>> reads =
                    ids.stream().map(this::read).toList();
            return Futures.all(reads).thenRun(() -> requireNonNull(listener)
                    .onReload(
                            reads.stream().flatMap(read -> read.join().stream()).toList()));
        });
    }

    private CompletableFuture<Void> onNotification(String tokenId) {
        return read(tokenId).thenAccept(token -> requireNonNull(listener).onChange(tokenId, token));
    }

    /** Reads a token. One with invalid data is treated like a deleted one, so that it is refused. */
    private CompletableFuture<Optional<DelegationToken>> read(String tokenId) {
        return node(tokenId)
                .thenApply(node -> node == null ? Optional.empty() : Unreadable.skip(() -> decode(tokenId, node)));
    }

    private CompletableFuture<@Nullable Node> node(String tokenId) {
        return StoreFutures.orElse(store.get(DelegationTokenZNode.path(tokenId)), Code.NO_NODE, null);
    }

    private static DelegationToken decode(String tokenId, Node node) {
        return DelegationTokenZNode.decode(tokenId, node.data());
    }

    @Override
    public CompletableFuture<Optional<DelegationToken>> alter(
            String tokenId, UnaryOperator<Optional<DelegationToken>> change) {
        return queues.run(tokenId, () -> alter(tokenId, change, MAX_ATTEMPTS));
    }

    private CompletableFuture<Optional<DelegationToken>> alter(
            String tokenId, UnaryOperator<Optional<DelegationToken>> change, int attempts) {
        return node(tokenId).thenCompose(node -> {
            Optional<DelegationToken> before = Optional.ofNullable(node).map(found -> decode(tokenId, found));
            Optional<DelegationToken> after = change.apply(before);
            if (after.equals(before)) {
                return CompletableFuture.completedFuture(after);
            }
            return store.multi(writes(tokenId, node, after))
                    .thenApply(results -> after)
                    .exceptionallyCompose(thrown -> {
                        Code code = MetadataStoreException.codeOf(thrown);
                        if (attempts == 1 || code == Code.NO_AUTH || code == Code.OTHER) {
                            return CompletableFuture.failedFuture(thrown);
                        }
                        // After a lost reply, the change may have been made already. It must not be applied to itself.
                        return alter(
                                tokenId,
                                code.isAmbiguous()
                                        ? current -> current.equals(after) ? after : change.apply(current)
                                        : change,
                                attempts - 1);
                    });
        });
    }

    private static List<Write> writes(String tokenId, Node node, Optional<DelegationToken> after) {
        String path = DelegationTokenZNode.path(tokenId);
        Write write;
        if (after.isEmpty()) {
            write = Write.delete(path, node.stat().version());
        } else {
            byte[] data = DelegationTokenZNode.encode(after.get());
            write = node == null
                    ? Write.create(path, data)
                    : Write.setData(path, data, node.stat().version());
        }
        return List.of(
                write,
                Write.createSequential(
                        DelegationTokenChangeZNode.createPath(), DelegationTokenChangeZNode.encode(tokenId)));
    }
}
