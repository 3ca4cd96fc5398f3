package io.barnabas.server.network;

import static java.util.Objects.requireNonNullElse;

import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.network.NetworkTransport;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Event loops that write to the page cache themselves, so that a disk that begins to hang can block them. A blocked loop is replaced by a
 * spare one until it runs again. Its connections wait, because closing them would drop the requests that it has not read. Only when a disk
 * counts as hanging are they closed, so that their clients connect again.
 */
public final class DiskLoops extends MultiThreadIoEventLoopGroup {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.network.SocketServer");
    /** The number of checks after which a loop that has not run a task counts as blocked. */
    private static final int BLOCKED_CHECKS = 2;

    private static final int MAX_SPARES_PER_LOOP = 4;

    /** A loop with its connections. */
    private static final class Member {
        private final EventLoop loop;
        private final Set<Channel> channels = ConcurrentHashMap.newKeySet();
        /** The number of its connections by the listener that has accepted them. */
        private final Map<Object, Integer> ofListeners = new ConcurrentHashMap<>();
        /** The waiting tasks that any loop may run. */
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

        private volatile boolean awaitsPing;
        private volatile boolean blocked;
        private int checks;

        Member(EventExecutor loop) {
            this.loop = (EventLoop) loop;
        }

        void runNextTask() {
            Runnable task = tasks.poll();
            if (task != null) {
                task.run();
            }
        }
    }

    private final String name;
    private final IoHandlerFactory spareIo;
    private final Consumer<EventLoop> onSpare;
    private final List<Member> members = new CopyOnWriteArrayList<>();
    private final AtomicInteger turns = new AtomicInteger();
    private volatile List<Member> inUse;

    /**
     * @param io the I/O of the regular loops, whose threads start when they are needed
     * @param onSpare receives each spare loop before it is used
     */
    public DiskLoops(
            int threads, String name, IoHandlerFactory io, IoHandlerFactory spareIo, Consumer<EventLoop> onSpare) {
        super(threads, ThreadRules.eventLoops(new DefaultThreadFactory(name, true)), io);
        this.name = name;
        this.spareIo = spareIo;
        this.onSpare = onSpare;
        forEach(loop -> members.add(new Member(loop)));
        this.inUse = List.copyOf(members);
    }

    /** The loops that take new connections. */
    public List<EventLoop> inUse() {
        return inUse.stream().map(member -> member.loop).toList();
    }

    /** The loops that are not blocked, with the spare ones. */
    public List<EventLoop> running() {
        return members.stream()
                .filter(member -> !member.blocked)
                .map(member -> member.loop)
                .toList();
    }

    @Override
    public IoEventLoop next() {
        return (IoEventLoop) nextMember().loop;
    }

    private Member nextMember() {
        List<Member> usable = inUse;
        return usable.get(Math.floorMod(turns.getAndIncrement(), usable.size()));
    }

    /**
     * Gives a connection to the loop that has the fewest of its listener, and then the fewest in all. Taking the loops in turn would spread
     * them unevenly, because clients also open short connections. Listeners count separately, so that the few busy connections of other
     * brokers get different loops however many idle clients there are.
     */
    @Override
    @SuppressWarnings("deprecation") // ServerBootstrap still calls it.
    public ChannelFuture register(Channel channel) {
        Object listener = requireNonNullElse(channel.parent(), this);
        Member member = Collections.min(
                inUse,
                Comparator.comparingInt((Member each) -> each.ofListeners.getOrDefault(listener, 0))
                        .thenComparingInt(each -> each.channels.size()));
        member.channels.add(channel);
        member.ofListeners.merge(listener, 1, Integer::sum);
        channel.closeFuture().addListener(closed -> {
            member.channels.remove(channel);
            member.ofListeners.computeIfPresent(listener, (same, count) -> count == 1 ? null : count - 1);
        });
        return member.loop.register(channel);
    }

    /**
     * Runs the task on a loop after the connections that are ready there: on the caller's, if it has one. If that loop is blocked, another
     * one runs it.
     *
     * @throws RejectedExecutionException when the loops are being closed
     */
    void executeAfterIo(Runnable task) {
        Member member = currentMember();
        if (member.loop.isShuttingDown()) {
            throw new RejectedExecutionException("The network threads end");
        }
        member.tasks.add(task);
        try {
            // Scheduled, because a loop runs all its plain tasks before it reads from connections again.
            member.loop
                    .schedule(Failures.guarded(member::runNextTask), 0, TimeUnit.NANOSECONDS)
                    .addListener(outcome -> {
                        if (outcome.isCancelled()) {
                            member.runNextTask();
                        }
                    });
        } catch (RejectedExecutionException e) {
            if (member.tasks.remove(task)) {
                throw e;
            }
            member.runNextTask();
        }
    }

    private Member currentMember() {
        for (Member member : inUse) {
            if (member.loop.inEventLoop()) {
                return member;
            }
        }
        return nextMember();
    }

    /**
     * Finds blocked loops, and those that run again. Call it periodically. It costs nothing while all disks respond.
     *
     * @param isDiskHanging whether to close the connections of blocked loops
     * @return whether a further loop is blocked
     */
    public synchronized boolean check(boolean mayDiskBlock, boolean isDiskHanging) {
        boolean found = false;
        boolean changed = false;
        for (Member member : members) {
            member.checks = member.awaitsPing ? member.checks + 1 : 0;
            boolean blocked = member.checks >= BLOCKED_CHECKS && (mayDiskBlock || member.blocked);
            if (blocked && !member.blocked) {
                LOG.warn("A {} waits for a disk. New connections go to other threads", name);
                found = true;
            }
            changed |= blocked != member.blocked;
            member.blocked = blocked;
            if (mayDiskBlock && !member.awaitsPing) {
                member.awaitsPing = true;
                Loop.tryExecute(member.loop, () -> member.awaitsPing = false);
            }
        }
        if (changed) {
            chooseLoops();
        }
        for (Member member : members) {
            if (member.blocked && isDiskHanging && !member.channels.isEmpty()) {
                LOG.warn("A {} waits for a hanging disk. Closing its connections", name);
                member.channels.forEach(DiskLoops::disconnect);
                member.channels.clear();
            }
        }
        members.stream().filter(member -> member.blocked).forEach(this::moveTasks);
        return found;
    }

    /** Whether a loop with connections has not run between the last two checks. That ends at the latest when the disk counts as hanging. */
    synchronized boolean hasWaitingConnections() {
        return members.stream().anyMatch(member -> member.checks > 0 && !member.channels.isEmpty());
    }

    private void moveTasks(Member blocked) {
        for (int left = blocked.tasks.size(); left > 0; left--) {
            Loop.tryExecute(next(), Failures.guarded(blocked::runNextTask));
        }
    }

    private void chooseLoops() {
        int wanted = executorCount();
        while (running().size() < wanted && members.size() < wanted * (1 + MAX_SPARES_PER_LOOP) && !isShuttingDown()) {
            Member spare = new Member(
                    NetworkTransport.newGroup(1, name + "-spare", spareIo).next());
            onSpare.accept(spare.loop);
            members.add(spare);
        }
        List<Member> usable =
                members.stream().filter(member -> !member.blocked).limit(wanted).toList();
        if (!usable.isEmpty()) {
            inUse = usable;
        }
    }

    /** Ends a connection without its loop, which closes the socket when it runs again. */
    private static void disconnect(Channel channel) {
        try {
            if (channel instanceof UnixChannel unix && unix.fd() instanceof Socket socket) {
                socket.shutdown();
            } else if (channel.unsafe() instanceof AbstractNioChannel.NioUnsafe nio
                    && nio.ch() instanceof SocketChannel socket) {
                socket.shutdownInput().shutdownOutput();
            }
        } catch (IOException | NotYetConnectedException e) {
            LOG.debug("{} is closed already", channel, e);
        }
    }

    /** Ends all loops. It waits at most this time for each of those that are not blocked. */
    public synchronized void close(long timeoutMs) {
        members.forEach(member -> member.loop.shutdownGracefully(0, timeoutMs, TimeUnit.MILLISECONDS));
        running().forEach(loop -> loop.terminationFuture().awaitUninterruptibly(timeoutMs));
    }
}
