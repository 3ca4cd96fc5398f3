package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The oldest release from which users may upgrade, built from the history of this checkout. */
public final class ReleasedBuild {
    private static final String COMMIT = "db3b2544c";
    private static final Duration LIMIT = Duration.ofMinutes(20);

    private ReleasedBuild() {}

    /** Returns its installation. The first call builds it, and the build stays until {@code mvn clean}. */
    public static Path home() {
        Path home = Installation.HOME.resolve("tests/integration/target/release-" + COMMIT);
        Path built = home.resolve("built");
        if (!Files.exists(built)) {
            run(Installation.HOME, "rm", "-rf", home.toString());
            run(Installation.HOME, "git", "clone", "--quiet", "--no-checkout", ".", home.toString());
            run(home, "git", "checkout", "--quiet", COMMIT);
            run(home, "mvn", "-B", "-q", "package", "-DskipTests", "-P!checks", "-pl", "scripts/distribution", "-am");
            Installation.write(built);
        }
        return home;
    }

    private static void run(Path directory, String... command) {
        try (RunningProcess process = RunningProcess.start(command[0], directory, Map.of(), List.of(command))) {
            assertEquals(0, process.awaitExit(LIMIT), process::transcript);
        }
    }
}
