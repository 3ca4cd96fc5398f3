package io.barnabas.common.network;

import io.barnabas.common.concurrent.ThreadRules;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.internal.PlatformDependent;

/**
 * Selects Netty's transport: native epoll if it can be loaded, otherwise the JDK's selector.
 *
 * @param name the transport's name in log lines
 * @param io makes the I/O side of an event loop
 * @param serverChannel the listening socket's class
 * @param clientChannel the class of sockets that connect to others
 */
public record NetworkTransport(
        String name,
        IoHandlerFactory io,
        Class<? extends ServerChannel> serverChannel,
        Class<? extends Channel> clientChannel) {
    private static final int PAGE_BYTES = 8 * 1024;
    /** Chunks of 2 MiB: the unit in which memory is taken from the system, at least one per arena. */
    private static final int CHUNK_ORDER = 8;

    private static final int MIN_ARENAS = 3;
    private static final long BYTES_PER_ARENA = 128L * 1024 * 1024;

    private static final int SMALL_CACHE_SIZE = 64;
    private static final int NORMAL_CACHE_SIZE = 8;

    /** Returns native epoll if it can be loaded, otherwise the JDK's selector. */
    public static NetworkTransport best() {
        return Epoll.isAvailable() ? epoll() : nio();
    }

    /** Native epoll, which must be available. */
    public static NetworkTransport epoll() {
        return new NetworkTransport(
                "epoll", EpollIoHandler.newFactory(), EpollServerSocketChannel.class, EpollSocketChannel.class);
    }

    /** The selector of the JDK. */
    public static NetworkTransport nio() {
        return new NetworkTransport(
                "nio", NioIoHandler.newFactory(), NioServerSocketChannel.class, NioSocketChannel.class);
    }

    /** Event loops whose threads start when they are needed. */
    public EventLoopGroup newGroup(int threads, String threadName) {
        return newGroup(threads, threadName, io);
    }

    /**
     * Creates event loops with this I/O, whose threads start when they are needed.
     *
     * @param measuredIo creates the I/O of this transport
     */
    public static EventLoopGroup newGroup(int threads, String threadName, IoHandlerFactory measuredIo) {
        return new MultiThreadIoEventLoopGroup(
                threads, ThreadRules.eventLoops(new DefaultThreadFactory(threadName, true)), measuredIo);
    }

    /**
     * Creates an allocator with one small arena per network thread and small caches, because a broker's buffers live for
     * microseconds. Requests larger than a chunk are not pooled. Heap memory is used for TLS only.
     */
    public static ByteBufAllocator newAllocator(int networkThreads) {
        return new PooledByteBufAllocator(
                true,
                arenas(networkThreads, Runtime.getRuntime().maxMemory()),
                arenas(networkThreads, PlatformDependent.maxDirectMemory()),
                PAGE_BYTES,
                CHUNK_ORDER,
                SMALL_CACHE_SIZE,
                NORMAL_CACHE_SIZE,
                false);
    }

    /** Each arena keeps a chunk that no limit counts. So threads share arenas if there are many of them, and little memory. */
    private static int arenas(int threads, long memoryBytes) {
        return (int) Math.min(threads, Math.max(MIN_ARENAS, memoryBytes / BYTES_PER_ARENA));
    }
}
