package io.barnabas.tests.conformance;

import static io.barnabas.tests.conformance.ClientProgram.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every client reads a topic with empty batches and gaps: at its start, in the middle, across segments, and at its end. */
@Tag("thorough")
class ErasedTopicIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String TOPIC = "erased";
    /** One batch for each character. The x are erased. */
    private static final String RECORDS = "xxx0x1xx2xxxxxxxxxxxxxxxxxxxxxxxxx34xxx";

    @TempDir
    static Path work;

    private static Server server;

    @BeforeAll
    static void start() throws ExecutionException, InterruptedException {
        server = Server.start(Server.Broker.BARNABAS, work);
        ClientProgram clients = new ClientProgram(Map.of("bootstrap.servers", server.bootstrap()), TOPIC);
        try (Admin admin = Admin.create(clients.client());
                KafkaProducer<byte[], byte[]> producer = clients.producer()) {
            NewTopic topic = new NewTopic(TOPIC, 1, (short) 1).configs(Map.of("segment.bytes", "1000"));
            admin.createTopics(List.of(topic)).all().get();
            for (String each : RECORDS.split("")) {
                producer.send(new ProducerRecord<>(TOPIC, bytes(each), bytes(each)))
                        .get();
            }
        }
        String arguments = "--bootstrap-server " + server.bootstrap() + " --topic " + TOPIC + " --key x --execute";
        try (RunningProcess erase = Installation.start(work, "kafka-erase.sh", arguments.split(" "))) {
            assertEquals(0, erase.awaitExit(LIMIT), erase::transcript);
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    static List<Program> programs() {
        return Program.ofErasure();
    }

    @ParameterizedTest
    @MethodSource("programs")
    void shouldReadTheOtherRecords(Program program) {
        assumeTrue(program.missing().isEmpty(), "not installed: " + program.missing());
        String name = program.client().replace(' ', '-');
        List<String> command = new ArrayList<>(program.command());
        command.addAll(List.of(server.bootstrap(), name, "erased"));
        try (RunningProcess process = RunningProcess.start(name, work, program.environment(), command)) {
            assertEquals(0, process.awaitExit(LIMIT), process::transcript);
            assertTrue(process.out().contains("erased ok"), process::transcript);
        }
    }
}
