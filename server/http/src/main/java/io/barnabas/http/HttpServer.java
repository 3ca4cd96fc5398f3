package io.barnabas.http;

import io.barnabas.common.network.NetworkTransport;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.stream.ChunkedWriteHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Serves HTTP/1.1 on one event loop of its own, so that its clients take no time from those of Kafka. Connections, sizes,
 * and times are limited.
 */
public final class HttpServer implements AutoCloseable {
    private static final int MAX_REQUEST_LINE_BYTES = 8 * 1024;
    private static final int MAX_HEADER_BYTES = 16 * 1024;
    private static final int MAX_CHUNK_BYTES = 64 * 1024;
    private static final int BACKLOG = 50;
    private static final long SHUTDOWN_TIMEOUT_MS = 1_000;

    private final Site site;
    private final Supplier<SSLEngine> tls;
    private final HttpLimits limits;
    private final NetworkTransport transport = NetworkTransport.best();
    private final EventLoopGroup eventLoop = transport.newGroup(1, "http-listener");
    private final Connections connections;
    private Consumer<InetAddress> handshakeFailureListener = address -> {};

    /**
     * Creates a server whose port is not open yet.
     *
     * @param tls the TLS engine of the next connection; null to serve without TLS
     */
    public HttpServer(Site site, Supplier<SSLEngine> tls, HttpLimits limits) {
        this.site = site;
        this.tls = tls;
        this.limits = limits;
        this.connections = new Connections(limits);
    }

    /** Sets the listener for clients whose TLS handshake fails. It must not block. Call it before {@link #bind}. */
    public void setHandshakeFailureListener(Consumer<InetAddress> listener) {
        handshakeFailureListener = listener;
    }

    /**
     * Opens the port and accepts connections. Call once.
     *
     * @param host empty for all interfaces
     * @return the port, which the system has chosen if it was 0
     * @throws IOException if that is impossible; the message names the address
     */
    public int bind(String host, int port) throws IOException {
        InetSocketAddress address = host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new IOException(host + " is not a known host");
        }
        ChannelFuture bound = new ServerBootstrap()
                .group(eventLoop)
                .channel(transport.serverChannel())
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                // There is no pool that would keep memory between requests.
                .childOption(ChannelOption.ALLOCATOR, UnpooledByteBufAllocator.DEFAULT)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        onAccepted(channel);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "port " + port + " of " + (host.isEmpty() ? "all interfaces" : host) + " cannot be opened ("
                            + bound.cause().getMessage() + ")",
                    bound.cause());
        }
        return ((InetSocketAddress) bound.channel().localAddress()).getPort();
    }

    private void onAccepted(Channel channel) {
        if (tls != null) {
            SslHandler handler = new SslHandler(tls.get());
            InetAddress client = ((InetSocketAddress) channel.remoteAddress()).getAddress();
            handler.handshakeFuture().addListener(handshake -> {
                // A port check closes its connection without a handshake.
                if (handshake.cause() instanceof SSLException) {
                    handshakeFailureListener.accept(client);
                }
            });
            channel.pipeline().addLast(handler);
        }
        channel.pipeline()
                .addLast(
                        new HttpServerCodec(MAX_REQUEST_LINE_BYTES, MAX_HEADER_BYTES, MAX_CHUNK_BYTES),
                        new ContentAggregator(limits.contentBytes(), connections),
                        new ChunkedWriteHandler(),
                        new HttpConnection(site, connections));
    }

    /** Closes the port and all connections. */
    @Override
    public void close() {
        eventLoop
                .shutdownGracefully(0, SHUTDOWN_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(SHUTDOWN_TIMEOUT_MS);
    }
}
