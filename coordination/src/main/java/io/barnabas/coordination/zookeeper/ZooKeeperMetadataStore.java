package io.barnabas.coordination.zookeeper;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.zookeeper.ZooKeeperSession.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.curator.framework.api.CuratorEvent;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.api.transaction.CuratorTransactionResult;
import org.apache.curator.framework.api.transaction.TransactionOp;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A ZooKeeper ensemble as the store, through Curator. Many requests can be on their way at the same time. Lost reads are repeated, and
 * lost writes are not.
 */
public final class ZooKeeperMetadataStore implements MetadataStore {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.zookeeper.ZooKeeperClient");
    private static final int RESPONSE_TIMEOUT_MS = 30_000;
    /** The room for each znode in the reply to a multi-read. A partition's state takes about 200 bytes. */
    private static final int BYTES_PER_READ = 2_048;
    /** The fewest znodes for a multi-read; fewer are read one by one. So the tools of a small cluster never surprise an old server. */
    private static final int MIN_MULTI_READ = 8;

    private static final int MAX_LOST_NEW_REQUESTS = 2;

    static final String IDENTITY_ADVICE = "It does not know the identity of the client. A server with SASL needs"
            + " authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider in its zookeeper.properties";

    private final ZooKeeperSession session;
    /**
     * The prefix of all paths, which this class adds itself. Curator's namespace would create it as a container znode, which ZooKeeper
     * deletes when it is empty.
     */
    private final String chroot;

    private final RequestLimit limit;
    /** Whether the server is older than 3.6. It closes the connection after a request that it does not know, so it gets no second one. */
    private volatile boolean oldServer;
    /**
     * The number of 3.6 requests that lost their connection. The client misses an old server's refusal if that overtakes other responses.
     */
    private final AtomicInteger lostNewRequests = new AtomicInteger();

    private volatile boolean newServer;
    /** Whether znodes were found that are too large to be read together. */
    private volatile boolean largeNodes;
    /** The last change of a persistent watch. A repeated request must not overtake the next one. */
    @GuardedBy("this")
    private CompletableFuture<?> treeWatches = CompletableFuture.completedFuture(null);

    ZooKeeperMetadataStore(ZooKeeperSession session, String chroot) {
        this.session = session;
        this.chroot = chroot;
        this.limit = new RequestLimit(chroot);
    }

    @Override
    public CompletableFuture<Node> get(String path, @Nullable Watch watch) {
        return session.send(
                path,
                Delivery.REPEATED,
                (curator, callback) -> curator.getData()
                        .usingWatcher(watcher(path, watch))
                        .inBackground(callback)
                        .forPath(absolute(path)),
                event -> new Node(checked(event, path).getData(), seen(path, event.getStat())));
    }

    @Override
    public CompletableFuture<List<Optional<Node>>> getAll(List<String> paths) {
        List<CompletableFuture<List<Optional<Node>>>> reads = new ArrayList<>();
        for (List<String> chunk : StoreFutures.chunks(paths, Math.max(1, limit.maxBytes() / BYTES_PER_READ))) {
            if (oldServer || largeNodes || chunk.size() < MIN_MULTI_READ) {
                reads.add(getEach(chunk));
            } else {
                // One lost connection fails all chunks, and must count once.
                var read = reads.isEmpty() ? learningVersion(multiRead(chunk)) : multiRead(chunk);
                reads.add(read.exceptionallyCompose(failure -> getEach(chunk)));
            }
        }
        return Futures.values(reads)
                .thenApply(chunks -> chunks.stream().flatMap(List::stream).toList());
    }

    /** Concludes from the outcome of a request of ZooKeeper 3.6 whether the server knows such requests. */
    private <T> CompletableFuture<T> learningVersion(CompletableFuture<T> request) {
        return request.whenComplete((result, thrown) -> {
            if (thrown == null) {
                newServer = true;
            } else if (!newServer
                    && MetadataStoreException.codeOf(thrown) == MetadataStoreException.Code.CONNECTION_LOSS
                    && lostNewRequests.incrementAndGet() >= MAX_LOST_NEW_REQUESTS) {
                oldServer = true;
            }
        });
    }

    /** Reads znodes with one request. It is not retried: a response that is too large would break every connection. */
    private CompletableFuture<List<Optional<Node>>> multiRead(List<String> paths) {
        return session.send(
                paths.get(0),
                Delivery.ONCE,
                (curator, onReply) -> MultiRead.start(
                        curator,
                        paths.stream().map(this::absolute).toList(),
                        (code, results) -> onReply.accept(code, () -> nodes(paths, code, results))));
    }

    private List<Optional<Node>> nodes(List<String> paths, int code, @Nullable List<OpResult> results) {
        if (results == null) {
            throw failure(code, paths.get(0));
        }
        List<Optional<Node>> nodes = new ArrayList<>(results.size());
        for (OpResult result : results) {
            if (result instanceof OpResult.GetDataResult found) {
                nodes.add(Optional.of(new Node(found.getData(), seen(paths.get(nodes.size()), found.getStat()))));
            } else if (((OpResult.ErrorResult) result).getErr() == Code.NONODE.intValue()) {
                nodes.add(Optional.empty());
            } else {
                throw failure(((OpResult.ErrorResult) result).getErr(), paths.get(nodes.size()));
            }
        }
        return nodes;
    }

    private CompletableFuture<List<Optional<Node>>> getEach(List<String> paths) {
        return Futures.values(paths.stream()
                        .map(path -> StoreFutures.optional(get(path)))
                        .toList())
                .thenApply(nodes -> {
                    long bytes = nodes.stream()
                            .mapToLong(node -> node.map(Node::data)
                                    .map(data -> data.length)
                                    .orElse(0))
                            .sum();
                    if (bytes > limit.maxBytes() / 2) {
                        largeNodes = true;
                    }
                    return nodes;
                });
    }

    @Override
    public CompletableFuture<Void> watchTree(String path, Watch watch) {
        Watcher watcher = event -> {
            // Without a path it is an event of the session.
            if (event.getPath() != null) {
                watch.onChange(event.getPath().substring(chroot.length()));
            }
        };
        ZooKeeperSession.Operation add = (curator, callback) -> curator.watchers()
                .add()
                .withMode(AddWatchMode.PERSISTENT_RECURSIVE)
                .inBackground(callback)
                .usingWatcher(watcher)
                .forPath(absolute(path));
        return changeTreeWatch(() -> oldServer
                ? CompletableFuture.failedFuture(failure(Code.UNIMPLEMENTED.intValue(), path))
                : learningVersion(session.send(path, Delivery.ONCE, add, event -> checked(event, path))));
    }

    @Override
    public void unwatchTree(String path) {
        // The removal of one watcher leaves the watch on the server, and servers before 3.9 cannot select persistent
        // ones.
        ZooKeeperSession.Operation remove = (curator, callback) -> curator.watchers()
                .removeAll()
                .ofType(Watcher.WatcherType.Any)
                .inBackground(callback)
                .forPath(absolute(path));
        // An unconfirmed watch ended with its connection. ZooKeeper 3.4 would disconnect at each attempt to remove it.
        changeTreeWatch(() -> newServer && !oldServer
                        ? session.send(path, Delivery.REPEATED, remove, event -> checked(event, path))
                        : CompletableFuture.completedFuture(null))
                .whenComplete((nothing, thrown) -> LOG.debug("Ended the watch of {}", path, thrown));
    }

    private synchronized CompletableFuture<Void> changeTreeWatch(Supplier<CompletableFuture<?>> change) {
        CompletableFuture<Void> changed = treeWatches
                .exceptionally(thrown -> null)
                .thenCompose(nothing -> change.get())
                .thenApply(event -> null);
        treeWatches = changed;
        return changed;
    }

    @Override
    public CompletableFuture<Void> sync() {
        return session.send(
                        "/",
                        Delivery.REPEATED,
                        (curator, callback) ->
                                curator.sync().inBackground(callback).forPath("/"),
                        event -> checked(event, "/"))
                .thenApply(event -> null);
    }

    @Override
    public CompletableFuture<Optional<Stat>> exists(String path, @Nullable Watch watch) {
        return session.send(
                path,
                Delivery.REPEATED,
                (curator, callback) -> curator.checkExists()
                        .usingWatcher(watcher(path, watch))
                        .inBackground(callback)
                        .forPath(absolute(path)),
                event -> event.getResultCode() == Code.NONODE.intValue()
                        ? Optional.empty()
                        : Optional.of(seen(path, checked(event, path).getStat())));
    }

    @Override
    public CompletableFuture<List<String>> children(String path, @Nullable Watch watch) {
        return session.send(
                path,
                Delivery.REPEATED,
                (curator, callback) -> curator.getChildren()
                        .usingWatcher(watcher(path, watch))
                        .inBackground(callback)
                        .forPath(absolute(path)),
                event -> List.copyOf(checked(event, path).getChildren()));
    }

    @Override
    public Optional<ApiException> refusal(List<Write> writes) {
        Optional<ApiException> refusal = limit.refusal(writes);
        // Some responses have no field for the message.
        refusal.ifPresent(error -> LOG.warn("Refused a write: {}", error.getMessage()));
        return refusal;
    }

    @Override
    public CompletableFuture<List<WriteResult>> multi(List<Write> writes) {
        return multi(writes, path -> null);
    }

    /**
     * Runs a transaction whose new znodes can have their own ACLs.
     *
     * @param acls the ACL for a path, or null for that of {@link ZnodeAcls}
     */
    CompletableFuture<List<WriteResult>> multi(List<Write> writes, Function<String, @Nullable List<ACL>> acls) {
        if (writes.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        List<Write> fixed = List.copyOf(writes);
        Optional<ApiException> refusal = refusal(fixed);
        if (refusal.isPresent()) {
            return CompletableFuture.failedFuture(refusal.get());
        }
        boolean ephemeral = fixed.stream().anyMatch(w -> w instanceof Write.Create create && create.ephemeral());
        return session.send(
                fixed.get(0).path(),
                ephemeral ? Delivery.IN_THIS_SESSION : Delivery.ONCE,
                (curator, callback) -> {
                    List<CuratorOp> operations = new ArrayList<>(fixed.size());
                    for (Write write : fixed) {
                        operations.add(operation(curator.transactionOp(), write, acls));
                    }
                    curator.transaction().inBackground(callback).forOperations(operations);
                },
                event -> results(fixed, event));
    }

    /**
     * Gives a node the ACL that a new one would get. Fails with NO_NODE.
     */
    CompletableFuture<?> resetAcl(String path, ZnodeAcls acls) {
        return session.send(
                path,
                Delivery.REPEATED,
                (curator, callback) -> curator.setACL()
                        .withACL(acls.getAclForPath(absolute(path)))
                        .inBackground(callback)
                        .forPath(absolute(path)),
                event -> checked(event, path));
    }

    /** The ACL of a znode, with its size and the number of its children. */
    record Description(List<ACL> acl, org.apache.zookeeper.data.Stat stat) {}

    /** Reads the ACL of a znode. Fails with NO_NODE. */
    CompletableFuture<Description> describe(String path) {
        return session.send(
                path,
                Delivery.REPEATED,
                (curator, callback) -> curator.getACL().inBackground(callback).forPath(absolute(path)),
                event -> new Description(checked(event, path).getACLList(), event.getStat()));
    }

    RequestLimit limit() {
        return limit;
    }

    @Override
    public void anchor(String path, Node node) {
        session.known().anchor(absolute(path), node);
    }

    @Override
    public Optional<String> connectionProblem() {
        return session.problem();
    }

    @Override
    public long sessionId() {
        return session.id();
    }

    @Override
    public int sessionTimeoutMs() {
        return session.timeoutMs();
    }

    @Override
    public void addSessionStateListener(SessionStateListener listener) {
        session.addListener(listener);
    }

    @Override
    public void close() {
        session.close();
    }

    /** Makes the chroot's folders. */
    void createChroot() {
        if (chroot.isEmpty() || await(exists("/", null)).isPresent()) {
            return;
        }
        // Curator could create the parents, but it would give them empty data where Apache's have none.
        List<String> folders = new ArrayList<>();
        for (int slash = chroot.indexOf('/', 1); slash > 0; slash = chroot.indexOf('/', slash + 1)) {
            folders.add(chroot.substring(0, slash));
        }
        folders.add(chroot);
        MetadataStore top = new ZooKeeperMetadataStore(session, "");
        await(StoreFutures.repeatIfUnanswered(() -> StoreFutures.createMissing(top, folders)));
    }

    /**
     * Waits for an answer at the start of a broker or in a command.
     *
     * @throws MetadataStoreException if it is a failure, or does not arrive in time
     */
    <T> T await(CompletableFuture<T> answer) {
        assert ThreadRules.mayBlock();
        try {
            return answer.get(RESPONSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof MetadataStoreException failure
                    ? failure
                    : new CoordinationException(requireNonNull(e.getCause()).getMessage(), e);
        } catch (TimeoutException e) {
            throw new MetadataStoreException(
                    MetadataStoreException.Code.CONNECTION_LOSS,
                    chroot,
                    "ZooKeeper has not answered within " + RESPONSE_TIMEOUT_MS + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CoordinationException("Interrupted while waiting for ZooKeeper", e);
        }
    }

    private String absolute(String path) {
        return path.equals("/") && !chroot.isEmpty() ? chroot : chroot + path;
    }

    private @Nullable Watcher watcher(String path, @Nullable Watch watch) {
        return watch == null ? null : session.watcher(() -> watch.onChange(path));
    }

    private CuratorOp operation(TransactionOp builder, Write write, Function<String, @Nullable List<ACL>> acls)
            throws Exception {
        String path = absolute(write.path());
        if (write instanceof Write.Create create) {
            return builder.create()
                    .withMode(mode(create))
                    .withACL(acls.apply(write.path()))
                    .forPath(path, create.data());
        }
        if (write instanceof Write.SetData set) {
            return builder.setData().withVersion(set.version()).forPath(path, set.data());
        }
        if (write instanceof Write.Delete delete) {
            return builder.delete().withVersion(delete.version()).forPath(path);
        }
        return builder.check().withVersion(((Write.Check) write).version()).forPath(path);
    }

    private static CreateMode mode(Write.Create create) {
        if (create.ephemeral()) {
            return create.sequential() ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL;
        }
        return create.sequential() ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT;
    }

    private List<WriteResult> results(List<Write> writes, CuratorEvent event) {
        List<CuratorTransactionResult> results = event.getOpResults();
        for (int i = 0; results != null && i < results.size(); i++) {
            // The writes before the one that failed have OK, and those after it RUNTIMEINCONSISTENCY.
            int error = results.get(i).getError();
            if (error != Code.OK.intValue() && error != Code.RUNTIMEINCONSISTENCY.intValue()) {
                throw failure(error, writes.get(i).path());
            }
        }
        checked(event, writes.get(0).path());
        List<WriteResult> done = new ArrayList<>(writes.size());
        for (CuratorTransactionResult result : results) {
            String path = result.getResultPath() == null ? result.getForPath() : result.getResultPath();
            String relative = path.substring(chroot.length());
            done.add(new WriteResult(
                    relative, Optional.ofNullable(result.getResultStat()).map(stat -> seen(relative, stat))));
        }
        return done;
    }

    /** Returns the event unless it reports a failure. */
    private CuratorEvent checked(CuratorEvent event, String path) {
        if (event.getResultCode() != Code.OK.intValue()) {
            throw failure(event.getResultCode(), path);
        }
        return event;
    }

    private Stat seen(String path, org.apache.zookeeper.data.Stat found) {
        Stat stat = ZooKeeperSession.stat(found);
        session.known().onSeen(absolute(path), stat);
        return stat;
    }

    private MetadataStoreException failure(int rc, String path) {
        Code code = Code.get(rc);
        if (code == Code.UNIMPLEMENTED) {
            oldServer = true;
        }
        MetadataStoreException.Code ours = code == null
                ? MetadataStoreException.Code.OTHER
                : switch (code) {
                    case NONODE -> MetadataStoreException.Code.NO_NODE;
                    case NODEEXISTS -> MetadataStoreException.Code.NODE_EXISTS;
                    case BADVERSION -> MetadataStoreException.Code.BAD_VERSION;
                    case NOTEMPTY -> MetadataStoreException.Code.NOT_EMPTY;
                    case CONNECTIONLOSS, OPERATIONTIMEOUT, REQUESTTIMEOUT, AUTHFAILED ->
                        MetadataStoreException.Code.CONNECTION_LOSS;
                    case SESSIONEXPIRED, SESSIONMOVED -> MetadataStoreException.Code.SESSION_EXPIRED;
                    case NOAUTH, INVALIDACL, SESSIONCLOSEDREQUIRESASLAUTH -> MetadataStoreException.Code.NO_AUTH;
                    case UNIMPLEMENTED -> MetadataStoreException.Code.UNSUPPORTED;
                    default -> MetadataStoreException.Code.OTHER;
                };
        String advice = code == Code.INVALIDACL ? ". " + IDENTITY_ADVICE : "";
        return new MetadataStoreException(ours, path, "ZooKeeper answered " + code + " for " + path + advice);
    }
}
