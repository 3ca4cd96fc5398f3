package io.barnabas.coordination.failure;

import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.BrokerProbe.Finding;
import io.barnabas.metadata.EndPoint;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Probes an address with a plain TCP connection, on one of a few threads that end when they are idle. */
public final class SocketBrokerProbe implements BrokerProbe {
    private static final Logger LOG = LoggerFactory.getLogger(SocketBrokerProbe.class);
    private static final int TIMEOUT_MS = 1_500;
    private static final int MAX_THREADS = 8;
    private static final int MAX_WAITING = 1_000;
    private static final long IDLE_S = 10;

    private final Executor executor = DaemonThreads.pool("broker-probe", MAX_THREADS, MAX_WAITING, IDLE_S);
    /** With threads of its own, because probes of broken links take their whole time. */
    private final IdleConnections idle =
            new IdleConnections(DaemonThreads.pool("broker-probe", MAX_THREADS, MAX_WAITING, IDLE_S));

    @Override
    public CompletableFuture<Finding> probe(EndPoint endPoint) {
        try {
            return CompletableFuture.supplyAsync(() -> look(endPoint), executor);
        } catch (RejectedExecutionException e) {
            LOG.debug("too many probes wait already; {} is not looked at", endPoint.address());
            return CompletableFuture.completedFuture(Finding.UNREACHABLE);
        }
    }

    @Override
    public Held hold(EndPoint endPoint, Holder holder) {
        try {
            return idle.hold(endPoint, holder);
        } catch (RejectedExecutionException e) {
            LOG.debug("too many connections are wanted already; {} is not watched", endPoint.address());
            return () -> {};
        }
    }

    private static Finding look(EndPoint endPoint) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(endPoint.host(), endPoint.port()), TIMEOUT_MS);
            // A free port of this very machine may be given to the connection's own end, which then talks to itself.
            return socket.getLocalSocketAddress().equals(socket.getRemoteSocketAddress())
                    ? Finding.REFUSED
                    : Finding.RESPONDS;
        } catch (ConnectException e) {
            // The other cause is the kernel's own timeout, which is longer than ours.
            LOG.debug("{} refuses connections", endPoint.address(), e);
            return Finding.REFUSED;
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("{} is not reached", endPoint.address(), e);
            return Finding.UNREACHABLE;
        }
    }
}
