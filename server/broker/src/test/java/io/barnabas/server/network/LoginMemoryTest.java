package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.ManualTime;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LoginMemoryTest {
    private final ManualTime time = new ManualTime();
    /** Room for three TLS handshakes. */
    private final LoginMemory memory = new LoginMemory(70_000, time);

    private final List<String> closed = new ArrayList<>();

    private EmbeddedChannel connect(String name, int bytes) {
        EmbeddedChannel channel =
                new EmbeddedChannel(memory.newShare(true, ByteBuf::readableBytes, reason -> closed.add(name)));
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[bytes]));
        return channel;
    }

    @Test
    void shouldCloseTheLargestThenTheNewestUnlessOneIsLate() {
        // Given
        connect("silent", 0);
        connect("first", 500);
        connect("large", 12_000);
        // When
        connect("second", 600);
        connect("third", 500);
        connect("fourth", 400);
        time.pass(LoginMemory.PATIENCE_NS + 1, TimeUnit.NANOSECONDS);
        connect("fifth", 500);
        // Then
        assertEquals(List.of("large", "fourth", "first"), closed);
    }

    @Test
    void shouldForgetConnectionsThatAreAuthenticatedOrClosed() {
        // When
        for (int i = 0; i < 10; i++) {
            connect("authenticated", 500).pipeline().remove(LoginMemory.Share.class);
            connect("gone", 500).close();
        }
        // Then
        assertEquals(List.of(), closed);
    }
}
