package io.barnabas.coordination.zookeeper;

import io.barnabas.coordination.CoordinationException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Reads the roles of the servers in zookeeper.connect. It needs no session, so it also works without a quorum. */
public final class ZooKeeperRoles {
    private final ZooKeeperConfig config;
    private final ConnectString connect;
    private final int timeoutMs;
    private final Map<InetSocketAddress, CompletableFuture<Server>> probes = new ConcurrentHashMap<>();

    /**
     * The state of a server.
     *
     * @param role ZooKeeper's word: {@code leader}, {@code follower}, {@code observer}, {@code standalone} or {@code read-only}. Otherwise
     *     {@code no quorum}, {@code unreachable}, or {@code unknown} if it answers without naming one
     * @param responds false for {@code no quorum} and {@code unreachable}
     * @param reason why there is no role; may be empty
     */
    public record Server(String address, String role, boolean responds, String reason) {}

    /**
     * Creates a reader, which does not connect yet.
     *
     * @param timeoutMs how long {@link #read} blocks at most
     * @throws CoordinationException if zookeeper.connect is malformed
     */
    public ZooKeeperRoles(ZooKeeperConfig config, int timeoutMs) {
        this.config = config;
        this.connect = ConnectString.parse(config.connect());
        this.timeoutMs = timeoutMs;
    }

    /** Probes all servers at the same time, and waits for the results. */
    public List<Server> read() {
        List<CompletableFuture<Server>> servers =
                connect.addresses().stream().map(this::server).toList();
        return servers.stream().map(CompletableFuture::join).toList();
    }

    /** Probes a server. Callers share a running probe, so a server takes one thread at most, even if the lookup of its name hangs. */
    private CompletableFuture<Server> server(InetSocketAddress address) {
        return probes.computeIfAbsent(address, this::probe);
    }

    private CompletableFuture<Server> probe(InetSocketAddress address) {
        String name = address.getHostString() + ":" + address.getPort();
        CompletableFuture<Finding> answer = new CompletableFuture<>();
        Thread thread = new Thread(() -> look(address, answer), "zookeeper-role");
        thread.setDaemon(true);
        thread.start();
        return answer.completeOnTimeout(Finding.silent(name + " does not answer"), timeoutMs, TimeUnit.MILLISECONDS)
                .thenApply(finding -> new Server(name, finding.role(), finding.responds(), finding.reason()));
    }

    private void look(InetSocketAddress address, CompletableFuture<Finding> answer) {
        try {
            // A new probe reads renewed certificates. It waits longer, because it takes silence for another protocol.
            answer.complete(new ZooKeeperProbe(connect, ClientSettings.of(config)).look(address, 2 * timeoutMs));
        } catch (CoordinationException e) {
            answer.complete(Finding.silent(String.valueOf(e.getMessage())));
        } finally {
            probes.remove(address);
        }
    }
}
