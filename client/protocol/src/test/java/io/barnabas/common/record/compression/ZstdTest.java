package io.barnabas.common.record.compression;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZstdTest {
    @ParameterizedTest
    @CsvSource({"0, 1, true", "200, 1, true", "131072, 1000, true", "131073, 1000, false", "500000, 200000, false"})
    void shouldCompressInOneCallOnlyWhatFitsIntoABlock(int size, int writeBytes, boolean isOneCall) throws IOException {
        byte[] data = new byte[size];
        new Random(1).nextBytes(data);
        ByteArrayOutputStream frame = new ByteArrayOutputStream();

        try (OutputStream out = Zstd.compress(frame, 3)) {
            for (int from = 0; from < size; from += writeBytes) {
                out.write(data, from, Math.min(writeBytes, size - from));
            }
        }

        try (InputStream in = Zstd.decompress(ByteBuffer.wrap(frame.toByteArray()))) {
            assertArrayEquals(data, in.readAllBytes());
        }
        // Only a single call knows the size when it writes the frame's header.
        assertEquals(isOneCall, com.github.luben.zstd.Zstd.getFrameContentSize(frame.toByteArray()) == size);
    }
}
