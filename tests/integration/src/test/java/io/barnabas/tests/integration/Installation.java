package io.barnabas.tests.integration;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the scripts of the checkout with the shipped configuration, as a user does. Their files go to a work folder. */
public final class Installation {
    public static final Path HOME = home();
    /**
     * The Java command for short-lived third-party programs. Optimizing and verifying their code would take half of the CPU time.
     * Their output must not depend on the user's language.
     */
    public static final List<String> QUICK_JAVA = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Duser.language=en",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote");

    private static final Duration TOOL_LIMIT = Duration.ofMinutes(2);

    private Installation() {}

    private static Path home() {
        Path path = Path.of("").toAbsolutePath();
        while (!Files.exists(path.resolve("bin/kafka-run-class.sh"))) {
            path = path.getParent();
        }
        return path;
    }

    static List<String> script(String name, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(HOME.resolve("bin").resolve(name).toString());
        command.addAll(List.of(arguments));
        return command;
    }

    public static RunningProcess start(Path work, Map<String, String> environment, String script, String... arguments) {
        return start(work, List.of(), environment, script, arguments);
    }

    /** @param prefix the words before the command, for example to enter a network namespace */
    public static RunningProcess start(
            Path work, List<String> prefix, Map<String, String> environment, String script, String... arguments) {
        return start(HOME, work, prefix, environment, script, arguments);
    }

    /** @param home this checkout, or the installation of another release */
    public static RunningProcess start(
            Path home,
            Path work,
            List<String> prefix,
            Map<String, String> environment,
            String script,
            String... arguments) {
        Map<String, String> all = new HashMap<>(environment);
        all.putIfAbsent("LOG_DIR", work.resolve("logs").toString());
        List<String> command = new ArrayList<>(prefix);
        command.add(home.resolve("bin").resolve(script).toString());
        command.addAll(List.of(arguments));
        return RunningProcess.start(script, work, all, command);
    }

    public static RunningProcess start(Path work, String script, String... arguments) {
        return start(work, Map.of(), script, arguments);
    }

    /** Runs a tool to its end with nothing on its standard input. */
    public static RunningProcess run(Path work, String script, String... arguments) {
        return runWithInput(work, "", script, arguments);
    }

    public static RunningProcess runWithInput(Path work, String input, String script, String... arguments) {
        RunningProcess process = start(work, script, arguments);
        process.type(input);
        process.awaitExit(TOOL_LIMIT);
        return process;
    }

    public static Path write(Path file, String... lines) {
        try {
            return Files.write(file, List.of(lines));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
