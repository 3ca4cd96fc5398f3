package io.barnabas.tools.reassign;

import io.barnabas.cli.UsageException;
import io.barnabas.clients.admin.Admin;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.controller.ReplicaPlacer;
import io.barnabas.controller.ReplicaPlacer.Candidate;
import io.barnabas.tools.ToolException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.IntUnaryOperator;

/** Proposes an assignment of the partitions of topics to the given brokers. It changes nothing. */
final class AssignmentGenerator {
    private static final String FAILED = "org.apache.kafka.server.common.AdminCommandFailedException";
    private static final String OPERATION = "org.apache.kafka.server.common.AdminOperationException";

    private final Admin admin;

    private final IntUnaryOperator random;

    /** @param random a number from 0 to (argument - 1) */
    AssignmentGenerator(Admin admin, IntUnaryOperator random) {
        this.admin = admin;

        this.random = random;
    }

    /**
     * @param topicsFile the text of the file that names topics
     * @param brokerList ids with commas between them
     */
    Proposal generate(String topicsFile, String brokerList, boolean rackAware)
            throws ExecutionException, InterruptedException {
        List<Integer> brokers = brokers(brokerList);
        List<String> topics = ReassignmentFile.topics(topicsFile);
        Set<String> twice = Reassignment.duplicates(topics);
        if (!twice.isEmpty()) {
            throw new ToolException(FAILED, "List of topics to reassign contains duplicate entries: " + twice);
        }
        Map<TopicPartition, List<Integer>> current = Assignments.ofTopics(admin, topics);
        ReplicaPlacer placer = new ReplicaPlacer(candidates(brokers, rackAware));
        Map<TopicPartition, List<Integer>> proposed = new TreeMap<>();
        for (Map.Entry<String, List<List<Integer>>> topic : byTopic(current).entrySet()) {
            List<List<Integer>> replicas = topic.getValue();
            placer.place(replicas.size(), replicas.get(0).size(), random)
                    .forEach(
                            (partition, placed) -> proposed.put(new TopicPartition(topic.getKey(), partition), placed));
        }
        return new Proposal(ReassignmentFile.format(current), ReassignmentFile.format(proposed));
    }

    private static List<Integer> brokers(String list) {
        List<Integer> brokers = new ArrayList<>();
        for (String id : list.split(",")) {
            try {
                brokers.add(Integer.valueOf(id));
            } catch (NumberFormatException e) {
                throw new UsageException("--broker-list takes the ids of brokers, such as 1,2,3, not '" + list + "'");
            }
        }
        Set<Integer> twice = Reassignment.duplicates(brokers);
        if (!twice.isEmpty()) {
            throw new ToolException(FAILED, "Broker list contains duplicate entries: " + twice);
        }
        return brokers;
    }

    private List<Candidate> candidates(List<Integer> brokers, boolean rackAware)
            throws ExecutionException, InterruptedException {
        Set<Integer> wanted = new HashSet<>(brokers);
        List<Candidate> candidates = new ArrayList<>();
        for (Node node : admin.describeCluster().get().nodes()) {
            if (wanted.contains(node.id())) {
                candidates.add(new Candidate(node.id(), Optional.ofNullable(rackAware ? node.rack() : null)));
            }
        }
        if (ReplicaPlacer.isRackInformationIncomplete(candidates)) {
            throw new ToolException(
                    OPERATION,
                    "Not all brokers have rack information. Set broker.rack on all, or use --disable-rack-aware.");
        }
        return candidates;
    }

    private static Map<String, List<List<Integer>>> byTopic(Map<TopicPartition, List<Integer>> assignment) {
        Map<String, List<List<Integer>>> byTopic = new TreeMap<>();
        assignment.forEach(
                (partition, replicas) -> byTopic.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                        .add(replicas));
        return byTopic;
    }
}
