package io.barnabas.tests.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Avro converter in real workers, under the name of Confluent's. All tests share one start of the stack. */
@Tag("thorough")
class ConverterIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String CONFLUENTS = "io.confluent.connect.avro.AvroConverter";
    private static final String NOTICE = CONFLUENTS + " is not installed";
    private static final List<String> LINES = List.of("first", "second");

    @TempDir
    static Path work;

    private static LocalStack stack;

    @BeforeAll
    static void startAll() throws IOException {
        stack = new LocalStack(work);
        RunningProcess started = stack.run("start");
        assertTrue(started.out().contains("connect is [UP]"), () -> started.transcript() + stack.logs());
        Files.write(work.resolve("lines.txt"), LINES);
    }

    @AfterAll
    static void stopAll() {
        stack.close();
    }

    @Test
    void shouldSkipNothingWhileTheRegistryIsAway() {
        // Given
        Path copy = work.resolve("copy.txt");
        Map<String, List<String>> connectors = Map.of(
                "source", source("away"),
                "sink", List.of("connector.class=FileStreamSink", "file=" + copy, "topics=away"));

        for (String name : List.of("source", "sink")) {
            // When
            load(name, connectors.get(name), "http://127.0.0.1:" + Ports.free());
            Await.until(
                    name + " has failed", LIMIT, () -> stack.run("status").said(name + " is [FAILED]"), stack::logs);
            load(name, connectors.get(name), stack.registry());
        }

        // Then
        Await.until(
                "the copy is complete", LIMIT, () -> Files.readAllLines(copy).equals(LINES), stack::logs);
        RunningProcess log = stack.run("log", "connect");
        assertTrue(log.said("Retrying for up to 1 s"));
        assertEquals(1, log.out().stream().filter(line -> line.contains(NOTICE)).count());
    }

    private static List<String> source(String topic) {
        return List.of("connector.class=FileStreamSource", "file=" + work.resolve("lines.txt"), "topic=" + topic);
    }

    private static void load(String name, List<String> settings, String registry) {
        Path file = connector(
                name,
                settings,
                "value.converter.schema.registry.url=" + registry,
                "value.converter.schema.registry.wait.ms=1000",
                "errors.tolerance=all");
        stack.run("load", name, "-d", file.toString());
    }

    private static Path connector(String name, List<String> settings, String... more) {
        List<String> all = new ArrayList<>(settings);
        all.addAll(List.of("name=" + name, "value.converter=" + CONFLUENTS, "value.converter.owner=" + name));
        all.addAll(List.of(more));
        return Installation.write(work.resolve(name + ".properties"), all.toArray(String[]::new));
    }

    @Test
    void shouldRunOursForTheFilesOfAStandaloneWorker() {
        // When
        try (RunningProcess worker = standalone("ours", Map.of(), "")) {
            // Then
            worker.awaitLine(NOTICE, LIMIT);
            RunningProcess consumed = Installation.run(
                    work,
                    "kafka-avro-console-consumer.sh",
                    "--bootstrap-server",
                    stack.bootstrap(),
                    "--property",
                    "schema.registry.url=" + stack.registry(),
                    "--topic",
                    "ours",
                    "--from-beginning",
                    "--max-messages",
                    "2");
            assertEquals(List.of("\"first\"", "\"second\""), consumed.out(), worker::transcript);
        }
    }

    @Test
    void shouldPreferAConverterOnThePluginPath() throws IOException {
        // Connect prefers the later of two locations if the versions are equal.
        Path plugins = work.resolve("plugins");
        compileConverter(plugins.resolve("a-confluent"));
        Path ours = Files.createDirectory(plugins.resolve("barnabas"));
        try (Stream<Path> jars =
                Files.list(Installation.HOME.resolve("scripts/distribution/target/libs/plugins/barnabas"))) {
            for (Path jar : jars.toList()) {
                Files.copy(jar, ours.resolve(jar.getFileName()));
            }
        }

        assertInstalledConverterRuns(standalone("plugin", Map.of(), "plugin.path=" + plugins));
    }

    @Test
    void shouldPreferAConverterOnTheClassPathEvenWithoutAManifest() throws IOException {
        Path classes = compileConverter(work.resolve("classes"));

        assertInstalledConverterRuns(
                standalone("path", Map.of("CLASSPATH", classes.toString()), "plugin.discovery=service_load"));
    }

    private static void assertInstalledConverterRuns(RunningProcess worker) {
        try (worker) {
            for (String owner : List.of("worker", "file", "search")) {
                worker.awaitLine("The installed converter runs for " + owner, LIMIT);
            }
            assertFalse(worker.said(NOTICE), worker::transcript);
        }
    }

    /** Runs a connector of Apache, and one from the plugin that has our converter. */
    private static RunningProcess standalone(String topic, Map<String, String> environment, String setting) {
        Path file = Installation.write(
                work.resolve("worker.properties"),
                "bootstrap.servers=" + stack.bootstrap(),
                "listeners=http://127.0.0.1:" + Ports.free(),
                "offset.storage.file.filename=" + topic + ".offsets",
                "key.converter=" + CONFLUENTS,
                "key.converter.schema.registry.url=" + stack.registry(),
                "key.converter.owner=worker",
                "value.converter=" + CONFLUENTS,
                setting);
        String registry = "value.converter.schema.registry.url=" + stack.registry();
        List<String> search = List.of(
                "connector.class=io.barnabas.connect.elasticsearch.ElasticsearchSinkConnector",
                "connection.url=http://127.0.0.1:" + Ports.free(),
                "topics=empty");
        return Installation.start(
                work,
                environment,
                "connect-standalone.sh",
                file.toString(),
                connector("file", source(topic), registry).toString(),
                connector("search", search, registry).toString());
    }

    /** Confluent's converter is not on Maven Central, so a class with its name takes its place. */
    private static Path compileConverter(Path folder) throws IOException {
        Path source = Files.writeString(
                work.resolve("AvroConverter.java"),
                """
                package io.confluent.connect.avro;

                public class AvroConverter extends org.apache.kafka.connect.storage.StringConverter {
                    public String version() {
                        return "undefined";
                    }

                    public void configure(java.util.Map<String, ?> settings, boolean isKey) {
                        System.out.println("The installed converter runs for " + settings.get("owner"));
                        super.configure(settings, isKey);
                    }
                }
                """);
        Path libs = Path.of(
                Installation.run(work, "install-component.sh", "connect").out().get(0));
        try (Stream<Path> jars = Files.list(libs)) {
            String classPath = String.join(
                    ":",
                    jars.map(Path::toString).filter(jar -> jar.endsWith(".jar")).toList());
            String[] arguments = {"-cp", classPath, "-d", folder.toString(), source.toString()};
            assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
        }
        return folder;
    }
}
