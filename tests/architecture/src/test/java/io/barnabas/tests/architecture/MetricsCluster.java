package io.barnabas.tests.architecture;

import static io.barnabas.tests.architecture.Internals.call;
import static io.barnabas.tests.architecture.Internals.create;
import static io.barnabas.tests.architecture.Internals.get;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.NewTopic;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.clients.consumer.ShareConsumer;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.NamedGauge;
import io.barnabas.console.metrics.MetricsPage;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.coordination.zookeeper.EmbeddedZooKeeper;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.Broker;
import io.barnabas.server.KafkaServer;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.network.SocketServer;
import io.barnabas.server.network.metrics.NetworkMetrics;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.problems.UnreachablePeers;
import io.barnabas.server.quota.ClientAccounts;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.quota.QuotaKey;
import io.barnabas.server.quota.QuotaMetrics;
import io.barnabas.server.quota.QuotaWindows;
import io.barnabas.server.security.KafkaPrincipal;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Two brokers in this process. The first has the optional features, and is used until it has had every metric. */
final class MetricsCluster implements AutoCloseable {
    private static final String TOPIC = "orders";
    private static final long LIMIT_S = 120;

    private final Path folder;
    private final MetricsRecorder recorder = new MetricsRecorder();
    private final Deque<Runnable> stops = new ArrayDeque<>();
    private final Map<String, String> tls;
    private EmbeddedZooKeeper zooKeeper;
    private KafkaServer broker;
    private Object monitoring;
    private Metrics metrics;

    MetricsCluster(Path folder) throws IOException {
        this.folder = folder;
        Path keys = Sources.top().resolve("client/protocol/src/test/resources/io/barnabas/common/security/tls");
        String certificate = Files.readString(keys.resolve("certificate.pem"));
        this.tls = Map.of(
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.key",
                Files.readString(keys.resolve("key.pem")),
                "ssl.keystore.certificate.chain",
                certificate,
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.certificates",
                certificate);
    }

    /** Runs the cluster, and returns every metric that the first broker has had. */
    Map<MetricName, Metric> run() throws Exception {
        startFirstBroker();
        Map<String, String> client = new HashMap<>(tls);
        client.put("bootstrap.servers", "127.0.0.1:" + broker.boundPort("SSL"));
        client.put("security.protocol", "SSL");
        Admin admin = Admin.create(client);
        stops.push(admin::close);
        createTopic(admin, TOPIC, List.of(1));
        TopicPartition partition = new TopicPartition(TOPIC, 0);
        admin.alterConsumerGroupOffsets("readers", Map.of(partition, new OffsetAndMetadata(0)))
                .get(partition)
                .get(LIMIT_S, TimeUnit.SECONDS);
        consumeShares(client);
        broker(2, Map.of()).startup();
        createTopic(admin, "followed", List.of(2, 1));
        sendDeprecatedRequest();
        addQuotas();
        addMetricsOfUse();
        NetworkMetrics network = ((SocketServer) get(broker, "socketServer")).metrics();
        call(network, "ofListener", "ADDED");
        // As for a reader that comes when the ports are open. The HTTP listener may have come before that.
        call(network, "registerConnections", metrics);
        await("Make MetricsCluster run this code, which registers metrics", () -> {
            // The broker does this only every few seconds.
            network.update();
            List<String> missing = new ArrayList<>(recorder.linesNotRun());
            missing.addAll(readSources());
            return missing;
        });
        return Map.copyOf(recorder.seen);
    }

    private void startFirstBroker() throws Exception {
        zooKeeper = EmbeddedZooKeeper.startInMemory(folder.resolve("zookeeper"));
        stops.push(zooKeeper::close);
        Map<String, String> settings = new HashMap<>();
        settings.put("barnabas.http.listener", "127.0.0.1:0");
        Path key = Files.createTempFile(folder, "master", ".key");
        Files.write(key, Base64.getEncoder().encode(new byte[32]));
        settings.put("barnabas.encryption.key.file", key.toString());
        settings.put("barnabas.audit.log.dir", folder.resolve("audit").toString());
        settings.put(
                "barnabas.tier.url",
                Files.createDirectory(folder.resolve("tier")).toUri().toString());
        settings.put("rlmm.config.remote.log.metadata.topic.num.partitions", "1");
        settings.put("rlmm.config.remote.log.metadata.topic.replication.factor", "1");
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("offsets.topic.replication.factor", "1");
        settings.put("share.coordinator.state.topic.num.partitions", "1");
        settings.put("group.share.heartbeat.interval.ms", "100");
        settings.put("group.share.min.heartbeat.interval.ms", "100");
        settings.put("group.share.assignment.interval.ms", "0");
        // A log to recover.
        Files.createDirectories(folder.resolve("logs-1/old-0"));
        broker = broker(1, settings);
        monitoring = get(broker, "monitoring");
        metrics = (Metrics) get(monitoring, "metrics");
        Internals.field(metrics, "metrics").set(metrics, recorder);
        // The broker's constructor has run before the recorder was in place.
        create("io.barnabas.server.ServerMetrics", metrics);
        broker.startup();
        await("The broker lacks", () -> get(monitoring, "http") == null ? List.of("its HTTP listener") : List.of());
    }

    private KafkaServer broker(int id, Map<String, String> own) {
        Map<String, String> settings = new HashMap<>(own);
        settings.putAll(tls);
        settings.put("listeners", "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0");
        settings.put("broker.id", Integer.toString(id));
        settings.put("log.dirs", folder.resolve("logs-" + id).toString());
        settings.put("zookeeper.connect", zooKeeper.connectString());
        settings.put("controlled.shutdown.enable", "false");
        KafkaServer server = KafkaServer.embedded(KafkaConfig.of(settings), () -> {});
        stops.push(server::shutdown);
        return server;
    }

    private static void createTopic(Admin admin, String name, List<Integer> replicas) throws Exception {
        await("The cluster lacks one of the brokers", () -> {
            int live = admin.describeCluster()
                    .get(LIMIT_S, TimeUnit.SECONDS)
                    .nodes()
                    .size();
            return live < replicas.size() ? replicas : List.of();
        });
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, replicas))))
                .get(name)
                .get(LIMIT_S, TimeUnit.SECONDS);
    }

    private void consumeShares(Map<String, String> client) throws Exception {
        Map<String, String> settings = new HashMap<>(client);
        settings.put("group.id", "workers");
        try (var consumer = new ShareConsumer<>(settings, Deserializers.byteArray(), Deserializers.byteArray())) {
            consumer.subscribe(List.of(TOPIC));
            await("The share consumer lacks", () -> {
                consumer.poll(Duration.ofMillis(20), 1);
                return recorder.seen.keySet().stream()
                                .anyMatch(name -> name.type().equals("SharePartitionMetrics"))
                        ? List.of()
                        : List.of("its partition");
            });
        }
    }

    /** Sends version 0 of DescribeLogDirs. */
    private void sendDeprecatedRequest() throws IOException {
        try (Socket socket = new Socket("127.0.0.1", broker.boundPort("PLAINTEXT"))) {
            socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(LIMIT_S));
            socket.getOutputStream().write(HexFormat.of().parseHex("0000000e0023000000000001ffffffffffff"));
            assertTrue(socket.getInputStream().read() >= 0, "the broker has responded");
        }
    }

    /** Uses quotas for users, for client ids and for both, which differ in their labels. */
    private void addQuotas() throws IOException {
        Map<String, String> limits = new HashMap<>();
        List.of(QuotaKey.values()).forEach(key -> limits.put(key.toString(), "1000"));
        for (ConfigEntity entity :
                List.of(ConfigEntity.user("a"), ConfigEntity.client("b"), ConfigEntity.userClient("a", "b"))) {
            QuotaWindows windows = new QuotaWindows(11, TimeUnit.HOURS.toMillis(1));
            ClientQuotas quotas = new ClientQuotas(windows, windows, Time.SYSTEM);
            quotas.update(entity, limits);
            quotas.update(ConfigEntity.ip("127.0.0.1"), limits);
            ClientAccounts accounts = quotas.accountsOf(new KafkaPrincipal("User", "a"), "b");
            accounts.produce().record(1);
            accounts.fetch().record(1);
            accounts.requestTime().record(1);
            accounts.mutations().admit(1, false);
            quotas.connections().admit(InetAddress.getByName("127.0.0.1"));
            new QuotaMetrics(metrics, quotas).update();
        }
    }

    /** Registers the metrics that would need a plugin, an encrypted topic, a rolled segment, a hold, a broken link, or each kind of failed request. */
    private void addMetricsOfUse() throws ReflectiveOperationException {
        ((PluginHost) get(broker, "plugins")).plugin("com.example.Plugin");
        call(create("io.barnabas.feature.tier.store.TierMetrics", metrics), "onCopy", TOPIC);
        call(create("io.barnabas.feature.encryption.TopicGauges", metrics), "show", Map.of(TOPIC, true));
        call(((Broker) get(broker, "broker")).tombstoneHolds(), "addGauge", 3);
        call(new UnreachablePeers(1, () -> List.of(new LinkFailure(3, "host:9092", 0, "")), metrics), "updateGauges");
        String replica = "io.barnabas.server.replica.traffic.";
        Object traffic = create(replica + "TopicTraffic", TOPIC, create(replica + "BrokerTraffic", metrics));
        for (Object metric : Class.forName(replica + "TrafficMetric").getEnumConstants()) {
            // From here on, they exist only for the whole broker.
            if (metric.toString().equals("REPLICATION_BYTES_IN")) {
                break;
            }
            call(traffic, "markTopic", metric, 1L);
        }
    }

    /** Records the gauges of {@link Metrics#source}, and returns the sources that have none. */
    @SuppressWarnings("unchecked")
    private List<String> readSources() throws ReflectiveOperationException {
        List<String> empty = new ArrayList<>();
        for (var source : (Collection<Consumer<Consumer<NamedGauge>>>) get(metrics, "sources")) {
            List<NamedGauge> gauges = new ArrayList<>();
            source.accept(gauges::add);
            gauges.forEach(gauge -> recorder.seen.put(gauge.name(), gauge));
            if (gauges.isEmpty()) {
                empty.add(source.toString());
            }
        }
        return empty;
    }

    /** The page that serves /metrics, with the current offsets of groups. */
    MetricsPage page() throws ReflectiveOperationException {
        Object site = ((Map<?, ?>) get(get(monitoring, "http"), "sites")).get("/metrics");
        for (Field captured : site.getClass().getDeclaredFields()) {
            if (get(site, captured.getName()) instanceof MetricsPage page) {
                call(get(page, "groups"), "refresh");
                return page;
            }
        }
        throw new AssertionError("The handler of /metrics has no MetricsPage");
    }

    /** Waits until nothing is missing. */
    static void await(String message, Callable<Collection<?>> missing) throws Exception {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_S);
        for (Collection<?> now = missing.call(); !now.isEmpty(); now = missing.call()) {
            assertTrue(System.nanoTime() - endNs < 0, message + ": " + now);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    @Override
    public void close() {
        stops.forEach(Runnable::run);
    }
}
