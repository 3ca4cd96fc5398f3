package io.barnabas.coordination.broker;

import io.barnabas.common.Await;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import io.barnabas.common.message.AlterPartitionRequestData;
import io.barnabas.common.message.ListPartitionReassignmentsRequestData;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.ControllerConfigs;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.TopicAdminConfig;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.EndPoint;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;

/** Starts brokers and their controller on the store of a subclass. */
abstract class ControllerFixture {
    static final TopicPartition T0 = new TopicPartition("t", 0);
    static final String STATE = TopicPartitionZNode.statePath(T0);
    static final String ELIGIBLE = EligibleReplicasZNode.path(T0);

    final RecordingBrokers brokers = new RecordingBrokers();
    private final List<ClusterCoordination> started = new ArrayList<>();
    final Map<Integer, ClusterCoordination> clusters = new TreeMap<>();
    final Map<Integer, Metrics> metrics = new TreeMap<>();

    /** A client of the test's own tree. */
    abstract MetadataStore connect();

    @AfterEach
    void leave() {
        started.forEach(ClusterCoordination::close);
    }

    /** The result of every probe of a broker. */
    volatile BrokerProbe.Finding finding = BrokerProbe.Finding.UNREACHABLE;

    /** min.insync.replicas of the brokers that join from now on. */
    int minIsr = 1;
    /** Set before a broker joins; 0 for no limit. */
    int maxTopicBytes;

    /** Set before a broker joins: its write of {@link #ELIGIBLE} gets no response until this completes. */
    CompletableFuture<Void> eligibleResponse;

    ClusterCoordination join(int id) {
        return join(id, new BrokerStart(minIsr, List.of(clean("/a", -1), clean("/b", -1)), List.of()));
    }

    ClusterCoordination joinUnclean(int id) {
        return join(id, new BrokerStart(minIsr, List.of(unclean("/a"), unclean("/b")), List.of()));
    }

    static BrokerStart.LogDir clean(String path, long brokerEpoch) {
        return new BrokerStart.LogDir(path, false, brokerEpoch, Set.of(T0), Set.of(T0));
    }

    static BrokerStart.LogDir unclean(String path) {
        return new BrokerStart.LogDir(path, true, -1, Set.of(), Set.of(T0));
    }

    ClusterCoordination join(int id, BrokerStart start) {
        metrics.put(id, new Metrics());
        CoordinationEnvironment environment = new CoordinationEnvironment(
                Time.SYSTEM,
                bound -> 0,
                Uuid::randomUuid,
                e -> CompletableFuture.completedFuture(finding),
                new NoRegistrationMemory(),
                new SystemThreads(),
                metrics.get(id));
        ClusterCoordination cluster = new StoreClusterCoordination(
                maxTopicBytes == 0 && eligibleResponse == null ? connect() : limited(connect()),
                environment,
                new TopicAdminConfig(1, (short) 1, true, (topic, configs) -> {}));
        started.add(cluster);
        clusters.put(id, cluster);
        EndPoint endPoint = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host" + id, 9092 + id);
        Await.value(cluster.registerBroker(
                new BrokerRegistration(id, List.of(endPoint), Optional.empty(), -1, 0, BrokerRegistration.NO_EPOCH),
                start));
        return cluster;
    }

    /** Broker 0 is the controller of brokers 0 to 2; topic t is on 0 and 1, led by 0. */
    Controller controllerOfT() {
        Controller controller = join(0).startController(ControllerConfigs.of(0, "3.9-IV0"), brokers);
        join(1);
        join(2);
        Await.until("elected", controller::isActive);
        Await.until("all are known", () -> brokers.reachable.keySet().equals(Set.of(0, 1, 2)));
        Map<Integer, List<Integer>> replicas = Map.of(0, List.of(0, 1));
        Await.value(clusters.get(0)
                .topicAdmin()
                .createTopics(List.of(new NewTopic("t", -1, (short) -1, replicas, Map.of())), false)
                .get("t"));
        Await.until("t is known", () -> brokers.knows(2, "t", 1));
        return controller;
    }

    static AlterPartitionReassignmentsRequestData reassign(List<Integer> replicas) {
        return new AlterPartitionReassignmentsRequestData()
                .setTopics(List.of(new ReassignableTopic()
                        .setName("t")
                        .setPartitions(List.of(
                                new ReassignablePartition().setPartitionIndex(0).setReplicas(replicas)))));
    }

    static String list(Controller controller) {
        return Await.value(controller.listPartitionReassignments(
                        new ListPartitionReassignmentsRequestData().setTopics(null)))
                .topics()
                .toString();
    }

    String alter(Controller controller, int leader, int leaderEpoch, int partitionEpoch, List<Integer> isr) {
        var answer = Await.value(controller.alterPartition(
                new AlterPartitionRequestData()
                        .setBrokerId(leader)
                        .setBrokerEpoch(clusters.get(leader).brokerEpoch())
                        .setTopics(List.of(new AlterPartitionRequestData.TopicData()
                                .setTopicName("t")
                                .setPartitions(List.of(new AlterPartitionRequestData.PartitionData()
                                        .setPartitionIndex(0)
                                        .setLeaderEpoch(leaderEpoch)
                                        .setPartitionEpoch(partitionEpoch)
                                        .setNewIsr(isr))))),
                (short) 1));
        return Errors.forCode(answer.errorCode()) + " "
                + Errors.forCode(answer.topics().get(0).partitions().get(0).errorCode());
    }

    static String text(MetadataStore store, String path) {
        byte[] data = Await.value(store.get(path)).data();
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    }

    static boolean exists(MetadataStore store, String path) {
        return Await.value(store.exists(path, null)).isPresent();
    }

    static String replicas(MetadataStore store) {
        return text(store, "/brokers/topics/t").replaceAll("\"topic_id\":\"[^\"]*\",", "");
    }

    Controller startController(int id) {
        return clusters.get(id).startController(ControllerConfigs.of(id, "3.9-IV0"), brokers);
    }

    static void awaitState(MetadataStore store, int leader, String isr) {
        Await.until("t-0 has leader " + leader + " and " + isr, () -> text(store, STATE)
                .matches(".*\"leader\":" + leader + ",.*\"isr\":" + Pattern.quote(isr) + ".*"));
    }

    /** Broker 1 leaves, and then the leader 0, which was the controller. Nobody takes over yet. */
    MetadataStore withEligibleReplica() {
        minIsr = 2;
        controllerOfT();
        MetadataStore store = connect();
        clusters.get(1).close();
        awaitState(store, 0, "[0]");
        clusters.get(0).close();
        return store;
    }

    static void write(MetadataStore store, Write write) {
        Await.value(store.multi(List.of(write)));
    }

    /** A store whose znodes of topics are limited to {@link #maxTopicBytes}, and that awaits {@link #eligibleResponse}. */
    private MetadataStore limited(MetadataStore store) {
        InvocationHandler handler = (proxy, method, args) -> {
            if (maxTopicBytes > 0
                    && method.getName().equals("refusal")
                    && ((List<?>) args[0]).get(1) instanceof Write.SetData set
                    && set.data().length > maxTopicBytes) {
                return Optional.of(new ApiException(Errors.INVALID_REQUEST, "too large"));
            }
            Object result = method.invoke(store, args);
            if (eligibleResponse != null
                    && method.getName().equals("multi")
                    && ((List<?>) args[0])
                            .stream().anyMatch(write -> ((Write) write).path().equals(ELIGIBLE))) {
                return eligibleResponse.thenCompose(nothing -> (CompletableFuture<?>) result);
            }
            return result;
        };
        return (MetadataStore)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {MetadataStore.class}, handler);
    }
}
