package io.barnabas.feature.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AlterRollRequestData;
import io.barnabas.common.message.AlterRollResponseData;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.ApiVersionsResponseData.ApiVersion;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.DescribeRestartsRequestData;
import io.barnabas.common.message.DescribeRestartsResponseData;
import io.barnabas.common.message.DescribeRestartsResponseData.StopCheck;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.broker.StoreConfigStore;
import io.barnabas.coordination.broker.StoreRestartStore;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.coordination.znode.DeleteTopicsZNode;
import io.barnabas.coordination.znode.PersistentZNodes;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.diagnosis.ProblemGauge;
import io.barnabas.diagnosis.RestartReport;
import io.barnabas.diagnosis.RestartReport.Verdict;
import io.barnabas.feature.FeatureContext;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.RollingRestartLease;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.ResponseHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Broker 1 of three, with a store in memory. */
class RestartHandlersTest {
    private static final EndPoint ADDRESS = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host", 9092);
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final String NO_WRITES = "Would refuse writes with acks=all ";

    private final ManualTime time = new ManualTime();
    private final Metrics metrics = new Metrics();
    private final MetadataStore store = new InMemoryMetadataServer(Runnable::run, () -> 0).connect();
    /** The default min.insync.replicas of the other brokers that respond. */
    private final Map<Integer, Integer> responding = new HashMap<>(Map.of(2, 2, 3, 2));

    /** The responses of the other Barnabas brokers. The remaining brokers are Apache's. */
    private final Map<Integer, DescribeRestartsResponseData> ours = new HashMap<>();

    /** The responses of other Barnabas brokers that are asked to check their keys, if these differ. Null stands for a timeout. */
    private final Map<Integer, DescribeRestartsResponseData> afterKeyCheck = new HashMap<>();

    private final List<RequestHandler<?>> handlers;
    private boolean isOwnKeyLost;
    private Optional<String> ownProblem = Optional.empty();
    private Optional<String> connectionProblem = Optional.empty();

    RestartHandlersTest() {
        StoreFutures.createMissing(store, PersistentZNodes.paths()).join();
        write(Write.create("/barnabas", null), Write.create(ControllerZNode.PATH, ControllerZNode.encode(1, 0)));
        ALL.forEach(this::register);
        ClusterCoordination coordination = (ClusterCoordination) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClusterCoordination.class},
                (proxy, method, args) -> method.getName().equals("restartStore")
                        ? new StoreRestartStore(store, new StoreConfigStore(store, time))
                        : connectionProblem);
        KafkaConfig config = KafkaConfig.of(Map.of("zookeeper.connect", "host:2181", "min.insync.replicas", "2"));
        FeatureContext context = new FeatureContext(
                1,
                () -> config,
                null,
                null,
                coordination,
                (id, at, name) -> new Link(id),
                id -> ADDRESS,
                null,
                time,
                null,
                metrics);
        var keys = new RestartHandlers.KeyChecks(
                () -> CompletableFuture.completedFuture(isOwnKeyLost), context.brokerClient("keys"));
        handlers =
                new RestartHandlers(context, context.brokerClient("test"), keys, Runnable::run, () -> ownProblem).all();
    }

    private final class Link implements BrokerLink {
        private final int id;

        Link(int id) {
            this.id = id;
        }

        @Override
        public ScheduledExecutorService loop() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void send(ApiMessage request, short version, int timeoutMs, ResponseHandler handler) {
            if (!responding.containsKey(id)) {
                handler.onFailure(new LinkException(LinkException.Cause.DISCONNECTED, "silent"));
            } else if (request instanceof ApiVersionsRequestData) {
                ApiVersionsResponseData versions = new ApiVersionsResponseData();
                if (ours.containsKey(id)) {
                    versions.apiKeys().add(new ApiVersion().setApiKey(ApiKeys.DESCRIBE_RESTARTS.id));
                }
                handler.onResponse(versions, () -> {});
            } else if (request instanceof DescribeRestartsRequestData asked) {
                var response =
                        asked.brokers().contains(id) ? afterKeyCheck.getOrDefault(id, ours.get(id)) : ours.get(id);
                if (response == null) {
                    handler.onFailure(new LinkException(LinkException.Cause.TIMED_OUT, "slow"));
                } else {
                    handler.onResponse(response, () -> {});
                }
            } else {
                var setting = new DescribeConfigsResourceResult()
                        .setValue(responding.get(id).toString());
                handler.onResponse(
                        new DescribeConfigsResponseData()
                                .setResults(List.of(new DescribeConfigsResult().setConfigs(List.of(setting)))),
                        () -> {});
            }
        }

        @Override
        public void close() {
            // There is no connection.
        }
    }

    private void write(Write... writes) {
        store.multi(List.of(writes)).join();
    }

    private void register(int id) {
        BrokerRegistration broker =
                new BrokerRegistration(id, List.of(ADDRESS), Optional.empty(), -1, time.milliseconds(), 0);
        write(Write.create(BrokerIdZNode.path(id), BrokerIdZNode.encode(broker)));
    }

    private void unregister(int id) {
        write(Write.delete(BrokerIdZNode.path(id), 0));
    }

    private void topic(String name, List<Integer> replicas, Integer... isr) {
        topic(name, ReplicaAssignment.of(replicas), isr);
    }

    private void topic(String name, ReplicaAssignment replicas, Integer... isr) {
        TopicPartition partition = new TopicPartition(name, 0);
        PartitionRegistration state = new PartitionRegistration(new LeaderAndIsr(isr[0], List.of(isr)), 1);
        write(
                Write.create(
                        TopicZNode.path(name),
                        TopicZNode.encode(new TopicAssignment(name, Optional.empty(), Map.of(0, replicas)))),
                Write.create(TopicPartitionZNode.partitionsPath(name), null),
                Write.create(TopicPartitionZNode.partitionPath(partition), null),
                Write.create(TopicPartitionZNode.statePath(partition), TopicPartitionZNode.encode(state)));
    }

    private void setMinIsr(String topic, int minIsr) {
        write(Write.create(
                ConfigZNode.path(ConfigEntity.topic(topic)),
                ConfigZNode.encode(Map.of("min.insync.replicas", Integer.toString(minIsr)))));
    }

    private FakeContext describe(FakeContext context, int id) {
        return context.handledBy(handlers.get(0), new DescribeRestartsRequestData().setBrokers(List.of(id)));
    }

    private FakeContext condition(FakeContext context) {
        return context.handledBy(handlers.get(0), new DescribeRestartsRequestData().setOnlyCondition(true));
    }

    private RestartReport report(int id) {
        return new RestartReport(
                describe(new FakeContext(ApiKeys.DESCRIBE_RESTARTS, 0), id).response());
    }

    private StopCheck check(int id) {
        return report(id).check(id).orElseThrow();
    }

    private void assertVerdict(int id, Verdict verdict, Verdict ifAccepted, String... reasons) {
        RestartReport report = report(id);
        assertEquals(List.of(reasons), report.reasons(check(id), topic -> true, 10));
        assertEquals(verdict, report.verdict(check(id), false));
        assertEquals(ifAccepted, report.verdict(check(id), true));
    }

    private void assertNotYet(int id, String reason) {
        assertVerdict(id, Verdict.NOT_YET, Verdict.NOT_YET, reason);
    }

    private void assertYes(int id) {
        assertVerdict(id, Verdict.YES, Verdict.YES);
    }

    private FakeContext alter(RollingRestartLease lease, int version) {
        return new FakeContext(ApiKeys.ALTER_ROLL, 0)
                .handledBy(
                        handlers.get(1),
                        new AlterRollRequestData().setLease(lease.toRequest()).setLeaseVersion(version));
    }

    @Test
    void shouldLetOnlyTheLaggingReplicaStop() {
        topic("t", ALL, 1, 2);

        assertNotYet(1, NO_WRITES + "(broker 3 is not in sync): t-0");
        assertYes(3);
        assertEquals(List.of(0, 1), List.of(check(1).lagging(), check(3).lagging()));
    }

    @Test
    void shouldNotRelyOnAKilledBrokerThatIsStillInTheIsr() {
        topic("t", ALL, 1, 2, 3);
        assertYes(2);

        responding.remove(3);
        assertNotYet(2, NO_WRITES + "(broker 3 does not respond): t-0");

        unregister(3);
        assertNotYet(2, NO_WRITES + "(broker 3 is not running): t-0");
        assertYes(3);
    }

    @Test
    void shouldNotRelyOnAnInSyncReplicaWhoseBrokerReportsAProblem() {
        topic("t", ALL, 1, 2, 3);
        ownProblem = Optional.of("has a full disk");
        assertNotYet(2, NO_WRITES + "(broker 1 has a full disk): t-0");
        assertYes(1);

        ours.put(3, condition(new FakeContext(ApiKeys.DESCRIBE_RESTARTS, 0)).response());
        ownProblem = Optional.empty();
        assertNotYet(2, NO_WRITES + "(broker 3 has a full disk): t-0");
        assertEquals("has a full disk", check(3).problem());

        ours.put(3, new DescribeRestartsResponseData().setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code()));
        assertNotYet(2, NO_WRITES + "(broker 3 responds with CLUSTER_AUTHORIZATION_FAILED): t-0");

        ours.put(3, new DescribeRestartsResponseData().setMinIsr(3));
        assertEquals(1, check(2).neverSafe());
    }

    @Test
    void shouldNotLetABrokerStopWhoseKeysMayBeOnlyInItsMemory() {
        // Given: broker 1, which does the check, and broker 3 have lost the master key
        topic("t", ALL, 1, 2, 3);
        isOwnKeyLost = true;
        metrics.gauge(ProblemGauge.FAILED_KEY_CHECK.metricName(), () -> 1);
        ours.put(3, condition(new FakeContext(ApiKeys.DESCRIBE_RESTARTS, 0)).response());

        // Then: they may not stop, but their replicas still count as in sync
        String reason = "Its check of the master key has failed, so a restart could make its encrypted records"
                + " unreadable. Repair the key first: kafka-encryption.sh --status shows the cause.";
        assertNotYet(1, reason);
        assertNotYet(3, reason);
        assertYes(2);
    }

    @Test
    void shouldCheckTheKeyOfTheBrokerThatIsToStop() {
        // Given: brokers 1 and 3 have lost the master key since their last periodic checks
        topic("t", ALL, 1, 2, 3);
        isOwnKeyLost = true;
        ours.put(3, condition(new FakeContext(ApiKeys.DESCRIBE_RESTARTS, 0)).response());
        var request = new DescribeRestartsRequestData().setOnlyCondition(true).setBrokers(List.of(1));
        afterKeyCheck.put(
                3,
                new FakeContext(ApiKeys.DESCRIBE_RESTARTS, 0)
                        .handledBy(handlers.get(0), request)
                        .response());

        // Then
        assertTrue(check(1).keyCheckFailed());
        assertTrue(check(3).keyCheckFailed());

        // When the check hangs
        afterKeyCheck.put(3, null);
        assertTrue(check(3).keyCheckUnknown());
        assertYes(2);
    }

    @Test
    void shouldNotLetARegisteredBrokerStopThatDoesNotReportItsCondition() {
        topic("t", ALL, 1, 2, 3);
        String reason = ", so a restart may not be safe: it could have lost a master key, for example."
                + " If this lasts, read its log before you stop it by hand.";

        ours.put(3, new DescribeRestartsResponseData().setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code()));
        assertNotYet(3, "It responds with CLUSTER_AUTHORIZATION_FAILED" + reason);

        responding.remove(3);
        assertNotYet(3, "It does not respond" + reason);
    }

    @Test
    void shouldReportItsConditionToBrokersThatHaveOnlyClusterAction() {
        FakeContext broker = new FakeContext(ApiKeys.DESCRIBE_RESTARTS, 0)
                .denied(AclOperation.DESCRIBE)
                .denied(AclOperation.DESCRIBE_CONFIGS);
        FakeContext client = new FakeContext(ApiKeys.DESCRIBE_RESTARTS, 0).denied(AclOperation.CLUSTER_ACTION);

        DescribeRestartsResponseData response = condition(broker).response();

        assertEquals(2, response.minIsr());
        assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED, condition(client).failure());
    }

    @Test
    void shouldDoubtAnIsrFromBeforeARestartForAMinute() {
        topic("t", ALL, 1, 2, 3);
        topic("single", List.of(3), 3);
        unregister(3);
        register(3);

        assertNotYet(2, NO_WRITES + "(broker 3 has just started): t-0");
        assertEquals(1, check(3).lagging());

        time.pass(1, TimeUnit.MINUTES);
        assertYes(2);
    }

    @Test
    void shouldNamePartitionsThatAreNeverSafe() {
        topic("__transaction_state", ALL, 1, 2, 3);
        setMinIsr("__transaction_state", 3);
        topic("single", List.of(1), 1);
        topic("deleted", List.of(1), 1);
        write(Write.create(DeleteTopicsZNode.path("deleted"), null));
        topic("relaxed", List.of(1, 2), 1, 2);
        setMinIsr("relaxed", 1);

        assertVerdict(
                1,
                Verdict.NEVER,
                Verdict.YES,
                NO_WRITES + "(never safe with 3 replicas and min.insync.replicas=3): __transaction_state-0",
                "Would go offline (never safe with 1 replica): single-0");
    }

    @Test
    void shouldAcceptAnOutageOnlyWhileAllReplicasAreInSync() {
        topic("t", List.of(1, 2), 1);

        assertVerdict(
                1,
                Verdict.NEVER,
                Verdict.NOT_YET,
                "Would go offline (never safe with 2 replicas and min.insync.replicas=2, broker 2 is not in sync): t-0");
    }

    @Test
    void shouldApplyTheHighestDefaultOfTheReplicas() {
        topic("t", ALL, 1, 2, 3);
        responding.put(3, 3);

        assertEquals(1, check(2).neverSafe());
    }

    @Test
    void shouldWaitOnlyForReassignmentsThatNeedTheBroker() {
        topic("t", ReplicaAssignment.of(List.of(1)).reassignTo(List.of(1, 2)), 1);

        assertNotYet(1, "Would go offline (being reassigned, broker 2 is not in sync): t-0");
        assertYes(2);
        assertEquals(0, check(2).lagging());
    }

    @Test
    void shouldNotWaitForAPartitionWithoutALeader() {
        topic("t", List.of(3, 2), 3);
        unregister(3);

        assertEquals(0, check(2).lagging());
    }

    @Test
    void shouldCountAnOnlyReplicaThatIsOfflineAsLagging() {
        topic("t", List.of(2), 2);
        PartitionRegistration offline = new PartitionRegistration(new LeaderAndIsr(-1, List.of(2)), 1);
        write(Write.setData(
                TopicPartitionZNode.statePath(new TopicPartition("t", 0)), TopicPartitionZNode.encode(offline), 0));

        assertEquals(1, check(2).lagging());
    }

    @Test
    void shouldNameAnInvalidZnodeOnlyForTheBrokersOfItsTopic() {
        topic("t", List.of(1, 2), 1, 2);
        write(Write.create(
                ConfigZNode.path(ConfigEntity.topic("t")), ConfigZNode.encode(Map.of("min.insync.replicas", "two"))));

        assertEquals(
                "ZooKeeper has invalid data. Repair it: The min.insync.replicas of topic t is not a number.",
                describe(new FakeContext(ApiKeys.DESCRIBE_RESTARTS, 0), 1)
                        .failure
                        .getMessage());
        assertYes(3);
    }

    @Test
    void shouldWaitForAController() {
        write(Write.delete(ControllerZNode.PATH, 0));

        assertNotYet(2, "The cluster has no controller, so no leader could move.");
    }

    @Test
    void shouldNotAnswerForAnUnknownBrokerOrWithoutZooKeeper() {
        assertEquals(Optional.empty(), report(7).check(7));

        connectionProblem = Optional.of("No server responds.");
        assertEquals(
                Errors.BROKER_NOT_AVAILABLE,
                describe(new FakeContext(ApiKeys.DESCRIBE_RESTARTS, 0), 1).failure());
    }

    @Test
    void shouldCountHiddenTopicsWithoutNamingThem() {
        topic("secret", List.of(1), 1);
        FakeContext client = new FakeContext(ApiKeys.DESCRIBE_RESTARTS, 0) {
            @Override
            public boolean isAllowed(AclOperation operation, ResourceType type, String name) {
                return !name.equals("secret");
            }
        };

        RestartReport report = new RestartReport(describe(client, 1).response());

        assertEquals(List.of(), report.check(1).orElseThrow().partitions());
        assertEquals(Verdict.NEVER, report.verdict(report.check(1).orElseThrow(), false));
    }

    @Test
    void shouldStoreOnlyOneOfTwoLeases() {
        int version = report(1).response().leaseVersion();

        AlterRollResponseData first =
                alter(RollingRestartLease.of("a", List.of(), ALL), version).response();

        assertEquals(
                Errors.INVALID_UPDATE_VERSION,
                alter(RollingRestartLease.of("b", List.of(), ALL), version).failure());
        assertEquals(RollingRestartLease.of("a", List.of(), ALL), report(1).lease());
        assertEquals(first.leaseVersion(), report(1).response().leaseVersion());
        assertEquals(RollingRestartLease.Status.RUNNING, report(1).leaseStatus());

        time.pass(RollingRestartLease.LEASE_MS, TimeUnit.MILLISECONDS);
        assertEquals(RollingRestartLease.Status.INTERRUPTED, report(1).leaseStatus());
        alter(RollingRestartLease.of("b", List.of(), ALL), first.leaseVersion()).response();
        assertEquals(
                Errors.INVALID_UPDATE_VERSION,
                alter(RollingRestartLease.of("a", List.of(), ALL), first.leaseVersion())
                        .failure());
    }

    @Test
    void shouldNotRelyOnABrokerThatARollingRestartMayStillStop() {
        topic("t", ALL, 1, 2, 3);
        RollingRestartLease lease = RollingRestartLease.of("a", List.of(), ALL)
                .at(RollingRestartLease.Step.RESTARTING, report(1).epoch(1));
        alter(lease, -1).response();

        time.pass(1, TimeUnit.DAYS);

        assertEquals(RollingRestartLease.Status.IN_DOUBT, report(2).leaseStatus());
        assertNotYet(2, NO_WRITES + "(broker 1 is being restarted): t-0");
        alter(lease.asReleased(), 0).response();
        assertYes(2);
    }
}
