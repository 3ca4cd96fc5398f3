package io.barnabas.tests.integration.migration;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.GroupMember;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.WireClient;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/migrate/from-kafka.md and docs/migrate/rollback.md to Barnabas, back to Apache Kafka, and to Barnabas again. */
@Tag("thorough")
class GroupFeaturesRollIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String TOPIC = "orders";
    private static final String OFFSETS = "__consumer_offsets";
    private static final int PARTITIONS = 2;
    private static final int RECORDS_PER_STEP = 20;

    /** Its application returns to the classic protocol in time. */
    private static final String RETURNED = "returned";
    /** It still has a member of the new protocol when Apache's brokers take over. */
    private static final String FORGOTTEN = "forgotten";

    private static final String[] SETTINGS = {
        "min.insync.replicas=1",
        "offsets.topic.replication.factor=2",
        "offsets.topic.num.partitions=1",
        // Broker 1 stays the coordinator while broker 2 is replaced.
        "auto.leader.rebalance.enable=false",
        "group.consumer.min.heartbeat.interval.ms=100",
        "group.consumer.heartbeat.interval.ms=100",
        // A time-out must not remove the forgotten member.
        "group.consumer.max.session.timeout.ms=600000",
        "group.consumer.session.timeout.ms=600000"
    };

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @TempDir
    Path work;

    private BrokerCluster cluster;
    private ClusterAdmin admin;
    private int written;

    @Test
    void shouldSwitchOnAndGoBackWithoutLosingAnOffset() {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster brokers = logs.of(new BrokerCluster(work, zooKeeper, 2, SETTINGS));
                ClusterAdmin client = new ClusterAdmin(brokers)) {
            cluster = brokers;
            admin = client;
            // In this order, because a Barnabas broker that is alone in a new cluster enables the features.
            cluster.broker(2).start(Product.APACHE);
            cluster.broker(1).start(Product.BARNABAS);
            admin.awaitBrokers(1, 2);
            admin.create(TOPIC, PARTITIONS, 2, Map.of());

            refuseWhileMixed();
            switchOn();
            warnOfAnApacheBroker();
            goBack();
            returnToBarnabas();

            cluster.assertNoErrorsOfOurs();
        }
    }

    private void refuseWhileMixed() {
        readNewRecords("classic", RETURNED, FORGOTTEN);
        assertRefused("broker 2 runs Apache Kafka");
    }

    private void switchOn() {
        Map<TopicPartition, Long> before = endOffsets();
        replace(2, Product.BARNABAS);
        for (ClusterBroker broker : cluster.brokers()) {
            broker.process().awaitLine("group.version=1, share.version=", LIMIT);
        }
        assertEquals(before, endOffsets());

        readNewRecords("consumer", RETURNED, FORGOTTEN);
        assertEquals(Errors.NONE.code(), joinForgottenGroup().errorCode());
        assertEquals(GroupType.CONSUMER, describe(RETURNED).type());
        assertEquals(1, describe(FORGOTTEN).members().size());
    }

    /** The operator begins to go back, and has skipped the first steps. */
    private void warnOfAnApacheBroker() {
        replace(2, Product.APACHE);
        RunningProcess coordinator = cluster.broker(1).process();
        coordinator.awaitLine("The feature group.version is on, but broker 2 runs Apache Kafka", LIMIT);
        assertTrue(coordinator.said("The groups of this coordinator: [forgotten, returned]"), coordinator::transcript);
        RunningProcess doctor = run("kafka-doctor.sh", "--timeout-ms", "20000");
        assertTrue(doctor.said("broker 2 lacks group.version, share.version"), doctor::transcript);
    }

    private void goBack() {
        // It commits nothing, so Apache gets the offsets that the new protocol has committed.
        read("classic", RETURNED, 0);
        run("kafka-features.sh", "disable", "--feature", "group.version", "--feature", "share.version");
        assertRefused("it was disabled");
        replace(1, Product.APACHE);

        readNewRecords("classic", RETURNED, FORGOTTEN);
        // The guide quotes this line. It also shows that Apache's broker has met the new records.
        assertTrue(cluster.broker(2).process().said("Unknown message key with version"), cluster::state);
    }

    private void returnToBarnabas() {
        cluster.terminate();
        cluster.start(Product.BARNABAS);
        awaitInSync();
        assertRefused("it was disabled");
        assertFalse(cluster.broker(2).process().said("group.version=1"), cluster::state);

        run("kafka-features.sh", "upgrade", "--feature", "group.version=1");
        for (ClusterBroker broker : cluster.brokers()) {
            broker.process().awaitLine("group.version=1", LIMIT);
        }
        assertEquals(List.of(), List.copyOf(describe(FORGOTTEN).members()));
        // An old member would get one of the partitions.
        readNewRecords("consumer", RETURNED, FORGOTTEN);
    }

    private void replace(int id, Product product) {
        awaitInSync();
        cluster.broker(id).terminate();
        cluster.broker(id).start(product);
        awaitInSync();
    }

    private void awaitInSync() {
        admin.awaitBrokers(1, 2);
        admin.awaitInSync(TOPIC, 2);
        admin.awaitInSync(OFFSETS, 2);
    }

    /** Writes records. Each group must get exactly these, so it has gone on from its committed offsets. */
    private void readNewRecords(String protocol, String... groups) {
        Events.write(cluster.bootstrap(), TOPIC, written, written + RECORDS_PER_STEP, "none");
        written += RECORDS_PER_STEP;
        Stream.of(groups).forEach(group -> read(protocol, group, RECORDS_PER_STEP));
    }

    private void read(String protocol, String group, int newRecords) {
        Set<String> expected = IntStream.range(written - newRecords, written)
                .mapToObj(Events::value)
                .collect(Collectors.toSet());
        Set<String> seen = ConcurrentHashMap.newKeySet();
        try (GroupMember member =
                new GroupMember(cluster.bootstrap(), group, TOPIC, seen, Map.of("group.protocol", protocol))) {
            Await.until(
                    "a " + protocol + " member of " + group + " has all partitions and the new records",
                    LIMIT,
                    () -> member.owned().size() == PARTITIONS && seen.containsAll(expected),
                    seen::toString);
        }
        assertEquals(expected, seen, group);
    }

    /** The reason can change just after a broker has registered. The log has at most one refusal in ten seconds. */
    private void assertRefused(String reason) {
        Await.until(
                "broker 1 refuses the new protocol and logs that " + reason,
                LIMIT,
                () -> {
                    ConsumerGroupHeartbeatResponseData response = joinForgottenGroup();
                    return response.errorCode() == Errors.UNSUPPORTED_VERSION.code()
                            && response.errorMessage().contains(reason)
                            && cluster.broker(1).process().said("group.version is off, because " + reason);
                },
                cluster::state);
    }

    private ConsumerGroupHeartbeatResponseData joinForgottenGroup() {
        try (WireClient client = new WireClient(cluster.broker(1).port(), "silent")) {
            return (ConsumerGroupHeartbeatResponseData) client.sendRequest(
                    new ConsumerGroupHeartbeatRequestData()
                            .setGroupId(FORGOTTEN)
                            .setRebalanceTimeoutMs(600_000)
                            .setSubscribedTopicNames(List.of(TOPIC))
                            .setTopicPartitions(List.of()),
                    0);
        }
    }

    private ConsumerGroupDescription describe(String group) {
        return get(admin.admin().describeConsumerGroups(List.of(group)).all()).get(group);
    }

    /** Returns the end of every partition in the cluster. */
    private Map<TopicPartition, Long> endOffsets() {
        Set<String> topics = get(admin.admin()
                .listTopics(new ListTopicsOptions().listInternal(true))
                .names());
        Map<TopicPartition, OffsetSpec> all = topics.stream()
                .flatMap(topic -> admin.describe(topic).keySet().stream().map(n -> new TopicPartition(topic, n)))
                .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
        return get(admin.admin().listOffsets(all).all()).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, end -> end.getValue().offset()));
    }

    private RunningProcess run(String script, String... arguments) {
        String[] all = Stream.concat(Stream.of("--bootstrap-server", cluster.bootstrap()), Stream.of(arguments))
                .toArray(String[]::new);
        RunningProcess tool = Installation.run(work, script, all);
        assertEquals(0, tool.awaitExit(LIMIT), tool::transcript);
        return tool;
    }
}
