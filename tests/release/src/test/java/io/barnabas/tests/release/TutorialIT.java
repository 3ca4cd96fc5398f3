package io.barnabas.tests.release;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.common.ShellWord;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows {@code docs/start/tutorial.md} in the tarball, as a reader does. {@link TutorialStep} explains the page's notes for this test. */
@Tag("thorough")
class TutorialIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Map<String, Terminal> terminals = new HashMap<>();

    /** A command that keeps running, and the number of its lines that earlier steps have compared. */
    private record Terminal(RunningProcess process, int seen) {
        List<String> newLines() {
            return process.out().stream().skip(seen).toList();
        }
    }

    @Test
    void shouldPrintWhatThePageShows(@TempDir Path tmp) throws IOException {
        // Given
        Path top = Build.unpack(tmp);
        List<TutorialStep> steps = TutorialStep.parse(Files.readString(top.resolve("docs/start/tutorial.md")));
        assertFalse(steps.isEmpty());
        try (PrivateMachine machine = new PrivateMachine(top)) {
            for (String check : List.of("type java ps netstat script", "python3 -c 'import ensurepip'")) {
                RunningProcess process = machine.start(check);
                assumeTrue(process.awaitExit(LIMIT) == 0, () -> "a program is missing: " + process.out());
            }
            steps.stream()
                    .filter(step -> step.has("download"))
                    .forEach(step -> Build.run(top, "bash", "-ec", step.input()));

            // When and then
            for (TutorialStep step : steps) {
                if (step.has("file")) {
                    Files.writeString(top.resolve(step.notes().get("file")), step.input());
                } else if (step.has("terminal")) {
                    watch(machine, step);
                } else if (step.has("repeat")) {
                    await(step, () -> run(machine, step));
                } else if (!step.has("download")) {
                    check(step, run(machine, step));
                }
            }
        }
    }

    private static List<String> run(PrivateMachine machine, TutorialStep step) {
        RunningProcess process = machine.start(
                step.has("tty")
                        ? "NO_COLOR=1 script -qc "
                                + ShellWord.quote(step.input().strip()) + " /dev/null"
                        : step.input());
        process.awaitExit(LIMIT);
        return process.out();
    }

    private void watch(PrivateMachine machine, TutorialStep step) {
        String name = step.notes().get("terminal");
        Terminal terminal =
                step.input().isEmpty() ? terminals.get(name) : new Terminal(machine.start("exec " + step.input()), 0);
        if (step.has("ctrl-c")) {
            machine.pressCtrlC(terminal.process());
            check(step, terminal.newLines());
        } else {
            int seen = terminal.seen() + await(step, terminal::newLines).size();
            terminals.put(name, new Terminal(terminal.process(), seen));
        }
    }

    private static void check(TutorialStep step, List<String> printed) {
        if (!step.matches(printed)) {
            fail(step.report(printed));
        }
    }

    private static List<String> await(TutorialStep step, Supplier<List<String>> attempt) {
        AtomicReference<List<String>> printed = new AtomicReference<>(List.of());
        Await.Condition matches = () -> {
            printed.set(attempt.get());
            return step.matches(printed.get());
        };
        Await.until("the output of the page", LIMIT, matches, () -> step.report(printed.get()));
        return printed.get();
    }
}
