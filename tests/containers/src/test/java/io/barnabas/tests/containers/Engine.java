package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A Docker engine with its own network, files and processes, which all end with it or with this JVM. This JVM cannot reach the
 * published ports, but the commands that it runs here can.
 */
final class Engine implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(5);

    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(14);
    private static final String SCRIPT = Installation.HOME
            .resolve("tests/containers/src/test/resources/engine")
            .toString();

    private final RunningProcess process = launch("engine", List.of(SCRIPT, "run"));

    private Engine() {}

    /** Starts an engine, or skips the test if this machine cannot run one. */
    static Engine start() {
        Engine engine = new Engine();
        RunningProcess process = engine.process;
        Await.until("the engine starts", LIMIT, () -> !process.out().isEmpty() || !process.isAlive());
        if (!process.isAlive()) {
            process.awaitExit(LIMIT);
            skip(process);
        }
        return engine;
    }

    /** Skips the test because of a command that has nothing to do with our image. */
    static void skip(RunningProcess failed) {
        List<String> errors = failed.err();
        abort("no container can run here: "
                + String.join(" ", errors.subList(Math.max(0, errors.size() - 3), errors.size())));
    }

    /** Returns the output of a command of Docker's client, which must succeed. */
    String docker(String... arguments) {
        List<String> command = new ArrayList<>(List.of("docker"));
        command.addAll(List.of(arguments));
        return run(command.toArray(String[]::new));
    }

    /** Returns the output of a program of this machine, which runs in the engine's network and must succeed. */
    String run(String... command) {
        RunningProcess ended = start(command);
        assertEquals(0, awaitExit(ended), ended::transcript);
        return String.join("\n", ended.out());
    }

    /** Starts a program of this machine in the engine's network. */
    RunningProcess start(String... command) {
        return script("enter", command);
    }

    /** Starts an action of the engine's script. */
    RunningProcess script(String action, String... arguments) {
        String id = process.out().get(0).replace("ready ", "");
        List<String> command = new ArrayList<>(List.of(SCRIPT, action, id));
        command.addAll(List.of(arguments));
        return launch(action + " " + String.join(" ", arguments), command);
    }

    static int awaitExit(RunningProcess command) {
        command.type("");
        return command.awaitExit(COMMAND_LIMIT);
    }

    private static RunningProcess launch(String name, List<String> command) {
        return RunningProcess.start(
                name, Installation.HOME, Map.of("JAVA_HOME", System.getProperty("java.home")), command);
    }

    @Override
    public void close() {
        awaitExit(process);
    }
}
