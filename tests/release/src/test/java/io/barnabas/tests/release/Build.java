package io.barnabas.tests.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The files that this build has made, and helpers to look into them. */
final class Build {
    static final Path CHECKOUT = Installation.HOME;
    static final String VERSION = System.getProperty("barnabas.version");
    static final Path TEST_KIT = CHECKOUT.resolve("server/testkit/target/barnabas-testkit-" + VERSION + ".jar");

    private Build() {}

    /** Unpacks the tarball into the folder, and returns its top. */
    static Path unpack(Path folder) {
        String name = "barnabas-" + VERSION;
        run(folder, "tar", "xzf", CHECKOUT.resolve("scripts/distribution/target/" + name + ".tar.gz"));
        return folder.resolve(name);
    }

    /** Runs a command that must succeed, and returns its standard output. */
    static String run(Path folder, Object... words) {
        List<String> command = Stream.of(words).map(Object::toString).toList();
        Map<String, String> environment = Map.of("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        try (RunningProcess process = RunningProcess.start(command.get(0), folder, environment, command)) {
            assertEquals(0, process.awaitExit(Duration.ofMinutes(15)), process::transcript);
            return String.join("\n", process.out());
        }
    }

    static List<Path> files(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }

    /** Returns the names of the licences and notices in META-INF of a jar. */
    static List<String> licences(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.matches("META-INF/[^/]*(LICENSE|NOTICE)[^/]*"))
                    .toList();
        }
    }

    /** Returns the first group of each match. */
    static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
