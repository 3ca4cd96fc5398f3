package io.barnabas.feature.group.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks every transition of a group against a transcript of events and their results. {@code -Dtranscripts.write=true} rewrites
 * the transcripts from the current behaviour. Review the difference before you commit it.
 */
class GroupTranscriptsTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/io/barnabas/feature/group/rules");

    @TestFactory
    Stream<DynamicTest> shouldDoWhatTheTranscriptSays() throws IOException {
        List<Path> transcripts;
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            transcripts = files.filter(file -> file.toString().endsWith(".transcript"))
                    .sorted()
                    .toList();
        }
        assertTrue(transcripts.size() > 10, "the transcripts were found: " + transcripts.size());
        return transcripts.stream()
                .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> play(file)));
    }

    private static void play(Path file) throws IOException {
        String expected = Files.readString(file, StandardCharsets.UTF_8);
        TranscriptPlayer player = new TranscriptPlayer();
        List<String> actual = new ArrayList<>();
        for (String line : expected.split("\n")) {
            if (line.startsWith("> ")) {
                actual.add(line);
                player.play(line.substring(2)).forEach(outcome -> actual.add("    " + outcome));
            } else if (!line.startsWith("    ")) {
                actual.add(line);
            }
        }
        String text = String.join("\n", actual) + "\n";
        if (Boolean.getBoolean("transcripts.write")) {
            Files.writeString(file, text, StandardCharsets.UTF_8);
        } else {
            assertEquals(expected, text, file.toString());
        }
    }
}
