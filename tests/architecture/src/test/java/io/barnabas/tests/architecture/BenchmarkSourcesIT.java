package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compiles the Java programs of {@code scripts/bench} and {@code scripts/format-samples}, which belong to no module.
 * Each runs as a single source file, so each is compiled alone. The test runs after packaging, which gathers the jars.
 */
@Tag("slow")
class BenchmarkSourcesIT {
    private static final Path FOLDER = Sources.top().resolve("scripts/benchmark");
    private static final String SAMPLES = "../FormatSamples.java";
    private static final String OURS = "scripts/distribution";
    private static final String KAFKA_3 = "tests/apache-kafka";
    private static final String KAFKA_4 = "tests/apache-kafka/4.4.0";

    static List<String> programs() throws IOException {
        return Stream.concat(
                        Sources.below(FOLDER).stream()
                                .map(file -> file.getFileName().toString()),
                        Stream.of(SAMPLES))
                .filter(name -> name.endsWith(".java"))
                .toList();
    }

    /** The modules whose jars the benchmark's Python puts on the class path of a program. */
    private static List<String> modules(String program) {
        return switch (program) {
            case "BackupHistory.java", "PlannerTime.java", "StoppedZnodes.java", "StubBrokers.java", SAMPLES ->
                List.of(OURS);
            case "ClientLoad.java" -> List.of(OURS, KAFKA_3);
            case "ConsumerGroupLoad.java", "ShareGroupLoad.java", "TransactionLoad.java" -> List.of(KAFKA_4);
            default -> List.of(KAFKA_3);
        };
    }

    @ParameterizedTest
    @MethodSource("programs")
    void shouldCompile(String program, @TempDir Path classes) throws IOException {
        // Given
        List<Path> classPath = new ArrayList<>();
        for (String module : modules(program)) {
            Path libs = Sources.top().resolve(module).resolve("target/libs");
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(libs, "*.jar")) {
                jars.forEach(classPath::add);
            }
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter errors = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));

            // When
            boolean compiled = compiler.getTask(
                            errors,
                            files,
                            null,
                            List.of("-proc:none"),
                            null,
                            files.getJavaFileObjects(FOLDER.resolve(program)))
                    .call();

            // Then
            assertTrue(compiled, errors::toString);
        }
    }
}
