package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.RunningProcess;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The life of one broker's container, from the build of the image on. */
@Tag("thorough")
class DockerRunIT {
    private static final int ENDED_BY_SIGTERM = 143;
    private static final String[] OPTIONS = {
        "--name=kafka", "--publish=127.0.0.1:9092:9092", "--volume=kafka:/var/lib/kafka/data"
    };

    @RegisterExtension
    final Docker docker = new Docker();

    @Test
    void shouldServeWhenItIsReadyStopCleanlyAndKeepItsRecords() {
        // Given a container without any variable, and a record
        RunningProcess first = docker.run("broker", OPTIONS);
        awaitReady(first);
        produce("one");

        // When it is stopped and started, and then replaced by a new one with the same volume
        stop(first);
        RunningProcess again = docker.engine().start("docker", "start", "--attach", "kafka");
        awaitReady(again);
        produce("two");
        stop(again);
        docker.shell("docker rm kafka");
        awaitReady(docker.run("broker", OPTIONS));

        // Then
        assertEquals(List.of("one", "two"), docker.consume("127.0.0.1:9092", "orders", 2));
        assertEquals("1000", docker.shell("docker exec kafka ps -o uid= -C java | tr -d ' ' | uniq"));
        for (String tool : List.of("kafka-topics", "/opt/bitnami/kafka/bin/kafka-topics.sh")) {
            assertEquals(
                    "orders",
                    docker.shell("docker exec kafka " + tool
                            + " --bootstrap-server localhost:9092 --list --exclude-internal"));
        }
    }

    private static void awaitReady(RunningProcess container) {
        container.awaitLine(Docker.READY, Engine.LIMIT);
        assertTrue(
                container.out().stream()
                        .takeWhile(line -> !line.contains(Docker.READY))
                        .anyMatch(line -> line.contains("Enabling request processing")),
                "The container said 'ready' before the broker took requests");
    }

    private void produce(String value) {
        docker.shell("echo " + value + " | kafka-console-producer.sh --bootstrap-server 127.0.0.1:9092 --topic orders");
    }

    private void stop(RunningProcess container) {
        docker.shell("docker stop -t 120 kafka");
        assertEquals(ENDED_BY_SIGTERM, container.awaitExit(Engine.LIMIT));
        docker.shell("docker run --rm --volume kafka:/data " + Images.BASE + " ls /data/.kafka_cleanshutdown");
    }
}
