package io.barnabas.coordination.zookeeper;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.util.ServiceUtils;
import org.jspecify.annotations.Nullable;

/**
 * A ZooKeeper server inside this process, for development and tests. It listens on the loopback address only. It has no
 * metrics and MBeans, because JMX takes a tenth of a second to load.
 */
public final class EmbeddedZooKeeper implements AutoCloseable {
    private static final int TICK_MS = 1_000;
    private static final int NO_LIMIT = 0;
    private static final int DEFAULT = -1;

    private final ZooKeeperServer server;
    private final NIOServerCnxnFactory connections = new NIOServerCnxnFactory() {
        @Override
        protected void initMaxCnxns() {
            // There is no limit. ZooKeeper would log a warning about that.
        }

        @Override
        public void registerConnection(ServerCnxn connection) {
            // Only registers an MBean.
        }
    };

    private EmbeddedZooKeeper(FileTxnSnapLog log) {
        // An error of the server must not end a process that contains more than the server.
        ServiceUtils.setSystemExitProcedure(ServiceUtils.LOG_ONLY);
        server = new ZooKeeperServer(log, TICK_MS, DEFAULT, DEFAULT, DEFAULT, new ZKDatabase(log), "", false) {
            @Override
            protected void registerJMX() {
                // See the class comment.
            }

            @Override
            protected void unregisterJMX() {
                // Nothing is registered.
            }

            @Override
            protected void registerMetrics() {
                // See the class comment.
            }

            @Override
            protected void unregisterMetrics() {
                // Nothing is registered.
            }
        };
    }

    /**
     * Starts a server that keeps its data in a directory.
     *
     * @param port 0 for any free port
     * @throws IOException if the port is taken or the directory cannot be used
     */
    public static EmbeddedZooKeeper start(Path directory, int port) throws IOException {
        return new EmbeddedZooKeeper(new FileTxnSnapLog(directory.toFile(), directory.toFile())).listen(port);
    }

    /**
     * Starts a server that forgets its data when it stops.
     *
     * @param directory ZooKeeper insists on one, but nothing is written to it
     * @throws IOException if no port can be opened or the directory cannot be used
     */
    public static EmbeddedZooKeeper startInMemory(Path directory) throws IOException {
        return new EmbeddedZooKeeper(new Forgetful(directory.toFile())).listen(0);
    }

    private EmbeddedZooKeeper listen(int port) throws IOException {
        try {
            connections.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), NO_LIMIT);
            connections.startup(server);
            return this;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close();
            throw new IOException("Interrupted while ZooKeeper started", e);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** The value for {@code zookeeper.connect}. */
    public String connectString() {
        return "127.0.0.1:" + connections.getLocalPort();
    }

    /** Closes all connections, and waits until the data is written. */
    @Override
    public void close() {
        connections.shutdown();
        server.shutdown(true);
        try {
            // The server leaves its transaction log open, and Windows could not delete it.
            server.getTxnLogFactory().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes neither transactions nor snapshots. */
    private static final class Forgetful extends FileTxnSnapLog {
        Forgetful(File directory) throws IOException {
            super(directory, directory);
        }

        @Override
        public boolean append(Request request) {
            return true;
        }

        @Override
        public void commit() {
            // Nothing was appended.
        }

        @Override
        public void rollLog() {
            // There is no log.
        }

        @Override
        public @Nullable File save(DataTree tree, ConcurrentHashMap<Long, Integer> sessions, boolean sync) {
            return null;
        }
    }
}
