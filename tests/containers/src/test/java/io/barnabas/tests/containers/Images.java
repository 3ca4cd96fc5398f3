package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.util.Set;

/**
 * Builds the targets of our Dockerfile. Tests pull no images, so a root of this machine's distribution with its Java and its Maven
 * stands in for the base images.
 */
final class Images {
    /** The name of the stand-in for the base image, which has nothing of ours. */
    static final String BASE = "eclipse-temurin:17-jre-jammy";

    private static final String MAVEN = "maven:3.9-eclipse-temurin-17";
    private static final Set<String> WITH_COMPONENTS = Set.of("connect", "plugins", "s3");

    private Images() {}

    /** Returns the name of the image, which is {@code barnabas:TARGET}. Skips the test if the machine is at fault. */
    static String build(Engine engine, String target) {
        if (isMissing(engine, BASE)) {
            skipUnlessItSucceeds(engine.script("base", "jre"));
            skipUnlessItSucceeds(engine.start("docker", "run", "--rm", "--publish", "1", BASE, "java", "-version"));
        }
        if (WITH_COMPONENTS.contains(target) && isMissing(engine, MAVEN)) {
            skipUnlessItSucceeds(engine.script("base", "maven"));
        }
        RunningProcess build = engine.script("build", Installation.HOME.toString(), target);
        int exitCode = Engine.awaitExit(build);
        // These are apt's words for a mirror that does not answer. A wrong name of a package gets others.
        if (exitCode != 0 && build.said(": Failed to fetch ")) {
            Engine.skip(build);
        }
        assertEquals(0, exitCode, build::transcript);
        return "barnabas:" + target;
    }

    /** Writes the image {@code barnabas:TARGET} to a file, for another container runtime. */
    static Path save(String target, Path tar) {
        try (Engine engine = Engine.start()) {
            engine.docker("save", "--output", tar.toString(), build(engine, target));
            return tar;
        }
    }

    private static boolean isMissing(Engine engine, String image) {
        return engine.docker("images", "--quiet", image).isEmpty();
    }

    private static void skipUnlessItSucceeds(RunningProcess command) {
        if (Engine.awaitExit(command) != 0) {
            Engine.skip(command);
        }
    }
}
