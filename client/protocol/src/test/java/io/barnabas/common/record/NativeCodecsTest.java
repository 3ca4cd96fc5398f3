package io.barnabas.common.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.record.compression.BufferSupplier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A JVM loads a native library once, so the test needs a process of its own. */
class NativeCodecsTest {
    @Test
    @Timeout(60)
    void shouldNameTheFolderAndTheSettingIfALibraryCannotBeLoaded(@TempDir Path folder) throws IOException {
        // Given
        Path unusable = Files.createFile(folder.resolve("file")).resolve("tmp");

        // When
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djava.io.tmpdir=" + unusable,
                        "-cp",
                        System.getProperty("java.class.path"),
                        UseCodecs.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        // Then
        assertEquals(4, output.lines().count(), output);
        output.lines()
                .forEach(line ->
                        assertTrue(line.contains(unusable.toString()) && line.contains("-Djava.io.tmpdir="), line));
    }

    /** Prints why each codec cannot decompress, and why it cannot compress. */
    static final class UseCodecs {
        private static final int CODEC_INDEX = 22;

        /** A batch whose attributes name the codec. */
        private static RecordBatch claiming(CompressionType type) {
            RecordBatchBuilder builder = new RecordBatchBuilder(Compression.NONE);
            builder.append(0, new byte[1], new byte[1]);
            MemoryRecords records = builder.build();
            records.buffer().put(CODEC_INDEX, (byte) type.ordinal());
            return records.firstBatch();
        }

        public static void main(String[] args) throws IOException {
            for (CompressionType type : List.of(CompressionType.SNAPPY, CompressionType.ZSTD)) {
                try {
                    claiming(type).cursor(BufferSupplier.NO_CACHING).next();
                } catch (IllegalStateException e) {
                    System.out.println(e.getMessage());
                }
                try {
                    Compression.of(type)
                            .wrapForOutput(OutputStream.nullOutputStream())
                            .close();
                } catch (IllegalStateException e) {
                    System.out.println(e.getMessage());
                }
            }
        }
    }
}
