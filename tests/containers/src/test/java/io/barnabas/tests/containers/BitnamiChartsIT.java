package io.barnabas.tests.containers;

import static io.barnabas.tests.containers.BitnamiClient.BOOTSTRAP;
import static io.barnabas.tests.containers.BitnamiClient.BROKERS;
import static io.barnabas.tests.containers.BitnamiClient.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.tests.integration.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Our image in pods with the commands, variables, mounts, users and probes of Bitnami's charts. The manifests are ours, and an image
 * with Apache's jars stands in for Bitnami's images.
 */
@Tag("kubernetes")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class BitnamiChartsIT {
    private static final Path FILES = Installation.HOME.resolve("tests/containers/src/test/resources/bitnami");
    private static final String OURS = "barnabas:broker";
    private static final String APACHE = "apache:bitnami";

    @TempDir
    private static Path images;

    @TempDir
    private Path dir;

    private Kubernetes kubernetes;

    @BeforeEach
    void startKubernetes() throws Exception {
        Kubernetes.assumeAvailable();
        Path tar = images.resolve("images.tar");
        if (!Files.exists(tar)) {
            buildImages(tar);
        }
        kubernetes = Kubernetes.start(Files.createDirectory(dir.resolve("cluster")));
        kubernetes.load(tar);
        TestCertificates certificates =
                new TestCertificates(dir).issue("server", "CN=server", "zookeeper", "kafka-0.kafka-headless");
        kubernetes.kubectl(
                "create",
                "secret",
                "generic",
                "certificates",
                "--from-file=" + certificates.keyStore("server", Format.PEM),
                "--from-file=" + certificates.keyStore("server", Format.JKS),
                "--from-file=" + certificates.trustStore(Format.PEM),
                "--from-file=" + certificates.trustStore(Format.JKS));
    }

    private static void buildImages(Path tar) {
        try (Engine engine = Engine.start()) {
            Images.build(engine, "broker");
            String context = images.resolve("apache").toString();
            engine.run("cp", "-r", FILES.toString(), context);
            engine.run(
                    "cp",
                    "-rL",
                    Installation.HOME.resolve("tests/apache-kafka/target/libs").toString(),
                    context);
            engine.docker("build", "--network=none", "--tag", APACHE, context);
            engine.docker("save", "--output", tar.toString(), OURS, APACHE);
        }
    }

    @AfterEach
    void stopKubernetes() {
        if (kubernetes != null) {
            try (Kubernetes ending = kubernetes) {
                System.out.println(ending.state());
            }
        }
    }

    @Test
    void shouldReplaceApachePodByPodAndGoBackWithoutLosingARecordOrAProtection() throws IOException {
        // Given
        install("zookeeper", "zookeeper.yaml", APACHE);
        install("kafka", "kafka-31.yaml", APACHE);
        client("prepare");

        try (NodeLoad load = NodeLoad.start(kubernetes, BOOTSTRAP, BitnamiClient.login("app"), TOPIC, BROKERS)) {
            // When each kind of broker meets each kind of ZooKeeper
            for (String image : List.of(OURS, APACHE)) {
                swap("kafka", image, load);
                swap("zookeeper", image, load);
            }

            // Then
            load.finish();
        }
    }

    @Test
    void shouldStartInTheLayoutOfTheOlderChartsWithTlsToZooKeeper() throws IOException {
        // Given
        install("zookeeper", "zookeeper.yaml", OURS);

        // When
        install("kafka", "kafka-23.yaml", OURS);

        // Then
        Await.until("the job ends", Kubernetes.LIMIT, () -> !field("job/provisioning", ".status.conditions")
                .isEmpty());
        String job = kubernetes.kubectl("logs", "job/provisioning");
        assertTrue(job.contains("Created topic orders."), job);
        Await.until("the topic is on the volume", Kubernetes.LIMIT, () -> shell("kafka-0", "ls /bitnami/kafka/data")
                .contains("orders-0"));
        String anonymous = shell("zookeeper-0", "zookeeper-shell localhost:2181 ls / 2>&1");
        assertTrue(anonymous.contains("failed to authenticate"), anonymous);
        String znodes = shell("zookeeper-0", "zkCli.sh ls /kafka/brokers/topics 2>&1");
        assertTrue(znodes.contains("orders"), znodes);
        String topics = shell(
                "kafka-0",
                "kafka-topics.sh --bootstrap-server kafka-0.kafka-headless:9092 --list --command-config <(printf '%s\\n'"
                        + " security.protocol=SASL_SSL sasl.mechanism=PLAIN ssl.truststore.type=PEM"
                        + " ssl.truststore.location=/certificates/trusted.pem) 2>&1");
        assertTrue(topics.contains("orders"), topics);
    }

    private void install(String set, String manifest, String image) throws IOException {
        kubernetes.apply(Files.readString(FILES.resolve(manifest)).replace("$IMAGE", image));
        awaitRollout(set);
    }

    /** Changes nothing but the image. The partition of the update lets one more pod restart in each step. */
    private void swap(String set, String image, NodeLoad load) {
        updateFrom(set, BROKERS);
        kubernetes.kubectl("set", "image", "statefulset/" + set, "*=" + image);
        for (int ordinal = BROKERS - 1; ordinal >= 0; ordinal--) {
            String pod = set + "-" + ordinal;
            updateFrom(set, ordinal);
            awaitRollout(set);
            assertEquals(image, field("pod/" + pod, ".spec.containers[0].image"));
            client("check");
            load.awaitMore();
            assertEquals("0", field("pod/" + pod, ".status.containerStatuses[0].restartCount"), pod + " has crashed");
        }
    }

    private void updateFrom(String set, int ordinal) {
        String patch = "spec: {updateStrategy: {rollingUpdate: {partition: " + ordinal + "}}}";
        kubernetes.kubectl("patch", "statefulset/" + set, "--patch", patch);
    }

    private void awaitRollout(String set) {
        kubernetes.kubectl("rollout", "status", "statefulset/" + set, "--timeout=10m");
        if (set.equals("zookeeper")) {
            // The chart's probe does not wait until a server has joined the ensemble.
            for (String pod : List.of("zookeeper-0", "zookeeper-1", "zookeeper-2")) {
                Await.until(
                        pod + " has a leader", Kubernetes.LIMIT, () -> shell(pod, "echo srvr | nc -w 20 localhost 2181")
                                .contains("Mode: "));
            }
        }
    }

    private void client(String action) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = System.getProperty("java.class.path");
        kubernetes.run(java, "-XX:TieredStopAtLevel=1", "-cp", classPath, BitnamiClient.class.getName(), action);
    }

    private String field(String object, String path) {
        return kubernetes.kubectl("get", object, "--output=jsonpath={" + path + "}");
    }

    /** Returns the output, even if the command fails. */
    private String shell(String pod, String command) {
        return kubernetes.kubectl("exec", pod, "--container=server", "--", "bash", "-c", command + "; true");
    }
}
