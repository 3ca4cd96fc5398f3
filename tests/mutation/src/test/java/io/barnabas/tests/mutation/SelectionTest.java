package io.barnabas.tests.mutation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SelectionTest {
    private static final Source LOG = Source.of("server/storage/src/main/java/io/log/Log.java");
    private static final Source INDEX = Source.of("server/storage/src/main/java/io/log/index/Index.java");
    private static final Source DUMP = Source.of("tools/src/main/java/io/catalog/DumpLog.java");
    private static final List<Source> SOURCES = List.of(LOG, INDEX, DUMP);

    private final Properties areas = new Properties();

    @Test
    void shouldSelectAPackageOrAClassByWholeWordsAtTheEndOfItsName() {
        assertEquals(Set.of(LOG), Selection.named("log", areas, SOURCES).lines().keySet());
        assertEquals(Set.of(LOG), Selection.named("Log", areas, SOURCES).lines().keySet());
        assertEquals(
                Set.of(INDEX),
                Selection.named("io.log.index", areas, SOURCES).lines().keySet());
        assertThrows(IllegalArgumentException.class, () -> Selection.named("og", areas, SOURCES));
    }

    @Test
    void shouldRefuseANameThatTwoPackagesHave() {
        List<Source> twice = List.of(LOG, Source.of("tools/src/main/java/io/catalog/Log.java"));
        assertThrows(IllegalArgumentException.class, () -> Selection.named("Log", areas, twice));
    }

    @Test
    void shouldSelectAnAreaWithItsTests() {
        // Given
        areas.setProperty("files", "Log catalog");
        areas.setProperty("files.tests", "*.OtherTest");

        // When
        Selection files = Selection.named("files", areas, SOURCES);

        // Then
        assertEquals(List.of("server/storage", "tools"), files.modules());
        assertEquals(List.of("*.OtherTest", "io.catalog.*"), files.testsOf("tools"));
        assertTrue(files.contains(DUMP, 1));
        assertFalse(files.contains(INDEX, 1));
    }

    @Test
    void shouldRunTheTestsOfAnAreaForAPartOfIt() {
        // Given
        areas.putAll(Map.of(
                "files", "Log Index", "files.tests", "*.FilesTest", "dumps", "DumpLog", "dumps.tests", "*.DumpTest"));

        // When
        Selection log = Selection.named("Log", areas, SOURCES).withTestsOf(Selection.areas(areas, SOURCES));

        // Then
        assertEquals(List.of("*.FilesTest"), log.tests());
    }

    @Test
    void shouldSelectTheAddedAndChangedLinesOfTheProduct() {
        // When
        Selection changed = Selection.changed(
                "since",
                List.of(
                        "+++ b/" + LOG.path(),
                        "@@ -3 +3 @@ class Log {",
                        "@@ -5,0 +6,2 @@",
                        "+++ b/README.md",
                        "@@ -9 +9 @@",
                        "+++ b/" + INDEX.path(),
                        "@@ -5,2 +4,0 @@"),
                SOURCES);

        // Then
        assertEquals(Set.of(LOG), changed.lines().keySet());
        assertEquals(
                List.of(3, 6, 7),
                IntStream.range(1, 12)
                        .filter(line -> changed.contains(LOG, line))
                        .boxed()
                        .toList());
    }

    /** CI does not run scripts/mutate, so nothing else notices a renamed class. */
    @Test
    void shouldFindEveryNameOfTheAreas() throws IOException {
        // Given
        Path top = Path.of("../..");
        List<Source> sources = new ArrayList<>();
        for (String module : List.of("client/protocol", "coordination", "server/storage", "server/broker", "tools")) {
            try (Stream<Path> files = Files.walk(top.resolve(module).resolve("src/main/java"))) {
                files.map(file -> top.relativize(file).toString().replace('\\', '/'))
                        .filter(Source.PATH.asMatchPredicate())
                        .forEach(path -> sources.add(Source.of(path)));
            }
        }
        try (Reader file = Files.newBufferedReader(Path.of("areas.properties"))) {
            areas.load(file);
        }

        // Then
        assertFalse(Selection.areas(areas, sources).isEmpty());
    }
}
