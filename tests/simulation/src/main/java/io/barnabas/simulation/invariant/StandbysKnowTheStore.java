package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.coordination.controller.StoreController;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.simulation.broker.SimBroker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A standby's image equals a fresh read of the store whenever no event or read is pending. So does the image with which a
 * controller makes its first decision, in every znode that has not changed since the election.
 */
final class StandbysKnowTheStore extends Invariant {
    /** The image that was last compared for each broker, until the store changes. */
    private final Map<Integer, MetadataImage> compared = new HashMap<>();

    /** The brokers that have begun to decide as the controller. */
    private final Set<Integer> inTerm = new TreeSet<>();

    /** The latest winner of an election until it has begun, else -1. */
    private int elected = -1;

    private Map<String, Node> atElection = Map.of();

    StandbysKnowTheStore(Histories histories) {
        super(histories);
    }

    @Override
    void onWrites(List<Write> writes) {
        for (Write write : writes) {
            if (write.path().startsWith(TopicZNode.PARENT)) {
                compared.clear();
            } else if (write instanceof Write.Create create && create.path().equals(ControllerZNode.PATH)) {
                elected = ControllerZNode.decode(create.data());
                atElection = histories.store().dump();
            }
        }
    }

    void onStep(SimBroker broker) {
        StoreController controller = broker.controller();
        MetadataImage image = controller == null ? null : controller.image().orElse(null);
        if (image == null || !controller.isActive()) {
            inTerm.remove(broker.id());
        }
        if (image == null) {
            return;
        }
        if (controller.isActive()) {
            // Its own writes change the image only in later steps.
            if (inTerm.add(broker.id()) && broker.id() == elected) {
                elected = -1;
                compare("controller " + broker.id(), image, atElection);
            }
        } else if (broker.hasHeardEverything() && compared.put(broker.id(), image) != image) {
            compare("standby " + broker.id(), image, null);
        }
    }

    /** @param earlier if not null, only the znodes count that are the same in it */
    private void compare(String who, MetadataImage image, Map<String, Node> earlier) {
        Map<String, Node> tree = histories.store().dump();
        Map<String, Object> expected = read(tree);
        Map<String, Object> known = byPath(image);
        Set<String> paths = new TreeSet<>(expected.keySet());
        paths.addAll(known.keySet());
        for (String path : paths) {
            boolean counts = earlier == null || Objects.equals(earlier.get(path), tree.get(path));
            if (counts && !Objects.equals(expected.get(path), known.get(path))) {
                violated(who + " knows " + path + " as " + known.get(path) + ", but it is " + expected.get(path));
            }
        }
    }

    private static Map<String, Object> read(Map<String, Node> tree) {
        Map<String, Object> values = new HashMap<>();
        tree.forEach((path, node) -> TopicZNode.ofPath(path).ifPresent(name -> {
            TopicAssignment topic = TopicZNode.decode(name, node.data());
            values.put(path, topic);
            for (int index : topic.partitions().keySet()) {
                TopicPartition partition = new TopicPartition(name, index);
                Node state = tree.get(TopicPartitionZNode.statePath(partition));
                if (state != null) {
                    var registration = TopicPartitionZNode.decode(
                            partition, state.data(), state.stat().version());
                    values.put(
                            TopicPartitionZNode.statePath(partition),
                            List.of(registration, state.stat().mzxid()));
                }
            }
        }));
        return values;
    }

    private static Map<String, Object> byPath(MetadataImage image) {
        Map<String, Object> values = new HashMap<>();
        image.forEachTopic(topic -> {
            Map<Integer, ReplicaAssignment> assignments = new TreeMap<>();
            for (PartitionImage partition : topic.partitions()) {
                assignments.put(partition.partitionIndex(), partition.assignment());
                if (partition.registration() != null) {
                    String path =
                            TopicPartitionZNode.statePath(new TopicPartition(topic.name(), partition.partitionIndex()));
                    values.put(path, List.of(partition.registration(), partition.zxid()));
                }
            }
            Optional<Uuid> id = Optional.of(topic.topicId()).filter(known -> !known.equals(Uuid.ZERO_UUID));
            values.put(TopicZNode.path(topic.name()), new TopicAssignment(topic.name(), id, assignments));
        });
        return values;
    }
}
