package io.barnabas.server.network;

import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.network.listener.ListenerEndpoint;
import io.barnabas.server.network.memory.LoginMemory;
import io.barnabas.server.network.response.FileChunker;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.internal.PlatformDependent;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Builds the pipeline of a listener's connections. */
final class ConnectionInitializer extends ChannelInitializer<Channel> {
    private static final long MAX_LOGIN_BYTES = 64 << 20;

    private final ListenerEndpoint endpoint;
    private final ConnectionServices services;
    private final AtomicInteger nextIndex = new AtomicInteger();
    private final Map<EventLoop, LoginMemory> loginMemories = new ConcurrentHashMap<>();

    ConnectionInitializer(ListenerEndpoint endpoint, ConnectionServices services) {
        this.endpoint = endpoint;
        this.services = services;
    }

    @Override
    protected void initChannel(Channel channel) {
        if (channel.localAddress() instanceof InetSocketAddress local
                && channel.remoteAddress() instanceof InetSocketAddress remote) {
            int bytes = services.config().socketOptions().sendBufferBytes(local.getAddress(), remote.getAddress());
            if (bytes > 0) {
                channel.config().setOption(ChannelOption.SO_SNDBUF, bytes);
            }
        }
        int index = nextIndex.getAndUpdate(i -> i == Integer.MAX_VALUE ? 0 : i + 1);
        Connection connection = new Connection(services, channel, endpoint, index);
        SecurityProtocol protocol = endpoint.security().protocol();
        if (protocol == SecurityProtocol.PLAINTEXT
                && !endpoint.security().plugins().hasBuilder()) {
            connection.onAuthenticated();
        } else {
            LoginMemory memory = loginMemories.computeIfAbsent(channel.eventLoop(), loop -> newLoginMemory());
            channel.pipeline()
                    .addLast(memory.newShare(protocol.usesTls(), connection::newBytesIn, connection::closeFor));
        }
        if (protocol.usesTls()) {
            channel.pipeline()
                    .addLast(new TlsDetector(
                            endpoint.security(), services.loginThreads().handshakes(), connection));
            channel.config()
                    .setRecvByteBufAllocator(connection.receiveAllocator().ofRecords(channel.alloc()));
        } else {
            if (PlatformDependent.isWindows()) {
                // On Windows the JDK maps the part of the file that it sends. A mapped file cannot be truncated.
                channel.pipeline().addLast("files", new FileChunker(true));
            }
            // The socket's bytes are the frames' bytes.
            channel.config().setRecvByteBufAllocator(connection.receiveAllocator());
        }
        channel.pipeline().addLast("kafka", connection);
    }

    private LoginMemory newLoginMemory() {
        long ofListener = Math.min(MAX_LOGIN_BYTES, PlatformDependent.maxDirectMemory() / 8);
        return new LoginMemory(ofListener / services.sweepers().size(), services.time());
    }
}
