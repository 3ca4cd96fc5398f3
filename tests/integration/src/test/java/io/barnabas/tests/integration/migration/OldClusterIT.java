package io.barnabas.tests.integration.migration;

import static io.barnabas.tests.integration.migration.History.AUDIT;
import static io.barnabas.tests.integration.migration.History.EVENTS;
import static io.barnabas.tests.integration.migration.History.LIMIT;
import static io.barnabas.tests.integration.migration.History.PRICES;
import static io.barnabas.tests.integration.migration.History.USERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LogFiles;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TestSecurity;
import io.barnabas.tests.integration.WireClient;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.record.CompressionType;
import org.apache.kafka.common.record.MemoryRecords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Creates a cluster with Apache Kafka 0.10.0, and upgrades it through 1.1 to 2.8. Then rolls it to Barnabas, compacts its logs, and
 * rolls it back. Clients write at each step, so the logs have all three message formats.
 */
@Tag("rolls")
class OldClusterIT {
    private static final String OLDEST = "0.10.0.1";
    private static final String OFFSETS = "__consumer_offsets";
    private static final String[] SETTINGS = {
        "min.insync.replicas=1",
        "unclean.leader.election.enable=false",
        "auto.leader.rebalance.enable=false",
        "zookeeper.session.timeout.ms=30000",
        "log.retention.ms=-1",
        "log.segment.bytes=2048",
        "log.index.interval.bytes=256",
        "log.cleaner.backoff.ms=500",
        // No log is compacted until its topic has a lower ratio.
        "log.cleaner.min.cleanable.ratio=1",
        "offsets.topic.replication.factor=2",
        "offsets.topic.num.partitions=2",
        "offsets.topic.segment.bytes=1024",
        "offsets.topic.compression.codec=1",
        "offsets.retention.check.interval.ms=1000",
        "transaction.state.log.replication.factor=2",
        "transaction.state.log.min.isr=1",
        "authorizer.class.name=kafka.security.auth.SimpleAclAuthorizer",
        "super.users=User:ANONYMOUS"
    };

    private record StoredRecord(long offset, ByteBuffer key, byte magic, CompressionType codec) {}

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private final int[] saslPorts = {Ports.free(), Ports.free()};
    private final Set<String> compacted = new HashSet<>(Set.of(PRICES));
    private BrokerCluster cluster;
    private History history;
    private List<Object> aclsAndQuotas;

    @Test
    void shouldKeepRecordsOffsetsQuotasAndPermissions() throws Exception {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster brokers = logs.of(new BrokerCluster(work, zooKeeper, 2, SETTINGS))) {
            // Given: each upgrade changes the code, then the protocol, then the format. 1.1 and 2.8 have the same
            // format.
            cluster = brokers;
            history = new History(cluster.bootstrap());
            create(zooKeeper.connect());
            upgrade(OLDEST, "log.message.format.version=0.10.0", 1);
            upgrade("1.1.1", "inter.broker.protocol.version=0.10.0", 1);
            upgrade("1.1.1", "inter.broker.protocol.version=1.1", 1);
            addLogin(zooKeeper.connect());
            upgrade("1.1.1", "log.message.format.version=1.1", 2);
            upgrade("2.8.2", "inter.broker.protocol.version=1.1", 2);
            upgrade("2.8.2", "inter.broker.protocol.version=2.8", 2);
            aclsAndQuotas = describeAclsAndQuotas();
            writeAndVerify();

            // When, Then
            for (ClusterBroker broker : cluster.brokers()) {
                assertReady(broker);
                restart(broker, Product.BARNABAS);
                writeAndVerify();
            }
            history.assertFoundByTime();
            replaceDisk(cluster.broker(2));
            for (String topic : List.of(USERS, AUDIT, OFFSETS)) {
                compact(topic);
            }
            history.assertFoundByTime();
            assertOldestConsumerReads();
            writeAndVerify();
            for (ClusterBroker broker : cluster.brokers()) {
                restart(broker, Product.APACHE);
                writeAndVerify();
            }
            cluster.assertNoErrorsOfOurs();
        }
    }

    private void create(String zooKeeper) throws Exception {
        for (ClusterBroker broker : cluster.brokers()) {
            configure(broker, "log.message.format.version=0.9.0");
        }
        cluster.withApacheRelease(OLDEST).start(Product.APACHE);
        String topic = "TopicCommand --zookeeper " + zooKeeper + " --create --replica-assignment 1:2,2:1 --topic ";
        String compact = " --config cleanup.policy=compact";
        run(OLDEST, topic + EVENTS);
        run(OLDEST, topic + PRICES + compact + " --config min.cleanable.dirty.ratio=0");
        run(OLDEST, topic + USERS + compact);
        run(
                OLDEST,
                topic + AUDIT + compact
                        + " --config compression.type=gzip --config message.timestamp.type=LogAppendTime");
        String acl = "AclCommand --authorizer-properties zookeeper.connect=" + zooKeeper + " --add --operation ";
        run(OLDEST, acl + "Read --allow-principal User:bob --topic * --group group-0");
        run(OLDEST, acl + "Read --deny-principal User:bob --topic " + AUDIT);
        run(OLDEST, acl + "Write --allow-principal User:bob --topic " + EVENTS);
        run(
                OLDEST,
                "ConfigCommand --zookeeper " + zooKeeper + " --alter --entity-type clients --entity-name slow"
                        + " --add-config producer_byte_rate=1");
        awaitInSync();
        history.write(0);
    }

    private void addLogin(String zooKeeper) throws IOException {
        run(
                "1.1.1",
                "ConfigCommand --zookeeper " + zooKeeper + " --alter --entity-type users --entity-name bob"
                        + " --add-config SCRAM-SHA-256=[password=bob-secret],producer_byte_rate=1");
        for (ClusterBroker broker : cluster.brokers()) {
            configure(
                    broker,
                    "listeners=PLAINTEXT://" + broker.address() + ",SASL_PLAINTEXT://127.0.0.1:"
                            + saslPorts[broker.id() - 1],
                    "sasl.enabled.mechanisms=SCRAM-SHA-256",
                    "listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config="
                            + TestSecurity.jaas("SCRAM-SHA-256", "broker"));
        }
    }

    private void run(String release, String command) {
        String[] words = command.split(" ", 2);
        try (var tool =
                ApacheKafka.java("tool", work, List.of(), release, "kafka.admin." + words[0], words[1].split(" "))) {
            assertEquals(0, tool.awaitExit(LIMIT), tool::transcript);
        }
    }

    /** The last line for a setting counts. */
    private static void configure(ClusterBroker broker, String... settings) throws IOException {
        Files.write(broker.properties(), List.of(settings), StandardOpenOption.APPEND);
    }

    private void upgrade(String release, String setting, int magic) throws Exception {
        cluster.withApacheRelease(release);
        for (ClusterBroker broker : cluster.brokers()) {
            configure(broker, setting);
            restart(broker, Product.APACHE);
        }
        history.write(magic);
    }

    private void restart(ClusterBroker broker, Product product) {
        assertEquals(143, broker.terminate(), cluster::state);
        broker.start(product);
        awaitInSync();
    }

    /** Makes Barnabas replicate the old formats. The other broker keeps the files that Apache wrote. */
    private void replaceDisk(ClusterBroker broker) throws IOException {
        broker.terminate();
        Files.move(broker.dataDir(), work.resolve("old-disk"));
        broker.start(Product.BARNABAS);
        awaitInSync();
    }

    /** Asks each broker about all topics, in a version that every release has. */
    private void awaitInSync() {
        for (ClusterBroker broker : cluster.brokers()) {
            try (WireClient client = new WireClient(broker.port(), "test")) {
                Await.Condition isInSync = () -> {
                    var topics = ((MetadataResponseData) client.sendRequest(new MetadataRequestData(), 0)).topics();
                    return topics.size() >= History.TOPICS.size()
                            && topics.stream()
                                    .flatMap(topic -> topic.partitions().stream())
                                    .allMatch(partition -> partition.isrNodes().size() == 2);
                };
                Await.until("all replicas are in sync", LIMIT, isInSync, cluster::state);
            }
        }
    }

    private void assertReady(ClusterBroker broker) {
        RunningProcess doctor = Installation.run(
                work, "kafka-doctor.sh", "--preflight", broker.properties().toString());
        assertEquals(0, doctor.awaitExit(LIMIT), doctor::transcript);
    }

    /** Waits until each replica has only the latest record of each key in the old formats, with its old format and codec. */
    private void compact(String topic) {
        Map<Path, List<StoredRecord>> expected = new HashMap<>();
        for (TopicPartition partition : History.partitions(topic)) {
            List<StoredRecord> all = read(cluster.broker(1).dataDir().resolve(partition.toString()));
            Map<ByteBuffer, StoredRecord> latest = new HashMap<>();
            all.forEach(record -> latest.put(record.key(), record));
            List<StoredRecord> kept =
                    old(all).stream().filter(latest::containsValue).toList();
            assertNotEquals(old(all), kept, partition + " has old records to remove");
            cluster.brokers().forEach(broker -> expected.put(broker.dataDir().resolve(partition.toString()), kept));
        }
        long kinds = expected.values().stream()
                .flatMap(List::stream)
                .map(record -> record.magic() + " " + record.codec())
                .distinct()
                .count();
        assertEquals(topic.equals(USERS) ? 2 * History.CODECS.size() : 2, kinds, "formats times codecs of " + topic);

        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            var change = new AlterConfigOp(new ConfigEntry("min.cleanable.dirty.ratio", "0"), AlterConfigOp.OpType.SET);
            ClusterAdmin.get(admin.admin()
                    .incrementalAlterConfigs(Map.of(resource, List.of(change)))
                    .all());
        }
        compacted.add(topic);
        expected.forEach((log, kept) -> Await.until(
                log + " is compacted", LIMIT, () -> old(read(log)).equals(kept), () -> kept + "\n" + old(read(log))));
    }

    /** Reads the files with Apache's classes. Leaves out transactions, because some are aborted. */
    private static List<StoredRecord> read(Path log) {
        List<StoredRecord> records = new ArrayList<>();
        for (var batch : MemoryRecords.readableRecords(ByteBuffer.wrap(LogFiles.log(log)))
                .batches()) {
            batch.ensureValid();
            if (!batch.isTransactional()) {
                batch.forEach(each -> records.add(
                        new StoredRecord(each.offset(), each.key(), batch.magic(), batch.compressionType())));
            }
        }
        return records;
    }

    private static List<StoredRecord> old(List<StoredRecord> records) {
        return records.stream().filter(record -> record.magic() < 2).toList();
    }

    private void assertOldestConsumerReads() {
        String arguments = "--new-consumer --from-beginning --property print.key=true --topic " + USERS
                + " --bootstrap-server " + cluster.bootstrap();
        try (var consumer = ApacheKafka.java(
                "consumer", work, List.of(), OLDEST, "kafka.tools.ConsoleConsumer", arguments.split(" "))) {
            history.keptLines().forEach(line -> consumer.awaitLine(line, LIMIT));
        }
    }

    /** Each broker leads one partition of each topic, so both are verified. */
    private void writeAndVerify() throws Exception {
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            admin.electPreferred(OFFSETS);
            History.TOPICS.forEach(admin::electPreferred);
        }
        history.write(2);
        history.assertIntact(compacted);
        assertEquals(aclsAndQuotas, describeAclsAndQuotas());
        assertEnforced(0);
        assertEnforced(1);
    }

    private List<Object> describeAclsAndQuotas() {
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            var acls = admin.admin().describeAcls(AclBindingFilter.ANY).values();
            var quotas =
                    admin.admin().describeClientQuotas(ClientQuotaFilter.all()).entities();
            return List.of(Set.copyOf(ClusterAdmin.get(acls)), ClusterAdmin.get(quotas));
        }
    }

    private void assertEnforced(int partition) throws Exception {
        TopicPartition events = new TopicPartition(EVENTS, partition);
        TopicPartition users = new TopicPartition(USERS, partition);
        assertFalse(isWriteThrottled(Map.of(), events));
        assertTrue(isWriteThrottled(Map.of("client.id", "slow"), events));
        assertTrue(isWriteThrottled(bob("group-0"), events));
        var denied = assertThrows(ExecutionException.class, () -> isWriteThrottled(bob("group-0"), users));
        assertInstanceOf(TopicAuthorizationException.class, denied.getCause());

        assertReads(bob("group-0"), users);
        assertThrows(GroupAuthorizationException.class, () -> assertReads(bob("group-1"), users));
        assertThrows(
                TopicAuthorizationException.class,
                () -> assertReads(bob("group-0"), new TopicPartition(AUDIT, partition)));
    }

    private Map<String, String> bob(String group) {
        return Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + saslPorts[0],
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                TestSecurity.jaas("SCRAM-SHA-256", "bob"),
                "group.id",
                group);
    }

    private boolean isWriteThrottled(Map<String, String> client, TopicPartition partition) throws Exception {
        try (var producer = history.producer(client)) {
            history.writeBatch(producer, partition);
            return producer.metrics().values().stream()
                    .filter(metric -> metric.metricName().name().equals("produce-throttle-time-max"))
                    .anyMatch(metric -> (double) metric.metricValue() > 0);
        }
    }

    private void assertReads(Map<String, String> client, TopicPartition partition) {
        try (var consumer = history.consumer(client)) {
            consumer.assign(List.of(partition));
            assertFalse(consumer.poll(LIMIT).isEmpty());
        }
    }
}
