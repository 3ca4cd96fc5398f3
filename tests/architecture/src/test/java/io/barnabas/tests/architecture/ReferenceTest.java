package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates the pages of docs/reference from the code, and compares them with those in the checkout. */
@Tag("slow")
class ReferenceTest {
    private static final String RENEW = "scripts/test ReferenceTest -Dreference.write=true";

    @Test
    void shouldListEverySetting() throws Exception {
        check("settings.md", SettingsReference.page());
    }

    @Test
    void shouldListEveryCommand() throws Exception {
        check("commands.md", CommandsReference.page());
    }

    @Test
    void shouldListEveryMetric(@TempDir Path folder) throws Exception {
        assumeTrue(Files.isReadable(Path.of("/proc/self/io")), "some metrics exist only on Linux");
        try (MetricsCluster cluster = new MetricsCluster(folder)) {
            check("metrics.md", MetricsReference.page(cluster));
        }
    }

    private static void check(String name, String page) throws IOException {
        String wanted =
                "<!-- Generated from the code. In a checkout, this command renews it: " + RENEW + " -->\n" + page;
        Path file = Sources.top().resolve("docs/reference").resolve(name);
        if (Boolean.getBoolean("reference.write")) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, wanted);
        }

        List<String> expected = lines(wanted);
        List<String> actual = Files.exists(file) ? lines(Files.readString(file)) : List.of();
        if (!expected.equals(actual)) {
            List<String> changes = Stream.concat(missing("- ", actual, expected), missing("+ ", expected, actual))
                    .toList();
            fail("docs/reference/" + name + " is stale. Renew it with: " + RENEW + "\n" + String.join("\n", changes));
        }
    }

    private static List<String> lines(String page) {
        return SettingsReference.withoutGuides(page).lines().toList();
    }

    private static Stream<String> missing(String mark, List<String> lines, List<String> others) {
        return lines.stream().filter(line -> !others.contains(line)).limit(20).map(line -> mark + line);
    }
}
