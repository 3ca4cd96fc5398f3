package io.barnabas.tools.doctor;

import io.barnabas.common.concurrent.Sleep;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataRequestData.MetadataRequestTopic;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.diagnosis.ReportedProblem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Compares the metadata of all brokers, also of Apache's. A broker that the controller does not reach keeps serving its old view. */
final class MetadataViews {
    /** Each change reaches the brokers at different times. So a difference counts only if it stays the same for five seconds. */
    private static final int REPEATS = 10;

    private static final long PAUSE_MS = 500;
    /** The limit for all responses together. In a larger cluster, only some topics are compared. */
    private static final int MAX_PARTITIONS = 100_000;

    private MetadataViews() {}

    static MetadataRequestData allTopics() {
        return new MetadataRequestData().setTopics(null).setAllowAutoTopicCreation(false);
    }

    /** Returns a sentence for each lasting difference. */
    static Set<String> differences(Examination examination) {
        if (examination.metadata().brokers().size() == 1) {
            return Set.of();
        }
        MetadataRequestData request = request(examination.metadata());
        return lasting(
                () -> examination
                        .sendToAll(ApiKeys.METADATA, request, MetadataResponseData::new)
                        .received(),
                () -> Sleep.unlessInterrupted(PAUSE_MS));
    }

    static MetadataRequestData request(MetadataResponseData cluster) {
        List<MetadataRequestTopic> some = new ArrayList<>();
        int room = MAX_PARTITIONS / cluster.brokers().size();
        for (MetadataResponseTopic topic : cluster.topics()) {
            if (topic.partitions().size() <= room) {
                room -= topic.partitions().size();
                some.add(new MetadataRequestTopic().setName(topic.name()));
            }
        }
        return allTopics().setTopics(some.size() < cluster.topics().size() ? some : null);
    }

    static Set<String> lasting(Supplier<Map<Integer, MetadataResponseData>> views, Runnable pause) {
        Set<String> lasting = compare(views.get());
        for (int i = 0; i < REPEATS && !lasting.isEmpty(); i++) {
            pause.run();
            lasting.retainAll(compare(views.get()));
        }
        return lasting;
    }

    private static Set<String> compare(Map<Integer, MetadataResponseData> views) {
        Map<Integer, Map<String, String>> facts = new TreeMap<>();
        views.forEach((id, view) -> facts.put(id, facts(view)));
        Set<String> differences = new LinkedHashSet<>();
        facts.values().stream().flatMap(own -> own.keySet().stream()).distinct().forEach(subject -> {
            Map<String, List<Integer>> byValue = new LinkedHashMap<>();
            facts.forEach((id, own) -> byValue.computeIfAbsent(
                            own.getOrDefault(subject, "unknown"), first -> new ArrayList<>())
                    .add(id));
            if (byValue.size() > 1) {
                StringJoiner line = new StringJoiner("; ", subject + ": ", ".");
                byValue.forEach((value, ids) -> line.add(value + " on " + ReportedProblem.brokers(ids)));
                differences.add(line.toString());
            }
        });
        return differences;
    }

    private static Map<String, String> facts(MetadataResponseData view) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("The controller", view.controllerId() < 0 ? "unknown" : "id " + view.controllerId());
        view.brokers().forEach(broker -> facts.put("Broker " + broker.nodeId(), "listed"));
        view.topics().forEach(topic -> topic.partitions()
                .forEach(each -> facts.put(
                        topic.name() + "-" + each.partitionIndex(),
                        "leader " + each.leaderId() + ", epoch " + each.leaderEpoch() + ", ISR "
                                + new TreeSet<>(each.isrNodes()))));
        return facts;
    }
}
