package io.barnabas.server.network.listener;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.server.config.HeapShare;
import io.barnabas.server.network.listener.SocketServerConfig.ConnectionLimits;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts connections, all, by address and by listener, against {@code max.connections}, {@code max.connections.per.ip} and
 * {@code max.connection.creation.rate}. It also limits their heap, because these settings have no limit by default.
 */
public final class ConnectionQuotas {
    private final HeapShare heap;

    @GuardedBy("this")
    private ConnectionLimits limits;

    @GuardedBy("this")
    private Map<InetAddress, Integer> overrides;

    @GuardedBy("this")
    private final Map<InetAddress, Integer> perIp = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, Integer> perListener = new HashMap<>();

    @GuardedBy("this")
    private final AcceptRate rate = new AcceptRate();

    @GuardedBy("this")
    private final Map<String, AcceptRate> listenerRates = new HashMap<>();

    @GuardedBy("this")
    private final List<Runnable> onRoom = new ArrayList<>();

    @GuardedBy("this")
    private int total;

    private volatile long heapBytes;

    @GuardedBy("this")
    private long heapBytesOfBrokers;

    /**
     * Creates the quotas without any connections.
     *
     * @throws IllegalArgumentException if a host of the overrides is unknown
     */
    public ConnectionQuotas(ConnectionLimits limits, HeapShare heap) {
        this.heap = heap;
        this.limits = limits;
        this.overrides = resolve(limits);
        heap.measureWith(() -> heapBytes);
    }

    private static Map<InetAddress, Integer> resolve(ConnectionLimits limits) {
        Map<InetAddress, Integer> overrides = new HashMap<>();
        limits.maxConnectionsPerIpOverrides().forEach((host, max) -> overrides.put(resolve(host), max));
        return overrides;
    }

    /**
     * Sets other limits. Existing connections stay. No new one is accepted until the number is below the limit.
     *
     * @throws IllegalArgumentException if a host of the overrides is unknown; nothing changes then
     */
    public void update(ConnectionLimits newLimits) {
        Map<InetAddress, Integer> newOverrides = resolve(newLimits);
        synchronized (this) {
            limits = newLimits;
            overrides = newOverrides;
        }
        wakeListeners();
    }

    /** Lets the listeners that wait for room look again. */
    public void wakeListeners() {
        List<Runnable> toRun;
        synchronized (this) {
            toRun = List.copyOf(onRoom);
            onRoom.clear();
        }
        toRun.forEach(Runnable::run);
    }

    /** The most connections this address may have. */
    synchronized int maxConnectionsPerIp(InetAddress address) {
        return overrides.getOrDefault(address, limits.maxConnectionsPerIp());
    }

    /** Counts a connection; false when its address has too many already. */
    synchronized boolean tryAdd(String listener, InetAddress address, int bytes) {
        int count = perIp.getOrDefault(address, 0);
        if (count >= maxConnectionsPerIp(address)) {
            return false;
        }
        perIp.put(address, count + 1);
        perListener.merge(listener, 1, Integer::sum);
        total++;
        heapBytes += bytes;
        heapBytesOfBrokers += isForBrokers(listener) ? bytes : 0;
        return true;
    }

    /** Removes a closed connection from the counts, and wakes the listeners that wait for room. */
    void remove(String listener, InetAddress address, int bytes) {
        synchronized (this) {
            perIp.computeIfPresent(address, (ip, count) -> count == 1 ? null : count - 1);
            perListener.merge(listener, -1, Integer::sum);
            total--;
            heapBytes -= bytes;
            heapBytesOfBrokers -= isForBrokers(listener) ? bytes : 0;
        }
        wakeListeners();
    }

    /** Whether this listener has reached a connection limit. */
    public synchronized boolean isFull(String listener) {
        return perListener.getOrDefault(listener, 0) >= limits.of(listener).maxConnections()
                || !isForBrokers(listener) && total >= limits.maxConnections()
                || isHeapFull(listener);
    }

    /** Like {@link #isFull(String)}. If the listener is full, {@code whenRoom} runs once when there may be room. */
    synchronized boolean isFull(String listener, Runnable whenRoom) {
        boolean full = isFull(listener);
        if (full && !onRoom.contains(whenRoom)) {
            onRoom.add(whenRoom);
        }
        return full;
    }

    /** Whether the heap allows no further connection. An eighth is for a listener that only brokers use, however low the limit is. */
    synchronized boolean isHeapFull(String listener) {
        long reserve = heap.maxBytes() / 8;
        return isForBrokers(listener)
                ? heapBytes >= (heapBytesOfBrokers < reserve ? heap.maxBytes() : heap.limitBytes())
                : heapBytes >= Math.min(heap.limitBytes(), heap.maxBytes() - reserve);
    }

    /** Whether connections of other brokers have exceeded max.connections, so that a client's connection must be closed. */
    synchronized boolean isExceeded() {
        return total > limits.maxConnections();
    }

    /** How long this listener has to wait after a connection before it accepts the next one, in nanoseconds. */
    synchronized long delayNs(String listener, long nowNs) {
        long own = listenerRates
                .computeIfAbsent(listener, name -> new AcceptRate())
                .delayNs(limits.of(listener).creationRate(), nowNs);
        return isForBrokers(listener) ? own : Math.max(own, rate.delayNs(limits.creationRate(), nowNs));
    }

    /** Whether only brokers use the listener. */
    public synchronized boolean isForBrokers(String listener) {
        return listener.equals(limits.brokerListener());
    }

    /** The number of connections on all listeners. */
    public synchronized int total() {
        return total;
    }

    private static InetAddress resolve(String host) {
        assert ThreadRules.mayBlock();
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(
                    "max.connections.per.ip.overrides names the host " + host + ", which cannot be resolved", e);
        }
    }
}
