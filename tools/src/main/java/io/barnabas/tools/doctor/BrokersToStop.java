package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.Quantities;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.diagnosis.ReportedProblem;
import io.barnabas.tools.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Says which brokers an operator should stop if broken links cannot be repaired, so that the remaining brokers all reach each other. */
final class BrokersToStop {

    private BrokersToStop() {}

    /**
     * Returns the advice. It is empty if all broken links lead to brokers that are down.
     *
     * @param silent the brokers that have not answered the doctor either
     */
    static List<String> advice(ReportedProblem reported, Set<Integer> silent, Examination examination) {
        Set<Set<Integer>> links = new HashSet<>();
        reported.byBroker().forEach((id, problem) -> problem.peers().stream()
                .filter(peer -> !silent.contains(peer) && !peer.equals(id))
                .forEach(peer -> links.add(Set.of(id, peer))));
        if (links.isEmpty()) {
            return List.of();
        }
        int controller = examination.metadata().controllerId();
        Optional<MetadataResponseData> known = controllersView(examination);
        Map<Integer, Long> inSync = known.orElseGet(examination::metadata).topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.isrNodes().stream())
                .collect(Collectors.groupingBy(id -> id, Collectors.counting()));
        SortedSet<Integer> chosen = choose(links, controller, inSync);
        boolean isOne = chosen.size() == 1;
        // A broker that reaches the controller can still shrink its ISRs to itself before the operator stops it.
        boolean mayShrink = chosen.stream().anyMatch(id -> !cannotConnect(reported, id, controller));
        String price = known.map(view -> price(onlyOn(chosen, view), isOne, mayShrink))
                .orElse("The controller has not said which replicas are in sync, so replace no disk.");
        return List.of("If you cannot repair the links, stop " + ReportedProblem.brokers(chosen) + " and leave "
                + (isOne ? "it" : "them") + " down. " + price);
    }

    private static boolean cannotConnect(ReportedProblem reported, int from, int to) {
        return reported.byBroker().containsKey(from)
                && reported.byBroker().get(from).peers().contains(to);
    }

    /**
     * Takes the broker with the most broken links until no link is left, which is the smaller side of a split. Among equals it prefers
     * one that is cut off from the controller. Such a broker cannot shrink an ISR, so it has acknowledged nothing with acks=all alone.
     * The reports are incomplete for some seconds after a restart, so it next prefers the one with fewer in-sync replicas.
     *
     * @param inSync the number of in-sync replicas on each broker
     */
    static SortedSet<Integer> choose(Set<Set<Integer>> links, int controller, Map<Integer, Long> inSync) {
        Set<Set<Integer>> left = new HashSet<>(links);
        Comparator<Integer> suspicion = Comparator.<Integer>comparingLong(
                        id -> left.stream().filter(link -> link.contains(id)).count())
                .thenComparing(id -> id != controller && links.contains(Set.of(id, controller)))
                .thenComparingLong(id -> -inSync.getOrDefault(id, 0L))
                .thenComparing(id -> id);
        SortedSet<Integer> chosen = new TreeSet<>();
        while (!left.isEmpty()) {
            int next =
                    left.stream().flatMap(Set::stream).distinct().max(suspicion).orElseThrow();
            chosen.add(next);
            left.removeIf(link -> link.contains(next));
        }
        return chosen;
    }

    /** Brokers that the controller does not reach have outdated ISRs, and the bootstrap server may be one of them. */
    private static Optional<MetadataResponseData> controllersView(Examination examination) {
        MetadataResponseData cluster = examination.metadata();
        for (MetadataResponseBroker broker : cluster.brokers()) {
            if (broker.nodeId() == cluster.controllerId()) {
                try (DirectConnection connection = examination.connect(broker)) {
                    return Optional.of(connection.sendRequest(
                                    ApiKeys.METADATA, MetadataViews.allTopics(), new MetadataResponseData()))
                            .filter(view -> view.controllerId() == broker.nodeId());
                } catch (IOException | SchemaException | ApiException e) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    private static List<String> onlyOn(Set<Integer> brokers, MetadataResponseData view) {
        List<String> partitions = new ArrayList<>();
        view.topics().forEach(topic -> topic.partitions().stream()
                .filter(partition -> !partition.isrNodes().isEmpty() && brokers.containsAll(partition.isrNodes()))
                .forEach(partition -> partitions.add(topic.name() + "-" + partition.partitionIndex())));
        return partitions;
    }

    private static String price(List<String> partitions, boolean isOne, boolean mayShrink) {
        String disks = isOne ? "its disk, because it" : "their disks, because they";
        if (partitions.isEmpty() && mayShrink) {
            return "Do not replace " + disks
                    + " can become the only in-sync replica of a partition before the stop. Run this"
                    + " command again after the stop.";
        }
        if (partitions.isEmpty()) {
            return "Every partition has an in-sync replica on another broker. Only records with acks=0 or 1 that could not be"
                    + " replicated are lost.";
        }
        return "Do not replace " + disks + (isOne ? " has" : " have")
                + " the only in-sync replicas of " + Quantities.count(partitions.size(), "partition") + " ("
                + Report.some(partitions)
                + "). These are offline until such a replica returns with working links.";
    }
}
