package io.barnabas.coordination.zookeeper;

import io.barnabas.startup.Loopback;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes connections from one {@link Loopback} address to ZooKeeper's client port on the other, because ZooKeeper binds only one address. */
final class LoopbackRelay {
    private static final Logger LOG = LoggerFactory.getLogger(LoopbackRelay.class);
    /** Each connection has two threads. Further clients wait until one ends. */
    private static final int MAX_CONNECTIONS = 1000;

    private final ServerSocket listener;
    private final InetSocketAddress zooKeeper;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);

    private LoopbackRelay(ServerSocket listener, InetSocketAddress zooKeeper) {
        this.listener = listener;
        this.zooKeeper = zooKeeper;
    }

    /**
     * Listens on the loopback addresses other than ZooKeeper's, until the process ends.
     *
     * @throws IOException if another process has the port there, which would get some of ZooKeeper's clients
     */
    static void open(InetSocketAddress zooKeeper) throws IOException {
        for (String host : Loopback.addresses()) {
            InetSocketAddress address = new InetSocketAddress(host, zooKeeper.getPort());
            if (!address.equals(zooKeeper)) {
                try {
                    ServerSocket listener = new ServerSocket(address.getPort(), 0, address.getAddress());
                    start(new LoopbackRelay(listener, zooKeeper)::accept);
                } catch (IOException e) {
                    throw new IOException(
                            "clientPort=" + address.getPort() + " cannot be opened on " + host + " (" + e.getMessage()
                                    + "). Stop what listens there, or set another clientPort.",
                            e);
                }
            }
        }
    }

    private void accept() {
        try (listener) {
            while (true) {
                connections.acquireUninterruptibly();
                Socket client = listener.accept();
                start(() -> relay(client));
            }
        } catch (IOException e) {
            LOG.warn("Stopped listening on {}. Clients can still connect to {}", listener, zooKeeper, e);
        }
    }

    /** ZooKeeper closes its side when the client's side has ended, so the end of its responses is the end of the connection. */
    private void relay(Socket client) {
        try (client;
                Socket server = new Socket(zooKeeper.getAddress(), zooKeeper.getPort())) {
            start(() -> copy(client, server));
            copy(server, client);
        } catch (IOException e) {
            LOG.debug("Could not relay {} to {}", client, zooKeeper, e);
        } finally {
            connections.release();
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            try {
                to.setTcpNoDelay(true);
                from.getInputStream().transferTo(to.getOutputStream());
            } finally {
                to.shutdownOutput();
            }
        } catch (IOException e) {
            LOG.debug("The connection {} has ended", from, e);
        }
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "loopback-relay");
        thread.setDaemon(true);
        thread.start();
    }
}
