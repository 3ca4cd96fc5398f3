package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import io.barnabas.common.message.AlterPartitionReassignmentsResponseData;
import io.barnabas.common.message.ControlledShutdownRequestData;
import io.barnabas.common.message.ControlledShutdownResponseData;
import io.barnabas.common.message.CreateTopicsRequestData;
import io.barnabas.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import io.barnabas.common.message.CreateTopicsRequestData.CreatableTopic;
import io.barnabas.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import io.barnabas.common.message.CreateTopicsResponseData;
import io.barnabas.common.message.DeleteTopicsRequestData;
import io.barnabas.common.message.DeleteTopicsRequestData.DeleteTopicState;
import io.barnabas.common.message.DeleteTopicsResponseData;
import io.barnabas.common.message.UpdateFeaturesRequestData;
import io.barnabas.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import io.barnabas.common.message.UpdateFeaturesResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.simulation.world.SimNetwork;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * An admin client that creates the topics. During the faults, it also creates and deletes other topics and reassigns replicas. It
 * cancels some reassignments.
 */
public final class SimAdmin extends SimClient {
    private static final int VERSION_CREATE = 7;
    private static final int VERSION_DELETE = 6;
    private static final int VERSION_REASSIGN = 0;
    private static final int VERSION_SHUT_DOWN = 3;
    private static final int VERSION_FEATURES = 1;
    private static final long BACKOFF_MS = 300;

    private final List<Integer> brokers;
    private final List<TopicPartition> movable = new ArrayList<>();
    private boolean stopped = true;
    private int made;

    public SimAdmin(SimNetwork network, int node, List<Integer> brokers) {
        super(network, "admin", node, brokers);
        this.brokers = List.copyOf(brokers);
    }

    /** Adds the partitions of the topic to those that are reassigned at random. */
    public void move(String topic, int partitions) {
        for (int i = 0; i < partitions; i++) {
            movable.add(new TopicPartition(topic, i));
        }
    }

    /** Requests a controlled shutdown for a broker. */
    public void shutDown(int brokerId, long brokerEpoch) {
        ControlledShutdownRequestData request =
                new ControlledShutdownRequestData().setBrokerId(brokerId).setBrokerEpoch(brokerEpoch);
        this.<ControlledShutdownResponseData>toController(request, VERSION_SHUT_DOWN, response -> {}, () -> {});
    }

    TopicPartition anyMovable() {
        return movable.get(queue.random().nextInt(movable.size()));
    }

    /** Moves the partition to random brokers, or cancels its move. */
    public void reassign(TopicPartition partition) {
        List<Integer> replicas = null;
        if (queue.random().nextInt(4) > 0) {
            List<Integer> shuffled = new ArrayList<>(brokers);
            Collections.shuffle(shuffled, queue.random());
            replicas = shuffled.subList(0, Math.min(3, shuffled.size()));
        }
        reassign(partition, replicas);
    }

    /** Moves the partition to these brokers. Null cancels its move. */
    public void reassign(TopicPartition partition, List<Integer> replicas) {
        queue.note("the administrator " + (replicas == null ? "cancels the move of " : "moves ") + partition
                + (replicas == null ? "" : " to " + replicas));
        AlterPartitionReassignmentsRequestData request =
                new AlterPartitionReassignmentsRequestData().setTimeoutMs(TIMEOUT_MS / 2);
        request.topics()
                .add(new ReassignableTopic()
                        .setName(partition.topic())
                        .setPartitions(List.of(new ReassignablePartition()
                                .setPartitionIndex(partition.partition())
                                .setReplicas(replicas))));
        this.<AlterPartitionReassignmentsResponseData>toController(request, VERSION_REASSIGN, response -> {}, () -> {});
    }

    /** Creates a topic, and asks again until it is there. */
    public void create(String topic, int partitions, int replicationFactor) {
        create(new CreatableTopic().setName(topic).setNumPartitions(partitions).setReplicationFactor((short)
                replicationFactor));
    }

    /** Creates a topic with these replicas for each partition. */
    public void create(String topic, List<List<Integer>> replicas) {
        create(topic, replicas, Map.of());
    }

    /** The settings reach ZooKeeper and the controller. The simulated logs need them from {@code SimBroker.setTopicSettings} too. */
    public void create(String topic, List<List<Integer>> replicas, Map<String, String> settings) {
        CreatableTopic wanted =
                new CreatableTopic().setName(topic).setNumPartitions(-1).setReplicationFactor((short) -1);
        settings.forEach((key, value) ->
                wanted.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        replicas.forEach(ids -> wanted.assignments()
                .add(new CreatableReplicaAssignment()
                        .setPartitionIndex(wanted.assignments().size())
                        .setBrokerIds(ids)));
        create(wanted);
    }

    private void create(CreatableTopic topic) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS / 2);
        request.topics().add(topic);
        this.<CreateTopicsResponseData>toController(
                request,
                VERSION_CREATE,
                response -> {
                    Errors error = Errors.forCode(response.topics().get(0).errorCode());
                    if (error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS) {
                        later(BACKOFF_MS, () -> create(topic));
                    }
                },
                () -> later(BACKOFF_MS, () -> create(topic)));
    }

    /** Sets {@code transaction.version} to 2, and asks again until that has succeeded. */
    public void enableTransactionVersion2(Runnable done) {
        UpdateFeaturesRequestData request = new UpdateFeaturesRequestData();
        request.featureUpdates()
                .add(new FeatureUpdateKey().setFeature("transaction.version").setMaxVersionLevel((short) 2));
        Runnable retry = () -> later(BACKOFF_MS, () -> enableTransactionVersion2(done));
        this.<UpdateFeaturesResponseData>toController(
                request,
                VERSION_FEATURES,
                response -> {
                    boolean isSet = response.errorCode() == 0
                            && response.results().get(0).errorCode() == 0;
                    (isSet ? done : retry).run();
                },
                retry);
    }

    public void delete(String topic) {
        queue.note("the administrator deletes topic " + topic);
        DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS / 2);
        request.topics().add(new DeleteTopicState().setName(topic));
        this.<DeleteTopicsResponseData>toController(request, VERSION_DELETE, response -> {}, () -> {});
    }

    private <T extends io.barnabas.common.protocol.ApiMessage> void toController(
            io.barnabas.common.protocol.ApiMessage request,
            int version,
            java.util.function.Consumer<T> then,
            Runnable failed) {
        refreshMetadata(List.of(), () -> {
            if (controllerId < 0) {
                failed.run();
            } else {
                send(controllerId, request, version, then, failed);
            }
        });
    }

    /** Starts the random admin operations. */
    public void start() {
        stopped = false;
        busy();
    }

    public void stop() {
        stopped = true;
    }

    private void busy() {
        later(500 + queue.random().nextInt(4_000), () -> {
            if (stopped) {
                return;
            }
            String topic = "passing-" + made;
            if (!movable.isEmpty() && queue.random().nextBoolean()) {
                reassign(anyMovable());
            } else if (queue.random().nextBoolean()) {
                made++;
                queue.note("the administrator wants topic passing-" + made);
                create(
                        "passing-" + made,
                        1 + queue.random().nextInt(2),
                        1 + queue.random().nextInt(3));
            } else {
                delete(topic);
            }
            busy();
        });
    }
}
