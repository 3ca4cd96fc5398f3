package io.barnabas.coordination.memory;

import io.barnabas.coordination.store.KnownData;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client of an {@link InMemoryMetadataServer}, with hooks to inject faults. A request that is in flight when the connection
 * breaks may or may not have been applied. Reads are then repeated, and writes fail.
 */
public final class InMemoryMetadataStore implements MetadataStore {
    private final InMemoryMetadataServer server;
    private final Ways ways;
    private final List<SessionStateListener> listeners = new CopyOnWriteArrayList<>();
    private final Queue<Operation<?>> waiting = new ArrayDeque<>();
    private final Set<Operation<?>> inFlight = new LinkedHashSet<>();
    private final Queue<Runnable> unseen = new ArrayDeque<>();
    private final Queue<Object> undelivered = new ArrayDeque<>();
    private final KnownData known = new KnownData();
    private volatile long seenZxid;
    private volatile Optional<String> refusal = Optional.empty();
    private long sessionId;
    /** Incremented with every lost connection. Replies of an older connection are dropped. */
    private int connection;

    private boolean suspended;
    private boolean closed;
    private int repliesToLose;
    private int requestsToLose;

    /** A request to the server. */
    private record Operation<T>(CompletableFuture<T> response, Supplier<T> work, String path, Kind kind) {
        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    private enum Kind {
        READ,
        WRITE,
        WRITE_OF_THE_SESSION
    }

    /** Between this client and the server, and within the client; see {@link InMemoryMetadataServer#connect}. */
    record Ways(Executor toServer, Executor toClient, Executor atClient) {}

    InMemoryMetadataStore(InMemoryMetadataServer server, long sessionId, Ways ways) {
        this.server = server;
        this.sessionId = sessionId;
        this.ways = ways;
    }

    /** The connection breaks, but the session stays alive at the server. */
    public void suspend() {
        List<Operation<?>> lost;
        synchronized (this) {
            lost = disconnect();
        }
        notifyOf(SessionStateListener::onSuspended);
        lost.forEach(this::fail);
    }

    /** Repeats the pending reads later. Returns the pending writes, whose outcome is unknown. */
    private List<Operation<?>> disconnect() {
        suspended = true;
        connection++;
        List<Operation<?>> lost = new ArrayList<>();
        for (Operation<?> operation : drained(inFlight)) {
            if (operation.kind() == Kind.READ) {
                waiting.add(operation);
            } else {
                lost.add(operation);
            }
        }
        return lost;
    }

    private boolean acceptsServer() {
        refusal = KnownData.refusal(server.zxid(), seenZxid)
                .or(() -> known.refusal(path -> CompletableFuture.completedFuture(server.find(path)))
                        .join());
        return refusal.isEmpty();
    }

    /** The connection was restored before the session expired. Returns false if the client refuses the server. */
    public boolean reconnect() {
        if (!acceptsServer()) {
            return false;
        }
        List<Runnable> news;
        List<Operation<?>> ready;
        synchronized (this) {
            suspended = false;
            news = drained(unseen);
            ready = drained(waiting);
        }
        notifyOf(SessionStateListener::onReconnected);
        news.forEach(ways.toClient()::execute);
        ready.forEach(this::send);
        return true;
    }

    /** The server gives the session up; the client learns of it and opens another. */
    public void expire() {
        expireUnnoticed();
        learnOfExpiry();
    }

    /** The server gives the session up while the client cannot see it. */
    public void expireUnnoticed() {
        List<Operation<?>> lost;
        synchronized (this) {
            lost = disconnect();
            unseen.clear();
        }
        lost.forEach(this::fail);
        server.endSession(this, sessionId());
    }

    /** The client learns that its session has expired and opens another. Returns false if it refuses the server. */
    public boolean learnOfExpiry() {
        if (!acceptsServer()) {
            return false;
        }
        long newSessionId = server.nextSessionId();
        List<Operation<?>> ready;
        synchronized (this) {
            sessionId = newSessionId;
            suspended = false;
            ready = drained(waiting);
        }
        notifyOf(SessionStateListener::onLost);
        notifyOf(listener -> listener.onNewSession(newSessionId));
        ready.forEach(this::send);
        return true;
    }

    /** The next n writes are done, but their replies are lost. */
    public synchronized void loseReplies(int n) {
        repliesToLose = n;
    }

    /** The next n writes never arrive. */
    public synchronized void loseRequests(int n) {
        requestsToLose = n;
    }

    @Override
    public CompletableFuture<Node> get(String path, @Nullable Watch watch) {
        return read(path, () -> server.get(path, watcher(watch)), node -> known.onSeen(path, node.stat()));
    }

    @Override
    public CompletableFuture<List<Optional<Node>>> getAll(List<String> paths) {
        return paths.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : read(paths.get(0), () -> server.getAll(paths), nodes -> {
                    for (int i = 0; i < paths.size(); i++) {
                        String path = paths.get(i);
                        nodes.get(i).ifPresent(node -> known.onSeen(path, node.stat()));
                    }
                });
    }

    @Override
    public CompletableFuture<Void> watchTree(String path, Watch watch) {
        return read(path, () -> {
            server.watchTree(path, this, watcher(watch));
            return null;
        });
    }

    @Override
    public void unwatchTree(String path) {
        read(path, () -> {
            server.watchTree(path, this, null);
            return null;
        });
    }

    @Override
    public CompletableFuture<Optional<Stat>> exists(String path, @Nullable Watch watch) {
        return read(
                path,
                () -> server.exists(path, watcher(watch)),
                found -> found.ifPresent(stat -> known.onSeen(path, stat)));
    }

    @Override
    public CompletableFuture<List<String>> children(String path, @Nullable Watch watch) {
        return read(path, () -> server.children(path, watcher(watch)));
    }

    @Override
    public CompletableFuture<List<WriteResult>> multi(List<Write> writes) {
        CompletableFuture<List<WriteResult>> result = new CompletableFuture<>();
        if (writes.isEmpty()) {
            result.complete(List.of());
            return result;
        }
        boolean ephemeral = writes.stream().anyMatch(w -> w instanceof Write.Create create && create.ephemeral());
        Kind kind = ephemeral ? Kind.WRITE_OF_THE_SESSION : Kind.WRITE;
        start(new Operation<>(result, () -> write(writes), writes.get(0).path(), kind));
        return result;
    }

    @Override
    public void anchor(String path, Node node) {
        known.anchor(path, node);
    }

    @Override
    public synchronized Optional<String> connectionProblem() {
        return suspended ? refusal.or(() -> Optional.of("No connection to ZooKeeper.")) : Optional.empty();
    }

    @Override
    public synchronized long sessionId() {
        return sessionId;
    }

    @Override
    public int sessionTimeoutMs() {
        return server.sessionTimeoutMs();
    }

    @Override
    public void addSessionStateListener(SessionStateListener listener) {
        listeners.add(listener);
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        server.endSession(this, sessionId());
    }

    /**
     * A watch of this client has fired. The client learns of it when the notification arrives or when the connection is
     * restored.
     */
    void fire(Runnable news) {
        long ofSession;
        synchronized (this) {
            if (closed) {
                return;
            }
            if (suspended) {
                unseen.add(news);
                return;
            }
            ofSession = sessionId;
        }
        ways.toClient().execute(() -> arrive(ofSession, news));
    }

    /** A watch of a tree has fired. As with ZooKeeper, the notification is lost with the connection. */
    void fireOrLose(Runnable news) {
        int ofConnection;
        synchronized (this) {
            if (closed || suspended) {
                return;
            }
            ofConnection = connection;
            undelivered.add(news);
        }
        ways.toClient().execute(() -> {
            synchronized (this) {
                if (!undelivered.remove(news) || ofConnection != connection) {
                    return;
                }
            }
            news.run();
        });
    }

    /** Whether the client is connected, and has been told of all changes of its session and of watched trees. */
    public synchronized boolean isUpToDate() {
        return !suspended && undelivered.isEmpty();
    }

    private void arrive(long ofSession, Runnable news) {
        synchronized (this) {
            if (closed || ofSession != sessionId) {
                return;
            }
            if (suspended) {
                unseen.add(news);
                return;
            }
        }
        news.run();
    }

    private List<WriteResult> write(List<Write> writes) {
        MetadataStoreException lost =
                new MetadataStoreException(Code.CONNECTION_LOSS, writes.get(0).path());
        boolean replyLost;
        synchronized (this) {
            if (requestsToLose > 0) {
                requestsToLose--;
                throw lost;
            }
            replyLost = repliesToLose > 0;
            repliesToLose -= replyLost ? 1 : 0;
        }
        List<WriteResult> results = server.multi(writes, sessionId());
        if (replyLost) {
            throw lost;
        }
        results.forEach(result -> result.stat().ifPresent(stat -> known.onSeen(result.path(), stat)));
        return results;
    }

    private <T> CompletableFuture<T> read(String path, Supplier<T> read, Consumer<T> onRead) {
        return read(path, () -> {
            T value = read.get();
            onRead.accept(value);
            return value;
        });
    }

    private <T> CompletableFuture<T> read(String path, Supplier<T> read) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        start(new Operation<>(answer, read, path, Kind.READ));
        return answer;
    }

    private void start(Operation<?> operation) {
        boolean refused;
        synchronized (this) {
            refused = closed || (suspended && operation.kind() == Kind.WRITE_OF_THE_SESSION);
            if (!refused && suspended) {
                waiting.add(operation);
                return;
            }
        }
        if (refused) {
            operation.response().completeExceptionally(lost(operation));
        } else {
            send(operation);
        }
    }

    private <T> void send(Operation<T> operation) {
        long ofSession;
        int ofConnection;
        synchronized (this) {
            inFlight.add(operation);
            ofSession = sessionId;
            ofConnection = connection;
        }
        ways.toServer().execute(() -> serve(operation, ofSession, ofConnection));
    }

    private <T> void serve(Operation<T> operation, long ofSession, int ofConnection) {
        // The server drops requests of an ended session without a response, and those from before it lost its data.
        if (!server.isLive(ofSession) || server.zxid() < seenZxid) {
            return;
        }
        try {
            T value = operation.work().get();
            seenZxid = server.zxid();
            ways.toClient().execute(() -> settle(operation, ofConnection, answer -> answer.complete(value)));
        } catch (MetadataStoreException e) {
            ways.toClient().execute(() -> settle(operation, ofConnection, answer -> answer.completeExceptionally(e)));
        }
    }

    private <T> void settle(Operation<T> operation, int ofConnection, Consumer<CompletableFuture<T>> outcome) {
        synchronized (this) {
            if (ofConnection != connection || !inFlight.remove(operation)) {
                return;
            }
        }
        outcome.accept(operation.response());
    }

    private void fail(Operation<?> operation) {
        ways.atClient().execute(() -> operation.response().completeExceptionally(lost(operation)));
    }

    private static MetadataStoreException lost(Operation<?> operation) {
        return new MetadataStoreException(Code.CONNECTION_LOSS, operation.path());
    }

    private InMemoryMetadataServer.@Nullable Watcher watcher(@Nullable Watch watch) {
        return watch == null ? null : new InMemoryMetadataServer.Watcher(this, watch);
    }

    private void notifyOf(Consumer<SessionStateListener> news) {
        synchronized (this) {
            undelivered.add(news);
        }
        ways.atClient().execute(() -> {
            listeners.forEach(news);
            synchronized (this) {
                undelivered.remove(news);
            }
        });
    }

    private static <T> List<T> drained(Collection<T> queue) {
        List<T> all = new ArrayList<>(queue);
        queue.clear();
        return all;
    }
}
