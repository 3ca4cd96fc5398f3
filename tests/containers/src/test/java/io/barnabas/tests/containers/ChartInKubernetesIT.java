package io.barnabas.tests.containers;

import static io.barnabas.tests.containers.Release.TIMEOUT;
import static io.barnabas.tests.containers.Release.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the chart of {@code config/kubernetes} in {@link Kubernetes}, whose comment says what to install.
 * {@code -Dcontainers.image=FILE} names a saved image {@code barnabas:broker}, which spares its build.
 *
 * <p>Pods run on one node only. No load balancer exists, and nothing enforces the NetworkPolicy or a limit of resources.
 */
@Tag("kubernetes")
class ChartInKubernetesIT {
    private static final String PASSWORD = "password-of-admin";
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 8;
    private static final String ONE_BROKER = "broker.replicas=1,broker.replicationFactor=1,zookeeper.replicas=1";

    @TempDir
    static Path shared;

    @TempDir
    Path dir;

    private Kubernetes kubernetes;
    private Release kafka;
    private TestCertificates certificates;

    @RegisterExtension
    final AfterTestExecutionCallback stateAfterFailure = test -> {
        if (test.getExecutionException().isPresent()) {
            System.out.println(kubernetes.state());
        }
    };

    @BeforeEach
    void startKubernetes() throws Exception {
        kubernetes = Kubernetes.start(Files.createDirectory(dir.resolve("cluster")));
        kafka = new Release(kubernetes, "kafka");
        // With this label, the API server refuses a pod that runs as root or keeps a privilege.
        kubernetes.kubectl("label", "namespace", "default", "pod-security.kubernetes.io/enforce=restricted");
        kubernetes.apply(
                """
                apiVersion: v1
                kind: Secret
                metadata: {name: passwords}
                stringData: {admin-password: %s, zookeeper-password: password-of-zookeeper}
                """
                        .formatted(PASSWORD));
        certificates = new TestCertificates(dir);
        issueCertificate("first");
    }

    @AfterEach
    void stopKubernetes() {
        if (kubernetes != null) {
            kubernetes.close();
        }
    }

    @Test
    void shouldFailNoWriteAndLoseNoRecordFromInstallToReinstall() throws Exception {
        // Given
        loadImage();
        kafka.install("tls.secret=certificate");
        kafka.createTopic(TOPIC, PARTITIONS);
        try (NodeLoad load =
                NodeLoad.start(kubernetes, kafka.bootstrap(), login("admin", PASSWORD), TOPIC, PARTITIONS)) {
            // When: scaling comes first, because the balancer leaves a restarted broker alone for 15 minutes.
            addFourthBroker();
            load.awaitMore();
            removeFourthBroker();
            load.awaitMore();
            deletePods();
            load.awaitMore();
            evictPods(load);
            restartAllByUpgrade();
            load.awaitMore();

            // Then
            load.finish();
            reinstall();
            load.finish();
        }
    }

    private void addFourthBroker() {
        List<String> before = kafka.pods("broker", ".metadata.uid");
        kafka.upgrade("broker.replicas=4");
        assertEquals(before, kafka.pods("broker", ".metadata.uid").subList(0, 3), "scaling restarts no broker");
        kafka.tool("kafka-balance.sh --execute");
        assertEquals(PARTITIONS * 3 / 4, kafka.replicasOn(3));
    }

    private void removeFourthBroker() {
        List<String> before = kafka.pods("broker", ".metadata.uid");
        assertRefused(kafka.startUpgrade("broker.replicas=3"), "still have replicas: 3");
        assertRefused(kubernetes.launch("helm", "rollback", "kafka", "1"), "still have replicas: 3");
        // After a refused rollback, Helm accepts no upgrade until another rollback has succeeded.
        kubernetes.helm("rollback", "kafka", "2");
        assertEquals(before, kafka.pods("broker", ".metadata.uid"));

        kafka.tool("kafka-balance.sh --drain 3");
        kafka.upgrade("broker.replicas=3");
        kubernetes.kubectl("wait", "pod", "kafka-broker-3", "--for=delete", TIMEOUT);
        assertEquals(0, kafka.replicasOn(3));
    }

    private void deletePods() {
        kubernetes.kubectl("delete", "pod", "kafka-broker-1", "kafka-zookeeper-1");
        kafka.awaitReady("kafka-broker-1");
        kafka.awaitReady("kafka-zookeeper-1");
    }

    /** Does what {@code kubectl drain} does. While the node is cordoned, an evicted pod cannot return. */
    private void evictPods(NodeLoad load) {
        kubernetes.kubectl("cordon", "node");
        for (String set : List.of("kafka-broker", "kafka-zookeeper")) {
            kubernetes.kubectl("wait", "pdb", set, "--for=jsonpath={.status.disruptionsAllowed}=1", TIMEOUT);
            Kubernetes.output(evict(set + "-0"));
            kubernetes.kubectl("wait", "pod", set + "-0", "--for=jsonpath={.status.phase}=Pending", TIMEOUT);
            assertRefused(evict(set + "-2"), "disruption budget");
        }
        load.awaitMore();
        kubernetes.kubectl("uncordon", "node");
        kafka.awaitReady();
    }

    private RunningProcess evict(String pod) {
        String path = "/api/v1/namespaces/default/pods/" + pod + "/eviction";
        RunningProcess request = kubernetes.launch("kubectl", "create", "--raw", path, "--filename", "-");
        request.type(
                "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"" + pod + "\"}}");
        return request;
    }

    /** Changes brokers and ZooKeeper at once, as a new image does. */
    private void restartAllByUpgrade() {
        List<String> before = allPods(".metadata.uid");
        kafka.upgrade("broker.settings.log\\.retention\\.hours=100", "zookeeper.heap=200m");
        assertTrue(Collections.disjoint(before, allPods(".metadata.uid")), "all pods are new");
        assertEquals(Collections.nCopies(6, "0"), allPods(".status.containerStatuses[0].restartCount"));
        assertContains("log.retention.hours=100 ", kafka.tool("kafka-configs.sh --describe --all --broker 2"));
    }

    private void reinstall() {
        kubernetes.helm("uninstall", "kafka", "--cascade=foreground", "--wait", TIMEOUT);
        assertEquals(List.of(), allPods(".metadata.name"));
        assertRefused(kafka.startInstall("tls.secret=certificate"), "data-kafka-broker-3");
        kubernetes.kubectl("delete", "pvc", "data-kafka-broker-3");
        kafka.install("tls.secret=certificate");
    }

    @Test
    void shouldKeepZooKeepersDataWhenTwoOfItsVolumesAreLost() {
        // Given
        loadImage();
        kafka.install("broker.replicas=1,broker.replicationFactor=1");
        kafka.createTopic(TOPIC, 1);

        // When the two empty servers start before the survivor
        kubernetes.kubectl("scale", "statefulset/kafka-zookeeper", "--replicas=0");
        Await.until("ZooKeeper has stopped", Kubernetes.LIMIT, () -> {
            Await.backOff(1000);
            return kafka.pods("zookeeper", ".metadata.name").isEmpty();
        });
        kubernetes.kubectl("delete", "pvc", "data-kafka-zookeeper-0", "data-kafka-zookeeper-1");
        kubernetes.kubectl("scale", "statefulset/kafka-zookeeper", "--replicas=2");
        kubernetes.kubectl("wait", "pod", "kafka-zookeeper-1", "--for=create", TIMEOUT);
        kubernetes.kubectl("wait", "pod", "kafka-zookeeper-1", "--for=jsonpath={.status.phase}=Running", TIMEOUT);
        try (RunningProcess log = kubernetes.launch("kubectl", "logs", "--follow", "kafka-zookeeper-1")) {
            log.awaitLine("or for the servers [3]", Kubernetes.LIMIT);
        }
        kubernetes.kubectl("scale", "statefulset/kafka-zookeeper", "--replicas=3");
        kafka.awaitReady();

        // Then
        String list = "exec kafka-zookeeper-0 -- zookeeper-shell.sh 127.0.0.1:2181 ls /brokers/topics";
        assertContains(TOPIC, kubernetes.kubectl(list.split(" ")));
    }

    @Test
    void shouldGiveTheBrokersAnIdentityWithoutARestartOfZooKeeper() {
        // Given
        loadImage();
        kafka.install(ONE_BROKER, "commonLabels.team=shop");
        List<String> zooKeeper = kafka.pods("zookeeper", ".metadata.uid");
        kubernetes.kubectl("create", "priorityclass", "high", "--value=7");
        kubernetes.kubectl("create", "secret", "generic", "cloud", "--from-literal=REGION=north");

        // When
        kafka.upgrade(
                "serviceAccount.create=true",
                "broker.image=docker.io/library/barnabas:broker",
                "broker.priorityClassName=high",
                "broker.podLabels.team=data",
                "broker.extraEnvVarsSecret=cloud",
                "broker.extraEnvVars[0].name=TOKEN,broker.extraEnvVars[0].value=/mnt/cloud/token",
                "broker.extraVolumes[0].name=cloud",
                "broker.extraVolumes[0].projected.sources[0].serviceAccountToken.path=token",
                "broker.extraVolumeMounts[0].name=cloud,broker.extraVolumeMounts[0].mountPath=/mnt/cloud");

        // Then
        assertEquals(List.of("kafka-broker"), kafka.pods("broker", ".spec.serviceAccountName"));
        assertEquals(List.of("7"), kafka.pods("broker", ".spec.priority"));
        assertEquals(List.of("data", "shop"), allPods(".metadata.labels.team"));
        assertEquals(
                "north",
                kubernetes.kubectl("exec", "kafka-broker-0", "--", "sh", "-c", "grep -q . $TOKEN && echo $REGION"));
        assertEquals(zooKeeper, kafka.pods("zookeeper", ".metadata.uid"));
    }

    @Test
    void shouldServeOnlyUsersWithPermissionsThroughANodePort() throws Exception {
        // Given
        loadImage();
        kafka.install(
                ONE_BROKER, "tls.secret=certificate", "external.type=NodePort", "external.host=" + Kubernetes.NODE);
        String outside = Kubernetes.NODE + ":30940";
        kafka.createTopic(TOPIC, 1);

        // When
        kafka.tool("kafka-configs.sh --alter --user alice --add-config SCRAM-SHA-512=[password=of-alice]");
        kafka.tool("kafka-acls.sh --add --allow-principal User:alice --operation All --topic " + TOPIC);

        // Then
        try (NodeLoad load = NodeLoad.start(kubernetes, outside, login("alice", "of-alice"), TOPIC, 1)) {
            load.finish();
        }
        assertRefused(createTopic(outside, login("alice", "of-alice")), "Authorization failed");
        assertRefused(createTopic(outside, login("admin", "wrong")), "Authentication failed");
        assertRefused(readZooKeeperWithoutLogin(), "authenticat");
        assertRefused(kubernetes.launch("curl", "--insecure", "https://" + kafka.host() + ":8090/metrics"), "connect");
    }

    @Test
    void shouldServeMetricsAndARenewedCertificateWithoutARestart() throws Exception {
        // Given
        loadImage();
        kafka.install(ONE_BROKER, "tls.secret=certificate", "metrics.enabled=true");
        String authority = certificates.trustStore(Format.PEM).toString();
        String metrics = "https://kafka-broker-0." + kafka.host() + ":8090/metrics";

        // When
        String renewed = issueCertificate("renewed");

        // Then
        assertContains(
                "kafka_",
                kubernetes.run("curl", "--fail", "--user", "admin:" + PASSWORD, "--cacert", authority, metrics));
        assertContains("znode_count", kubernetes.run("curl", "--fail", "http://kafka-zookeeper:7000/metrics"));
        Await.until("the broker presents the new certificate", Duration.ofMinutes(6), () -> {
            Await.backOff(1000);
            return kubernetes
                    .run("sh", "-c", "openssl s_client -connect " + kafka.bootstrap() + " < /dev/null || true")
                    .contains(renewed);
        });
        assertEquals(List.of("0"), kafka.pods("broker", ".status.containerStatuses[0].restartCount"));
    }

    @Test
    void shouldRunWithoutSaslAndTlsOnAnExternalEnsemble() {
        // Given
        loadImage();
        kafka.install(ONE_BROKER);
        Release guest = new Release(kubernetes, "guest");

        // When
        guest.install(
                ONE_BROKER,
                "sasl.enabled=false",
                "zookeeper.external.connect=kafka-zookeeper:2181/guest",
                "zookeeper.external.user=kafka");
        guest.createTopic(TOPIC, 1);

        // Then
        try (NodeLoad load = NodeLoad.start(kubernetes, guest.bootstrap(), Map.of(), TOPIC, 1)) {
            load.finish();
        }
        assertEquals(List.of(), guest.pods("zookeeper", ".metadata.name"));
        assertEquals(0, kafka.replicasOn(0));
    }

    @Test
    void shouldSpreadPodsAndSelectTheRightOnesForPolicyAndLoadBalancers() {
        // Given: nodes without a kubelet. The scheduler prefers the large ones, which are all in one zone.
        kubernetes.kubectl("cordon", "node");
        Map.of("a1", 64, "a2", 64, "a3", 64, "b1", 1, "c1", 1).forEach(this::addNode);

        // When
        Kubernetes.output(kafka.startInstall(
                "onePodPerNode=true",
                "broker.resources.requests.cpu=500m",
                "tls.secret=certificate",
                "external.type=LoadBalancer",
                "external.host=kafka-\\{id}.example.com"));

        // Then
        for (String role : List.of("broker", "zookeeper")) {
            List<String> zones = awaitNodes(role, 3).stream()
                    .map(node -> node.substring(0, 1))
                    .sorted()
                    .toList();
            assertEquals(List.of("a", "b", "c"), zones, role);
        }
        assertEquals(List.of("kafka-broker-1"), selected("service/kafka-external-1", ".spec.selector"));
        assertEquals(
                "LoadBalancer",
                kubernetes.kubectl("get", "service/kafka-external-1", "--output=jsonpath={.spec.type}"));
        assertPolicyAdmitsOnlyOurPods();
        kubernetes.kubectl("scale", "statefulset/kafka-broker", "--replicas=6");
        assertEquals(Set.of("a1", "a2", "a3", "b1", "c1"), Set.copyOf(awaitNodes("broker", 5)));
        Await.until("the sixth broker finds no node", Kubernetes.LIMIT, () -> kafka.pods(
                        "broker", ".status.conditions[*].message")
                .toString()
                .contains("anti-affinity"));
    }

    private void addNode(String name, int cpus) {
        kubernetes.apply(
                """
                apiVersion: v1
                kind: Node
                metadata: {name: %s, labels: {kubernetes.io/hostname: %1$s, topology.kubernetes.io/zone: zone-%s}}
                status: {allocatable: {cpu: %d, memory: %3$dGi, pods: 10}}
                """
                        .formatted(name, name.charAt(0), cpus));
    }

    private List<String> awaitNodes(String role, int pods) {
        Await.until(
                pods + " pods have a node", Kubernetes.LIMIT, () -> nodes(role).size() >= pods);
        return nodes(role);
    }

    private List<String> nodes(String role) {
        return kafka.pods(role, ".spec.nodeName").stream()
                .filter(node -> !node.isEmpty())
                .toList();
    }

    private void assertPolicyAdmitsOnlyOurPods() {
        String policy = "networkpolicy/kafka-zookeeper";
        List<String> servers = kafka.pods("zookeeper", ".metadata.name");
        String source = "(index (index .spec.ingress %d).from 0).podSelector.matchLabels";
        assertEquals(servers, selected(policy, ".spec.podSelector.matchLabels"));
        assertEquals(kafka.pods("broker", ".metadata.name"), selected(policy, source.formatted(0)));
        assertEquals(servers, selected(policy, source.formatted(1)));
        String ports = "--output=jsonpath={range .spec.ingress[*]}{.ports[*].port};{end}";
        assertEquals("2181;2181 2888 3888;", kubernetes.kubectl("get", policy, ports));
    }

    /** The pods that have the labels in a field of an object. */
    private List<String> selected(String object, String field) {
        String labels =
                kubernetes.kubectl("get", object, "--template={{range $k, $v := " + field + "}},{{$k}}={{$v}}{{end}}");
        String names = "--output=jsonpath={.items[*].metadata.name}";
        return List.of(kubernetes
                .kubectl("get", "pods", "--selector", labels.substring(1), names)
                .split(" "));
    }

    private void loadImage() {
        Path tar = Path.of(System.getProperty(
                "containers.image", shared.resolve("image.tar").toString()));
        kubernetes.load(Files.exists(tar) ? tar : Images.save("broker", tar));
    }

    /** Puts a new certificate into the Secret, and returns it. */
    private String issueCertificate(String name) throws Exception {
        certificates.issue(name, "CN=kafka", kafka.host(), "*." + kafka.host(), Kubernetes.NODE);
        String[] pem = Files.readString(certificates.keyStore(name, Format.PEM)).split("(?<=END PRIVATE KEY-----\n)");
        kubernetes.apply(
                """
                apiVersion: v1
                kind: Secret
                metadata: {name: certificate}
                stringData:
                  tls.key: |
                %s  tls.crt: |
                %s  ca.crt: |
                %s"""
                        .formatted(
                                pem[0].indent(4),
                                pem[1].indent(4),
                                Files.readString(certificates.trustStore(Format.PEM))
                                        .indent(4)));
        return pem[1].substring(0, pem[1].indexOf("-----END"));
    }

    private Map<String, String> login(String user, String password) throws Exception {
        String module =
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";";
        return Map.of(
                "security.protocol", "SASL_SSL",
                "sasl.mechanism", "SCRAM-SHA-512",
                "sasl.jaas.config", module.formatted(user, password),
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", certificates.trustStore(Format.PEM).toString());
    }

    private RunningProcess createTopic(String bootstrap, Map<String, String> settings) throws Exception {
        List<String> lines = settings.entrySet().stream().map(Object::toString).toList();
        String file = Files.write(dir.resolve("client.properties"), lines).toString();
        return kubernetes.launch(
                script("kafka-topics.sh"),
                "--bootstrap-server",
                bootstrap,
                "--command-config",
                file,
                "--create",
                "--topic",
                "other");
    }

    private RunningProcess readZooKeeperWithoutLogin() {
        return kubernetes.launch(script("zookeeper-shell.sh"), "kafka-zookeeper:2181", "ls", "/brokers/ids");
    }

    private static String script(String name) {
        return Installation.HOME.resolve("bin").resolve(name).toString();
    }

    private List<String> allPods(String jsonPath) {
        return Stream.of("broker", "zookeeper")
                .flatMap(role -> kafka.pods(role, jsonPath).stream())
                .toList();
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), () -> "no " + expected + " in\n" + text);
    }
}
