package io.barnabas.tests.integration.commands;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Presses the Tab key in real shells on a pseudo terminal. */
@Tag("slow")
class CompletionIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path work;

    @ParameterizedTest
    @ValueSource(strings = {"bash --norc -i", "zsh -f -i"})
    void shouldCompleteOptionsSubcommandsValuesAndFiles(String shell) throws Exception {
        // Given
        assumeTrue(isInstalled("script") && isInstalled(shell.split(" ")[0]), "script or the shell is not installed");
        Files.createFile(work.resolve("client.properties"));
        Path bin = Installation.HOME.resolve("bin");
        try (RunningProcess terminal = RunningProcess.start(
                shell,
                work,
                Map.of(
                        "HOME",
                        work.toString(),
                        "TERM",
                        "dumb",
                        "SHELL",
                        "/bin/sh",
                        "PATH",
                        bin + ":" + System.getenv("PATH")),
                onTerminal(shell))) {
            terminal.say("cd '" + work + "'; set -o emacs; source '" + bin.resolve("completion.sh") + "'\n");

            // When / Then
            complete(terminal, "kafka-topics.sh --list --boots", "trap-server");
            complete(terminal, "kafka-transactions.sh --bootstrap-server a:1 find", "-hanging");
            complete(terminal, "kafka-acls.sh --resource-pattern-type pre", "fixed");
            complete(terminal, "kafka-avro-console-consumer.sh --consumer.config cli", "ent.properties");
        }
    }

    private static List<String> onTerminal(String shell) {
        return OS.LINUX.isCurrentOs()
                ? List.of("script", "-qc", shell, "/dev/null")
                : List.of("script", "-q", "/dev/null", "sh", "-c", "exec " + shell);
    }

    /** Ctrl-A goes to the start of the line, so that the shell prints the completed line and does not run it. */
    private static void complete(RunningProcess terminal, String typed, String added) {
        terminal.say(typed + "\t\u0001echo $((6 * 7)) \n");
        terminal.awaitLine("42 " + typed + added, LIMIT);
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
}
