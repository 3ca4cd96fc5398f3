package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.simulation.world.SimNetwork;
import java.util.List;
import java.util.function.IntSupplier;

/** Creates the applications of a scenario. */
public final class Applications {
    private final SimNetwork network;
    private final IntSupplier nodes;
    private final List<Integer> brokers;
    private final TransactionLevel level;
    private final Witnesses witnesses;

    /** @param nodes supplies the node ids for clients */
    public Applications(
            SimNetwork network, IntSupplier nodes, List<Integer> brokers, TransactionLevel level, Witnesses witnesses) {
        this.network = network;
        this.nodes = nodes;
        this.brokers = brokers;
        this.level = level;
        this.witnesses = witnesses;
    }

    /** Creates an application that writes to these partitions in transactions. */
    public SimApplication transfers(String name, List<TopicPartition> partitions, int paceMs) {
        TransactionalClient.Place place = place();
        return new SimApplication(
                name,
                network.queue(),
                (life, onFatal) -> new SimTransfers(place, life, name, partitions, paceMs, witnesses, onFatal));
    }

    /** Creates an application that turns inputs into outputs. */
    public SimApplication processor(
            String name, String group, List<TopicPartition> inputs, List<TopicPartition> outputs, int paceMs) {
        TransactionalClient.Place place = place();
        SimProcessor.Job job = new SimProcessor.Job(group, inputs, outputs, paceMs);
        return new SimApplication(
                name, network.queue(), (life, onFatal) -> new SimProcessor(place, life, name, job, witnesses, onFatal));
    }

    /** Creates a read_committed reader that reads these partitions from the beginning. */
    public SimAudience audience(String name, List<TopicPartition> partitions) {
        return new SimAudience(place(), name, partitions, witnesses);
    }

    private TransactionalClient.Place place() {
        return new TransactionalClient.Place(network, nodes.getAsInt(), brokers, level);
    }
}
