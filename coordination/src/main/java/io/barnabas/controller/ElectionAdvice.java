package io.barnabas.controller;

import io.barnabas.diagnosis.LeaderlessPartition;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LogEnd;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells an operator which brokers a partition without a leader waits for, and what an unclean election would lose. The
 * console and the doctor show it. It must follow the rules of {@link LastResortElections}.
 *
 * @param title starts with the partition's name
 * @param lines the advice, with one or two sentences in each line
 * @param offersUncleanElection whether the last line introduces the command for an unclean election
 */
public record ElectionAdvice(String title, List<String> lines, boolean offersUncleanElection) {
    /** The number of partitions that are explained at a time. Each costs requests to ZooKeeper and to its replicas. */
    public static final int MAX_PARTITIONS = 3;

    /**
     * Writes the advice for a partition.
     *
     * @param stored null if ZooKeeper was not read
     * @param ends the answers of the online replicas, in assignment order
     */
    public static ElectionAdvice of(
            LeaderlessPartition partition, LeaderlessPartition.@Nullable Stored stored, List<LogEnd> ends) {
        return new Writer(partition, stored, ends).write();
    }

    /** The arguments of kafka-leader-election.sh for an unclean election. */
    public static String uncleanArguments(LeaderlessPartition partition) {
        return "--election-type unclean --topic " + partition.name().topic() + " --partition "
                + partition.name().partition();
    }

    private static final class Writer {
        private final LeaderlessPartition partition;
        private final List<Integer> online;
        private final List<LogEnd> ends;
        private final boolean isKnown;
        private final Set<Integer> ours;
        private final @Nullable EligibleReplicas known;
        private final List<Integer> eligible;
        private final List<Integer> unverified;
        private final List<Integer> killed;
        private final List<Integer> candidates;
        private final List<String> lines = new ArrayList<>();

        Writer(LeaderlessPartition partition, LeaderlessPartition.@Nullable Stored stored, List<LogEnd> ends) {
            this.partition = partition;
            this.online = partition.online();
            this.ends = ends;
            this.isKnown = stored != null;
            // Apache's controller treats all brokers alike, and knows no eligible replicas.
            this.ours = stored != null
                            && (partition.controllerId() < 0 || stored.ours().contains(partition.controllerId()))
                    ? stored.ours()
                    : Set.of();
            this.known = stored == null || ours.isEmpty() ? null : stored.eligible();
            this.eligible = known == null ? List.of() : only(known.eligible(), ours::contains);
            this.unverified = known == null ? List.of() : known.unverified();
            this.killed = known == null ? List.of() : known.killed();
            this.candidates = known == null ? List.of() : known.candidates(partition.replicas(), partition.isr());
        }

        ElectionAdvice write() {
            if (partition.isr().isEmpty()) {
                return advice("waits for " + anyOf(partition.replicas()), "It has never had a leader, so it is empty.");
            }
            if (!isKnown) {
                lines.add("It was last in sync on " + allOf(partition.isr()) + ". Only ZooKeeper knows whether another"
                        + " replica is complete too, or whether the partition needs several.");
                lines.add("Start its brokers with their data. An empty one may make the others delete their messages.");
                return withUncleanElection("has no leader");
            }
            if (known != null
                    && known.awaitsLeader()
                    && !unverified.contains(known.leader())
                    && partition.isr().stream().noneMatch(online::contains)) {
                return explainAwaitedLeader(known.leader());
            }
            boolean comparesLogs = candidates.size() > 1 && ours.containsAll(candidates);
            List<Integer> electable = only(
                    partition.replicas(),
                    id -> eligible.contains(id)
                            || (partition.isr().contains(id) && !(comparesLogs && unverified.contains(id))));
            List<Integer> awaited = only(partition.isr(), id -> !unverified.contains(id) || killed.contains(id));
            if (eligible.stream().anyMatch(online::contains)
                    && !awaited.isEmpty()
                    && awaited.stream().noneMatch(online::contains)) {
                return advice(
                        "waits a short time for " + anyOf(awaited),
                        "It may have messages that were written with acks=1 and that the others lack. After"
                                + " barnabas.election.candidate.wait.ms (30 s by default), another replica leads.");
            }
            if (electable.stream().anyMatch(online::contains) || (comparesLogs && online.containsAll(candidates))) {
                return advice(
                        "waits for the controller",
                        "The brokers that it needs are running, but may not have reported their logs yet. If this lasts,"
                                + " look into their logs/server.log, and into logs/controller.log of the controller.");
            }
            if (comparesLogs && lacking() == 0) {
                return advice(
                        "waits a short time for " + allOf(only(candidates, id -> !online.contains(id))),
                        "Enough of its brokers run. When they have reported their logs, the controller waits"
                                + " barnabas.election.candidate.wait.ms (30 s by default) for the others. Then it"
                                + " elects the most complete log.");
            }
            String needed = comparesLogs ? explainComparison(electable) : explainWithoutComparison(electable);
            List<Integer> empty = known == null ? List.of() : known.empty();
            List<Integer> uncounted = known == null ? List.of() : known.uncounted();
            explainOnline(only(online, empty::contains), "has started without its log, or with an old copy");
            explainOnline(
                    only(online, id -> unverified.contains(id) && !uncounted.contains(id)),
                    known != null && known.isRestored()
                            ? "may be behind, because ZooKeeper was restored from a backup"
                            : "may have lost messages, usually in an unclean shutdown");
            explainOnline(
                    only(online, id -> !unverified.contains(id) || (uncounted.contains(id) && !empty.contains(id))),
                    "was not in sync");
            return withUncleanElection("waits for " + needed);
        }

        private ElectionAdvice explainAwaitedLeader(int leader) {
            lines.add("Broker " + leader + " was the last leader. It stopped cleanly, with messages that the others may"
                    + " lack. Start it with its data, and nothing is lost.");
            String state = "waits for broker " + leader;
            List<Integer> complete = only(online, eligible::contains);
            if (complete.isEmpty()) {
                return withUncleanElection(state);
            }
            explainLoss(complete.get(0), ", which has all messages that were acknowledged with acks=all");
            lines.add("Only if you accept the loss of messages that were written with acks=0 or acks=1:");
            return new ElectionAdvice(partition.name() + " " + state, lines, true);
        }

        /** How many more candidates must run for an election without the rest. */
        private int lacking() {
            if (ends.stream().anyMatch(end -> end.intact() && killed.contains(end.brokerId()))) {
                return 0;
            }
            return known == null
                    ? candidates.size()
                    : Math.max(
                            0,
                            known.minIsr()
                                    - known.counted(only(candidates, online::contains))
                                            .size());
        }

        private String explainComparison(List<Integer> complete) {
            List<Integer> missing = only(candidates, id -> !online.contains(id));
            String comparison = "elects the most complete log of " + allOf(candidates) + " when all of them run.";
            if (complete.isEmpty()) {
                lines.add("No replica is known to be complete. So the controller " + comparison);
            } else {
                lines.add("Start " + anyOf(complete)
                        + " with its data: it had all messages that were acknowledged with acks=all.");
                lines.add("After an unclean shutdown it is not trusted, and the controller " + comparison);
            }
            List<Integer> counted = known == null ? List.of() : known.counted(missing);
            boolean someSuffice = lacking() < missing.size() && lacking() <= counted.size();
            if (someSuffice) {
                lines.add("After a short wait, " + lacking() + " of " + allOf(counted) + " will do.");
            }
            lines.add(
                    "If the machine or disk of " + anyOf(missing) + " is lost for good, start an empty broker with its"
                            + " id. Only messages that none of " + allOf(candidates) + " has are lost then.");
            if (!ours.containsAll(partition.replicas())) {
                lines.add("If all of them have lost their data, elect another replica before they return.");
            }
            if (!complete.isEmpty()) {
                return anyOf(complete);
            }
            return someSuffice ? lacking() + " of " + allOf(counted) : allOf(missing);
        }

        private String explainWithoutComparison(List<Integer> electable) {
            lines.add("Start " + anyOf(electable) + " with its data.");
            if (partition.replicas().size() == 1) {
                lines.add("There is no other replica. With an empty disk, the partition will be empty.");
            } else if (ours.containsAll(partition.replicas())) {
                lines.add("If its machine or disk is lost for good, start an empty broker with its id. When no in-sync"
                        + " replica has a log any more, the controller elects the most complete log of "
                        + allOf(partition.replicas()) + ".");
            } else {
                lines.add("Do not start " + anyOf(partition.isr()) + " with an empty disk: it would be elected, and"
                        + " the other replicas would delete all their messages. If its data is lost, start"
                        + " the other replicas and elect one of them first.");
            }
            return anyOf(electable);
        }

        private void explainOnline(List<Integer> brokers, String reason) {
            if (!brokers.isEmpty()) {
                lines.add(
                        brokers.size() == 1
                                ? "Broker " + brokers.get(0) + " runs, but " + reason + "."
                                : "Brokers " + joined(brokers, " and ") + " run, but each " + reason + ".");
            }
        }

        private ElectionAdvice withUncleanElection(String state) {
            if (online.isEmpty()) {
                return advice(state, "None of its replicas is online, so an unclean election is not possible.");
            }
            boolean picksFirst = online.size() == 1 || (isKnown && !ours.containsAll(online));
            if (picksFirst) {
                explainLoss(online.get(0), online.size() == 1 ? "" : ", the first that runs, even if it is empty");
            } else if (ends.size() == online.size()) {
                explainLoss(
                        LogEnd.mostComplete(ends).orElseThrow().brokerId(),
                        ", which has the most complete log online"
                                + (isKnown ? "" : " (Apache's controller picks broker " + online.get(0) + ")"));
            } else {
                lines.add("An unclean election loses the messages that the new leader lacks. Not all replicas have said"
                        + " where their logs end, so the new leader is not known.");
            }
            List<Integer> maybeComplete = ends.stream()
                    .filter(end -> end.endOffset() > 0 && candidates.contains(end.brokerId()))
                    .map(LogEnd::brokerId)
                    .filter(id -> picksFirst ? id.equals(online.get(0)) : ends.size() == online.size())
                    .toList();
            if (!maybeComplete.isEmpty()) {
                lines.add("If " + anyOf(maybeComplete) + " is in fact complete, nothing that was acknowledged with"
                        + " acks=all is lost.");
            }
            lines.add("Only if you accept that risk:");
            return new ElectionAdvice(partition.name() + " " + state, lines, true);
        }

        private void explainLoss(int leader, String why) {
            lines.add("An unclean election now picks broker " + leader + why + ". "
                    + ends.stream()
                            .filter(end -> end.brokerId() == leader)
                            .findFirst()
                            .map(end -> "Any messages from offset " + end.endOffset()
                                    + " on, where its log ends, would be lost.")
                            .orElse("The messages that it lacks are lost. It has not said where its log ends."));
        }

        private ElectionAdvice advice(String state, String lastLine) {
            lines.add(lastLine);
            return new ElectionAdvice(partition.name() + " " + state, lines, false);
        }

        private static List<Integer> only(List<Integer> brokers, Predicate<Integer> matches) {
            return brokers.stream().filter(matches).toList();
        }

        private static String anyOf(List<Integer> brokers) {
            return "broker " + joined(brokers, " or ");
        }

        private static String allOf(List<Integer> brokers) {
            return (brokers.size() == 1 ? "broker " : "brokers ") + joined(brokers, " and ");
        }

        private static String joined(List<Integer> brokers, String word) {
            String list = brokers.stream().sorted().map(String::valueOf).collect(Collectors.joining(", "));
            return list.replaceFirst(", (?=\\d+$)", word);
        }
    }
}
