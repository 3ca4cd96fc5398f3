package io.barnabas.tests.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checkout has the modules a, b and c, each of which depends on the one before it, and the independent module d. */
class SingleTestTest {
    private static final String SOURCE = "a/src/main/java/p/A.java";
    private static final String A = "a/target/classes/p/A.class";
    private static final String A_INNER = "a/target/classes/p/A$1.class";
    private static final String A_NEIGHBOUR = "a/target/classes/p/AB.class";
    private static final String A_TEST = "a/target/test-classes/p/ATest.class";
    private static final String C = "c/target/classes/p/C.class";
    private static final String C_TEST = "c/target/test-classes/p/CTest.class";
    private static final String D = "d/target/classes/p/D.class";
    private static final List<String> CLASSES = List.of(A, A_INNER, A_NEIGHBOUR, A_TEST, C, C_TEST, D);

    @TempDir
    Path top;

    @BeforeEach
    void build() throws IOException {
        write("a/pom.xml", "  <artifactId>a</artifactId>");
        write("b/pom.xml", "  <artifactId>b</artifactId>\n      <artifactId>a</artifactId>");
        write("c/pom.xml", "  <artifactId>c</artifactId>\n      <artifactId>b</artifactId>");
        write("d/pom.xml", "  <artifactId>d</artifactId>");
        write(SOURCE, "class A { static final int N = 1; int f() { return 1; } }");
        write("a/src/test/java/p/ATest.java", "class ATest {}");
        new SingleTest(top).update();
        for (String file : CLASSES) {
            write("target/unchecked/" + file, "");
        }
    }

    @Test
    void shouldKeepAllClassesWithoutAnEdit() throws IOException {
        assertEquals(List.of(), deletedByUpdate());
    }

    @Test
    void shouldCompileOnlyOneFileAfterAnEditInAMethod() throws IOException {
        // Given: neither the size nor the time of the file shows the edit
        FileTime time = Files.getLastModifiedTime(top.resolve(SOURCE));
        write(SOURCE, "class A { static final int N = 1; int f() { return 2; } }");
        Files.setLastModifiedTime(top.resolve(SOURCE), time);

        // Then
        assertEquals(List.of(A, A_INNER), deletedByUpdate());
        assertEquals(-1, Files.mismatch(top.resolve(SOURCE), top.resolve("target/unchecked/" + SOURCE)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "class A { static final int N = 2; int f() { return 1; } }",
                "class A { static final int N = 1; long f() { return 1; } }",
                "class A { static final int N = 1; int f() { return 1; } int g() { return 1; } }",
                "class A { static final int N = 1; int f() { return 1; "
            })
    void shouldCompileAllDependentModulesAfterAnyOtherEdit(String source) throws IOException {
        write(SOURCE, source);

        assertEquals(List.of(A, A_INNER, A_NEIGHBOUR, A_TEST, C, C_TEST), deletedByUpdate());
    }

    @Test
    void shouldForgetADeletedTest() throws IOException {
        Files.delete(top.resolve("a/src/test/java/p/ATest.java"));

        assertEquals(List.of(A_TEST, C_TEST), deletedByUpdate());
        assertFalse(Files.exists(top.resolve("target/unchecked/a/src/test/java/p/ATest.java")));
    }

    @Test
    void shouldCompileEverythingAfterAChangeOfAPom() throws IOException {
        write("pom.xml", "");

        assertEquals(CLASSES, deletedByUpdate());
    }

    @Test
    void shouldLeaveTheOutputOfOtherBuildsAlone() throws IOException {
        // Given
        write(A, "checked");
        write(SOURCE, "class A {}");

        // When
        List<String> deleted = deletedByUpdate();

        // Then
        assertTrue(deleted.contains(A));
        assertEquals("checked", Files.readString(top.resolve(A)));
    }

    @Test
    void shouldFindAClassOnlyByAnUnambiguousName() throws IOException {
        // Given
        write("d/src/test/java/q/ATest.java", "");
        SingleTest runner = new SingleTest(top);

        // Then
        assertEquals("d/src/test/java/q/ATest.java", runner.find("q.ATest"));
        assertThrows(IllegalArgumentException.class, () -> runner.find("ATest"));
        assertThrows(IllegalArgumentException.class, () -> runner.find("Test"));
    }

    private List<String> deletedByUpdate() throws IOException {
        new SingleTest(top).update();
        return CLASSES.stream()
                .filter(file -> !Files.exists(top.resolve("target/unchecked/" + file)))
                .toList();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(top.resolve(file).getParent());
        Files.writeString(top.resolve(file), text);
    }
}
