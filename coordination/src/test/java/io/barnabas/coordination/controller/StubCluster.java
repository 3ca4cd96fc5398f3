package io.barnabas.coordination.controller;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrResponseData;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaResponseData;
import io.barnabas.common.message.UpdateMetadataResponseData;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.BrokerChannel;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.ControllerConfig;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.Timeline;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.PersistentZNodes;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EncodedUpdateMetadata;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** Real controllers on one thread and in simulated time, with a store in memory and brokers that only answer. */
final class StubCluster implements BrokerChannel {
    final Timeline timeline = new Timeline();
    final InMemoryMetadataServer server = new InMemoryMetadataServer(timeline.loop(), timeline::nowMs);
    final Map<Integer, InMemoryMetadataStore> stores = new TreeMap<>();
    final Map<Integer, StoreController> controllers = new TreeMap<>();
    /** The brokers that do not answer. */
    final Set<Integer> silent = new HashSet<>();
    /** Gets each request with its broker. */
    BiConsumer<Integer, ApiMessage> observer = (broker, request) -> {};
    /** The bytes that controllers have encoded for brokers. Shared bytes count once. */
    long encodedBytes;
    /** The controllers' clock. All registrations have the timestamp 0. */
    Time time = Time.SYSTEM;

    private final Set<byte[]> shared = Collections.newSetFromMap(new IdentityHashMap<>());

    StubCluster(int brokers) {
        server.write(PersistentZNodes.paths().stream()
                .map(path -> Write.create(path, null))
                .toList());
        for (int id = 0; id < brokers; id++) {
            register(id);
        }
    }

    private void register(int id) {
        EndPoint endPoint = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "h" + id, 9092);
        byte[] registration =
                BrokerIdZNode.encode(new BrokerRegistration(id, List.of(endPoint), Optional.empty(), -1, 0, -1));
        stores.put(id, server.connect());
        stores.get(id).multi(List.of(Write.createEphemeral(BrokerIdZNode.path(id), registration)));
    }

    void restart(int id) {
        kill(id);
        register(id);
        timeline.advance(1);
    }

    /** Writes topics with their states, as an earlier controller has left them. */
    void addTopics(String prefix, int topics, int partitions, IntFunction<List<Integer>> replicas) {
        List<Write> writes = new ArrayList<>();
        for (int t = 0; t < topics; t++) {
            String name = prefix + t;
            Map<Integer, ReplicaAssignment> assignment = new TreeMap<>();
            for (int p = 0; p < partitions; p++) {
                assignment.put(p, ReplicaAssignment.of(replicas.apply(t * partitions + p)));
            }
            Uuid id = new Uuid(prefix.hashCode(), t);
            writes.add(Write.create(
                    TopicZNode.path(name), TopicZNode.encode(new TopicAssignment(name, Optional.of(id), assignment))));
            writes.add(Write.create(TopicPartitionZNode.partitionsPath(name), null));
            assignment.forEach((p, brokers) -> {
                TopicPartition partition = new TopicPartition(name, p);
                LeaderAndIsr state = new LeaderAndIsr(brokers.replicas().get(0), brokers.replicas());
                writes.add(Write.create(TopicPartitionZNode.partitionPath(partition), null));
                writes.add(Write.create(
                        TopicPartitionZNode.statePath(partition),
                        TopicPartitionZNode.encode(new PartitionRegistration(state, 0))));
            });
        }
        server.write(writes);
    }

    /** Starts the controllers of these brokers one after the other, so the first one is elected. */
    void start(int... brokers) {
        for (int id : brokers) {
            CoordinationEnvironment environment = new CoordinationEnvironment(
                    time,
                    bound -> 0,
                    Uuid::randomUuid,
                    endPoint -> CompletableFuture.completedFuture(BrokerProbe.Finding.UNREACHABLE),
                    new NoRegistrationMemory(),
                    name -> timeline.loop(),
                    new Metrics());
            InMemoryMetadataStore store = stores.get(id);
            ControllerConfig config = new ControllerConfig(
                    id,
                    "PLAINTEXT",
                    "3.9-IV0",
                    true,
                    false,
                    new ControllerConfig.LeaderRebalance(false, 300, 10),
                    0,
                    30_000);
            // No test needs an unclean election, which would read settings.
            controllers.put(id, new StoreController(store, environment, null, null, config, this));
            controllers.get(id).start();
            timeline.advance(100);
        }
    }

    /** The broker's session ends. */
    void kill(int id) {
        if (controllers.containsKey(id)) {
            controllers.remove(id).close();
        }
        stores.remove(id).close();
    }

    LeaderAndIsr state(String topic, int index) {
        TopicPartition partition = new TopicPartition(topic, index);
        Node node = server.peek(TopicPartitionZNode.statePath(partition));
        return TopicPartitionZNode.decode(partition, node.data(), node.stat().version())
                .leaderAndIsr();
    }

    @Override
    public void addBroker(BrokerRegistration broker, Runnable onOverflow) {}

    @Override
    public void removeBroker(int brokerId) {}

    @Override
    public void send(int brokerId, ApiMessage request, short version, Consumer<ApiMessage> onResponse) {
        if (request instanceof EncodedUpdateMetadata metadata) {
            encodedBytes += shared.add(metadata.shared()) ? metadata.shared().length : 0;
        } else {
            encodedBytes += MessageWriter.toBytes(writer -> request.write(writer, version)).length;
        }
        observer.accept(brokerId, request);
        if (silent.contains(brokerId)) {
            return;
        }
        if (request instanceof StopReplicaRequestData) {
            onResponse.accept(new StopReplicaResponseData());
        } else {
            onResponse.accept(
                    request instanceof LeaderAndIsrRequestData
                            ? new LeaderAndIsrResponseData()
                            : new UpdateMetadataResponseData());
        }
    }
}
