package io.barnabas.tests.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SchemaRegistries;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Serializers and clients of the schema registry by other authors. {@code scripts/conformance} installs them. */
@Tag("thorough")
class SchemaRegistryClientsIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    static Path work;

    private static Server server;
    private static SchemaRegistries registries;

    @BeforeAll
    static void start() {
        int port = Ports.free();
        server = Server.start(
                Server.Broker.BARNABAS,
                work,
                "",
                cluster -> List.of("confluent.schema.registry.url=http://127.0.0.1:" + port));
        registries = new SchemaRegistries(work);
        registries.start(server.bootstrap(), Map.of(), port);
    }

    @AfterAll
    static void stop() {
        registries.close();
        server.close();
    }

    static List<Program> programs() {
        return Program.ofRegistry();
    }

    @ParameterizedTest
    @MethodSource("programs")
    void shouldServe(Program program) {
        assumeTrue(program.missing().isEmpty(), "not installed: " + program.missing());
        List<String> command = new ArrayList<>(program.command());
        String prefix = program.client().split(" ")[0];
        command.addAll(List.of(server.bootstrap(), registries.url(0), prefix));
        Map<String, String> environment = new HashMap<>(program.environment());
        environment.put("BARNABAS_HOME", Installation.HOME.toString());
        try (RunningProcess process = RunningProcess.start(program.client(), work, environment, command)) {
            assertEquals(0, process.awaitExit(LIMIT), process::transcript);
        }
    }
}
