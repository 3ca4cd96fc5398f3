package io.barnabas.tests.stack;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A local stack in a separate installation with its own settings and ports. The installation links to the checkout. */
final class LocalStack implements AutoCloseable {
    /** Includes the installation of Connect by Maven. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private static final Map<String, String> LINKS = Map.of(
            "bin",
            "bin",
            "components",
            "components",
            "config/components",
            "config/components",
            "libs",
            "scripts/distribution/target/libs");

    final Path work;
    final Path data;
    final int kafkaPort = Ports.free();
    private final int zooKeeperPort = Ports.free();
    private final Path home;

    LocalStack(Path work) {
        this(work, "stack");
    }

    LocalStack(Path work, String dataFolder) {
        this.work = work;
        this.data = work.resolve(dataFolder);
        this.home = work.resolve("home");
        try {
            Path config = Files.createDirectories(home.resolve("config"));
            // The tests share what they install.
            Files.createDirectories(Installation.HOME.resolve("components"));
            for (Map.Entry<String, String> link : LINKS.entrySet()) {
                Files.createSymbolicLink(home.resolve(link.getKey()), Installation.HOME.resolve(link.getValue()));
            }
            try (Stream<Path> files = Files.list(Installation.HOME.resolve("config"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.copy(file, config.resolve(file.getFileName()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        set("zookeeper.properties", "clientPort=" + zooKeeperPort);
        set("server.properties", "listeners=PLAINTEXT://localhost:" + kafkaPort, "barnabas.http.listener=");
        set("schema-registry.properties", "listeners=http://127.0.0.1:" + Ports.free());
        set("connect-distributed.properties", "listeners=http://127.0.0.1:" + Ports.free());
    }

    /** Adds lines to a file in config/. As with some editors, the last one has no line break. */
    void set(String file, String... lines) {
        try {
            Files.writeString(config(file), "\n" + String.join("\n", lines), StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path config(String file) {
        return home.resolve("config").resolve(file);
    }

    String zooKeeper() {
        return "localhost:" + zooKeeperPort;
    }

    String bootstrap() {
        return "localhost:" + kafkaPort;
    }

    String registry() {
        return address("schema-registry");
    }

    String connect() {
        return address("connect-distributed");
    }

    /** The last value of {@code listeners}. */
    private String address(String service) {
        try (Stream<String> lines = Files.lines(home.resolve("config/" + service + ".properties"))) {
            return lines.filter(line -> line.startsWith("listeners="))
                    .reduce((first, last) -> last)
                    .orElseThrow()
                    .substring("listeners=".length());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs {@code bin/barnabas} to its end. */
    RunningProcess run(String... arguments) {
        return run(Map.of(), arguments);
    }

    RunningProcess run(Map<String, String> environment, String... arguments) {
        Map<String, String> all = new HashMap<>(environment);
        all.putIfAbsent("BARNABAS_DIR", data.toString());
        // A class data archive is only valid for the path of its jars, and this path is deleted after the test.
        all.put("BARNABAS_NO_CDS", "1");
        List<String> command = Stream.concat(
                        Stream.of(home.resolve("bin/barnabas").toString()), Stream.of(arguments))
                .toList();
        RunningProcess process = RunningProcess.start("barnabas " + String.join(" ", arguments), work, all, command);
        process.type("");
        process.awaitExit(LIMIT);
        return process;
    }

    long pid(String service) throws IOException {
        return Long.parseLong(
                Files.readString(data.resolve(service).resolve("pid")).trim());
    }

    /** What the services logged, for a failure's message. */
    String logs() {
        StringBuilder logs = new StringBuilder();
        for (String service : List.of("kafka", "schema-registry", "connect")) {
            if (Files.exists(data.resolve(service))) {
                List<String> lines = run("log", service).out();
                logs.append("--- ").append(service).append('\n');
                lines.stream()
                        .filter(line ->
                                line.contains(" ERROR ") || line.contains(" WARN ") || line.contains("Exception"))
                        .limit(50)
                        .forEach(line -> logs.append(line).append('\n'));
            }
        }
        return logs.toString();
    }

    @Override
    public void close() {
        if (Files.exists(data)) {
            run("stop");
        }
        try {
            // JUnit warns of links when it deletes the folder.
            for (String link : LINKS.keySet()) {
                Files.delete(home.resolve(link));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
