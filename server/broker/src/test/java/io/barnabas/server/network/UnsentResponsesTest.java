package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.record.FileRecords;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.network.SocketServerConfig.RequestLimits;
import io.barnabas.server.security.KafkaPrincipal;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnsentResponsesTest {
    private static final int FILE_BYTES = 1 << 20;

    private final ManualTime time = new ManualTime();
    private final MemoryPools pools = MemoryPools.of(RequestLimits.DEFAULT, 64 << 20, 64 << 20, time);

    /** Takes the first pieces of a file, and asks for no more. */
    private static final class StalledClient extends ChannelOutboundHandlerAdapter {
        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            ReferenceCountUtil.release(message);
        }
    }

    /** Returns whether the connection may stay open. */
    private boolean respond(EmbeddedChannel channel, FileChannel file) {
        var unsent = new UnsentResponses(channel, pools, new ConnectionTimer(RequestObserver.NONE, time));
        channel.write(new SharedFileRegion(new FileRecords(file, 0, FILE_BYTES)));
        unsent.add(0, (int) pools.responseBuffers().share());
        return unsent.flush(KafkaPrincipal.ANONYMOUS);
    }

    private static EmbeddedChannel encrypted() {
        return new EmbeddedChannel(new StalledClient(), new FileChunker(true));
    }

    @Test
    void shouldCountAFileAsBeingSentUntilItsConnectionEnds(@TempDir Path directory) throws IOException {
        try (FileChannel file = FileChannel.open(Files.write(directory.resolve("log"), new byte[FILE_BYTES]))) {
            FileRecords whole = new FileRecords(file, 0, FILE_BYTES, new AtomicInteger());
            EmbeddedChannel channel = encrypted();

            channel.writeAndFlush(new SharedFileRegion(whole.slice(1, FILE_BYTES - 1)));
            assertTrue(whole.isBeingSent());
            channel.finishAndReleaseAll();

            assertFalse(whole.isBeingSent());
        }
    }

    @Test
    void shouldCountAResponseThatWaitsBehindAFileUntilItsConnectionEnds(@TempDir Path directory) throws IOException {
        try (FileChannel file = FileChannel.open(Files.write(directory.resolve("log"), new byte[FILE_BYTES]))) {
            EmbeddedChannel first = encrypted();
            assertTrue(respond(first, file));

            assertFalse(respond(encrypted(), file));

            first.finishAndReleaseAll();
            assertTrue(respond(encrypted(), file));
        }
    }
}
