package io.barnabas.tests.stack;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A PostgreSQL server on a port of its own, run by a normal user. */
final class PostgresServer implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    /** PostgreSQL refuses to run as root. */
    private static final String USER = "nobody";

    final int port = Ports.free();
    private final Path programs;
    private final Path folder;
    private final boolean isRoot = System.getProperty("user.name").equals("root");
    private final RunningProcess server;

    private PostgresServer(Path programs) {
        this.programs = programs;
        try {
            // Not in the folder of the test, which other users cannot enter.
            folder = Files.createTempDirectory("barnabas-postgres");
            if (isRoot) {
                Files.setOwner(
                        folder,
                        folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String data = folder.resolve("data").toString();
        RunningProcess init =
                start("initdb", "-D", data, "-U", "postgres", "-A", "trust", "-N", "--no-locale", "-EUTF8");
        if (init.awaitExit(LIMIT) != 0) {
            throw new AssertionError(init.transcript());
        }
        String[] settings = {"listen_addresses=127.0.0.1", "unix_socket_directories=", "wal_level=logical", "fsync=off"
        };
        List<String> arguments = new ArrayList<>(List.of("-D", data, "-p", "" + port));
        Stream.of(settings).forEach(setting -> arguments.addAll(List.of("-c", setting)));
        server = start("postgres", arguments.toArray(String[]::new));
    }

    private PostgresServer awaitStart() {
        try {
            Await.until("PostgreSQL answers", LIMIT, () -> query("SELECT 1").equals(List.of("1")), server::transcript);
            return this;
        } catch (AssertionError e) {
            close();
            throw e;
        }
    }

    /** Starts a server if PostgreSQL is installed. */
    static Optional<PostgresServer> start() {
        return programs().map(PostgresServer::new).map(PostgresServer::awaitStart);
    }

    private static Optional<Path> programs() {
        Stream<Path> folders = Stream.of(System.getenv("PATH").split(":")).map(Path::of);
        if (Files.isDirectory(DEBIAN)) {
            try (Stream<Path> releases = Files.list(DEBIAN)) {
                folders = Stream.concat(folders, releases.map(release -> release.resolve("bin")).toList().stream());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return folders.map(folder -> folder.resolve("initdb"))
                .filter(Files::isExecutable)
                .findFirst()
                .map(PostgresServer::folderOf);
    }

    /** Debian has links to some of the programs, which are all in one folder. */
    private static Path folderOf(Path program) {
        try {
            return program.toRealPath().getParent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RunningProcess start(String program, String... arguments) {
        List<String> command = new ArrayList<>();
        if (isRoot) {
            command.addAll(List.of("setpriv", "--reuid=" + USER, "--regid=nogroup", "--clear-groups"));
        }
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        return RunningProcess.start(program, folder, Map.of(), command);
    }

    /** Runs a statement; returns its rows with {@code |} between the columns. */
    List<String> query(String statement) {
        RunningProcess psql =
                start("psql", "-h", "127.0.0.1", "-p", "" + port, "-U", "postgres", "-XqAt", "-c", statement);
        int code = psql.awaitExit(LIMIT);
        if (code != 0) {
            throw new IllegalStateException(psql.transcript());
        }
        return psql.out();
    }

    @Override
    public void close() {
        // SIGINT ends open sessions instead of waiting for them.
        server.signal("INT");
        server.awaitExit(LIMIT);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
