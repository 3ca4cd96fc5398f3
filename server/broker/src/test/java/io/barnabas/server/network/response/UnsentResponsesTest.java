package io.barnabas.server.network.response;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.protocol.ResponseHeader;
import io.barnabas.common.record.FileRecords;
import io.barnabas.server.config.HeapShare;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.network.listener.SocketServerConfig.RequestLimits;
import io.barnabas.server.network.memory.FairMemory;
import io.barnabas.server.network.memory.MemoryPools;
import io.barnabas.server.network.metrics.ConnectionTimer;
import io.barnabas.server.security.KafkaPrincipal;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnsentResponsesTest {
    private static final int FILE_BYTES = 1 << 20;

    private final ManualTime time = new ManualTime();
    private final MemoryPools pools =
            MemoryPools.of(RequestLimits.DEFAULT, HeapShare.fixed(16 << 20), 64 << 20, 64 << 20, time);

    /** Takes the first pieces of a file, and asks for no more. */
    private static final class StalledClient extends ChannelOutboundHandlerAdapter {
        private int pieces;

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            pieces++;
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

    @ParameterizedTest
    @CsvSource({"24, 0", "26, 31", "49, 31", "51, 4"})
    void shouldLetAClientPauseTheLongerTheMoreRoomItsUserHas(
            int usedPercent, int expectedSeconds, @TempDir Path directory) throws IOException {
        try (FileChannel file = FileChannel.open(Files.write(directory.resolve("log"), new byte[FILE_BYTES]))) {
            // Given
            FairMemory buffers = pools.responseBuffers();
            buffers.claim(KafkaPrincipal.ANONYMOUS, buffers.share() * usedPercent / 50)
                    .take();
            EmbeddedChannel channel = encrypted();
            var unsent = new UnsentResponses(channel, pools, new ConnectionTimer(RequestObserver.NONE, time));
            channel.write(new SharedFileRegion(new FileRecords(file, 0, FILE_BYTES)));
            unsent.add(0, 100);
            assertTrue(unsent.flush(KafkaPrincipal.ANONYMOUS));

            // When
            int seconds = IntStream.range(1, 100)
                    .filter(second -> unsent.isStalled(KafkaPrincipal.ANONYMOUS, TimeUnit.SECONDS.toNanos(1)))
                    .findFirst()
                    .orElse(0);

            // Then
            assertEquals(expectedSeconds, seconds);
            channel.finishAndReleaseAll();
        }
    }

    @Test
    void shouldHoldOnePieceOfAFileForAClientThatDoesNotRead(@TempDir Path directory) throws IOException {
        try (FileChannel file = FileChannel.open(Files.write(directory.resolve("log"), new byte[FILE_BYTES]))) {
            StalledClient client = new StalledClient();
            EmbeddedChannel channel = new EmbeddedChannel(client, new FileChunker(true));

            channel.writeAndFlush(new SharedFileRegion(new FileRecords(file, 0, FILE_BYTES)));

            assertEquals(1, client.pieces);
            channel.finishAndReleaseAll();
        }
    }

    @Test
    void shouldKeepNoSpareBufferBesideAFile(@TempDir Path directory) throws IOException {
        try (FileChannel file = FileChannel.open(Files.write(directory.resolve("log"), new byte[FILE_BYTES]))) {
            // Given an earlier response whose records were copied
            EmbeddedChannel channel = new EmbeddedChannel();
            var unsent = new UnsentResponses(channel, pools, new ConnectionTimer(RequestObserver.NONE, time));
            ResponseEncoder encoder = new ResponseEncoder(FILE_BYTES);

            // When
            for (int bytes : new int[] {60_000, FILE_BYTES}) {
                var response = SendfileTest.response(List.of(new FileRecords(file, 0, bytes)));
                encoder.write(channel, new ResponseHeader(1, (short) 0), response, (short) 4, unsent);
            }

            // Then
            channel.flush();
            channel.<ByteBuf>readOutbound().release();
            ByteBuf beforeFile = channel.readOutbound();
            assertEquals(beforeFile.readableBytes(), beforeFile.unwrap().capacity());
            beforeFile.release();
            channel.finishAndReleaseAll();
        }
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
