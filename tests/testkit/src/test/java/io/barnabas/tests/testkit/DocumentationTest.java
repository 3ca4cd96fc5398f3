package io.barnabas.tests.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that each example in {@code docs/develop/test-kit.md} is a whole class of the package {@code examples}, so that it works when it is copied. */
class DocumentationTest {
    private static final Pattern EXAMPLE = Pattern.compile("(?s)```java\n(.*?\nclass (\\w+).*?)```");
    private static final Path EXAMPLES = Path.of("src/test/java/io/barnabas/tests/testkit/examples");

    @Test
    void shouldShowTestedCode() throws IOException {
        String page = Files.readString(Path.of("../../docs/develop/test-kit.md"));
        List<MatchResult> examples = EXAMPLE.matcher(page).results().toList();

        assertFalse(examples.isEmpty());
        for (MatchResult example : examples) {
            // The package and the tags only matter in this build.
            String tested = Files.readString(EXAMPLES.resolve(example.group(2) + ".java"))
                    .replaceAll("(?m)^(package .*\n|import .*\\.Tag;|@Tag.*)\n", "");
            assertEquals(tested, example.group(1));
        }
    }
}
