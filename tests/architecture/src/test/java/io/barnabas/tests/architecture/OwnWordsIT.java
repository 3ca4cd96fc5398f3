package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks rule 9 of docs/internals/style.md: no string in our classes, annotations included, repeats more than one line or one
 * sentence of a string in Apache Kafka's. It runs after packaging, which gathers Apache's jars.
 */
@Tag("slow")
class OwnWordsIT {
    private static final int LINE_CHARS = 120;

    /** Matches at each word that starts more than a line, or the last words of a sentence and the first of the next. */
    private static final Pattern PASSAGE =
            Pattern.compile("(?<!\\S)(?=((?:\\S+ ){3}\\S+\\.(?: \\S+){4}|.{" + (LINE_CHARS + 1) + "}))");

    /** Parts of single lines that stay whole, although they are longer or have two sentences. */
    private static final List<String> MATCHED_LINES = List.of(
            "could not be established. Node may not be available.", // Alerts look for this log line.
            "offset. Value will be set to ", // Lines in the result of an offset reset.
            "Falling back to latest known offset.",
            "[partitionId]:[brokerId],[partitionId]:[brokerId]", // The format of a setting.
            "%d records sent, %f records/sec"); // Scripts parse the result of the load test.

    @Test
    void shouldRepeatAtMostOneShortSentenceOfApacheKafka() throws IOException {
        Set<String> theirs = apachePassages();
        assertTrue(theirs.size() > 10_000, "Apache's texts were found: " + theirs.size());

        Set<String> repeated = new TreeSet<>();
        for (JavaClass type : ProductClasses.ALL) {
            for (String text : ProductClasses.strings(type)) {
                if (MATCHED_LINES.stream().anyMatch(text::contains)) {
                    continue;
                }
                passages(text).stream()
                        .filter(theirs::contains)
                        .findFirst()
                        .ifPresent(passage -> repeated.add(type.getName() + ": " + passage));
            }
        }

        assertEquals("", String.join("\n", repeated), "Keep the line that programs match, and explain in your words");
    }

    private static Set<String> apachePassages() throws IOException {
        Set<String> passages = new HashSet<>();
        Path libs = Sources.top().resolve("tests/apache-kafka/target/libs");
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(libs, "{kafka,connect}*.jar")) {
            for (Path path : jars) {
                try (ZipFile jar = new ZipFile(path.toFile())) {
                    for (ZipEntry entry : Collections.list(jar.entries())) {
                        if (entry.getName().endsWith(".class")) {
                            ProductClasses.strings(jar.getInputStream(entry))
                                    .forEach(text -> passages.addAll(passages(text)));
                        }
                    }
                }
            }
        }
        return passages;
    }

    private static List<String> passages(String text) {
        // Names and type descriptors have no spaces.
        if (!text.contains(" ")) {
            return List.of();
        }
        return PASSAGE.matcher(text.replaceAll("\\s+", " "))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
