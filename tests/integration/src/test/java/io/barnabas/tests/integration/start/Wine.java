package io.barnabas.tests.integration.start;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Windows programs on Linux: Wine, with conda-forge's JDK for Windows. */
final class Wine {
    private static final Duration DOWNLOAD_LIMIT = Duration.ofMinutes(2);

    private final Map<String, String> environment = new HashMap<>();

    private Wine(Path folder, Path jdk) {
        environment.put("WINEPREFIX", folder.resolve("wine").toString());
        environment.put("WINEDEBUG", "-all");
        environment.put("JAVA_HOME", path(jdk));
    }

    /** Empty if Wine is not installed, or if the JDK cannot be downloaded. Both folders are kept for later runs. */
    static Optional<Wine> find() {
        boolean isInstalled = Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "wine")));
        if (!isInstalled) {
            return Optional.empty();
        }
        Path folder = Installation.HOME.resolve("tests/integration/target/windows");
        Path jdk = folder.resolve("jdk/Library/lib/jvm");
        if (!Files.exists(jdk)) {
            run(folder, "micromamba create -y -p ./jdk --platform win-64 --no-deps -c conda-forge openjdk=17");
        }
        return Files.exists(jdk) ? Optional.of(new Wine(folder, jdk)) : Optional.empty();
    }

    private static void run(Path folder, String command) {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        RunningProcess.start("download", folder, Map.of(), List.of("sh", "-c", command))
                .awaitExit(DOWNLOAD_LIMIT);
    }

    /** The name of a file for Windows programs. */
    static String path(Path file) {
        return "Z:" + file.toString().replace('/', '\\');
    }

    /** Starts a script of {@code bin\windows}. */
    RunningProcess start(Path work, String script, String... arguments) {
        return start(work, Installation.HOME.resolve("bin/windows").resolve(script), arguments);
    }

    RunningProcess start(Path work, Path script, String... arguments) {
        Map<String, String> all = new HashMap<>(environment);
        all.put("LOG_DIR", path(work.resolve("logs")));
        List<String> command = Stream.concat(Stream.of("wine", "cmd", "/c", path(script)), Stream.of(arguments))
                .toList();
        return RunningProcess.start(script.getFileName().toString(), work, all, command);
    }

    /** The processes of servers, and of their windows, that use this folder. They are no children of the scripts. */
    static List<ProcessHandle> servers(Path work, String mainClass) {
        String folder = path(work);
        return ProcessHandle.allProcesses()
                .filter(process -> process.info()
                        .commandLine()
                        .filter(line -> line.contains(folder) && line.contains(mainClass))
                        .isPresent())
                .toList();
    }
}
