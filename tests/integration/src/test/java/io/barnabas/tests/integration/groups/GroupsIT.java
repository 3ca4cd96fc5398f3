package io.barnabas.tests.integration.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.GroupMember;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.WireClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumer groups of Apache's own Java client 3.9, on a broker that is started by its scripts. */
@Tag("thorough")
class GroupsIT {
    /** Shorter than the rebalance time-out of the consumers, which would also remove a dead member. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final int PARTITIONS = 6;
    private static final String[] SETTINGS = {
        "offsets.topic.replication.factor=1",
        "offsets.topic.num.partitions=4",
        "group.initial.rebalance.delay.ms=100",
        "group.min.session.timeout.ms=500",
        "offsets.retention.check.interval.ms=200"
    };

    @TempDir
    Path work;

    /** For the tests that leave the broker running. Each of them has its own group. */
    private static LocalCluster shared;

    @BeforeAll
    static void startShared(@TempDir Path folder) {
        shared = start(folder);
    }

    @AfterAll
    static void stopShared() {
        shared.close();
    }

    private static LocalCluster start(Path folder) {
        LocalCluster cluster = LocalCluster.started(folder, SETTINGS);
        createTopic(cluster, "orders");
        return cluster;
    }

    private static void createTopic(LocalCluster cluster, String topic) {
        cluster.tool("kafka-topics.sh", "--create", "--topic", topic, "--partitions", "" + PARTITIONS);
    }

    private static void awaitShared(List<GroupMember> members) {
        Await.until("the partitions are shared by " + members.size(), LIMIT, () -> {
            Set<TopicPartition> all = new HashSet<>();
            int owned = 0;
            for (GroupMember member : members) {
                all.addAll(member.owned());
                owned += member.owned().size();
                if (member.owned().isEmpty()) {
                    return false;
                }
            }
            return owned == PARTITIONS && all.size() == PARTITIONS;
        });
    }

    private static void awaitSeen(Set<String> seen, int events) {
        Await.until("all events are seen", LIMIT, () -> seen.size() == events, () -> seen.size() + " of " + events);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Range", "RoundRobin", "Sticky", "CooperativeSticky"})
    void shouldShareThePartitionsOfAGroupThatGrowsAndShrinks(String assignor) {
        createTopic(shared, assignor);
        Map<String, String> settings =
                Map.of("partition.assignment.strategy", "org.apache.kafka.clients.consumer." + assignor + "Assignor");
        Set<String> seen = ConcurrentHashMap.newKeySet();
        List<GroupMember> members = new ArrayList<>();
        try {
            int written = 0;
            for (int size : List.of(1, 3, 2, 4, 1)) {
                while (members.size() < size) {
                    members.add(new GroupMember(shared.bootstrap(), assignor, assignor, seen, settings));
                }
                while (members.size() > size) {
                    members.remove(0).close();
                }
                awaitShared(members);
                Events.write(shared.bootstrap(), assignor, written, written + 200, "none");
                written += 200;
                awaitSeen(seen, written);
            }
        } finally {
            members.forEach(GroupMember::close);
        }
    }

    @Test
    void shouldGoOnWhereItCommitted() {
        try (LocalCluster cluster = start(work)) {
            Events.write(cluster.bootstrap(), "orders", 0, 300, "none");
            GroupMember first = new GroupMember(cluster.bootstrap(), "readers", "orders");
            awaitSeen(first.seen(), 300);
            first.close();
            cluster.broker().terminate();
            cluster.startBroker(SETTINGS);
            Events.write(cluster.bootstrap(), "orders", 300, 400, "none");
            try (GroupMember second = new GroupMember(cluster.bootstrap(), "readers", "orders")) {
                awaitSeen(second.seen(), 100);
                assertTrue(second.seen().contains(Events.value(300)));
            }
        }
    }

    @Test
    void shouldTakeOverFromAMemberThatDies() {
        JoinGroupResponseData dead = joinAndDie(shared, "survivors");
        try (GroupMember member = new GroupMember(shared.bootstrap(), "survivors", "orders")) {
            awaitShared(List.of(member));
            assertTrue(member.generation() > dead.generationId());
        }
    }

    /** Joins with the shortest session, and is never heard of again. */
    private static JoinGroupResponseData joinAndDie(LocalCluster cluster, String group) {
        try (WireClient client = new WireClient(cluster.brokerPort, "dying")) {
            JoinGroupRequestData join = new JoinGroupRequestData()
                    .setGroupId(group)
                    .setSessionTimeoutMs(1000)
                    .setRebalanceTimeoutMs(5000)
                    .setProtocolType("consumer");
            join.protocols()
                    .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                            .setName("range")
                            .setMetadata(new byte[] {0, 0, 0, 0, 0, 0, -1, -1, -1, -1}));
            List<JoinGroupResponseData> joined = new ArrayList<>();
            Await.until("the coordinator is there", LIMIT, () -> {
                client.sendRequest(new FindCoordinatorRequestData().setKey(group), 3);
                JoinGroupResponseData response = (JoinGroupResponseData) client.sendRequest(join, 3);
                joined.add(response);
                return response.errorCode() == 0;
            });
            return joined.get(joined.size() - 1);
        }
    }

    @Test
    void shouldLetAStaticMemberComeBackWithoutARebalance() {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        GroupMember one = staticMember(seen, "one");
        GroupMember two = staticMember(seen, "two");
        try (two) {
            awaitShared(List.of(one, two));
            Set<TopicPartition> owned = one.owned();
            int generation = one.generation();
            one.close();
            try (GroupMember back = staticMember(seen, "one")) {
                awaitShared(List.of(back, two));
                assertEquals(owned, back.owned());
                assertEquals(generation, back.generation());
                assertEquals(generation, two.generation());
            }
        }
    }

    private static GroupMember staticMember(Set<String> seen, String instance) {
        return new GroupMember(
                shared.bootstrap(),
                "static",
                "orders",
                seen,
                Map.of("group.instance.id", instance, "session.timeout.ms", "120000"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLoseNoAcknowledgedOffsetWhenTheBrokerStops(boolean politely) throws Exception {
        try (LocalCluster cluster = start(work);
                Committers committers = new Committers(cluster.bootstrap(), 4)) {
            committers.awaitAcknowledged(1_000, LIMIT);
            if (politely) {
                cluster.broker().terminate();
            } else {
                cluster.broker().killHard();
            }
            Map<String, Long> acknowledged = committers.stop();
            cluster.startBroker(SETTINGS);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
                for (Map.Entry<String, Long> each : acknowledged.entrySet()) {
                    long kept = committed(admin, each.getKey(), 0);
                    assertTrue(kept >= each.getValue(), each + " was acknowledged, " + kept + " is there");
                }
            }
        }
    }

    private static long committed(Admin admin, String group, int partition) throws Exception {
        OffsetAndMetadata offset = offsets(admin, group).get(new TopicPartition("orders", partition));
        return offset == null ? -1 : offset.offset();
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(Admin admin, String group)
            throws InterruptedException, ExecutionException, TimeoutException {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void shouldForgetOffsetsOfDeletedTopicsAndOffsetsThatExpire() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", shared.bootstrap()))) {
            // Given
            shared.tool("kafka-topics.sh", "--create", "--topic", "invoices");
            admin.alterConsumerGroupOffsets(
                            "forgetful",
                            Map.of(
                                    new TopicPartition("orders", 0), new OffsetAndMetadata(10),
                                    new TopicPartition("invoices", 0), new OffsetAndMetadata(20)))
                    .all()
                    .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            Set<TopicPartition> all = Set.of(
                    new TopicPartition("orders", 0),
                    new TopicPartition("orders", 5),
                    new TopicPartition("invoices", 0));
            // On a busy machine, the offset can expire before it is read.
            Await.until("all three offsets are there", LIMIT, () -> {
                commitForHalfASecond(shared, "forgetful", 5);
                return offsets(admin, "forgetful").keySet().equals(all);
            });

            // When
            admin.deleteTopics(Set.of("invoices")).all().get(LIMIT.toSeconds(), TimeUnit.SECONDS);

            // Then
            Await.until("only the offset that is kept is left", LIMIT, () -> offsets(admin, "forgetful")
                    .keySet()
                    .equals(Set.of(new TopicPartition("orders", 0))));
        }
    }

    /** Versions 2 to 4 say themselves how long an offset is to be kept. */
    private static void commitForHalfASecond(LocalCluster cluster, String group, int partition) {
        try (WireClient client = new WireClient(cluster.brokerPort, "forgetful")) {
            client.sendRequest(
                    new OffsetCommitRequestData()
                            .setGroupId(group)
                            .setRetentionTimeMs(500)
                            .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                                    .setName("orders")
                                    .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition()
                                            .setPartitionIndex(partition)
                                            .setCommittedOffset(1)
                                            .setCommittedMetadata(""))))),
                    4);
        }
    }

    @Test
    void shouldSayOnceWhyThereCanBeNoOffsetsTopic() {
        try (LocalCluster cluster = LocalCluster.started(work, "offsets.topic.replication.factor=3")) {
            cluster.tool("kafka-topics.sh", "--create", "--topic", "orders");
            try (WireClient client = new WireClient(cluster.brokerPort, "asking")) {
                List<Integer> errors = IntStream.range(0, 20)
                        .map(i -> ((FindCoordinatorResponseData)
                                        client.sendRequest(new FindCoordinatorRequestData().setKey("readers"), 3))
                                .errorCode())
                        .distinct()
                        .boxed()
                        .toList();
                assertEquals(List.of(15), errors);
            }
            cluster.broker().awaitLine("offsets.topic.replication.factor", LIMIT);
            cluster.broker().terminate();
            assertEquals(
                    1,
                    cluster.broker().out().stream()
                            .filter(line -> line.contains("offsets.topic.replication.factor"))
                            .count());
        }
    }
}
