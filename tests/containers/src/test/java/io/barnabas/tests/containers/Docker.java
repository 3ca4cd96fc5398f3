package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Gives a test an {@link Engine} without containers and volumes. All tests of a JVM share it, so that each image is built once. */
final class Docker implements BeforeEachCallback, AfterEachCallback {
    /** The container's line for a broker that has ZooKeeper beside it. */
    static final String READY = "The broker is ready";

    private Engine engine;

    @Override
    public void beforeEach(ExtensionContext context) {
        engine = context.getRoot()
                .getStore(ExtensionContext.Namespace.create(Docker.class))
                .getOrComputeIfAbsent(Engine.class, type -> Engine.start(), Engine.class);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (engine != null) {
            engine.run("sh", "-c", "docker ps --all --quiet | xargs -r docker rm --force --volumes");
            engine.run("sh", "-c", "docker volume ls --quiet | xargs -r docker volume rm");
        }
    }

    Engine engine() {
        return engine;
    }

    /** Builds a target of the Dockerfile and runs it. The process has the container's output and exit code. */
    RunningProcess run(String target, String... options) {
        List<String> command = new ArrayList<>(List.of("docker", "run"));
        command.addAll(List.of(options));
        command.add(Images.build(engine, target));
        return engine.start(command.toArray(String[]::new));
    }

    /** Runs a command line outside the containers, with our tools on the PATH. It must succeed. Returns its output. */
    String shell(String line) {
        String bin = Installation.HOME.resolve("bin").toString();
        return engine.run("bash", "-c", "set -o pipefail; PATH=$0:$PATH; " + line, bin);
    }

    /** Returns the path of a program of this machine, or skips the test. */
    String locate(String program) {
        String path = shell("command -v " + program + " || :");
        assumeFalse(path.isEmpty(), program + " is not installed");
        return path;
    }

    /** Repeats a command line until it has the text in its output. */
    void await(String line, String text) {
        Await.until("'" + line + "' says '" + text + "'", Engine.LIMIT, () -> {
            Await.backOff(500);
            return shell("{ " + line + "; } || :").contains(text);
        });
    }

    /** Reads this many records from the beginning of a topic. */
    List<String> consume(String bootstrap, String topic, int count) {
        return shell(
                        "kafka-console-consumer.sh --bootstrap-server %s --topic %s --from-beginning --max-messages %d --timeout-ms 180000"
                                .formatted(bootstrap, topic, count))
                .lines()
                .toList();
    }
}
