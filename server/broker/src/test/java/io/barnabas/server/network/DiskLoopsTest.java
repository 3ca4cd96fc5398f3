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
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DiskLoopsTest {
    static Stream<NetworkTransport> transports() {
        return Stream.of(NetworkTransport.nio(), NetworkTransport.best());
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
