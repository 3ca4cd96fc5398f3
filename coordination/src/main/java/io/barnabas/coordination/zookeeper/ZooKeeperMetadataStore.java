package io.barnabas.coordination.zookeeper;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.Futures;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.zookeeper.ZooKeeperSession.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.curator.framework.api.CuratorEvent;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.api.transaction.CuratorTransactionResult;
import org.apache.curator.framework.api.transaction.TransactionOp;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A ZooKeeper ensemble as the store, through Curator. Many requests can be on their way at the same time. Lost reads are repeated, and
 * lost writes are not.
 */
public final class ZooKeeperMetadataStore implements MetadataStore {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.zookeeper.ZooKeeperClient");
    private static final int ANSWER_TIMEOUT_MS = 30_000;
    static final String IDENTITY_ADVICE = "It does not know the identity of the client. A server with SASL needs"
            + " authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider in its zookeeper.properties";

    private final ZooKeeperSession session;
    /** Added to paths here. Curator's namespace would create it as a container znode, which ZooKeeper deletes when it is empty. */
    private final String chroot;

    private final RequestLimit limit;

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
                event -> new Node(checked(event, path).getData(), stat(event.getStat())));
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
                        : Optional.of(stat(checked(event, path).getStat())));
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
    public CompletableFuture<List<WriteResult>> multi(List<Write> writes) {
        if (writes.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        List<Write> fixed = List.copyOf(writes);
        Optional<ApiException> refusal = limit.refusal(fixed);
        if (refusal.isPresent()) {
            // Some responses have no field for the message.
            LOG.warn("Refused a write: {}", refusal.get().getMessage());
            return CompletableFuture.failedFuture(refusal.get());
        }
        boolean ephemeral = fixed.stream().anyMatch(w -> w instanceof Write.Create create && create.ephemeral());
        return session.send(
                fixed.get(0).path(),
                ephemeral ? Delivery.IN_THIS_SESSION : Delivery.ONCE,
                (curator, callback) -> {
                    List<CuratorOp> operations = new ArrayList<>(fixed.size());
                    for (Write write : fixed) {
                        operations.add(operation(curator.transactionOp(), write));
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

    /** As if the server had ended the session: for drills and tests. */
    public void killSession() {
        session.expire();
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
        await(Futures.createMissing(new ZooKeeperMetadataStore(session, ""), folders));
    }

    /**
     * Waits for an answer at the start of a broker or in a command.
     *
     * @throws MetadataStoreException if it is a failure, or does not arrive in time
     */
    <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.get(ANSWER_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof MetadataStoreException failure
                    ? failure
                    : new CoordinationException(requireNonNull(e.getCause()).getMessage(), e);
        } catch (TimeoutException e) {
            throw new MetadataStoreException(
                    MetadataStoreException.Code.CONNECTION_LOSS,
                    chroot,
                    "ZooKeeper has not answered within " + ANSWER_TIMEOUT_MS + " ms");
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

    private CuratorOp operation(TransactionOp builder, Write write) throws Exception {
        String path = absolute(write.path());
        if (write instanceof Write.Create create) {
            return builder.create().withMode(mode(create)).forPath(path, create.data());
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
            done.add(new WriteResult(
                    path.substring(chroot.length()),
                    Optional.ofNullable(result.getResultStat()).map(ZooKeeperMetadataStore::stat)));
        }
        return done;
    }

    /** Returns the event unless it reports a failure. */
    private static CuratorEvent checked(CuratorEvent event, String path) {
        if (event.getResultCode() != Code.OK.intValue()) {
            throw failure(event.getResultCode(), path);
        }
        return event;
    }

    private static Stat stat(org.apache.zookeeper.data.Stat stat) {
        return new Stat(stat.getCzxid(), stat.getMzxid(), stat.getVersion(), stat.getEphemeralOwner(), stat.getCtime());
    }

    private static MetadataStoreException failure(int rc, String path) {
        Code code = Code.get(rc);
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
                    default -> MetadataStoreException.Code.OTHER;
                };
        String advice = code == Code.INVALIDACL ? ". " + IDENTITY_ADVICE : "";
        return new MetadataStoreException(ours, path, "ZooKeeper answered " + code + " for " + path + advice);
    }
}
