package io.barnabas.tests.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.plugins.PluginJars;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each further target of the Dockerfile does its job. The containers have no Maven, and no way to download anything. */
@Tag("containers")
class TargetsIT {
    /** The engine's network, in which the containers and the test's commands find each other at 127.0.0.1. */
    private static final String NETWORK = "--network=host";

    private static final String BROKER = "127.0.0.1:9092";
    private static final String ADVERTISED = "-eKAFKA_ADVERTISED_LISTENERS=PLAINTEXT://" + BROKER;
    private static final String CREATE = "kafka-topics.sh --bootstrap-server " + BROKER + " --create --topic ";
    private static final String CURL = "curl --silent --show-error --fail --header 'Content-Type: application/json' ";

    @RegisterExtension
    final Docker docker = new Docker();

    @Test
    void shouldCoordinateABrokerAndKeepItsDataWithoutAnyVariable() {
        // Given
        docker.run("zookeeper", NETWORK, "--name=zookeeper");
        docker.await("docker exec zookeeper zkServer.sh status", "Mode: standalone");
        docker.run("broker", NETWORK, "-eKAFKA_ZOOKEEPER_CONNECT=127.0.0.1:2181", ADVERTISED)
                .awaitLine("] started (kafka.server.KafkaServer)", Engine.LIMIT);
        docker.shell(CREATE + "orders");

        // When a new container gets its volumes
        docker.shell("docker stop -t 120 zookeeper");
        docker.run("zookeeper", NETWORK, "--name=successor", "--volumes-from=zookeeper");

        // Then
        docker.await("docker exec successor zkCli.sh ls /brokers/topics", "[orders]");
    }

    @Test
    void shouldHoldTheReleaseOnceAndNameItsVersion() {
        // Given
        String image = Images.build(docker.engine(), "broker");
        String version = docker.shell(
                "docker inspect -f '{{index .Config.Labels \"org.opencontainers.image.version\"}}' " + image);

        // When the files of all layers are listed
        String files = docker.shell("docker save " + image
                + " | tar -x --to-command='tar -t 2> /dev/null || :' | grep /libs/barnabas-broker-");

        // Then
        assertEquals("opt/barnabas/libs/barnabas-broker-" + version + ".jar", files);
    }

    @Test
    void shouldKeepSchemasInTheBroker() {
        // Given
        docker.run("broker", NETWORK).awaitLine(Docker.READY, Engine.LIMIT);
        docker.run("schema-registry", NETWORK, "-eSCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS=" + BROKER);
        docker.await(CURL + "127.0.0.1:8081/subjects", "[]");

        // When
        docker.shell(CURL + "--data '{\"schema\": \"\\\"long\\\"\"}' 127.0.0.1:8081/subjects/orders-value/versions");

        // Then
        docker.await(
                "kafka-console-consumer.sh --bootstrap-server " + BROKER
                        + " --topic _schemas --partition 0 --offset 0 --timeout-ms 5000",
                "orders-value");
    }

    @Test
    void shouldRunAConnectorAndOfferThoseOfTheImage() {
        // Given
        docker.run("broker", NETWORK).awaitLine(Docker.READY, Engine.LIMIT);
        docker.run(
                "connect",
                NETWORK,
                "--name=connect",
                "-eCONNECT_BOOTSTRAP_SERVERS=" + BROKER,
                "-eCONNECT_REST_ADVERTISED_HOST_NAME=127.0.0.1",
                "-eCONNECT_GROUP_ID=connect",
                "-eCONNECT_KEY_CONVERTER=org.apache.kafka.connect.storage.StringConverter",
                "-eCONNECT_VALUE_CONVERTER=org.apache.kafka.connect.storage.StringConverter",
                "-eCONNECT_CONFIG_STORAGE_TOPIC=configs",
                "-eCONNECT_CONFIG_STORAGE_REPLICATION_FACTOR=1",
                "-eCONNECT_OFFSET_STORAGE_TOPIC=offsets",
                "-eCONNECT_OFFSET_STORAGE_REPLICATION_FACTOR=1",
                "-eCONNECT_STATUS_STORAGE_TOPIC=states",
                "-eCONNECT_STATUS_STORAGE_REPLICATION_FACTOR=1");
        docker.await(CURL + "127.0.0.1:8083/health", "healthy");
        docker.shell("docker exec connect sh -c 'seq 2 > /tmp/lines'");

        // When
        docker.shell(
                CURL + "--request PUT 127.0.0.1:8083/connectors/lines/config"
                        + " --data '{\"connector.class\": \"FileStreamSource\", \"file\": \"/tmp/lines\", \"topic\": \"lines\"}'");

        // Then
        assertEquals(List.of("1", "2"), docker.consume(BROKER, "lines", 2));
        String plugins = docker.shell(CURL + "127.0.0.1:8083/connector-plugins");
        for (String plugin : List.of("PostgresConnector", "JdbcSinkConnector", "ElasticsearchSinkConnector")) {
            assertTrue(plugins.contains(plugin), plugins);
        }
    }

    @Test
    void shouldObeyAPluginThatIsMountedIntoItsLibraries() {
        // Given
        docker.run(
                        "plugins",
                        NETWORK,
                        ADVERTISED,
                        "--volume=" + PluginJars.EXAMPLES + ":/opt/barnabas/libs/example-plugins.jar:ro",
                        "-eKAFKA_CREATE_TOPIC_POLICY_CLASS_NAME=com.example.plugins.EchoPolicy",
                        "-eKAFKA_EXAMPLE_VETOED_WORD=secret")
                .awaitLine(Docker.READY, Engine.LIMIT);

        // When
        docker.shell(CREATE + "orders");
        String refusal = docker.shell("! " + CREATE + "secrets --partitions 7 2>&1");

        // Then
        assertTrue(refusal.contains("secrets 7"), refusal);
    }

    @Test
    void shouldServeRecordsThatAreOnlyInS3() {
        // Given
        startS3WithBucket("history");
        RunningProcess broker = docker.run(
                "s3",
                NETWORK,
                ADVERTISED,
                "-eKAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1",
                "-eKAFKA_REMOTE_LOG_METADATA_TOPIC_REPLICATION_FACTOR=1",
                "-eKAFKA_BARNABAS_TIER_URL=s3://history/kafka",
                "-eKAFKA_BARNABAS_TIER_S3_ENDPOINT=http://127.0.0.1:8333",
                "-eKAFKA_REMOTE_LOG_MANAGER_TASK_INTERVAL_MS=1000",
                "-eKAFKA_LOG_RETENTION_CHECK_INTERVAL_MS=1000",
                "-eAWS_ACCESS_KEY_ID=broker",
                "-eAWS_SECRET_ACCESS_KEY=swordfish");
        broker.awaitLine("has passed its test", Engine.LIMIT);
        broker.awaitLine(Docker.READY, Engine.LIMIT);
        docker.await(CREATE + "orders --config remote.storage.enable=true --config local.retention.ms=1", "Created");

        // When
        docker.shell("seq 100 | kafka-console-producer.sh --bootstrap-server " + BROKER + " --topic orders");
        docker.await(
                "kafka-get-offsets.sh --bootstrap-server " + BROKER + " --topic orders --time earliest-local",
                "orders:0:100");

        // Then
        assertEquals(
                IntStream.rangeClosed(1, 100).mapToObj(Integer::toString).toList(),
                docker.consume(BROKER, "orders", 100));
    }

    /** SeaweedFS runs in a container too, because it leaves files in /tmp. */
    private void startS3WithBucket(String bucket) {
        String weed = docker.locate("weed");
        Images.build(docker.engine(), "broker");
        docker.shell("docker run --detach " + NETWORK + " --volume '" + weed + ":/weed:ro'"
                + " -eAWS_ACCESS_KEY_ID=broker -eAWS_SECRET_ACCESS_KEY=swordfish " + Images.BASE
                + " /weed server -s3 -dir=/tmp -ip=127.0.0.1 -master.telemetry=false -master.peers=none"
                + " -volume.max=100 -volume.minFreeSpace=0 -master.volumeSizeLimitMB=100");
        docker.await("curl --silent --request POST 127.0.0.1:8888/buckets/" + bucket + "/", bucket);
        docker.await("curl --silent 127.0.0.1:8333/" + bucket, "AccessDenied");
    }
}
