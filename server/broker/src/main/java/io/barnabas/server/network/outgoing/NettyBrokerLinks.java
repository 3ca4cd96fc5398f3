package io.barnabas.server.network.outgoing;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.concurrent.SharedThread;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.network.NetworkTransport;
import io.barnabas.common.security.ClientSecurity;
import io.barnabas.common.security.sasl.SaslLogin;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.BrokerLinks;
import io.barnabas.server.network.DiskLoops;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Links to other brokers over TCP. They share a few event loops: as many as half the processors, at most {@link
 * #MAX_LOOPS}; a new link gets the loop with the fewest. A loop's thread starts with its first link, so a broker alone
 * has none. Fetchers have loops of their own, because a disk can block those. Each fetcher gets one for itself as long as there are enough.
 */
public final class NettyBrokerLinks implements BrokerLinks, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NettyBrokerLinks.class);
    private static final int MAX_LOOPS = 4;
    private static final long SHUTDOWN_TIMEOUT_MS = 5_000;

    private final NetworkTransport transport;
    private final ByteBufAllocator allocator;
    private final EventLoopGroup group;
    private final List<EventLoop> sharedLoops = new ArrayList<>();
    private final DiskLoops fetcherLoops;

    @GuardedBy("this")
    private final Map<EventLoop, List<NettyBrokerLink>> links = new LinkedHashMap<>();

    private final HostLookup hosts = new HostLookup();
    /** The threads for the steps of logins that may wait for a KDC, an OAuth provider or reverse DNS. They start on demand. */
    private final ExecutorService loginThreads = DaemonThreads.pool("broker-login", 8, 1_000, 10);
    /** The logins that may be renewing their credentials. */
    private final Set<SaslLogin> logins = ConcurrentHashMap.newKeySet();

    private final ConnectFailures failures;
    private final int connectTimeoutMs;
    private final Consumer<Integer> onSuspect;
    private final Time time;
    private final Function<EndPoint, ClientSecurity> security;
    private volatile BiFunction<Integer, String, EndPoint> addresses = (brokerId, listener) -> null;

    @GuardedBy("this")
    private boolean closed;

    /**
     * @param brokerId this broker, for the names of threads
     * @param maxFetcherThreads how many event loops the fetchers may have
     * @param connectTimeoutMs how long one attempt to connect may take, milliseconds
     * @param onSuspect called with the id of a broker that refuses connections or has closed one. It is called often
     *     and on an event loop, so it must be cheap and not block
     * @param security the protection of the next connection to a listener
     */
    public NettyBrokerLinks(
            int brokerId,
            int maxFetcherThreads,
            int connectTimeoutMs,
            Consumer<Integer> onSuspect,
            Time time,
            Function<EndPoint, ClientSecurity> security) {
        this(brokerId, maxFetcherThreads, connectTimeoutMs, onSuspect, time, security, NetworkTransport.best());
    }

    NettyBrokerLinks(
            int brokerId,
            int maxFetcherThreads,
            int connectTimeoutMs,
            Consumer<Integer> onSuspect,
            Time time,
            Function<EndPoint, ClientSecurity> security,
            NetworkTransport transport) {
        int loops = Math.max(1, Math.min(MAX_LOOPS, Runtime.getRuntime().availableProcessors() / 2));
        this.transport = transport;
        this.allocator = NetworkTransport.newAllocator(maxFetcherThreads);
        this.group = new MultiThreadIoEventLoopGroup(
                loops, ThreadRules.eventLoops(sharedThreads("broker-link-" + brokerId)), transport.io());
        this.fetcherLoops = new DiskLoops(
                maxFetcherThreads, "replica-fetcher-" + brokerId, transport.io(), transport.io(), spare -> {});
        this.connectTimeoutMs = connectTimeoutMs;
        this.onSuspect = onSuspect;
        this.time = time;
        this.security = security;
        this.failures = new ConnectFailures(this, (id, at) -> id != brokerId && isListed(id, at), time);
        for (EventExecutor loop : group) {
            sharedLoops.add((EventLoop) loop);
        }
    }

    private static ThreadFactory sharedThreads(String name) {
        final class Marked extends FastThreadLocalThread implements SharedThread {
            Marked(Runnable task, String threadName) {
                super(task, threadName);
            }
        }
        return new DefaultThreadFactory(name, true) {
            @Override
            protected Thread newThread(Runnable task, String threadName) {
                return new Marked(task, threadName);
            }
        };
    }

    /**
     * Lets links follow brokers that change their address while they run.
     *
     * @param newAddresses finds the present address of a broker's listener. The result is null if it is not known
     */
    public void followAddresses(BiFunction<Integer, String, EndPoint> newAddresses) {
        addresses = newAddresses;
    }

    /** The present address of a broker, or the former one if there is no other. */
    EndPoint address(int brokerId, EndPoint former) {
        EndPoint present = addresses.apply(brokerId, former.listenerName());
        return present == null ? former : present;
    }

    private boolean isListed(int brokerId, EndPoint endPoint) {
        EndPoint present = addresses.apply(brokerId, endPoint.listenerName());
        return present != null && present.address().equals(endPoint.address());
    }

    @Override
    public List<LinkFailure> failures() {
        return failures.lasting();
    }

    void onConnected(int brokerId, EndPoint endPoint) {
        failures.onConnected(brokerId, endPoint);
    }

    void onNotConnected(int brokerId, EndPoint endPoint, boolean mayBePaused, String reason) {
        // A paused or busy broker lets new connections time out, but its kernel keeps the old ones alive.
        if (!mayBePaused || !isConnectedTo(endPoint)) {
            failures.onFailure(brokerId, endPoint, reason, sharedLoops.get(0));
        }
    }

    private synchronized boolean isConnectedTo(EndPoint endPoint) {
        return links.values().stream().flatMap(List::stream).anyMatch(link -> link.isConnectedTo(endPoint));
    }

    @Override
    public BrokerLink open(int brokerId, EndPoint endPoint, String clientId) {
        return open(sharedLoops, brokerId, endPoint, clientId);
    }

    @Override
    public BrokerLink openForFetcher(int brokerId, EndPoint endPoint, String clientId) {
        return open(fetcherLoops.inUse(), brokerId, endPoint, clientId);
    }

    private synchronized BrokerLink open(List<EventLoop> loops, int brokerId, EndPoint endPoint, String clientId) {
        EventLoop loop = Collections.min(
                loops, Comparator.comparingInt(each -> linksOf(each).size()));
        NettyBrokerLink link = new NettyBrokerLink(this, loop, brokerId, endPoint, clientId);
        if (closed) {
            link.close();
        } else {
            linksOf(loop).add(link);
        }
        return link;
    }

    private synchronized List<NettyBrokerLink> linksOf(EventLoop loop) {
        return links.computeIfAbsent(loop, key -> new ArrayList<>());
    }

    /** Opens further fetchers on other threads than those that wait for a disk. See {@link DiskLoops#check}. */
    public boolean replaceBlockedThreads(boolean mayDiskBlock) {
        return fetcherLoops.check(mayDiskBlock, false);
    }

    synchronized void onClosed(NettyBrokerLink link) {
        linksOf(link.loop()).remove(link);
    }

    Bootstrap bootstrap(EventLoop loop) {
        return new Bootstrap()
                .group(loop)
                .channel(transport.clientChannel())
                .option(ChannelOption.ALLOCATOR, allocator)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectTimeoutMs)
                .option(ChannelOption.TCP_NODELAY, true);
    }

    HostLookup hosts() {
        return hosts;
    }

    /** The protection of the next connection to this listener. */
    ClientSecurity security(EndPoint endPoint) {
        return security.apply(endPoint);
    }

    /**
     * Keeps the ticket or token for these links fresh until they are closed. Otherwise a broker that opens its first link in a failover would
     * have to wait for the KDC or the OAuth provider just then.
     */
    public void keepLoggedIn(ClientSecurity ofLinks) {
        if (ofLinks.login() != null) {
            logins.add(ofLinks.login());
            ofLinks.login().startRenewal();
        }
    }

    Executor loginThreads() {
        return loginThreads;
    }

    Time time() {
        return time;
    }

    void onSuspect(int brokerId) {
        try {
            onSuspect.accept(brokerId);
        } catch (RuntimeException | Error e) {
            LOG.error("The listener for connection failures of broker {} failed", brokerId, Failures.triage(e));
        }
    }

    /** Closes all links and ends the threads; waits a few seconds at most. */
    @Override
    public void close() {
        List<NettyBrokerLink> open = new ArrayList<>();
        synchronized (this) {
            closed = true;
            links.values().forEach(open::addAll);
        }
        open.forEach(NettyBrokerLink::close);
        hosts.close();
        loginThreads.shutdownNow();
        logins.forEach(SaslLogin::stopRenewal);
        fetcherLoops.close(SHUTDOWN_TIMEOUT_MS);
        group.shutdownGracefully(0, SHUTDOWN_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(SHUTDOWN_TIMEOUT_MS);
    }
}
