package io.barnabas.server.problems;

import io.barnabas.common.Quantities;
import io.barnabas.common.message.DescribeProblemsResponseData.DescribedProblem;
import io.barnabas.common.message.DescribeProblemsResponseData.ProblemExample;
import io.barnabas.diagnosis.ProblemKind;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.storage.log.cleaner.TombstoneHolds.Hold;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The problem of tombstones that wait for a replica, with the reassignments that release them. */
final class HeldTombstones {
    private static final int MAX_EXAMPLES = 5;

    private HeldTombstones() {}

    /** @param holds the largest first */
    static DescribedProblem describe(List<Hold> holds, MetadataImage image) {
        List<Hold> largest = holds.stream().limit(MAX_EXAMPLES).toList();
        return ProblemKind.HELD_TOMBSTONES
                .newProblem()
                .setCount(holds.size())
                .setExamples(
                        largest.stream().map(HeldTombstones::example).collect(Collectors.toCollection(ArrayList::new)))
                .setAdvice("Tombstones and transaction markers stay until all replicas are in sync, so these logs"
                        + " grow. Start the missing brokers, or empty ones with their ids, and let them catch up."
                        + " See \"Compacted topics\" in docs/reference/guarantees.md.")
                .setCommands(commands(largest, image));
    }

    private static ProblemExample example(Hold hold) {
        return new ProblemExample()
                .setTopic(hold.partition().topic())
                .setText(hold.partition() + " holds " + Quantities.bytes(hold.bytes()) + " for "
                        + (hold.brokers().size() == 1 ? "broker " : "brokers ") + join(", ", hold.brokers()) + ".");
    }

    private static List<String> commands(List<Hold> holds, MetadataImage image) {
        Set<Integer> stopped = new TreeSet<>();
        List<String> moves = new ArrayList<>();
        for (Hold hold : holds) {
            PartitionImage partition = image.partition(hold.partition());
            List<Integer> missing = hold.brokers().stream()
                    .filter(id -> !image.brokers().containsKey(id))
                    .toList();
            // Without a leader, a stopped broker may have the only complete log.
            if (partition != null && image.brokers().containsKey(partition.leader()) && !missing.isEmpty()) {
                stopped.addAll(missing);
                List<Integer> others = new ArrayList<>(partition.replicas());
                others.removeAll(missing);
                moves.add("{\"topic\":\"" + hold.partition().topic() + "\",\"partition\":"
                        + hold.partition().partition() + ",\"replicas\":[" + join(",", others) + "]}");
            }
        }
        if (moves.isEmpty()) {
            return List.of();
        }
        List<String> commands = new ArrayList<>();
        commands.add("# If a broker will never return with its data, move all its replicas to other brokers");
        stopped.forEach(id -> commands.add("bin/kafka-balance.sh --bootstrap-server HOST:PORT --drain " + id));
        commands.add("# With too few brokers for that, go on with fewer replicas. Repeat this for further partitions");
        commands.add("echo '{\"version\":1,\"partitions\":[" + join(",", moves) + "]}' > release.json");
        commands.add("bin/kafka-reassign-partitions.sh --bootstrap-server HOST:PORT --execute --additional"
                + " --reassignment-json-file release.json");
        commands.add(
                "# If that broker returns after all, first take the folders of the moved replicas out of its log.dirs");
        return commands;
    }

    private static String join(String separator, Collection<?> parts) {
        return parts.stream().map(String::valueOf).collect(Collectors.joining(separator));
    }
}
