package io.barnabas.tools.groups;

import io.barnabas.cli.TerminalOutput;
import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.GroupType;
import io.barnabas.clients.admin.MemberDescription;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import io.barnabas.tools.Table;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * One group in the result of {@code --describe --offsets}.
 *
 * @param rows one for each partition that has a committed offset or an assigned member
 * @param ends the end offsets that are known, also of other groups' partitions
 */
record OffsetReport(ConsumerGroupDescription group, List<Row> rows, Map<TopicPartition, Long> ends, boolean verbose)
        implements Result {
    private static final String NONE = "-";

    /** One line. The reader is null for a partition without a member. */
    record Row(TopicPartition partition, MemberDescription reader, OffsetAndMetadata committed) {
        Long offset() {
            return committed == null ? null : committed.offset();
        }

        Integer leaderEpoch() {
            return committed == null ? null : committed.leaderEpoch().orElse(null);
        }

        String consumerId() {
            return reader == null ? NONE : reader.consumerId();
        }

        String host() {
            return reader == null ? NONE : reader.host();
        }

        String clientId() {
            return reader == null ? NONE : reader.clientId();
        }
    }

    /** Describes the groups, sorted by name, and warns of partitions whose end is unknown. */
    static List<OffsetReport> of(Cluster cluster, Collection<String> groups, boolean verbose, PrintStream err)
            throws InterruptedException {
        Map<String, CompletableFuture<ConsumerGroupDescription>> asked = cluster.requestDescriptions(groups);
        Map<String, CompletableFuture<Map<TopicPartition, OffsetAndMetadata>>> committed =
                cluster.requestCommitted(asked.keySet());
        Map<String, ConsumerGroupDescription> descriptions = Cluster.descriptions(asked);
        Map<String, List<Row>> rows = new HashMap<>();
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        for (ConsumerGroupDescription group : descriptions.values()) {
            List<Row> ofGroup = rows(group, cluster.committed(committed.get(group.groupId())));
            rows.put(group.groupId(), ofGroup);
            ofGroup.forEach(row -> partitions.add(row.partition()));
        }
        Map<TopicPartition, Long> ends = partitions.isEmpty() ? Map.of() : cluster.availableEnds(partitions);
        partitions.removeAll(ends.keySet());
        GroupTables.warnOfUnknownLag(partitions, "they have no leader that answers", err);
        List<OffsetReport> reports = new ArrayList<>();
        descriptions.forEach((name, group) -> reports.add(new OffsetReport(group, rows.get(name), ends, verbose)));
        return reports;
    }

    /** Lists the assigned partitions first, starting with the members that have the most. Those with only an offset follow. */
    private static List<Row> rows(ConsumerGroupDescription group, Map<TopicPartition, OffsetAndMetadata> committed) {
        List<MemberDescription> readers = new ArrayList<>();
        for (MemberDescription member : group.members()) {
            if (!member.assignment().topicPartitions().isEmpty()) {
                readers.add(member);
            }
        }
        Comparator<MemberDescription> bySize = Comparator.comparingInt(
                member -> member.assignment().topicPartitions().size());
        readers.sort(bySize.reversed());
        List<Row> rows = new ArrayList<>();
        Set<TopicPartition> unread = new TreeSet<>(committed.keySet());
        for (MemberDescription reader : readers) {
            Set<TopicPartition> read = reader.assignment().topicPartitions();
            unread.removeAll(read);
            addRows(rows, new TreeSet<>(read), reader, committed);
        }
        addRows(rows, unread, null, committed);
        return rows;
    }

    private static void addRows(
            List<Row> rows,
            Collection<TopicPartition> partitions,
            MemberDescription reader,
            Map<TopicPartition, OffsetAndMetadata> committed) {
        partitions.forEach(partition -> rows.add(new Row(partition, reader, committed.get(partition))));
    }

    @Override
    public void printText(PrintStream out) {
        if (group.state() == ConsumerGroupState.DEAD || rows.isEmpty()) {
            return;
        }
        boolean classic = group.type() == GroupType.CLASSIC;
        Table<Row> table = GroupTables.ofPartitions(rows, row -> group.groupId(), Row::partition);
        if (verbose && !classic) {
            table.fixed("LEADER-EPOCH", Table.WIDTH, Row::leaderEpoch);
        }
        table.fixed("CURRENT-OFFSET", Table.WIDTH, Row::offset)
                .fixed("LOG-END-OFFSET", Table.WIDTH, row -> ends.get(row.partition()))
                .fixed("LAG", Table.WIDTH, this::lag)
                .growing("CONSUMER-ID", Table.WIDTH, Row::consumerId)
                .growing("HOST", Table.WIDTH, Row::host)
                .fixed("CLIENT-ID", 0, Row::clientId);
        // In Apache Kafka 3.9, the last line has no line break. The next group begins with one, but a shell's prompt
        // does not.
        out.print(table + (classic && !TerminalOutput.isTerminal(out) ? "" : "\n"));
    }

    private Long lag(Row row) {
        Long end = ends.get(row.partition());
        return row.offset() == null || end == null ? null : end - row.offset();
    }

    @Override
    public JsonObject json() {
        List<Row> sorted =
                rows.stream().sorted(Comparator.comparing(Row::partition)).toList();
        return GroupJson.withTotalLag(group, rows.stream().map(this::lag).toList())
                .withEach("partitions", sorted, row -> JsonObject.ofPartition(row.partition())
                        .with("offset", row.offset())
                        .with("leaderEpoch", row.leaderEpoch())
                        .with("endOffset", ends.get(row.partition()))
                        .with("lag", lag(row))
                        .with("member", row.reader() == null ? null : GroupJson.identity(row.reader())));
    }
}
