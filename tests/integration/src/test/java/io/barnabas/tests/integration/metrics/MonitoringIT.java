package io.barnabas.tests.integration.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.common.Json;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SmallDisk;
import io.barnabas.tests.integration.SteadyGroup;
import io.barnabas.tests.integration.SteadyProducer;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard and the alerts of {@code config/monitoring} with a real Prometheus. */
@Tag("thorough")
class MonitoringIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int BROKERS = 3;
    private static final int DISK_MB = 128;
    private static final String TOPIC = "orders";
    private static final int RECORDS_PER_SECOND = 400;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @BeforeEach
    void requirePrometheus() {
        Set<String> missing = Prometheus.missing();
        if (!missing.isEmpty()) {
            System.out.println("MonitoringIT: skipped, not installed: " + missing);
        }
        assumeTrue(missing.isEmpty(), () -> "not installed: " + missing);
    }

    @Test
    void shouldFireEachAlertInItsSituationOnly() {
        promtool("check", "config", Prometheus.FILES.resolve("prometheus.yml").toString());
        promtool("test", "rules", "tests/integration/src/test/monitoring/kafka-alerts-test.yml");
    }

    private static void promtool(String... arguments) {
        List<String> command = new ArrayList<>(List.of("promtool"));
        command.addAll(List.of(arguments));
        try (RunningProcess promtool = RunningProcess.start("promtool", Installation.HOME, Map.of(), command)) {
            assertEquals(0, promtool.awaitExit(LIMIT), promtool::transcript);
        }
    }

    @Test
    void shouldShowEverythingAndAlertOnFailures() throws Exception {
        String obstacle = SmallDisk.obstacle(work);
        assumeTrue(obstacle.isEmpty(), () -> "no volume can be mounted here: " + obstacle);
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.startedWithMetrics(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, BROKERS));
                SmallDisk disk = SmallDisk.mounted(cluster.broker(3).dataDir(), DISK_MB)) {
            // Given
            List<String> listeners = start(cluster);
            createTopicAndQuotas(cluster);
            try (SteadyProducer producer = SteadyProducer.apache(cluster.bootstrap(), TOPIC, 2, RECORDS_PER_SECOND);
                    SteadyGroup group = new SteadyGroup(cluster.bootstrap(), "billing", TOPIC, 1)) {
                producer.awaitMore(1, cluster);
                group.awaitMore(1, cluster);
                try (Prometheus prometheus = Prometheus.started(work, listeners, zooKeeper.metricsAddresses())) {
                    // Then
                    prometheus.awaitResults(PublicMetrics.queries());
                    prometheus.awaitResults(dashboardQueries());
                    prometheus.awaitQuiet();

                    // When
                    group.close();
                    disk.fillUp(0);
                    // Then
                    prometheus.awaitAlerts("KafkaConsumerLagGrows", "KafkaConsumersMissing", "KafkaDiskFull");

                    // When
                    cluster.broker(2).kill();
                    // Then
                    prometheus.awaitAlerts("KafkaBrokerDown", "KafkaUnderReplicatedPartitions");
                }
            }
        }
    }

    @Test
    void shouldShowTheRolesOfZooKeeperAndAlertOnALostQuorum() throws Exception {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.startedWithMetrics(work, 3);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 1));
                Prometheus prometheus = Prometheus.started(work, List.of(), zooKeeper.metricsAddresses())) {
            // Given
            String console = start(cluster).get(0);
            prometheus.awaitResults(dashboardQueries().stream()
                    .filter(query -> query.contains("job=\"zookeeper\""))
                    .toList());
            prometheus.awaitResults(List.of("count(quorum_size) == 3", "synced_followers == 2", "process_open_fds"));
            awaitRoles(console, "follower", "follower", "leader");
            int leader = zooKeeper.leader();

            // When
            zooKeeper.kill(leader % 3 + 1);
            // Then
            prometheus.awaitAlerts("only a server is down", Set.of("ZooKeeperServerDown")::equals);
            awaitRoles(console, "follower", "leader", "unreachable");

            // When
            zooKeeper.kill((leader + 1) % 3 + 1);
            // Then
            prometheus.awaitAlerts("ZooKeeperQuorumLost");
            awaitRoles(console, "no quorum", "unreachable", "unreachable");
        }
    }

    /** @param expected in alphabetical order */
    private static void awaitRoles(String console, String... expected) {
        HttpClient http = HttpClient.newHttpClient();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + console + "/brokers"))
                .timeout(LIMIT)
                .build();
        Pattern role = Pattern.compile("(?<=>)(leader|follower|no quorum|unreachable)(?=\\s*<)");
        Await.until("the roles are " + List.of(expected), LIMIT, () -> role.matcher(
                        http.send(request, BodyHandlers.ofString()).body())
                .results()
                .map(MatchResult::group)
                .sorted()
                .toList()
                .equals(List.of(expected)));
    }

    /** Returns the addresses of the brokers' HTTP listeners. */
    private static List<String> start(BrokerCluster cluster) {
        List<String> listeners = new ArrayList<>();
        for (ClusterBroker broker : cluster.brokers()) {
            String listener = "127.0.0.1:" + Ports.free();
            broker.launch(Product.BARNABAS, "barnabas.http.listener=" + listener);
            listeners.add(listener);
        }
        cluster.brokers().forEach(ClusterBroker::awaitStarted);
        return listeners;
    }

    private static void createTopicAndQuotas(BrokerCluster cluster) {
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            admin.awaitBrokers(1, 2, 3);
            // Broker 3 leads none of them, so producers continue when its disk is full.
            admin.create(TOPIC, List.of(List.of(1, 2, 3), List.of(2, 1, 3)));
            // Clients have metrics of their own while they have a quota.
            Map<String, String> eachClient = new HashMap<>();
            eachClient.put(ClientQuotaEntity.CLIENT_ID, null);
            ClusterAdmin.get(admin.admin()
                    .alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(eachClient),
                            List.of(
                                    new ClientQuotaAlteration.Op("producer_byte_rate", 1e9),
                                    new ClientQuotaAlteration.Op("consumer_byte_rate", 1e9),
                                    new ClientQuotaAlteration.Op("request_percentage", 1e4)))))
                    .all());
        }
    }

    /** All queries of the dashboard as Grafana sends them if the cluster is {@code kafka} and all brokers are selected. */
    private static List<String> dashboardQueries() throws IOException {
        Path file = Prometheus.FILES.resolve("kafka-dashboard.json");
        List<String> queries = new ArrayList<>();
        collectQueries(Json.object(Files.readAllBytes(file), file.toString()), queries);
        return queries.stream()
                .map(query -> query.replace("$job", "kafka")
                        .replace("$zookeeper", "zookeeper")
                        .replace("$broker", ".*")
                        .replace("$__rate_interval", "10s"))
                .toList();
    }

    private static void collectQueries(Object json, List<String> queries) {
        if (json instanceof Map<?, ?> object) {
            if (object.get("expr") instanceof String query) {
                queries.add(query);
            }
            object.values().forEach(value -> collectQueries(value, queries));
        } else if (json instanceof List<?> array) {
            array.forEach(element -> collectQueries(element, queries));
        }
    }
}
