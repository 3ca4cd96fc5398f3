package io.barnabas.coordination.zookeeper;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.Testable;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates ZooKeeper's clients for Curator, and passes the session from one client to the next. It is the only class that
 * touches such a client, and it sends no request.
 *
 * <p>Servers without a quorum expire no session. Curator and ZooKeeper's client give theirs up all the same after the
 * session timeout, and all brokers would lose their registrations together. So the next client resumes the session, until
 * a server refuses it.
 *
 * <p>The next client also gets the last zxid. A server with older data then closes the connection before it looks at
 * the session, and the client tries the next server.
 */
final class ResumingZooKeeperFactory implements ZookeeperFactory {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.zookeeper.ZooKeeperClient");
    private static final int PASSWORD_BYTES = 16;

    /**
     * A session that a client can resume. The id 0 stands for a new one.
     *
     * @param zxid the last transaction that any client has seen, also in an earlier session
     */
    record Resumption(long id, byte[] password, int timeoutMs, long zxid) {}

    /** Creates a client, which connects in the background. */
    @FunctionalInterface
    interface Connector {
        ZooKeeper connect(String servers, Watcher watcher, Resumption session) throws IOException;
    }

    /** Holds a client back until it has its zxid, because ZooKeeper's constructor already starts to connect. */
    private record HeldHosts(HostProvider hosts, CompletableFuture<Void> released) implements HostProvider {
        @Override
        public int size() {
            return hosts.size();
        }

        @Override
        public InetSocketAddress next(long spinDelayMs) {
            released.join();
            return hosts.next(spinDelayMs);
        }

        @Override
        public void onConnected() {
            hosts.onConnected();
        }

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return hosts.updateServerList(servers, current);
        }
    }

    /** A client that notices when Curator gives it up. Curator's timer can hit a client that has only just replaced another. */
    private static final class Client extends ZooKeeper {
        private volatile boolean givenUp;

        Client(String servers, Watcher watcher, Resumption session, HeldHosts hosts, ZKClientConfig settings)
                throws IOException {
            super(servers, session.timeoutMs(), watcher, session.id(), session.password(), false, hosts, settings);
            try {
                // ZooKeeper has no API for it.
                Field lastZxid = ClientCnxn.class.getDeclaredField("lastZxid");
                lastZxid.setAccessible(true);
                lastZxid.setLong(cnxn, session.zxid());
            } catch (ReflectiveOperationException e) {
                LOG.warn("This ZooKeeper client takes no zxid. Only znodes will show that a server has older data", e);
            } finally {
                hosts.released().complete(null);
            }
        }

        long lastZxid() {
            return cnxn.getLastZxid();
        }

        /**
         * Notes that the client is given up. Curator calls this only to inject an expiry. After a call of ours, a refused session is merely
         * tried once more.
         */
        @Override
        public Testable getTestable() {
            givenUp = true;
            return super.getTestable();
        }
    }

    private final Connector connector;
    /** The lock that holds back the events of a new client until the old one's last is handled. Each client has its own event thread. */
    private final Object events = new Object();

    private volatile Runnable disconnectListener = () -> {};
    private volatile Resumption session;
    private volatile @Nullable ZooKeeper client;
    /** Counts the clients. */
    @GuardedBy("this")
    private int generation;
    /** The monotonic time at which the client began to resume the session. */
    @GuardedBy("this")
    private @Nullable Long resumingSinceNs;

    @GuardedBy("this")
    private boolean closed;

    /**
     * Creates a factory that has no session yet.
     *
     * @param timeoutMs the session timeout to ask for
     */
    ResumingZooKeeperFactory(Connector connector, int timeoutMs) {
        this.connector = connector;
        this.session = none(timeoutMs, 0);
    }

    static Connector connector(ZKClientConfig settings) {
        return (servers, watcher, session) -> {
            HostProvider hosts = new StaticHostProvider(new ConnectStringParser(servers).getServerAddresses());
            return new Client(servers, watcher, session, new HeldHosts(hosts, new CompletableFuture<>()), settings);
        };
    }

    /** Sets the listener that runs before Curator learns that the connection cannot be used any more. */
    void setDisconnectListener(Runnable listener) {
        disconnectListener = listener;
    }

    private static Resumption none(int timeoutMs, long zxid) {
        return new Resumption(0, new byte[PASSWORD_BYTES], timeoutMs, zxid);
    }

    @Override
    public synchronized ZooKeeper newZooKeeper(String servers, int timeoutMs, Watcher curator, boolean readOnly)
            throws IOException {
        if (closed) {
            throw new IOException("The session is closed");
        }
        int own = ++generation;
        resumingSinceNs = session.id() == 0 ? null : Long.valueOf(System.nanoTime());
        client = connector.connect(servers, event -> runIfCurrent(own, () -> forward(event, curator)), session);
        return client;
    }

    private void forward(WatchedEvent event, Watcher curator) {
        if (event.getState() != KeeperState.SyncConnected && event.getState() != KeeperState.SaslAuthenticated) {
            disconnectListener.run();
        }
        if (event.getState() == KeeperState.Expired) {
            forgetIfRefused();
        }
        // There is no state if the JAAS section has no user, and Curator would drop the event.
        curator.process(
                event.getState() == null ? new WatchedEvent(EventType.None, KeeperState.AuthFailed, null) : event);
    }

    /**
     * Forgets the session if a server has refused it. A client gives up after the session timeout or later. If a resuming one has ended
     * earlier, a server has refused it.
     */
    private synchronized void forgetIfRefused() {
        boolean givenUp = client instanceof Client own && own.givenUp;
        if (!givenUp
                && resumingSinceNs != null
                && System.nanoTime() - resumingSinceNs < TimeUnit.MILLISECONDS.toNanos(session.timeoutMs())) {
            forget();
        }
    }

    /** Returns a task that runs the given one between two events, unless the present client has been replaced by then. */
    synchronized Runnable forPresentClient(Runnable task) {
        int own = generation;
        return () -> runIfCurrent(own, task);
    }

    private void runIfCurrent(int own, Runnable task) {
        synchronized (events) {
            if (isCurrent(own)) {
                task.run();
            }
        }
    }

    private synchronized boolean isCurrent(int own) {
        return own == generation && !closed;
    }

    /** Keeps the session of the connected client for the next ones. */
    synchronized void remember() {
        ZooKeeper current = requireNonNull(client);
        session = new Resumption(
                current.getSessionId(), current.getSessionPasswd(), current.getSessionTimeout(), session.zxid());
        resumingSinceNs = null;
    }

    /** Keeps the client's zxid for the next ones. It must come from a server that was accepted. */
    synchronized void rememberZxid() {
        if (client instanceof Client own && own.lastZxid() > session.zxid()) {
            session = new Resumption(session.id(), session.password(), session.timeoutMs(), own.lastZxid());
        }
    }

    long zxid() {
        return session.zxid();
    }

    /** Makes the next client open a new session. */
    synchronized void forget() {
        session = none(session.timeoutMs(), session.zxid());
    }

    /** The id of the remembered session, 0 when there is none. */
    long sessionId() {
        return session.id();
    }

    /** The session timeout to which the servers agreed, in milliseconds. */
    int timeoutMs() {
        return session.timeoutMs();
    }

    ZooKeeper.States state() {
        return client == null ? ZooKeeper.States.CONNECTING : client.getState();
    }

    /** Makes the client connect and log in again. To close the client would end the session. */
    void closeSocket() throws IOException {
        requireNonNull(client).getTestable().closeSocket();
    }

    /** Makes Curator replace the client, which may have a foreign zxid. The remembered session stays. */
    void giveUp() {
        requireNonNull(client).getTestable().injectSessionExpiration();
    }

    /** Creates no more clients. Curator closes the last one. */
    synchronized void close() {
        closed = true;
    }
}
