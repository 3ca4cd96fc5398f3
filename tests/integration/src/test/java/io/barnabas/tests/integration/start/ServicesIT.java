package io.barnabas.tests.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the systemd units, and the start scripts in an installation that their user cannot write. */
@Tag("thorough")
class ServicesIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String ARCHIVE = "-XX:SharedArchiveFile=";

    /** On disk, because many systems mount in-memory file systems with noexec. */
    @TempDir(factory = TempDirFactory.Standard.class)
    Path work;

    private Path home;
    private Path cache;

    /** The installation has a JDK whose java prints its arguments, or writes them into the archive that it should make. */
    @BeforeEach
    void install() throws IOException {
        home = work.resolve("barnabas");
        cache = work.resolve("user/cache");
        Path bin = Files.createDirectories(home.resolve("bin"));
        for (String name : List.of(
                "kafka-run-class.sh",
                "functions.bash",
                "daemon.bash",
                "cds-archive.sh",
                "kafka-server-start.sh",
                "zookeeper-server-start.sh",
                "schema-registry-start.sh",
                "connect-distributed.sh")) {
            Files.copy(Installation.HOME.resolve("bin").resolve(name), bin.resolve(name));
        }
        Installation.write(
                bin.resolve("java"),
                "#!/bin/sh",
                "case $* in *-Xshare:dump*) for word; do",
                "  case $word in " + ARCHIVE + "*) echo \"$@\" > \"${word#*=}\" ;; esac",
                "done ;; esac",
                "for word; do case $word in -Dbarnabas.start.file=*) echo up > \"${word#*=}\" ;; esac; done",
                "printf '%s\\n' \"$@\"");
        Installation.write(home.resolve("release"), "JAVA_VERSION=\"17.0.1\"");
        Installation.write(Files.createDirectories(home.resolve("libs/cds")).resolve("broker.classlist"));
        Installation.write(home.resolve("libs/commit-id"), "first");
        run("chmod", "-R", "a+rx", work.toString());
        run("chmod", "a-w", home.resolve("libs/cds").toString());
        run("chmod", "a+rwx", work.toString());
        asUser("mkdir", "user");
    }

    private RunningProcess run(String... command) {
        Map<String, String> environment = Map.of(
                "JAVA_HOME", home.toString(), "LOG_DIR", work + "/user/logs", "XDG_CACHE_HOME", cache.toString());
        RunningProcess process = RunningProcess.start(command[0], work, environment, List.of(command));
        assertEquals(0, process.awaitExit(LIMIT), process::transcript);
        return process;
    }

    /** Root could write everything. */
    private List<String> asUser(String... command) {
        List<String> words = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            words.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        words.addAll(List.of(command));
        return run(words.toArray(String[]::new)).out();
    }

    private void startDaemon() {
        asUser(home + "/bin/kafka-server-start.sh", "-daemon", "server.properties");
    }

    private List<String> commandLine() {
        return asUser("env", "BARNABAS_NO_CDS=1", home + "/bin/kafka-server-start.sh", "server.properties");
    }

    private List<Path> archivesInUse() {
        return commandLine().stream()
                .filter(option -> option.startsWith(ARCHIVE))
                .map(option -> Path.of(option.substring(ARCHIVE.length())))
                .toList();
    }

    @Test
    void shouldHaveUnitsThatSystemdAccepts() throws IOException {
        // Given
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "systemd-analyze"))),
                "systemd-analyze is not installed");
        List<String> command = new ArrayList<>(List.of("systemd-analyze", "verify"));
        for (String name : List.of("zookeeper", "broker", "schema-registry", "connect")) {
            String unit = "barnabas-" + name + ".service";
            String text =
                    Files.readString(Installation.HOME.resolve("config/systemd").resolve(unit));
            command.add(Files.writeString(work.resolve(unit), text.replace("/opt/barnabas", home.toString()))
                    .toString());
        }

        // When
        RunningProcess verify = run(command.toArray(String[]::new));

        // Then: an unknown key or value is only a warning. Other units of the machine may cause warnings too
        assertFalse(verify.said("barnabas-"), verify::transcript);
    }

    @ParameterizedTest
    @CsvSource({"broker", "zookeeper"})
    void shouldTellAServerWithDataWhichFoldersItsUnitDeletes(String name) throws IOException {
        List<String> unit =
                Files.readAllLines(Installation.HOME.resolve("config/systemd/barnabas-" + name + ".service"));

        assertTrue(unit.contains("Environment=BARNABAS_PRIVATE_TMP=/tmp:/var/tmp"), unit::toString);
    }

    @Test
    void shouldHaveAnArchiveInThePrivateCacheWhenDaemonReturns() throws IOException {
        startDaemon();

        List<Path> archives = archivesInUse();
        assertTrue(archives.size() == 1 && archives.get(0).startsWith(cache), archives::toString);
        assertEquals(
                "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(cache.resolve("barnabas"))));
    }

    @Test
    void shouldLeaveOtherJarsOutOfTheArchive() throws IOException {
        // Given
        Path own = Installation.write(home.resolve("libs/own.jar"));
        Installation.write(home.resolve("libs/jars.txt"), "own.jar");
        Path plugin = Installation.write(home.resolve("libs/a-plugin.jar"));
        startDaemon();

        // When
        Files.setLastModifiedTime(plugin, FileTime.from(Instant.now().plusSeconds(60)));

        // Then
        List<Path> archives = archivesInUse();
        assertEquals(1, archives.size());
        assertTrue(Files.readString(archives.get(0)).endsWith(" -cp " + own + "\n"));
    }

    @Test
    void shouldNotUseTheArchiveOfAnotherRelease() {
        startDaemon();

        Installation.write(home.resolve("libs/commit-id"), "second");

        assertEquals(List.of(), archivesInUse());
    }

    @Test
    void shouldNotUseACacheOfAnotherUser() {
        cache = Path.of("/tmp");

        startDaemon();

        assertEquals(List.of(), archivesInUse());
    }

    @ParameterizedTest
    @CsvSource({"21.0.1, false", "25, true"})
    void shouldAllowNativeAccessAndUnsafeWhereJavaWarnsOfThem(String version, boolean allowed) throws IOException {
        // Given
        List<String> options = List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");
        Installation.write(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"");

        // When
        startDaemon();

        // Then: the archive fits only if it was made with the same options
        String archive = Files.readString(archivesInUse().get(0));
        List<String> commandLine = commandLine();
        for (String option : options) {
            assertEquals(allowed, commandLine.contains(option), commandLine::toString);
            assertEquals(allowed, archive.contains(option), archive);
        }
    }
}
