package io.barnabas.console.topics;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeTierResponseData.TieredReplica;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.TopicEncryption;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.cluster.TopicSettings.Setting;
import io.barnabas.console.cluster.TopicStatistics;
import io.barnabas.console.cluster.TopicStatistics.Content;
import io.barnabas.console.cluster.TopicTier;
import io.barnabas.console.history.History;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Graph;
import io.barnabas.console.page.Measure;
import io.barnabas.console.page.Problem;
import io.barnabas.console.page.SettingText;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Sorting;
import io.barnabas.console.page.TopicTab;
import io.barnabas.diagnosis.TierProblems;
import io.barnabas.http.Request;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.config.ListenerConfig;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures and problems of a topic, and its partitions as a picture and as a table. */
public final class PartitionsTab implements TopicPage.Reader {
    static final int GRAPH_MINUTES = 3 * 60;
    private static final TopicTab TAB = TopicTab.PARTITIONS;

    private final Supplier<MetadataImage> metadata;
    private final TopicStatistics statistics;
    private final TopicSettings settings;
    private final History history;
    private final ListenerConfig listeners;
    private final int brokerId;

    /** @param listeners this broker's listeners, for commands */
    PartitionsTab(
            Supplier<MetadataImage> metadata,
            TopicStatistics statistics,
            TopicSettings settings,
            History history,
            ListenerConfig listeners,
            int brokerId) {
        this.metadata = metadata;
        this.statistics = statistics;
        this.settings = settings;
        this.history = history;
        this.listeners = listeners;
        this.brokerId = brokerId;
    }

    /**
     * A partition.
     *
     * @param leader null if it has none
     * @param content null if it is unknown
     * @param tier null unless it is known to be tiered
     */
    public record Row(PartitionImage partition, Integer leader, Content content, TieredReplica tier) {
        public int index() {
            return partition.partitionIndex();
        }

        /** The brokers whose replicas are in sync, or those whose replicas are not. */
        public String brokers(boolean inSync) {
            return partition.replicas().stream()
                    .filter(id -> inSync == (leader != null && partition.isr().contains(id)))
                    .map(String::valueOf)
                    .collect(Collectors.joining(", "));
        }

        private <T> T of(Function<Content, T> figure) {
            return content == null ? null : figure.apply(content);
        }

        private <T> T ofTier(Function<TieredReplica, T> figure) {
            return tier == null ? null : figure.apply(tier);
        }
    }

    /**
     * The content of the page.
     *
     * @param address the address of this page with its parameters
     * @param encryption null if the user may not see it, nor the sizes
     * @param tier null unless the topic is known to be tiered
     * @param total the sum of the {@code counted} partitions whose content is known; null if there are none
     * @param retention null if the user may not see the settings
     */
    public record Partitions(
            String address,
            TopicImage topic,
            int replicationFactor,
            FaultTolerance tolerance,
            TopicEncryption encryption,
            TopicTier tier,
            List<Problem> problems,
            Commands commands,
            Content total,
            int counted,
            Retention retention,
            Graph rates,
            Placement placement,
            Sorting<Row> by,
            Slice<Row> rows) {}

    /** How long the topic keeps messages, in words, and whether the topic leaves that to the brokers. */
    public record Retention(String words, boolean isDefault) {}

    @Override
    public Partitions read(TopicImage topic, Request request, User user) {
        String name = topic.name();
        MetadataImage image = metadata.get();
        List<Setting> all = TopicTab.SETTINGS.refusal(name, user) == null
                ? settings.request(name).join()
                : List.of();
        // Kafka tells sizes, encryption and tiered storage only with Describe on the cluster.
        boolean seesDisks = user.mayDescribeCluster();
        var tierResponses = statistics.requestTier(List.of(topic));
        Map<TopicPartition, Content> contents = statistics.read(List.of(topic));
        TopicTier tier = seesDisks ? TopicTier.of(tierResponses.join().values()).get(name) : null;
        Commands commands = Commands.of(listeners, image.brokers().get(brokerId));
        int minInSync = Integer.parseInt(TopicSettings.values(all).getOrDefault("min.insync.replicas", "0"));
        FaultTolerance tolerance = new FaultTolerance(topic, image, minInSync, commands);
        Stream<Problem> tierProblems = tier == null
                ? Stream.empty()
                : TierProblems.of(tierResponses.join()).stream()
                        .map(problem -> Problem.of(problem, commands, name::equals));
        String sort = request.parameter(Sorting.SORT);
        String from = request.parameter(Slice.FROM);
        Sorting<Row> by = sorting(name, sort.isEmpty() ? "partition" : sort, seesDisks);
        List<Row> rows = by.sort(topic.partitions().stream()
                .map(partition -> new Row(
                        partition,
                        image.brokers().containsKey(partition.leader()) ? partition.leader() : null,
                        contents.get(new TopicPartition(name, partition.partitionIndex())),
                        tier == null ? null : tier.partitions().get(partition.partitionIndex())))
                .toList());
        return new Partitions(
                TAB.address(name, Sorting.SORT, sort, Slice.FROM, from),
                topic,
                replicationFactor(topic),
                tolerance,
                seesDisks ? statistics.readEncryption(List.of(topic)).get(name) : null,
                tier,
                Stream.concat(Stream.ofNullable(tolerance.problem()), tierProblems)
                        .toList(),
                commands,
                contents.values().stream().reduce(Content::plus).orElse(null),
                contents.size(),
                retention(all),
                history.graph(Measure.TOPIC_MESSAGES, GRAPH_MINUTES, name::equals),
                Placement.of(rows.stream().map(Row::partition).toList(), image),
                by,
                Slice.of(rows, from, index -> TAB.address(name, Sorting.SORT, sort, Slice.FROM, index)));
    }

    private static Sorting<Row> sorting(String topic, String sort, boolean seesDisks) {
        return new Sorting<Row>(sort, value -> TAB.address(topic, Sorting.SORT, value))
                .id("partition", Row::index)
                .id("leader", Row::leader)
                .id(
                        "sync",
                        row -> row.leader() == null ? 0 : row.partition().isr().size())
                .number("size", row -> seesDisks ? row.of(Content::bytesOfReplicas) : null)
                .number("messages", row -> row.of(Content::records))
                .number("rate", row -> row.of(Content::recordsPerSecond))
                .number("first", row -> row.of(Content::start))
                .number("end", row -> row.of(Content::end))
                .number("remote", row -> row.ofTier(TieredReplica::remoteBytes))
                .number("copying", row -> row.ofTier(TieredReplica::lagBytes))
                .number("local", row -> row.ofTier(TieredReplica::localStartOffset));
    }

    private static Retention retention(List<Setting> settings) {
        String words = SettingText.retention(TopicSettings.values(settings));
        boolean isDefault = settings.stream()
                .filter(Setting::isOfTopic)
                .noneMatch(setting -> setting.name().startsWith("retention.")
                        || setting.name().equals("cleanup.policy"));
        return words == null ? null : new Retention(words, isDefault);
    }

    /** A reassignment can give partitions different ones, so this is the lowest. */
    static int replicationFactor(TopicImage topic) {
        return topic.partitions().stream()
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .orElse(0);
    }
}
