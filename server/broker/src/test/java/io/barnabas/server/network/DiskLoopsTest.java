package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.network.NetworkTransport;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DiskLoopsTest {
    static Stream<NetworkTransport> transports() {
        return Stream.of(NetworkTransport.nio(), NetworkTransport.best());
    }

    @Test
    void shouldGiveAConnectionToTheLoopWithTheFewestOfItsListener() throws Exception {
        NetworkTransport transport = NetworkTransport.nio();
        DiskLoops loops = new DiskLoops(2, "loop", transport.io(), transport.io(), spare -> {});
        Channel ofClients = new NioServerSocketChannel();
        Channel ofBrokers = new NioServerSocketChannel();
        try {
            // When a short connection comes between two that stay
            Channel first = accept(loops, ofClients);
            accept(loops, ofClients).close().sync();
            Channel second = accept(loops, ofClients);

            // Then
            assertNotSame(first.eventLoop(), second.eventLoop());

            // When the loop of a broker's connection has no more connections than the other one
            Channel firstBroker = accept(loops, ofBrokers);
            first.close().sync();

            // Then
            assertNotSame(firstBroker.eventLoop(), accept(loops, ofBrokers).eventLoop());
        } finally {
            ofClients.unsafe().closeForcibly();
            ofBrokers.unsafe().closeForcibly();
            loops.close(5_000);
        }
    }

    private static Channel accept(DiskLoops loops, Channel listener) throws Exception {
        return loops.register(new NioSocketChannel(listener, SocketChannel.open()))
                .sync()
                .channel();
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldReplaceABlockedLoopAndCloseItsConnectionsOnlyForAHangingDisk(NetworkTransport transport)
            throws Exception {
        // Given
        DiskLoops loops = new DiskLoops(1, "loop", transport.io(), transport.io(), spare -> {});
        EventLoopGroup acceptor = transport.newGroup(1, "acceptor");
        EventLoop regular = loops.next();
        // Like a connection that its peer has reset, this one cannot be shut down.
        Channel unconnected = transport.clientChannel().getConstructor().newInstance();
        loops.register(unconnected).sync();
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        Channel listener = new ServerBootstrap()
                .group(acceptor, loops)
                .channel(transport.serverChannel())
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        blocked.complete(null);
                        resumed.join();
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        try (Socket client = new Socket()) {
            client.connect(listener.localAddress());
            blocked.get();
            CompletableFuture<Boolean> ranOnRegular = new CompletableFuture<>();
            loops.executeAfterIo(() -> ranOnRegular.complete(regular.inEventLoop()));

            // When
            List<Boolean> found = Stream.of(false, false, false, true, true, true)
                    .map(mayDiskBlock -> loops.check(mayDiskBlock, false))
                    .toList();

            // Then
            assertEquals(List.of(false, false, false, false, false, true), found);
            client.setSoTimeout(1);
            assertThrows(SocketTimeoutException.class, client.getInputStream()::read);
            client.setSoTimeout(0);
            assertTrue(loops.hasWaitingConnections());
            loops.check(true, true);
            assertFalse(loops.hasWaitingConnections());
            assertEquals(-1, client.getInputStream().read());
            assertFalse(ranOnRegular.get());
            assertNotSame(regular, loops.next());
            resumed.complete(null);
            regular.submit(() -> {}).sync();
            loops.check(false, false);
            assertSame(regular, loops.next());
        } finally {
            resumed.complete(null);
            acceptor.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
            loops.close(5_000);
        }
    }
}
