package io.barnabas.server.network;

import io.barnabas.server.network.response.FileChunker;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;

/**
 * The first handler of a connection on a TLS listener. It sets up TLS when the first byte arrives, so that a silent connection
 * costs little: other brokers keep one to notice a failure.
 *
 * <p>It closes the connection of a client without TLS. The usual TLS alert would do harm: Kafka's Java client takes it for the
 * length of a response, and runs out of memory.
 */
final class TlsDetector extends ChannelInboundHandlerAdapter {
    private static final int HANDSHAKE_RECORD = 0x16;

    private final ListenerSecurity security;
    private final Executor handshakeTasks;
    private final Connection connection;

    /** @param handshakeTasks runs the expensive steps of a handshake */
    TlsDetector(ListenerSecurity security, Executor handshakeTasks, Connection connection) {
        this.security = security;
        this.handshakeTasks = handshakeTasks;
        this.connection = connection;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (!bytes.isReadable()) {
            bytes.release();
        } else if (bytes.getUnsignedByte(bytes.readerIndex()) != HANDSHAKE_RECORD) {
            bytes.release();
            connection.authenticator().onMissingTls();
        } else {
            Executor steps = connection.authenticator().beginHandshake(handshakeTasks);
            SslHandler tls = new ClientSslHandler(security.newEngine(), steps, connection);
            // The authenticator has the time limit. Netty's would include the waits for this broker.
            tls.setHandshakeTimeoutMillis(0);
            ChannelPipeline pipeline = context.pipeline();
            pipeline.addAfter(context.name(), "files", new FileChunker(true));
            pipeline.addAfter(context.name(), "tls", tls);
            pipeline.addAfter(context.name(), "reads", new OnlyAutoRead());
            context.fireChannelRead(bytes);
            pipeline.remove(this);
        }
    }

    /**
     * Drops the reads that the TLS handler requests by itself whenever a read has brought no content. A paused connection gets no bytes, so
     * the handler would ask for ever.
     */
    private static final class OnlyAutoRead extends ChannelOutboundHandlerAdapter {
        @Override
        public void read(ChannelHandlerContext context) {
            if (context.channel().config().isAutoRead()) {
                context.read();
            }
        }
    }
}
