package io.barnabas.simulation;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.invariant.Histories;
import io.barnabas.simulation.invariant.InvariantViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * After the faults have ended, the cluster must recover soon. All partitions have leaders and all replicas in sync, every
 * broker knows that, no
 * deletion or reassignment is incomplete, every producer has its acknowledgements, every transaction has ended, and
 * everything is read.
 */
final class Liveness {
    private final SimulatedCluster cluster;
    private final Cast cast;

    Liveness(SimulatedCluster cluster, Cast cast) {
        this.cluster = cluster;
        this.cast = cast;
    }

    boolean isReached() {
        return missing(true).isEmpty();
    }

    InvariantViolation violation() {
        return new InvariantViolation("Liveness", "faults have stopped long ago, but " + missing(false));
    }

    private List<String> missing(boolean first) {
        List<String> missing = new ArrayList<>();
        for (SimBroker broker : cluster.brokers()) {
            if (!broker.isServing() || !broker.session().isConnected()) {
                missing.add("broker " + broker.id() + " does not serve");
            }
        }
        List<Integer> controllers = cluster.brokers().stream()
                .filter(broker -> broker.isServing() && broker.controller().isActive())
                .map(SimBroker::id)
                .toList();
        if (controllers.size() != 1) {
            missing.add("the active controllers are " + controllers);
        }
        Histories histories = cluster.histories();
        missing.addAll(histories.notWhole());
        if (missing.isEmpty()) {
            cluster.brokers().forEach(broker -> compareMetadata(broker, missing));
        }
        if (first && !missing.isEmpty()) {
            return missing;
        }
        missing.addAll(cast.missing());
        if (!missing.isEmpty() && !first) {
            missing.addAll(cast.states());
        }
        return missing;
    }

    private void compareMetadata(SimBroker broker, List<String> missing) {
        MetadataImage image = broker.broker().metadataCache().image();
        Map<String, TopicAssignment> topics = cluster.histories().topics();
        if (!topics.keySet().equals(Set.copyOf(image.topicNames()))) {
            missing.add("broker " + broker.id() + " knows the topics " + image.topicNames());
            return;
        }
        topics.forEach((name, topic) -> topic.partitions().forEach((index, assignment) -> {
            TopicPartition partition = new TopicPartition(name, index);
            Node node = cluster.zooKeeper().server().peek(TopicPartitionZNode.statePath(partition));
            PartitionImage known = image.partition(partition);
            if (known == null
                    || !known.replicas().equals(assignment.replicas())
                    || known.registration().leaderAndIsr().partitionEpoch()
                            != node.stat().version()) {
                missing.add("broker " + broker.id() + " knows " + partition + " as " + known);
            }
        }));
    }
}
