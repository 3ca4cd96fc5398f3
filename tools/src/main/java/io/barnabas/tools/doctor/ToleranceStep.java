package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.InternalTopics;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.diagnosis.MinIsrs;
import io.barnabas.diagnosis.RackLoss;
import io.barnabas.diagnosis.Redundancy;
import io.barnabas.tools.doctor.Finding.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Says how many more brokers may fail for each topic, and fails if too many have failed already. Topics with the same
 * numbers share a line, and the weakest come first. If the brokers have racks, it also says what the loss of a rack would cost.
 */
final class ToleranceStep implements Step {
    private static final int NAMES_SHOWN = 10;

    private final String topic;

    /** @param topic null for all topics */
    ToleranceStep(String topic) {
        this.topic = topic;
    }

    @Override
    public String name() {
        return "tolerance";
    }

    @Override
    public boolean isPrerequisite() {
        return false;
    }

    @Override
    public Finding examine(Examination examination) {
        List<MetadataResponseTopic> topics = examination.metadata().topics().stream()
                .filter(each -> !each.partitions().isEmpty())
                .filter(each -> topic == null || topic.equals(each.name()) || isWeakenedInternal(each))
                .toList();
        if (topics.isEmpty()) {
            return Finding.skipped("no topic to check");
        }
        return examine(examination, topics);
    }

    static Finding examine(Examination examination, List<MetadataResponseTopic> topics) {
        try {
            return judge(examination.metadata(), topics, minIsrs(examination, topics), examination.isMetadataInDoubt());
        } catch (IOException | SchemaException | ApiException e) {
            // Without the minimum, any missing replica may mean that writes fail.
            return new Finding(
                    topics.stream().anyMatch(ToleranceStep::isWeakened) ? Verdict.FAIL : Verdict.WARN,
                    examination.speaking() + " did not return the settings of the topics: " + e.getMessage(),
                    List.of("So it is unknown whether enough replicas are in sync for writes. The broker needs"
                            + " ZooKeeper for this request. If ZooKeeper is up, raise --timeout-ms, or check a"
                            + " single topic with --topic."));
        }
    }

    /**
     * Whether this is an internal topic with reduced fault tolerance. It affects the clients of all topics, through their groups and
     * transactions.
     */
    private static boolean isWeakenedInternal(MetadataResponseTopic topic) {
        return InternalTopics.contains(topic.name()) && isWeakened(topic);
    }

    static boolean isWeakened(MetadataResponseTopic topic) {
        return topic.partitions().stream()
                .anyMatch(each -> each.isrNodes().size() < each.replicaNodes().size());
    }

    /** Returns min.insync.replicas of the topics whose settings the client may read. */
    private static Map<String, Integer> minIsrs(Examination examination, List<MetadataResponseTopic> topics)
            throws IOException {
        Map<String, Integer> minIsrs = new HashMap<>();
        Server server = examination.speaking();
        try (DirectConnection connection =
                examination.connect(server, examination.addresses().get(server))) {
            for (var request : MinIsrs.requests(
                    topics.stream().map(MetadataResponseTopic::name).toList())) {
                minIsrs.putAll(MinIsrs.of(
                        connection.sendRequest(ApiKeys.DESCRIBE_CONFIGS, request, new DescribeConfigsResponseData())));
            }
        }
        return minIsrs;
    }

    static Finding judge(
            MetadataResponseData cluster,
            List<MetadataResponseTopic> topics,
            Map<String, Integer> minIsrs,
            boolean inDoubt) {
        Set<Integer> live =
                cluster.brokers().stream().map(MetadataResponseBroker::nodeId).collect(Collectors.toSet());
        Map<Tolerance, List<String>> groups = new TreeMap<>(Tolerance.WEAKEST_FIRST);
        for (MetadataResponseTopic each : topics) {
            groups.computeIfAbsent(Tolerance.of(each, live, minIsrs.get(each.name())), first -> new ArrayList<>())
                    .add(each.name());
        }
        if (inDoubt) {
            return unknown(groups);
        }
        List<String> lines = new ArrayList<>();
        groups.forEach((tolerance, names) -> lines.add(tolerance.text() + ": " + some(names)));
        boolean impaired = groups.keySet().stream().anyMatch(Tolerance::isImpaired);
        if (groups.keySet().stream().anyMatch(each -> each.isImpaired() && each.reads() >= 0)) {
            lines.add("Writes with acks=all need at least " + MinIsrs.SETTING
                    + " replicas in sync. Start the brokers that are"
                    + " down, or replace them. Lowering that setting also lets writes resume, but makes acknowledged"
                    + " records less safe.");
        }
        Verdict ofRacks = addRacks(cluster, topics, minIsrs, lines);
        return new Finding(impaired ? Verdict.FAIL : ofRacks, "how many brokers each topic can lose right now", lines);
    }

    /** Adds lines about the outages that the loss of a rack would cause. Returns a warning only if a better placement exists. */
    private static Verdict addRacks(
            MetadataResponseData cluster,
            List<MetadataResponseTopic> topics,
            Map<String, Integer> minIsrs,
            List<String> lines) {
        Map<String, List<List<Integer>>> assignments = new HashMap<>();
        topics.forEach(each -> assignments.put(
                each.name(),
                each.partitions().stream()
                        .map(MetadataResponsePartition::replicaNodes)
                        .toList()));
        Map<Integer, String> racks =
                RackLoss.racks(cluster.brokers(), MetadataResponseBroker::nodeId, MetadataResponseBroker::rack);
        Map<RackLoss, List<String>> losses = RackLoss.topicsByLoss(assignments, racks, minIsrs);
        losses.forEach((loss, names) -> lines.add(loss.text() + ": " + some(names)));
        if (losses.keySet().stream().noneMatch(RackLoss::isAvoidable)) {
            return Verdict.OK;
        }
        lines.add(
                "The balancer spreads replicas over the racks: see its moves with kafka-balance.sh --plan, and start them with --execute.");
        return Verdict.WARN;
    }

    private static Finding unknown(Map<Tolerance, List<String>> groups) {
        String text = "unknown: do not rely on the in-sync replicas until the step 'brokers' passes";
        List<String> impaired = groups.entrySet().stream()
                .filter(group -> group.getKey().isImpaired())
                .flatMap(group -> group.getValue().stream())
                .toList();
        return impaired.isEmpty()
                ? Finding.warn(text)
                : Finding.fail(
                        text, "Too few replicas are in sync, so writes with acks=all fail already: " + some(impaired));
    }

    private static String some(List<String> names) {
        String shown = names.stream().sorted().limit(NAMES_SHOWN).collect(Collectors.joining(", "));
        int more = names.size() - NAMES_SHOWN;
        return more > 0 ? shown + " and " + more + " more (--topic shows one)" : shown;
    }

    /**
     * The failures that the weakest partitions of a topic tolerate. A negative number means that too many have failed already.
     *
     * @param reads the failures that leave one in-sync replica
     * @param writes the failures that leave enough in-sync replicas for acks=all; null if that minimum is unknown
     */
    private record Tolerance(int reads, Integer writes) {
        static final Comparator<Tolerance> WEAKEST_FIRST = Comparator.comparingInt(Tolerance::reads)
                .thenComparing(Tolerance::writes, Comparator.nullsLast(Comparator.naturalOrder()));

        static Tolerance of(MetadataResponseTopic topic, Set<Integer> live, Integer minIsr) {
            int reads = Integer.MAX_VALUE;
            int writes = Integer.MAX_VALUE;
            for (MetadataResponsePartition partition : topic.partitions()) {
                if (!live.contains(partition.leaderId())) {
                    return new Tolerance(-1, -1);
                }
                Redundancy redundancy = new Redundancy(
                        partition.replicaNodes().size(),
                        partition.isrNodes().stream().filter(live::contains).toList(),
                        minIsr == null ? 1 : minIsr);
                reads = Math.min(reads, redundancy.spareForReads());
                writes = Math.min(writes, Math.max(-1, redundancy.spareForWrites()));
            }
            return new Tolerance(reads, minIsr == null ? null : writes);
        }

        boolean isImpaired() {
            return writes != null && writes < 0;
        }

        String text() {
            if (reads < 0) {
                return "A partition is offline already";
            }
            String forReads = reads == 0
                    ? "Cannot lose a broker, because a partition has only one in-sync replica"
                    : "Can lose " + MetadataStep.counted(reads, "broker") + " and stay readable";
            return forReads + forWrites();
        }

        private String forWrites() {
            if (writes == null) {
                return "; the limit for writes is unknown (no permission to read " + MinIsrs.SETTING + "?)";
            } else if (writes < 0) {
                return "; writes with acks=all fail already";
            } else if (writes == reads) {
                return reads == 0 ? "" : " and writable";
            }
            return writes == 0
                    ? ", but writes with acks=all can stop at the first failure"
                    : ", or " + writes + " and still accept writes with acks=all";
        }
    }
}
