package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the examples of a {@link Help} with bash, with bin/ on the PATH.
 *
 * @param replacements texts of the examples, such as addresses, each with the text that fits the test's servers
 */
public record ExampleShell(Path folder, Map<String, String> replacements) {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    /** Some commands exit with 0 after a failure, as Apache's do. */
    private static final Pattern FAILURE =
            Pattern.compile("\\b(Error|ERROR|FATAL|FAIL|FAILED|Failed)\\b|Exception\\b|^(Hint|Example): ");
    /** The share consumer prints this hint after five seconds, which a busy machine needs for the first record. */
    private static final String STILL_WAITING = "Hint: no record has come yet.";

    /** Checks that the example exits with 0 and prints no failure. Returns its process. */
    public RunningProcess succeed(String example) {
        RunningProcess process = run(example, 0);
        assertNoFailure(process);
        return process;
    }

    public RunningProcess run(String example, int exitCode) {
        RunningProcess process = start(example);
        try {
            assertEquals(exitCode, process.awaitExit(LIMIT), process::transcript);
            return process;
        } finally {
            stop(process);
        }
    }

    /** Stops an example that does not end by itself, once it has printed its first result. */
    public void stopAfter(String example, String firstResult) {
        RunningProcess process = start(example);
        try {
            process.awaitLine(firstResult, LIMIT);
            assertNoFailure(process);
        } finally {
            stop(process);
        }
    }

    private RunningProcess start(String example) {
        // One pass, so that a replacement is not replaced again.
        String line = Pattern.compile(
                        replacements.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|")))
                .matcher(example)
                .replaceAll(found -> Matcher.quoteReplacement(replacements.get(found.group())));
        Map<String, String> environment = Map.of(
                "PATH",
                Installation.HOME.resolve("bin") + ":" + System.getenv("PATH"),
                "LOG_DIR",
                folder.resolve("logs").toString());
        RunningProcess process =
                RunningProcess.start(line, folder, environment, List.of("bash", "-o", "pipefail", "-c", line));
        process.type("");
        return process;
    }

    private static void assertNoFailure(RunningProcess process) {
        List<String> failures = Stream.concat(process.out().stream(), process.err().stream())
                .filter(FAILURE.asPredicate())
                .filter(line -> !line.startsWith(STILL_WAITING))
                .toList();
        assertEquals(List.of(), failures, process::transcript);
    }

    private static void stop(RunningProcess process) {
        if (process.isAlive()) {
            ProcessHandle.of(process.pid())
                    .ifPresent(shell -> shell.descendants().forEach(ProcessHandle::destroyForcibly));
            process.close();
        }
    }
}
