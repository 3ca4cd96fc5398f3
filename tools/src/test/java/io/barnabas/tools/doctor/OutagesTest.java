package io.barnabas.tools.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.message.DescribeAclsResponseData;
import io.barnabas.common.message.DescribeAclsResponseData.AclDescription;
import io.barnabas.common.message.DescribeAclsResponseData.DescribeAclsResource;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.message.DescribeAuditLogResponseData.DescribedAuditFile;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.common.message.DescribeProblemsResponseData.DescribedProblem;
import io.barnabas.common.message.DescribeProblemsResponseData.ProblemExample;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.message.DescribeTierResponseData.TieredReplica;
import io.barnabas.common.message.DescribeTierResponseData.UnknownTieredTopic;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.diagnosis.ProblemKind;
import io.barnabas.metadata.Tiering;
import io.barnabas.tools.ScriptedBroker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The metadata says that broker 1 leads the topic t and the offsets topic, and that all their replicas are in sync. */
class OutagesTest {
    private static final String BROKEN_LINK = "Broker 1 cannot connect to broker 2.";

    private final MetadataResponsePartition own = partition();
    private final MetadataResponsePartition offsets = partition();
    private final DescribeProblemsResponseData problems = new DescribeProblemsResponseData();
    private final DescribeAuditLogResponseData auditLog = new DescribeAuditLogResponseData();
    private final DescribeTierResponseData tier = new DescribeTierResponseData();
    private final MetadataResponseData cluster = new MetadataResponseData();
    private final ScriptedBroker broker = new ScriptedBroker(Map.of());
    private String servers = broker.address();
    private int timeoutMs = 30_000;

    OutagesTest() throws IOException {
        cluster.setClusterId("c")
                .setControllerId(1)
                .setBrokers(List.of(new MetadataResponseBroker()
                        .setNodeId(1)
                        .setHost("localhost")
                        .setPort(broker.port())))
                .setTopics(List.of(topic("t", own), topic(InternalTopics.GROUP_METADATA, offsets)));
        broker.serve(ApiKeys.METADATA, request -> cluster);
        broker.serve(ApiKeys.DESCRIBE_CONFIGS, request -> new DescribeConfigsResponseData()
                .setResults(List.of(new DescribeConfigsResult()
                        .setResourceName(InternalTopics.GROUP_METADATA)
                        .setConfigs(List.of(new DescribeConfigsResourceResult().setValue("2"))))));
        broker.serve(ApiKeys.LIST_OFFSETS, request -> responseTo(Errors.NONE));
        broker.serve(ApiKeys.DESCRIBE_PROBLEMS, request -> problems);
        broker.serve(ApiKeys.DESCRIBE_TIER, request -> tier);
        broker.serve(ApiKeys.DESCRIBE_AUDIT_LOG, request -> auditLog);
    }

    @AfterEach
    void close() throws IOException {
        broker.close();
    }

    private static MetadataResponsePartition partition() {
        return new MetadataResponsePartition()
                .setLeaderId(1)
                .setReplicaNodes(List.of(1))
                .setIsrNodes(List.of(1));
    }

    private static MetadataResponseTopic topic(String name, MetadataResponsePartition partition) {
        return new MetadataResponseTopic().setName(name).setPartitions(List.of(partition));
    }

    private static ListOffsetsResponseData responseTo(Errors error) {
        return new ListOffsetsResponseData()
                .setTopics(List.of(new ListOffsetsTopicResponse()
                        .setName("t")
                        .setPartitions(List.of(new ListOffsetsPartitionResponse().setErrorCode(error.code())))));
    }

    /** Returns the doctor's output. */
    private String assertDoctor(int exitCode, String text, String... options) {
        List<String> args = new ArrayList<>(List.of("--bootstrap-server", servers, "--timeout-ms", "" + timeoutMs));
        args.addAll(List.of(options));
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = new DoctorCommand(out, out).run(args.toArray(String[]::new));
        String said = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, actual, said);
        assertTrue(said.contains(text), said);
        return said;
    }

    @Test
    void shouldPassIfTheLeadersAnswer() {
        assertDoctor(0, "All checks passed");
    }

    /** Lists a broker 2 at this port, to which broker 1 cannot connect. */
    private void addBrokerBehindBrokenLink(int port) {
        cluster.setBrokers(List.of(
                cluster.brokers().get(0),
                new MetadataResponseBroker().setNodeId(2).setHost("localhost").setPort(port)));
        problems.problems()
                .add(ProblemKind.BROKEN_LINKS
                        .newProblem()
                        .setCount(1)
                        .setPeers(List.of(2))
                        .setExamples(List.of(new ProblemExample().setText(BROKEN_LINK))));
    }

    @Test
    void shouldFailForABrokenLinkAndSayWhichBrokerToStop() throws IOException {
        try (ScriptedBroker other = new ScriptedBroker(Map.of(ApiKeys.METADATA, cluster))) {
            addBrokerBehindBrokenLink(other.port());
            other.serve(ApiKeys.DESCRIBE_PROBLEMS, request -> new DescribeProblemsResponseData());
            assertDoctor(1, "stop broker 2 and leave it down. Do not replace its disk, because it can become the only");

            other.serve(ApiKeys.DESCRIBE_PROBLEMS, request -> new DescribeProblemsResponseData()
                    .setProblems(List.of(
                            ProblemKind.BROKEN_LINKS.newProblem().setCount(1).setPeers(List.of(1)))));
            assertDoctor(
                    1, "stop broker 2 and leave it down. Every partition has an in-sync replica on another broker");

            own.setReplicaNodes(List.of(1, 2)).setIsrNodes(List.of(2));
            assertDoctor(1, "it has the only in-sync replicas of 1 partition (t-0)");
        }
    }

    @Test
    void shouldNotAdviseAStopForALinkToABrokerThatIsDown() {
        addBrokerBehindBrokenLink(1);

        String said = assertDoctor(1, BROKEN_LINK);

        assertFalse(said.contains("leave it down"), said);
    }

    @Test
    @Tag("slow")
    void shouldNameTheBrokenLinkAndNotBlameTheAddressOfABrokerThatHoldsMetadataRequests() throws IOException {
        CompletableFuture<ApiMessage> held = new CompletableFuture<>();
        try (ScriptedBroker restarted = new ScriptedBroker(Map.of())) {
            // Given: it holds the first request. The later ones fail at once, so that only one timeout passes
            AtomicBoolean isFirst = new AtomicBoolean(true);
            restarted.serve(ApiKeys.METADATA, request -> isFirst.getAndSet(false) ? held.join() : null);
            addBrokerBehindBrokenLink(restarted.port());
            timeoutMs = 2_000;

            // When
            String said = assertDoctor(1, BROKEN_LINK);

            // Then
            assertTrue(said.contains("answers, but returned no metadata"), said);
            assertFalse(said.contains("advertised.listeners"), said);
        } finally {
            held.complete(null);
        }
    }

    @Test
    void shouldAdviseOnTheAddressAndStillAskTheOthersIfItLeadsToAnotherCluster() throws IOException {
        try (ScriptedBroker foreign = new ScriptedBroker(Map.of())) {
            addBrokerBehindBrokenLink(foreign.port());
            foreign.serve(ApiKeys.METADATA, request -> new MetadataResponseData()
                    .setClusterId("other")
                    .setControllerId(1)
                    .setBrokers(cluster.brokers())
                    .setTopics(cluster.topics()));

            String said = assertDoctor(1, "set advertised.listeners");

            assertTrue(said.contains(BROKEN_LINK), said);
        }
    }

    @Test
    void shouldNameTheBrokenLinksOfABootstrapServerWithoutMetadata() {
        addBrokerBehindBrokenLink(1);

        broker.serve(ApiKeys.METADATA, request -> null);
        assertDoctor(1, BROKEN_LINK);

        broker.serve(ApiKeys.METADATA, request -> new MetadataResponseData());
        assertTrue(assertDoctor(1, "lists no brokers").contains(BROKEN_LINK));
    }

    @Test
    void shouldAskTheNextBootstrapServerIfTheFirstHasNoMetadata() throws IOException {
        try (ScriptedBroker restarted = new ScriptedBroker(Map.of(ApiKeys.METADATA, new MetadataResponseData()))) {
            servers = restarted.address() + "," + broker.address();

            String said = assertDoctor(0, restarted.address() + " has returned none");

            assertTrue(said.contains("every leader responds"), said);
        }
    }

    @Test
    void shouldTakeServersThatAreSeparatedBySpaces() {
        servers = broker.address() + " " + broker.address();

        assertDoctor(0, "All checks passed");
    }

    @Test
    void shouldReportTheSizeAndEachKindOfProblemOfTieredStorage() {
        TieredReplica replica =
                new TieredReplica().setTopic("t").setIsLeader(true).setRemoteBytes(500);
        tier.setReplicas(List.of(replica));
        assertDoctor(0, "ok   1 tiered partition led by 1 broker: 500 B remote");

        replica.setProblem("Its setting is off.");
        assertDoctor(0, "On broker 1: t-0: Its setting is off.");

        replica.setStalledMs(120_000).setForeignSegments(2);
        assertDoctor(0, "t-0 has been stalled for 2 min");
        assertDoctor(0, "t-0 has 2 segments.");

        tier.setProblems(List.of("Its retention is finite."))
                .setUnknownTopics(
                        List.of(new UnknownTieredTopic().setTopic("old").setTopicId(new Uuid(1, 1))));
        assertDoctor(0, "On broker 1: Its retention is finite.");
        assertDoctor(0, "old with the id " + new Uuid(1, 1));
    }

    @Test
    void shouldNameThePrincipalsThatMayWriteTheMetadataOfTheTierOnlyThroughAPattern() {
        var everything = new DescribeAclsResource()
                .setResourceName("*")
                .setAcls(List.of(
                        acl("User:app", AclOperation.WRITE, AclPermissionType.ALLOW),
                        acl("User:admin", AclOperation.ALL, AclPermissionType.ALLOW),
                        acl("User:reader", AclOperation.READ, AclPermissionType.ALLOW)));
        var named = new DescribeAclsResource().setResourceName("__remote_log_metadata");
        broker.serve(ApiKeys.DESCRIBE_ACLS, request -> new DescribeAclsResponseData()
                .setResources(List.of(everything, named)));
        assertDoctor(0, "lets User:admin, User:app write to __remote_log_metadata");

        named.setAcls(List.of(
                acl("User:app", AclOperation.WRITE, AclPermissionType.DENY),
                acl("User:admin", AclOperation.WRITE, AclPermissionType.ALLOW)));
        assertDoctor(0, "ok   0 tiered partitions");
    }

    private static AclDescription acl(String principal, AclOperation operation, AclPermissionType type) {
        return new AclDescription()
                .setPrincipal(principal)
                .setHost("*")
                .setOperation((byte) operation.code())
                .setPermissionType(type.code());
    }

    @Test
    void shouldWarnIfTheMetadataOfTheTierHasFewerReplicasThanTheClusterAllows() {
        MetadataResponseBroker first = cluster.brokers().get(0);
        cluster.setTopics(List.of(topic("__remote_log_metadata", partition())))
                .setBrokers(List.of(
                        first,
                        new MetadataResponseBroker()
                                .setNodeId(2)
                                .setHost(first.host())
                                .setPort(first.port())));

        assertEquals(
                "__remote_log_metadata has only 1 replica",
                TierStep.tooFewReplicas(cluster).orElseThrow().split(",", 2)[0]);
    }

    @Test
    void shouldNameTheTopicsThatKeepApachesBrokersFromStarting() {
        broker.serve(ApiKeys.DESCRIBE_CONFIGS, request -> new DescribeConfigsResponseData()
                .setResults(
                        request.toString().contains(Tiering.COPY_DISABLE)
                                ? List.of(setting("kept", "false"), setting("t", "true"), setting("u", "true"))
                                : List.of(setting(InternalTopics.GROUP_METADATA, "2"))));

        assertDoctor(0, "ok   0 tiered partitions");
        assertDoctor(0, "remote.log.delete.on.disable from these topics: t, u");
    }

    private static DescribeConfigsResult setting(String topic, String value) {
        return new DescribeConfigsResult()
                .setResourceName(topic)
                .setConfigs(List.of(new DescribeConfigsResourceResult().setValue(value)));
    }

    @Test
    void shouldSayWhetherTheAuditLogIsOnAndWarnOfLostLines() {
        assertDoctor(0, "-    no broker reports an audit log");

        auditLog.files().add(new DescribedAuditFile().setName("changes.log"));
        assertDoctor(0, "ok   the audit log is on at 1 broker");

        auditLog.files().get(0).setLostLines(3);
        assertDoctor(0, "Broker 1 has lost 3 lines of changes.log");
    }

    @Test
    void shouldFailIfALeaderAnswersWithAnError() {
        broker.serve(ApiKeys.LIST_OFFSETS, request -> responseTo(Errors.NOT_LEADER_OR_FOLLOWER));

        assertDoctor(1, "Broker 1 does not serve 1 partition (t-0). It answers NOT_LEADER_OR_FOLLOWER");
    }

    @Test
    void shouldFailIfALeaderDoesNotAnswer() {
        broker.serve(ApiKeys.LIST_OFFSETS, request -> null);

        assertDoctor(1, "2 of 2 partitions cannot be read or written");
    }

    @Test
    void shouldNotTakeAMissingPermissionForAnOutage() {
        broker.serve(ApiKeys.LIST_OFFSETS, request -> responseTo(Errors.TOPIC_AUTHORIZATION_FAILED));
        problems.setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code());

        assertDoctor(0, "All checks passed");
    }

    @Test
    void shouldOnlyWarnOfABrokersProblemUnlessItIsAnOutage() {
        DescribedProblem problem = ProblemKind.STRAY_LOGS.newProblem().setCount(1);
        problems.problems().add(problem);
        assertDoctor(0, "Stray logs on broker 1");

        problem.setOutage(true);
        assertDoctor(1, "reads or writes fail");
    }

    @Test
    void shouldFailIfReplicasAreMissingAndTheMinimumCannotBeRead() {
        broker.serve(ApiKeys.DESCRIBE_CONFIGS, request -> null);
        assertDoctor(0, "did not return the settings");

        own.setReplicaNodes(List.of(1, 2));
        assertDoctor(1, "unknown whether enough replicas are in sync");
    }

    @Test
    void shouldWarnIfTooFewBrokersRunToCreateTheOffsetsTopic() {
        // The scripted broker gives every setting the value 2.
        cluster.setTopics(List.of(topic("t", own)));
        assertDoctor(0, "warn consumer groups cannot work: offsets.topic.replication.factor is 2");

        MetadataResponseBroker first = cluster.brokers().get(0);
        cluster.setBrokers(List.of(
                first,
                new MetadataResponseBroker().setNodeId(2).setHost(first.host()).setPort(first.port())));
        assertDoctor(0, "All checks passed");
    }

    @Test
    void shouldFailForGroupsAndGoOnIfTheOffsetsTopicIsOffline() {
        offsets.setLeaderId(-1);

        assertDoctor(1, "FAIL __consumer_offsets has no leader for 1 of 1 partition");
        assertDoctor(1, "no broker reports an audit log");
    }

    @Test
    void shouldFailForGroupsOnlyIfTheOffsetsTopicHasFewerInSyncReplicasThanItsMinimum() {
        // The scripted broker gives every setting the value 2.
        MetadataResponseBroker first = cluster.brokers().get(0);
        cluster.setBrokers(List.of(
                first,
                new MetadataResponseBroker().setNodeId(2).setHost(first.host()).setPort(first.port())));

        offsets.setReplicaNodes(List.of(1, 2, 3)).setIsrNodes(List.of(1, 2));
        assertDoctor(0, "ok   the topic __consumer_offsets exists");

        offsets.setIsrNodes(List.of(1));
        assertDoctor(1, "FAIL groups may be unable to join and commit");
    }

    @Test
    void shouldGoOnAfterATopicThatToleratesNoFailure() {
        own.setLeaderId(-1);

        assertDoctor(1, "no broker reports an audit log");
    }

    @Test
    void shouldNameTheLimitsOfABrokerThatClosesNewConnections() {
        broker.serve(ApiKeys.API_VERSIONS, request -> null);

        assertDoctor(1, "limit of connections or open files");
    }

    @Test
    void shouldAskAgainAfterAnElection() {
        broker.serve(ApiKeys.LIST_OFFSETS, request -> {
            boolean outdated = own.leaderEpoch() < 1;
            own.setLeaderEpoch(1);
            return responseTo(outdated ? Errors.FENCED_LEADER_EPOCH : Errors.NONE);
        });

        assertDoctor(0, "All checks passed");
    }

    @Test
    void shouldFailForAnyTopicIfAnInternalOneHasNoLeader() {
        offsets.setLeaderId(-1);

        assertDoctor(1, "No leader for 1 partition (__consumer_offsets-0)", "--topic", "t");
    }

    @Test
    void shouldFailForAnyTopicIfAnInternalOneRefusesWrites() {
        offsets.setReplicaNodes(List.of(1, 2));

        assertDoctor(1, "writes with acks=all fail already: __consumer_offsets", "--topic", "t");
    }

    @ParameterizedTest
    @EnumSource(names = {"BROKEN_LINKS", "STALLED_LEADERS"})
    void shouldNotSayHowManyBrokersMayFailWhileTheIsrMayBeWrong(ProblemKind kind) {
        problems.problems().add(kind.newProblem().setCount(1));
        assertDoctor(kind == ProblemKind.BROKEN_LINKS ? 1 : 0, "tolerance  warn unknown");

        offsets.setReplicaNodes(List.of(1, 2));
        assertDoctor(1, "writes with acks=all fail already: __consumer_offsets");
    }
}
