package io.barnabas.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class SamplesTest {
    @Test
    void shouldHaveExactlyTheFilesThatTheScriptHasSaved() throws Exception {
        // Given
        List<String> missing =
                new ArrayList<>(Files.readAllLines(Samples.folder().resolve("SHA256SUMS")));
        List<String> unknown = new ArrayList<>();

        // When
        for (Samples samples : Samples.all()) {
            for (Path file : Samples.filesBelow(samples.path(""))) {
                byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
                String name = Samples.folder().relativize(file).toString().replace('\\', '/');
                if (!missing.remove(HexFormat.of().formatHex(hash) + "  " + name)) {
                    unknown.add(name);
                }
            }
        }

        // Then
        assertEquals(List.of(), unknown, "A sample never changes. Add one with scripts/format-samples");
        assertEquals(List.of(), missing, "A sample is never removed");
    }
}
