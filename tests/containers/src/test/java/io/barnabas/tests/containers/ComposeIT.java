package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files in {@code config/compose}, used as their first lines say, and files that were written for other images. */
@Tag("containers")
class ComposeIT {
    private static final String ONE = "docker-compose -f config/compose/one-broker.yaml ";
    private static final String THREE = "docker-compose -f config/compose/three-brokers.yaml ";
    private static final String CURL = "curl --silent --show-error --fail ";

    @RegisterExtension
    final Docker docker = new Docker();

    @BeforeEach
    void buildImage() {
        docker.locate("docker-compose");
        // The name server of Docker needs it.
        docker.locate("iptables");
        docker.engine().docker("tag", Images.build(docker.engine(), "broker"), "barnabas");
    }

    @Test
    void shouldKeepZooKeepersDataWhenTwoOfItsVolumesAreLost() {
        // Given: a write without the third server is certainly on the first.
        String start = THREE + "up --wait zookeeper-1 zookeeper-2 zookeeper-3";
        String shell = THREE + "exec -T zookeeper-2 zookeeper-shell.sh 127.0.0.1:2181 ";
        docker.shell(start);
        docker.shell(THREE + "stop zookeeper-3");
        docker.await(shell + "create /kept 2>&1", "already exists");

        // When the two empty servers start before the survivor
        docker.shell(THREE + "down");
        docker.shell("docker volume rm barnabas-cluster_zookeeper-2 barnabas-cluster_zookeeper-3");
        docker.shell(THREE + "up --detach zookeeper-2 zookeeper-3");
        docker.await(THREE + "logs zookeeper-3", "or for the servers [1]");
        docker.shell(start);

        // Then
        String znodes = docker.shell(shell + "ls /");
        assertTrue(znodes.contains("[kept, zookeeper]"), znodes);
    }

    @Test
    void shouldKeepARecordWithItsSchemaAndShowBothInTheConsole() {
        // Given
        String avro =
                " --bootstrap-server 127.0.0.1:9092 --topic orders --property schema.registry.url=http://127.0.0.1:8081";
        docker.shell(ONE + "up --wait");
        docker.shell("echo 4711 | kafka-avro-console-producer.sh" + avro + " --property 'value.schema=\"long\"'");

        // When
        docker.shell(ONE + "down");
        docker.shell(ONE + "up --wait");

        // Then
        assertEquals(
                "4711",
                docker.shell("kafka-avro-console-consumer.sh" + avro
                        + " --from-beginning --max-messages 1 --timeout-ms 180000"));
        docker.await(CURL + "127.0.0.1:8090/topics", "orders");
        docker.await(CURL + "127.0.0.1:8090/schemas", "orders-value");
        assertEquals(List.of("127.0.0.1:8081", "127.0.0.1:8090", "127.0.0.1:9092"), publishedPorts());
    }

    @Test
    void shouldServeWithoutABrokerAndAZooKeeperServerAndKeepItsDataInAnUpgrade() {
        // Given
        String brokers = "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094";
        String produce = " | kafka-console-producer.sh --bootstrap-server " + brokers + " --topic orders";
        buildImageWithoutVolumes();
        docker.shell(THREE + "up --wait");
        docker.shell("seq 1 100" + produce);

        // When
        docker.shell(THREE + "stop broker-2");
        docker.shell(THREE + "stop --timeout 120 zookeeper-3");
        docker.shell("seq 101 200" + produce);
        docker.shell(THREE + "down");
        buildImage();
        docker.shell(THREE + "up --wait");

        // Then
        assertEquals(
                IntStream.rangeClosed(1, 200).boxed().toList(),
                docker.consume(brokers, "orders", 200).stream()
                        .map(Integer::valueOf)
                        .sorted()
                        .toList());
        String topic = docker.shell("kafka-topics.sh --bootstrap-server " + brokers + " --describe --topic orders");
        assertEquals(
                3,
                topic.lines()
                        .filter(line -> line.matches(".*Isr: \\d,\\d,\\d\\b.*"))
                        .count(),
                topic);
        for (int port = 8090; port <= 8092; port++) {
            docker.await(CURL + "127.0.0.1:" + port + "/topics", "orders");
        }
        List<String> ports = publishedPorts();
        assertEquals(6, ports.size(), ports::toString);
        assertTrue(ports.stream().allMatch(port -> port.startsWith("127.0.0.1:")), ports::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"confluent", "wurstmeister"})
    void shouldKeepTheDataOfAFileForOtherImagesWhenItsContainersAreRecreated(String name) {
        // Given
        Images.build(docker.engine(), "zookeeper");
        String compose = "docker-compose -f tests/containers/src/test/resources/compose/" + name + ".yaml ";
        docker.shell(compose + "up --wait");
        docker.shell("echo one | kafka-console-producer.sh --bootstrap-server 127.0.0.1:9092 --topic orders");

        // When
        docker.shell(compose + "stop --timeout 120");
        docker.shell(compose + "up --wait --force-recreate");

        // Then
        assertEquals(List.of("one"), docker.consume("127.0.0.1:9092", "orders", 1));
    }

    /** Stands in for an earlier image. It writes all data to the volumes that the file names. */
    private void buildImageWithoutVolumes() {
        docker.shell("cp scripts/container/Dockerfile* $TMPDIR && sed -i /^VOLUME/d $TMPDIR/Dockerfile"
                + " && docker build --network=host --tag barnabas --file $TMPDIR/Dockerfile .");
    }

    private List<String> publishedPorts() {
        return docker.shell("docker ps --quiet | xargs -n 1 docker port | sed 's/.* -> //' | sort")
                .lines()
                .toList();
    }
}
