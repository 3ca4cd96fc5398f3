package io.barnabas.tools.tier;

import static io.barnabas.common.Quantities.count;
import static io.barnabas.common.Quantities.duration;
import static io.barnabas.tools.tier.ClientCluster.PER_BROKER;
import static io.barnabas.tools.tier.ClientCluster.await;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ListOffsetsOptions;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.common.Quantities;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.message.DescribeTierResponseData.TieredReplica;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.BrokerResponses;
import io.barnabas.common.protocol.Errors;
import io.barnabas.diagnosis.TierProblems;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import io.barnabas.tools.Hints;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Problem;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** {@code --status}: the sizes of tiered topics. Our brokers describe them. For Apache's leaders they come from standard requests. */
final class StatusReport extends Report {
    private static final long UNKNOWN = -1;

    /** A partition. Each number may be {@link #UNKNOWN}. */
    private static final class Row {
        final TopicPartition partition;
        final Uuid topicId;
        final int leader;
        long localBytes = UNKNOWN;
        long remoteBytes = UNKNOWN;
        long remoteSegments = UNKNOWN;
        long lagBytes = UNKNOWN;
        long logStart = UNKNOWN;
        long localStart = UNKNOWN;
        long lastCopied = UNKNOWN;
        long logEnd = UNKNOWN;

        Row(TopicPartition partition, Uuid topicId, int leader) {
            this.partition = partition;
            this.topicId = topicId;
            this.leader = leader;
        }

        JsonObject json() {
            return JsonObject.ofPartition(partition)
                    .withKnown("leader", leader)
                    .withKnown("localBytes", localBytes)
                    .withKnown("remoteBytes", remoteBytes)
                    .withKnown("remoteSegments", remoteSegments)
                    .withKnown("copyLagBytes", lagBytes)
                    .withKnown("logStartOffset", logStart)
                    .withKnown("localStartOffset", localStart)
                    .withKnown("lastCopiedOffset", lastCopied)
                    .withKnown("logEndOffset", logEnd);
        }
    }

    private final StepwiseResult result;
    private final Admin admin;
    private final Map<String, String> settings;
    private final Map<TopicPartition, Row> rows = new TreeMap<>();
    private final Set<Problem> problems = new LinkedHashSet<>();
    private final Set<TopicPartition> withForeign = new TreeSet<>();
    private final Set<String> switchedOff = new TreeSet<>();

    StatusReport(StepwiseResult result, Admin admin, Map<String, String> settings) {
        super(result.text());
        this.result = result;
        this.admin = admin;
        this.settings = settings;
    }

    /**
     * @param topics the tiered ones
     * @param named the topics for which the operator wants a line for each partition; empty for a summary of all
     */
    void print(List<TopicDescription> topics, Set<String> named) {
        boolean areNamed = !named.isEmpty();
        for (TopicDescription topic : topics) {
            topic.partitions().forEach(each -> {
                TopicPartition partition = new TopicPartition(topic.name(), each.partition());
                rows.put(
                        partition,
                        new Row(
                                partition,
                                topic.topicId(),
                                each.leader() == null ? -1 : each.leader().id()));
            });
        }
        BrokerResponses<DescribeTierResponseData> responses =
                await(admin.privateCalls().describeTier(areNamed ? List.copyOf(named) : null, PER_BROKER));
        responses.failed().forEach(this::addFailure);
        responses.received().forEach(this::add);
        addOfOtherLeaders(rows.values().stream()
                .filter(row -> responses.unsupported().contains(row.leader))
                .toList());
        List<TopicPartition> leaderless =
                rows.keySet().stream().filter(each -> rows.get(each).leader < 0).toList();
        if (!leaderless.isEmpty()) {
            problems.add(Problem.of("Without a leader: " + some(leaderless) + "."));
        }
        if (!withForeign.isEmpty()) {
            problems.add(Problem.of(
                    "With foreign remote segments: " + some(List.copyOf(withForeign)) + ". " + TierProblems.FOREIGN));
        }
        if (areNamed) {
            printPartitions();
        } else if (rows.isEmpty()) {
            out.println("No topic has remote.storage.enable=true.");
        } else {
            printTopics();
        }
        sentences("Not tiered, but still with remote segments", List.copyOf(switchedOff));
        sentences("Problems", Problem.messages(problems));
        result.add(json -> json.withEach("partitions", rows.values(), Row::json)
                .with("switchedOff", switchedOff)
                .withEach("withForeignSegments", withForeign, JsonObject::ofPartition)
                .withEach("problems", problems, Problem::json));
    }

    boolean hasProblems() {
        return !problems.isEmpty();
    }

    private void addFailure(int broker, Throwable failure) {
        if (failure instanceof ApiException api && api.error() == Errors.CLUSTER_AUTHORIZATION_FAILED) {
            throw new TerseException("--status needs Describe on the cluster.", Hints.of(api.error()));
        }
        problems.add(Problem.of("Broker " + broker + " has not responded."));
    }

    private void add(int broker, DescribeTierResponseData response) {
        response.problems().forEach(problem -> problems.add(Problem.of("Broker " + broker + ": " + problem)));
        response.unknownTopics()
                .forEach(topic -> problems.add(Problem.of(
                        topic.topic(),
                        "The topic " + topic.topic() + " with the id " + topic.topicId()
                                + " does not exist, but has remote segments. See --orphans.")));
        if (response.isTruncated()) {
            problems.add(Problem.of(
                    "Broker " + broker + " has too many partitions for one response. Name topics with --topic."));
        }
        for (TieredReplica replica : response.replicas()) {
            TopicPartition partition = new TopicPartition(replica.topic(), replica.partition());
            if (replica.problem() != null) {
                problems.add(Problem.of(
                        partition,
                        partition + " on broker " + broker
                                + (replica.stalledMs() > 0 ? ", stalled for " + duration(replica.stalledMs()) : "")
                                + ": "
                                + replica.problem()));
            }
            if (replica.foreignSegments() > 0) {
                withForeign.add(partition);
            }
            Row row = rows.get(partition);
            if (row == null) {
                switchedOff.add(replica.topic());
            } else if (replica.isLeader() && row.leader == broker) {
                row.localBytes = replica.localBytes();
                row.remoteBytes = replica.remoteBytes();
                row.remoteSegments = replica.remoteSegments();
                row.lagBytes = replica.lagBytes();
            }
        }
    }

    private void addOfOtherLeaders(List<Row> others) {
        if (others.isEmpty()) {
            return;
        }
        admin.describeLogDirs(others.stream().map(row -> row.leader).collect(Collectors.toSet()), PER_BROKER)
                .forEach((broker, dirs) -> await(dirs).values().forEach(dir -> dir.replicaInfos()
                        .forEach((partition, log) -> {
                            if (rows.containsKey(partition)
                                    && rows.get(partition).leader == broker
                                    && !log.isFuture()) {
                                rows.get(partition).localBytes = log.size();
                            }
                        })));
        try (ClientCluster cluster = new ClientCluster(admin, settings, null)) {
            Map<Integer, List<Row>> byIndex = cluster.metadataPartitions() == 0
                    ? Map.of()
                    : others.stream()
                            .collect(Collectors.groupingBy(row -> MetadataRecords.partitionFor(
                                    row.topicId, row.partition.partition(), cluster.metadataPartitions())));
            byIndex.forEach((index, own) -> {
                RecordedSegments recorded = new RecordedSegments(cluster, index, Set.of());
                own.forEach(row -> addRemote(row, recorded));
            });
        } catch (ApiException | TerseException e) {
            problems.add(Problem.of("The remote sizes of Apache's leaders are unknown. " + e.getMessage()));
        }
    }

    private static void addRemote(Row row, RecordedSegments recorded) {
        List<RemoteSegment> finished = recorded.replay.segments(row.topicId, row.partition.partition()).all().stream()
                .filter(each -> each.state() == State.COPY_FINISHED)
                .toList();
        row.remoteBytes = finished.stream().mapToLong(RemoteSegment::sizeBytes).sum();
        row.remoteSegments = finished.size();
    }

    private void printTopics() {
        Map<String, List<Row>> byTopic = rows.values().stream()
                .collect(Collectors.groupingBy(row -> row.partition.topic(), TreeMap::new, Collectors.toList()));
        print(
                List.copyOf(byTopic.values()),
                List.of(
                        new Column<>("TOPIC", group -> group.get(0).partition.topic()),
                        new Column<>("PARTITIONS", group -> count(group.size()))));
    }

    private void printPartitions() {
        lookUp(OffsetSpec.EARLIEST, (row, offset) -> row.logStart = offset);
        lookUp(OffsetSpec.EARLIEST_LOCAL, (row, offset) -> row.localStart = offset);
        lookUp(OffsetSpec.LATEST_TIERED, (row, offset) -> row.lastCopied = offset);
        lookUp(OffsetSpec.LATEST, (row, offset) -> row.logEnd = offset);
        print(
                rows.values().stream().map(List::of).toList(),
                List.of(
                        new Column<>(
                                "PARTITION", group -> group.get(0).partition.toString()),
                        sum("LEADER", row -> row.leader, Long::toString),
                        sum("LOG-START", row -> row.logStart, Long::toString),
                        sum("LOCAL-START", row -> row.localStart, Long::toString),
                        sum("LAST-COPIED", row -> row.lastCopied, Long::toString),
                        sum("LOG-END", row -> row.logEnd, Long::toString)));
    }

    private void lookUp(OffsetSpec spec, ObjLongConsumer<Row> setter) {
        Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
        rows.values().stream().filter(row -> row.leader >= 0).forEach(row -> specs.put(row.partition, spec));
        var found = admin.listOffsets(specs, new ListOffsetsOptions().timeoutMs(PER_BROKER.timeoutMs()));
        // Apache Kafka 3.8 lacks the last copied offset, and a broker may be loading its metadata.
        found.forEach((partition, offset) -> setter.accept(
                rows.get(partition),
                offset.handle((info, failure) -> info == null ? UNKNOWN : info.offset())
                        .join()));
    }

    private void print(List<List<Row>> groups, List<Column<List<Row>>> first) {
        List<Column<List<Row>>> columns = new ArrayList<>(first);
        columns.add(sum("LOCAL", row -> row.localBytes, Quantities::bytes));
        columns.add(sum("REMOTE", row -> row.remoteBytes, Quantities::bytes));
        columns.add(sum("REMOTE-SEGMENTS", row -> row.remoteSegments, Quantities::count));
        columns.add(sum("COPY-LAG", row -> row.lagBytes, Quantities::bytes));
        table(groups, columns);
    }

    /** A sum with an unknown part is shown as a dash. */
    private static Column<List<Row>> sum(String title, ToLongFunction<Row> value, LongFunction<String> format) {
        return new Column<>(
                title,
                group -> group.stream().anyMatch(row -> value.applyAsLong(row) < 0)
                        ? "-"
                        : format.apply(group.stream().mapToLong(value).sum()));
    }
}
