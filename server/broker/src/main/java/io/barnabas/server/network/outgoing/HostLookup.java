package io.barnabas.server.network.outgoing;

import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.concurrent.ThreadRules;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Resolves host names on its own thread, so that a slow name server does not delay others. The thread ends when it has
 * nothing to do.
 */
final class HostLookup implements AutoCloseable {
    private static final int MAX_WAITING = 1_000;
    private static final long IDLE_S = 10;

    private final ThreadPoolExecutor executor = DaemonThreads.pool("broker-host-lookup", 1, MAX_WAITING, IDLE_S);

    /** Resolves a host to at least one address. The future fails with {@link UnknownHostException} in a {@link CompletionException}. */
    CompletableFuture<List<InetAddress>> addresses(String host) {
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
        try {
            if (literal != null) {
                return CompletableFuture.completedFuture(List.of(InetAddress.getByAddress(host, literal)));
            }
            return CompletableFuture.supplyAsync(() -> look(host), executor);
        } catch (UnknownHostException | RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static List<InetAddress> look(String host) {
        assert ThreadRules.mayBlock();
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            throw new CompletionException(e);
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
