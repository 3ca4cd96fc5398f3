package io.barnabas.tests.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the installation of a component with a fake Maven. */
@Tag("thorough")
class ComponentsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    /** The commands that the script needs besides Maven. */
    private static final List<String> COMMANDS = List.of(
            "bash",
            "cat",
            "cp",
            "dirname",
            "grep",
            "head",
            "ln",
            "mkdir",
            "mv",
            "readlink",
            "rm",
            "sed",
            "sleep",
            "tail",
            "touch");

    @TempDir
    Path work;

    private Path components;
    private Path jars;
    private Path commands;

    @BeforeEach
    void makeComponent() throws IOException {
        Path script = Files.createDirectory(work.resolve("bin")).resolve("install-component.sh");
        Files.copy(Installation.HOME.resolve("bin/install-component.sh"), script, StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(Installation.HOME.resolve("bin/functions.bash"), script.resolveSibling("functions.bash"));
        components = work.resolve("components");
        Path poms = Files.createDirectories(work.resolve("config/components"));
        Files.writeString(poms.resolve("demo.xml"), "<project/>\n");
        jars = components.resolve("demo/libs");
        commands = Files.createDirectory(work.resolve("commands"));
        for (String command : COMMANDS) {
            Path program = Stream.of("/usr/bin", "/bin")
                    .map(folder -> Path.of(folder, command))
                    .filter(Files::isExecutable)
                    .findFirst()
                    .orElseThrow();
            addCommand(command, "exec " + program + " \"$@\"");
        }
    }

    private void addCommand(String name, String... lines) throws IOException {
        Path file = Files.writeString(commands.resolve(name), "#!/bin/sh\n" + String.join("\n", lines) + "\n");
        assertTrue(file.toFile().setExecutable(true));
    }

    /** Creates a fake {@code mvn}. Its last argument is {@code -DoutputDirectory=FOLDER}. */
    private void addMaven(String... lines) throws IOException {
        String start = "for last; do :; done; new=${last#*=}; echo call >> calls";
        addCommand("mvn", start, String.join("\n", lines));
    }

    private RunningProcess install() {
        return install("demo");
    }

    private RunningProcess install(String name) {
        return RunningProcess.start(
                "install-component.sh",
                work,
                Map.of("PATH", commands.toString(), "HOME", work.toString()),
                List.of(work.resolve("bin/install-component.sh").toString(), name));
    }

    @Test
    void shouldInstallOnceWhenTwoProcessesNeedIt() throws IOException {
        // Given
        addMaven("until [ -e go ]; do sleep 0.1; done", "touch \"$new/demo.jar\"");

        // When
        try (RunningProcess first = install()) {
            first.awaitLine("Installing demo in " + jars, LIMIT);
            try (RunningProcess second = install()) {
                second.awaitLine("Waiting for process " + first.pid(), LIMIT);
                Files.createFile(work.resolve("go"));

                // Then
                assertEquals(0, first.awaitExit(LIMIT), first::transcript);
                assertEquals(0, second.awaitExit(LIMIT), second::transcript);
                assertEquals(List.of(jars.toString()), first.out());
                assertEquals(List.of(jars.toString()), second.out());
            }
        }
        assertEquals(1, Files.readAllLines(work.resolve("calls")).size());
        assertTrue(Files.exists(jars.resolve("demo.jar")));
        assertEquals(List.of("demo"), names(components));
    }

    @Test
    void shouldLeaveNothingAfterAnInterruptionAndInstallAgain() throws IOException {
        // Given
        addMaven("touch \"$new/half.jar\"", "touch started", "until [ -e go ]; do sleep 0.1; done");
        try (RunningProcess interrupted = install()) {
            Await.until("Maven runs", LIMIT, () -> Files.exists(work.resolve("started")), interrupted::transcript);

            // When: the script handles the signal once Maven has ended
            interrupted.requestEnd();
            Files.createFile(work.resolve("go"));

            // Then
            assertEquals(1, interrupted.awaitExit(LIMIT));
            assertTrue(interrupted.said("was interrupted"), interrupted::transcript);
        }
        assertEquals(List.of("demo"), names(components));
        assertEquals(List.of(), names(components.resolve("demo")));
        try (RunningProcess again = install()) {
            assertEquals(0, again.awaitExit(LIMIT), again::transcript);
        }
    }

    @Test
    void shouldShowOnlyWhyMavenFailed() throws IOException {
        addMaven(
                "echo '[INFO] Scanning'",
                "echo '[ERROR] Could not transfer artifact'",
                "echo '[ERROR] Re-run Maven using the -X switch'",
                "exit 1");

        try (RunningProcess failed = install()) {
            assertEquals(1, failed.awaitExit(LIMIT));
            assertEquals("Could not transfer artifact", failed.err().get(1), failed::transcript);
            assertEquals(3, failed.err().size(), failed::transcript);
        }
    }

    @Test
    void shouldTellAUserWithoutAHomeDirectoryWhatMavenNeeds() throws IOException {
        addMaven("printf '\\033[0m[ERROR] Could not create local repository at /none/.m2\\n'", "exit 1");

        try (RunningProcess failed = install()) {
            assertEquals(1, failed.awaitExit(LIMIT));
            assertEquals(
                    "Could not create local repository at /none/.m2",
                    failed.err().get(1),
                    failed::transcript);
            assertTrue(failed.said("MAVEN_OPTS=-Dmaven.repo.local="), failed::transcript);
        }
    }

    @Test
    void shouldShowWhyMavenCouldNotStart() throws IOException {
        addMaven("echo 'JAVA_HOME is not defined correctly' >&2", "exit 1");

        try (RunningProcess failed = install()) {
            assertEquals(1, failed.awaitExit(LIMIT));
            assertEquals("JAVA_HOME is not defined correctly", failed.err().get(1), failed::transcript);
        }
    }

    @Test
    void shouldNameThePackageForMachinesWithoutMaven() {
        try (RunningProcess failed = install()) {
            assertEquals(1, failed.awaitExit(LIMIT));
            assertEquals(
                    List.of("demo is not installed: install Maven, or unpack barnabas-demo.tar.gz in " + work
                            + "; 'bin/barnabas package demo' makes that file on a machine with Maven."),
                    failed.err());
        }
    }

    /** Makes the libs/ that the quickstart leaves, with Flink installed already. */
    private Path makeQuickBuild() throws IOException {
        Files.writeString(work.resolve("config/components/sql.xml"), "<project/>\n");
        Files.writeString(
                Files.createDirectories(components.resolve("sql/libs")).resolve("pom.xml"), "<project/>\n");
        Path libs = Files.createDirectories(work.resolve("scripts/distribution/target/libs"));
        Files.createFile(libs.resolve("broker.jar"));
        return libs;
    }

    @Test
    void shouldBuildOnceWhatTheQuickstartLeftOut() throws IOException {
        // Given
        Path libs = makeQuickBuild();
        addMaven(
                "echo '[INFO] Scanning'",
                "until [ -e go ]; do sleep 0.1; done",
                "mkdir -p client/sql/target/quickstart/plugin",
                "touch client/sql/target/quickstart/plugin/barnabas-sql-1.jar");

        // When
        try (RunningProcess first = install("sql")) {
            first.awaitLine("Building client/sql", LIMIT);
            try (RunningProcess second = install("sql")) {
                second.awaitLine("Waiting for process " + first.pid(), LIMIT);
                Files.createFile(work.resolve("go"));

                // Then
                assertEquals(0, first.awaitExit(LIMIT), first::transcript);
                assertEquals(0, second.awaitExit(LIMIT), second::transcript);
                assertEquals(List.of(components.resolve("sql/libs").toString()), first.out());
                assertEquals(List.of("Building client/sql (once)"), first.err());
            }
        }
        assertEquals(1, Files.readAllLines(work.resolve("calls")).size());
        assertEquals(List.of("barnabas-sql-1.jar"), names(libs.resolve("sql")));
        assertEquals(List.of("broker.jar", "sql"), names(libs));
        assertEquals(List.of("libs"), names(libs.getParent()));
    }

    @Test
    void shouldLeaveNothingWhenTheBuildOnFirstUseFails() throws IOException {
        Path libs = makeQuickBuild();
        addMaven("echo '[ERROR] Could not transfer artifact'", "exit 1");

        try (RunningProcess failed = install("sql")) {
            assertEquals(1, failed.awaitExit(LIMIT));
            assertEquals("Could not transfer artifact", failed.err().get(1), failed::transcript);
            assertEquals(List.of(), failed.out());
        }
        assertEquals(List.of("broker.jar"), names(libs));
        assertEquals(List.of("libs"), names(libs.getParent()));
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
