package io.barnabas.tests.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import org.apache.log4j.LogManager;
import org.apache.log4j.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the limits of the log files that docs/deploy/production.md states, with smaller files. */
@Tag("thorough")
class ServerLogsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int FILE_BYTES = 2_000;
    /** The entry that fills a file is written whole. */
    private static final int ENTRY_BYTES = 300;

    private static final int ENTRIES = 500;
    private static final String ENTRY = "An entry of the flood";
    private static final String END = "The flood is over";

    @TempDir
    Path work;

    /** A program that writes to every configured logger, and then to its standard output. */
    static final class Flood {
        private Flood() {}

        public static void main(String[] args) throws IOException {
            Enumeration<?> configured = LogManager.getCurrentLoggers();
            List<?> loggers = Collections.list(configured);
            for (int i = 0; i < ENTRIES; i++) {
                Logger.getRootLogger().fatal(ENTRY);
                loggers.forEach(logger -> ((Logger) logger).fatal(ENTRY));
            }
            System.out.println(END);
            Files.createFile(Path.of("ended"));
        }
    }

    /** Runs the flood as a daemon, and returns its .out file. */
    private String flood(Path log4j) throws IOException {
        // KAFKA_LOG4J_OPTS is split at spaces, which the checkout's path may have.
        Files.copy(log4j, work.resolve("used.properties"));
        String classes = Installation.HOME
                .resolve("tests/integration/target/test-classes")
                .toString();
        Map<String, String> environment = Map.of(
                "CLASSPATH",
                classes,
                "KAFKA_LOG4J_OPTS",
                "-Dlog4j.configuration=file:used.properties -Dkafka.logs.file.size=" + FILE_BYTES);
        RunningProcess start = Installation.start(
                work, environment, "kafka-run-class.sh", "-daemon", "-name", "flood", Flood.class.getName());
        assertEquals(0, start.awaitExit(LIMIT), start::transcript);
        Path out = work.resolve("logs/flood.out");
        Await.until("the flood ends", LIMIT, () -> Files.exists(work.resolve("ended")));
        return Files.readString(out);
    }

    @ParameterizedTest
    @CsvSource({
        "log4j.properties, 31, true",
        "schema-registry-log4j.properties, 6, true",
        "connect-log4j.properties, 7, false"
    })
    void shouldLimitTheNumberAndSizeOfFiles(String shipped, int count, boolean keepsOutput) throws IOException {
        String out = flood(Installation.HOME.resolve("config").resolve(shipped));

        assertEquals(keepsOutput, out.endsWith(END + "\n"));
        List<File> files = List.of(work.resolve("logs").toFile().listFiles());
        assertEquals(count, files.size(), files::toString);
        for (File file : files) {
            assertTrue(file.length() < FILE_BYTES + ENTRY_BYTES, file + " has " + file.length() + " bytes");
        }
    }

    @Test
    void shouldKeepAllOutputOfTheOperatorsConfiguration() throws IOException {
        String out = flood(ApacheKafka.log4j(work, "operator"));

        assertEquals(ENTRIES, out.lines().filter(line -> line.contains(ENTRY)).count());
    }

    @Test
    void shouldPurgeZooKeepersSnapshotsAndLogToItsOwnFile() throws IOException {
        // Given
        String shipped = Files.readString(Installation.HOME.resolve("config/zookeeper.properties"));
        Path settings = Installation.write(
                work.resolve("zookeeper.properties"),
                shipped,
                "dataDir=" + work.resolve("data"),
                "clientPort=" + Ports.free(),
                "clientPortAddress=127.0.0.1");

        // When
        try (RunningProcess zooKeeper = Installation.start(work, "zookeeper-server-start.sh", settings.toString())) {
            // Then
            zooKeeper.awaitLine("Purge task completed", LIMIT);
            assertTrue(Files.readString(work.resolve("logs/zookeeper.log")).contains("Purge task started"));
        }
    }
}
