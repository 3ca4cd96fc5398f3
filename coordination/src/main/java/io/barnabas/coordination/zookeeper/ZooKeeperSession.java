package io.barnabas.coordination.zookeeper;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.store.KnownData;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.SessionStateListener;
import io.barnabas.coordination.store.MetadataStore.Stat;
import io.barnabas.coordination.store.MetadataStoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.curator.RetryPolicy;
import org.apache.curator.RetrySleeper;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.ACLProvider;
import org.apache.curator.framework.api.BackgroundCallback;
import org.apache.curator.framework.api.CuratorEvent;
import org.apache.curator.framework.api.CuratorEventType;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Curator's session with ZooKeeper, and the requests that wait for a connection.
 *
 * <pre>
 *   (start) --> connected <--> suspended --> lost --> connected in a new session
 * </pre>
 *
 * Only the servers end a session: see {@link ResumingZooKeeperFactory}. If the client logs in, it counts as connected
 * after the login. A refused login is repeated. If it is refused for longer than the session timeout, the session is
 * given up, so that another broker can become the controller.
 *
 * <p>A connection is used only after {@link KnownData} has accepted its server. Until then no request is sent, and the
 * listeners are not told of it.
 *
 * <p>Requests wait here and not in Curator, whose queue has no limit, does not wait for the login, and would send an
 * ephemeral znode to a later session.
 */
final class ZooKeeperSession implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.zookeeper.ZooKeeperClient");
    /**
     * The requests that may begin to wait during one outage; more fail at once. Older requests do not count: they have their heap already,
     * and the start or the controller may read more znodes than this at once.
     */
    private static final int MAX_NEW_WAITING = 10_000;

    /** Takes the place of a connection's number for a request that was neither sent nor queued. */
    private static final int NEW = -1;

    private static final int CLOSE_WAIT_MS = 1_000;
    private static final int RETRY_MS = 1_000;
    private static final int PROBE_BACKOFF_MS = 2_000;

    private static final String NO_CONNECTION = "No connection to ZooKeeper.";

    /** The handling of a request while there is no connection. */
    enum Delivery {
        /** It waits, and it is repeated if its reply is lost. For reads and other idempotent requests. */
        REPEATED,
        /** It waits, but it is sent only once. */
        ONCE,
        /** It fails, because it belongs to the present session. */
        IN_THIS_SESSION
    }

    /** Starts one background operation of Curator. */
    @FunctionalInterface
    interface Operation {
        void start(CuratorFramework curator, BackgroundCallback callback) throws Exception;
    }

    /** Starts one request. With the reply, it passes on ZooKeeper's code and a function that returns or throws the result. */
    @FunctionalInterface
    interface Call<T> {
        void start(CuratorFramework curator, BiConsumer<Integer, Supplier<T>> onReply) throws Exception;
    }

    private record Request<T>(String path, Delivery delivery, Call<T> call, CompletableFuture<T> response) {
        void fail(MetadataStoreException.Code code, String reason) {
            response.completeExceptionally(
                    new MetadataStoreException(code, path, code + " for " + path + ": " + reason));
        }
    }

    /** Curator has one policy for all operations, and it must not repeat a write whose reply was lost. */
    private static final class NoRetries implements RetryPolicy {
        @Override
        public boolean allowRetry(int retryCount, long elapsedTimeMs, RetrySleeper sleeper) {
            return false;
        }

        @Override
        public boolean allowRetry(Throwable failure) {
            return false;
        }
    }

    private final ResumingZooKeeperFactory clients;
    private final CuratorFramework curator;
    private final boolean login;
    private final KnownData known = new KnownData();
    private final SessionMetrics metrics;
    private final List<SessionStateListener> listeners = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> firstConnected = new CompletableFuture<>();

    @GuardedBy("this")
    private final List<Request<?>> waiting = new ArrayList<>();
    /** Watches of clients that gave up. They fire when the session is resumed, because changes were missed. */
    @GuardedBy("this")
    private final List<Runnable> orphanedWatches = new ArrayList<>();

    /** The new requests that were queued since the last connection began. */
    @GuardedBy("this")
    private int newWaiting;

    /** Whether operations are started. It ends before Curator learns of a lost connection. */
    @GuardedBy("this")
    private boolean sending;
    /** The state that the listeners know. */
    private volatile boolean connected;
    /** Counts connections, so that a failure of an earlier connection can be recognised. */
    @GuardedBy("this")
    private int connections;

    /** Counts the ends of connections, including those that were never used. */
    @GuardedBy("this")
    private int disconnects;
    /** Whether the listeners know that the last session has ended. */
    @GuardedBy("this")
    private boolean lossLogged;

    private volatile LongFunction<Optional<String>> probe = zxid -> Optional.empty();

    @GuardedBy("this")
    private boolean probing;

    @GuardedBy("this")
    private long explainedNs;
    /** The last known reason why there is no connection. */
    private volatile String problem = NO_CONNECTION;

    @GuardedBy("this")
    private boolean closed;
    /** The monotonic time since which all logins have failed. */
    @GuardedBy("this")
    private @Nullable Long refusedSinceNs;

    /**
     * Creates a session that is not started yet.
     *
     * @param servers the connect string without a chroot
     * @param login whether the client logs in
     */
    ZooKeeperSession(
            String servers, ResumingZooKeeperFactory clients, ACLProvider acls, boolean login, SessionMetrics metrics) {
        this.clients = clients;
        this.login = login;
        this.metrics = metrics;
        clients.setDisconnectListener(this::stopSending);
        metrics.showState(() -> {
            var state = clients.state();
            return state.isConnected() && !connected ? "CONNECTING" : state.toString();
        });
        curator = CuratorFrameworkFactory.builder()
                .connectString(servers)
                .zookeeperFactory(clients)
                .sessionTimeoutMs(clients.timeoutMs())
                // Without a connection, an operation fails instead of entering Curator's queue.
                .connectionTimeoutMs(0)
                .retryPolicy(new NoRetries())
                .aclProvider(acls)
                // The default is this machine's address.
                .defaultData(null)
                // The tracker would replace the operator's addresses with those that the servers have for each other.
                .ensembleTracker(false)
                .waitForShutdownTimeoutMs(CLOSE_WAIT_MS)
                .build();
        // Unlike a ConnectionStateListener, this listener is told of logins, and it runs in order with the replies.
        curator.getCuratorListenable().addListener((client, event) -> {
            if (event.getType() == CuratorEventType.WATCHED) {
                onStateChanged(event.getWatchedEvent().getState());
            }
        });
    }

    /** Opens the first session, in the background. The result fails if the login fails, and its message says why. */
    CompletableFuture<Void> start() {
        curator.start();
        return firstConnected;
    }

    /** Id of the session, 0 when there is none. */
    long id() {
        return clients.sessionId();
    }

    /** The timeout to which the servers agreed, in milliseconds. */
    int timeoutMs() {
        return clients.timeoutMs();
    }

    KnownData known() {
        return known;
    }

    /**
     * Sets the probe that runs during an outage.
     *
     * @param newProbe gets the last zxid, and finds out why there is no connection. It may block
     */
    void setProbe(LongFunction<Optional<String>> newProbe) {
        probe = newProbe;
    }

    Optional<String> problem() {
        return connected ? Optional.empty() : Optional.of(problem);
    }

    void addListener(SessionStateListener listener) {
        listeners.add(listener);
    }

    /**
     * Starts the operation now, or when there is a connection again. Replies arrive in order, on ZooKeeper's event thread.
     *
     * @param path the znode, for error messages
     * @param reply returns the result for ZooKeeper's reply, or throws the failure
     */
    <T> CompletableFuture<T> send(
            String path, Delivery delivery, Operation operation, Function<CuratorEvent, T> reply) {
        return send(
                path,
                delivery,
                (client, onReply) -> operation.start(
                        client, (same, event) -> onReply.accept(event.getResultCode(), () -> reply.apply(event))));
    }

    /** Sends a request whose response is no event of Curator, now or when there is a connection again. */
    <T> CompletableFuture<T> send(String path, Delivery delivery, Call<T> call) {
        Request<T> request = new Request<>(path, delivery, call, new CompletableFuture<>());
        sendOrWait(request, NEW);
        return request.response();
    }

    /**
     * Sends a request, queues it until there is a connection, or fails it.
     *
     * @param lostConnection the connection on which the request has failed, 0 if it has only waited, or {@link #NEW}
     */
    private void sendOrWait(Request<?> request, int lostConnection) {
        try {
            if (!trySendOrWait(request, lostConnection)) {
                request.fail(MetadataStoreException.Code.CONNECTION_LOSS, "no connection to ZooKeeper");
            }
        } catch (IllegalArgumentException e) {
            request.fail(MetadataStoreException.Code.OTHER, "not a path (" + e.getMessage() + ")");
        } catch (Exception e) {
            request.fail(MetadataStoreException.Code.OTHER, e.toString());
        }
    }

    /**
     * Sends or queues a request, and returns false if neither is possible. The lock keeps Curator from changing its connection or session
     * between the check and the operation.
     */
    private synchronized <T> boolean trySendOrWait(Request<T> request, int lostConnection) throws Exception {
        int connection = connections;
        // The client reports failed requests before the lost connection, so that one may still count as open.
        if (sending && connection > lostConnection) {
            long beginNs = System.nanoTime();
            request.call().start(curator, (code, result) -> {
                metrics.onReply(System.nanoTime() - beginNs);
                onReply(request, connection, code, result);
            });
            return true;
        }
        if (closed || request.delivery() == Delivery.IN_THIS_SESSION) {
            return false;
        }
        if (lostConnection == NEW) {
            if (newWaiting == MAX_NEW_WAITING) {
                return false;
            }
            newWaiting++;
        }
        return waiting.add(request);
    }

    private synchronized void stopSending() {
        if (sending) {
            clients.rememberZxid();
        }
        disconnects++;
        sending = false;
    }

    private static boolean isLost(int code) {
        return code == Code.CONNECTIONLOSS.intValue()
                || code == Code.SESSIONEXPIRED.intValue()
                || code == Code.AUTHFAILED.intValue();
    }

    private <T> void onReply(Request<T> request, int connection, int code, Supplier<T> result) {
        if (isLost(code) && request.delivery() == Delivery.REPEATED) {
            sendOrWait(request, connection);
            return;
        }
        try {
            request.response().complete(result.get());
        } catch (RuntimeException | Error e) {
            request.response().completeExceptionally(Failures.triage(e));
        }
    }

    /** Returns a watcher for the present session. A resumed client has no watches, so it also fires when there is one. */
    Watcher watcher(Runnable watch) {
        long sessionId = id();
        return event -> {
            // Without a path it is an event of the session.
            if (event.getPath() != null) {
                watch.run();
            } else if (event.getState() == KeeperState.Expired
                    || (event.getState() == KeeperState.AuthFailed
                            && !clients.state().isAlive())) {
                onWatchOrphaned(sessionId, watch);
            }
        };
    }

    private void onWatchOrphaned(long sessionId, Runnable watch) {
        synchronized (this) {
            if (sessionId != id()) {
                return;
            }
            if (!connected) {
                orphanedWatches.add(watch);
                return;
            }
        }
        watch.run();
    }

    @Override
    public void close() {
        List<Request<?>> dropped;
        synchronized (this) {
            closed = true;
            sending = false;
            connected = false;
            dropped = take(waiting);
        }
        dropped.forEach(request -> request.fail(MetadataStoreException.Code.CONNECTION_LOSS, "the store is closed"));
        clients.close();
        curator.close();
    }

    private void onStateChanged(KeeperState state) {
        metrics.onEvent(state);
        switch (state) {
            case SyncConnected -> {
                if (!login) {
                    checkServer();
                }
            }
            case SaslAuthenticated -> checkServer();
            case Disconnected -> onDisconnected();
            case Expired -> onExpired();
            case AuthFailed -> onAuthFailed();
            default -> LOG.debug("Ignoring the session state {}", state);
        }
    }

    private void checkServer() {
        int before = disconnects();
        known.refusal(this::readUnchecked).whenComplete((refusal, thrown) -> {
            if (thrown == null && refusal.isEmpty()) {
                unlessDisconnected(before, this::onConnected).run();
                return;
            }
            if (thrown == null) {
                explain(refusal.get());
            } else if (!MetadataStoreException.codeOf(thrown).isAmbiguous()) {
                explain(Futures.cause(thrown).getMessage() + ".");
            }
            CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS)
                    .execute(unlessDisconnected(before, clients::giveUp));
        });
    }

    private synchronized int disconnects() {
        return disconnects;
    }

    private Runnable unlessDisconnected(int before, Runnable task) {
        return clients.forPresentClient(() -> {
            if (disconnects() == before) {
                task.run();
            }
        });
    }

    private CompletableFuture<Optional<KnownData.Found>> readUnchecked(String path) {
        CompletableFuture<Optional<KnownData.Found>> answer = new CompletableFuture<>();
        BackgroundCallback callback = (client, event) -> {
            int code = event.getResultCode();
            if (code == Code.OK.intValue()) {
                Node node = new Node(event.getData(), stat(event.getStat()));
                answer.complete(
                        Optional.of(new KnownData.Found(node, event.getStat().getPzxid())));
            } else if (code == Code.NONODE.intValue()) {
                answer.complete(Optional.empty());
            } else {
                var ours = code == Code.NOAUTH.intValue()
                        ? MetadataStoreException.Code.NO_AUTH
                        : MetadataStoreException.Code.OTHER;
                answer.completeExceptionally(new MetadataStoreException(
                        isLost(code) ? MetadataStoreException.Code.CONNECTION_LOSS : ours,
                        path,
                        "ZooKeeper answered " + Code.get(code) + " for " + path));
            }
        };
        try {
            curator.getData().inBackground(callback).forPath(path);
        } catch (Exception e) {
            answer.completeExceptionally(e);
        }
        return answer;
    }

    static Stat stat(org.apache.zookeeper.data.Stat stat) {
        return new Stat(stat.getCzxid(), stat.getMzxid(), stat.getVersion(), stat.getEphemeralOwner(), stat.getCtime());
    }

    /** Logs a reason when it is new, and then once a minute, because ZooKeeper's client logs every failed attempt. */
    private synchronized void explain(String reason) {
        long nowNs = System.nanoTime();
        if (isWaiting() && (!reason.equals(problem) || nowNs - explainedNs > TimeUnit.MINUTES.toNanos(1))) {
            problem = reason;
            explainedNs = nowNs;
            LOG.warn("[ZooKeeperClient Kafka server] Going on without ZooKeeper. {}", reason);
        }
    }

    /** Probes the servers from time to time until there is a connection. */
    @GuardedBy("this")
    private void probeLater(Optional<String> last) {
        probing = true;
        CompletableFuture.delayedExecutor(PROBE_BACKOFF_MS, TimeUnit.MILLISECONDS, task -> {
                    Thread thread = new Thread(task, "zookeeper-outage");
                    thread.setDaemon(true);
                    thread.start();
                })
                .execute(() -> onProbed(last, isWaiting() ? probe.apply(clients.zxid()) : Optional.empty()));
    }

    private synchronized boolean isWaiting() {
        return !connected && !closed;
    }

    private synchronized void onProbed(Optional<String> last, Optional<String> found) {
        if (found.isPresent()) {
            explain(found.get());
        } else if (last.equals(Optional.of(problem))) {
            problem = NO_CONNECTION;
        }
        probing = false;
        if (isWaiting()) {
            probeLater(found);
        }
    }

    private void onConnected() {
        long previousId;
        List<Runnable> watches;
        List<Request<?>> requests;
        synchronized (this) {
            previousId = id();
            clients.remember();
            refusedSinceNs = null;
            lossLogged = false;
            problem = NO_CONNECTION;
            connections++;
            connected = !closed;
            sending = connected;
            watches = take(orphanedWatches);
            requests = take(waiting);
            newWaiting = 0;
        }
        long id = id();
        if (firstConnected.isDone()) {
            boolean newSession = id != previousId;
            LOG.info("[ZooKeeperClient Kafka server] {}.", newSession ? "Connected in a new session" : "Reconnected");
            listeners.forEach(newSession ? l -> l.onNewSession(id) : SessionStateListener::onReconnected);
        }
        firstConnected.complete(null);
        watches.forEach(Runnable::run);
        requests.forEach(request -> sendOrWait(request, 0));
    }

    private void onDisconnected() {
        synchronized (this) {
            if (!connected) {
                // Every failed attempt to connect is reported, too.
                return;
            }
            connected = false;
            if (!probing) {
                probeLater(Optional.empty());
            }
        }
        LOG.warn("[ZooKeeperClient Kafka server] Connection to ZooKeeper lost; waiting for it to come back.");
        listeners.forEach(SessionStateListener::onSuspended);
    }

    /**
     * Handles an expiry that Curator reports after it has created the next client. The session is over only if that one does not resume it.
     */
    private void onExpired() {
        if (id() == 0) {
            onLost("Session expired.");
        } else {
            onDisconnected();
        }
    }

    private void onLost(String reason) {
        synchronized (this) {
            if (lossLogged) {
                return;
            }
            lossLogged = true;
            connected = false;
            orphanedWatches.clear();
        }
        LOG.warn("[ZooKeeperClient Kafka server] {}", reason);
        listeners.forEach(SessionStateListener::onLost);
    }

    private void onAuthFailed() {
        // If the login fails before a server is asked, the client lives on without one.
        boolean refused = !clients.state().isAlive();
        if (!firstConnected.isDone()) {
            firstConnected.completeExceptionally(ClientLogin.failure(refused));
        }
        if (firstConnected.isCompletedExceptionally()) {
            return;
        }
        onDisconnected();
        problem = "The login at ZooKeeper fails. Check the section Client of the JAAS file.";
        LOG.error(
                "[ZooKeeperClient Kafka server] The login {}. Trying again in {} ms.",
                refused ? "was refused" : "failed before ZooKeeper was asked",
                RETRY_MS);
        if (isRefusedForLong() && id() != 0) {
            clients.forget();
            onLost("Session given up, because no login has succeeded during its timeout.");
        }
        loginAgainLater();
    }

    private synchronized boolean isRefusedForLong() {
        if (refusedSinceNs == null) {
            refusedSinceNs = System.nanoTime();
        }
        return System.nanoTime() - refusedSinceNs >= TimeUnit.MILLISECONDS.toNanos(timeoutMs());
    }

    private void loginAgainLater() {
        CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS)
                .execute(clients.forPresentClient(this::loginAgain));
    }

    private void loginAgain() {
        if (id() != 0 && clients.state().isAlive()) {
            try {
                clients.closeSocket();
            } catch (IOException e) {
                LOG.debug("The connection without a login was closed already", e);
            }
            return;
        }
        try {
            curator.getZookeeperClient().reset();
        } catch (Exception e) {
            LOG.error("[ZooKeeperClient Kafka server] Could not open a session. Trying again in {} ms.", RETRY_MS, e);
            loginAgainLater();
        }
    }

    private static <T> List<T> take(List<T> items) {
        List<T> taken = List.copyOf(items);
        items.clear();
        return taken;
    }
}
