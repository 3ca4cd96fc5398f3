package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Checks the scripts with ShellCheck and their own tests, and compares the Windows scripts with the shell scripts. */
@Tag("slow")
class ScriptsTest {
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "These scripts do not run on Windows")
    void shouldPassShellCheck() throws IOException, InterruptedException {
        // Given
        assumeTrue(isInstalled("shellcheck"), "shellcheck is not installed");
        List<String> command = new ArrayList<>(List.of("shellcheck", "--severity=warning"));
        for (String folder : List.of("bin", "scripts", ".ci", "config/kubernetes", "tests/containers/src")) {
            List<String> scripts = Sources.below(Sources.top().resolve(folder)).stream()
                    .filter(ScriptsTest::isShellScript)
                    .map(Path::toString)
                    .toList();
            assertFalse(scripts.isEmpty(), "scripts were found in " + folder);
            command.addAll(scripts);
        }

        // Then
        assertSucceeds(command);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "These scripts do not run on Windows")
    void shouldPassTheTestsOfTheBenchmark() throws IOException, InterruptedException {
        assumeTrue(isInstalled("python3"), "python3 is not installed");
        Path tests = Sources.top().resolve("scripts/benchmark");
        assertSucceeds(List.of("python3", "-B", "-m", "unittest", "discover", tests.toString(), "*_test.py"));
    }

    @Test
    void shouldStartTheSameClassesOnWindows() throws IOException {
        Path folder = Sources.top().resolve("bin");
        Pattern className = Pattern.compile("kafka-run-class\\.(?:sh|bat)\" (?:\\$EXTRA_ARGS )?([\\w.]+)");
        List<String> different = new ArrayList<>();
        int compared = 0;
        try (Stream<Path> scripts = Files.list(folder.resolve("windows"))) {
            for (Path script : scripts.toList()) {
                String name = script.getFileName().toString().replace(".bat", ".sh");
                Matcher windows = className.matcher(Files.readString(script));
                Matcher linux = className.matcher(Files.readString(folder.resolve(name)));
                if (windows.find()) {
                    compared++;
                    if (!linux.find() || !linux.group(1).equals(windows.group(1))) {
                        different.add(script + " starts " + windows.group(1));
                    }
                }
            }
        }
        assertEquals(List.of(), different);
        assertTrue(compared > 20, "scripts were found: " + compared);
    }

    private static void assertSucceeds(List<String> command) throws IOException, InterruptedException {
        Process check = new ProcessBuilder(command).redirectErrorStream(true).start();
        String findings = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, check.waitFor(), findings);
    }

    static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    private static boolean isShellScript(Path file) {
        try {
            return Files.isRegularFile(file)
                    && new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1)
                            .startsWith("#!/usr/bin/env bash");
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
