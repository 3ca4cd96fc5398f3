package io.barnabas.console.topics;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.TopicEncryption;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.cluster.TopicSettings.Setting;
import io.barnabas.console.cluster.TopicStatistics;
import io.barnabas.console.cluster.TopicStatistics.Content;
import io.barnabas.console.cluster.TopicTier;
import io.barnabas.console.groups.GroupTable;
import io.barnabas.console.history.Graph;
import io.barnabas.console.history.History;
import io.barnabas.console.history.Measure;
import io.barnabas.console.messages.MessagesPage;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Problem;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.SettingText;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TierProblems;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.config.ConfigSource;
import io.barnabas.server.config.ListenerConfig;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One topic: its partitions, settings, consumer groups and graphs, and how many broker failures it tolerates. */
public final class TopicPage implements Page {
    static final String PATH = "/topic";
    static final String NAME = "name";
    private static final String MIN_IN_SYNC = "min.insync.replicas";
    private static final int GRAPH_MINUTES = 3 * 60;

    private final Supplier<MetadataImage> metadata;
    private final TopicStatistics statistics;
    private final TopicSettings settings;
    private final GroupTable groups;
    private final History history;
    private final ListenerConfig listeners;
    private final int brokerId;
    private final Templates templates;

    /** @param listeners of this broker, for commands */
    public TopicPage(
            Supplier<MetadataImage> metadata,
            TopicStatistics statistics,
            TopicSettings settings,
            GroupTable groups,
            History history,
            ListenerConfig listeners,
            int brokerId,
            Templates templates) {
        this.metadata = metadata;
        this.statistics = statistics;
        this.settings = settings;
        this.groups = groups;
        this.history = history;
        this.listeners = listeners;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /**
     * A partition. Numbers are empty if they are unknown.
     *
     * @param leader null if it has none
     * @param missing replicas that are not in sync; empty if all are
     * @param messages address of the page with its messages
     */
    public record PartitionRow(
            int partition,
            Integer leader,
            String inSync,
            String missing,
            String size,
            String start,
            String end,
            String rate,
            String messages) {}

    /** A setting that differs from Kafka's default. */
    public record SettingRow(String name, String value, String source) {}

    /**
     * The content of the page.
     *
     * @param address of this page with its parameters
     * @param messages address of the page with the messages
     * @param tier null unless the topic is known to be tiered
     * @param total all partitions together; null if it is unknown
     * @param retention null if the user may not see the settings
     * @param lags of the readers, in all their topics
     * @param settings null if the user may not see them
     */
    public record Topic(
            String address,
            String messages,
            String name,
            int partitionCount,
            int replicas,
            FaultTolerance tolerance,
            TopicEncryption encryption,
            TopicTier tier,
            List<Problem> tierProblems,
            Commands commands,
            Total total,
            Retention retention,
            GroupTable.Readers readers,
            Graph rates,
            Graph lags,
            Slice<PartitionRow> partitions,
            List<SettingRow> settings) {}

    /** How long the topic keeps messages, in words, and whether the topic leaves that to the brokers. */
    public record Retention(String words, boolean isDefault) {}

    /** The content of the topic, for people. */
    public record Total(String size, String sizeOfReplicas, String messages, String rate) {}

    @Override
    public Response show(Request request, User user) {
        String name = request.parameter(NAME);
        MetadataImage image = metadata.get();
        TopicImage topic = image.topic(name);
        if (topic == null || !user.maySeeTopic(name)) {
            return Response.text(404, "There is no topic " + name + ", or " + user.principal() + " may not see it.");
        }
        List<Setting> all = user.maySee(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, name)
                ? settings.request(name).join()
                : null;
        var tierResponses = statistics.requestTier(List.of(topic));
        Map<TopicPartition, Content> contents = statistics.read(List.of(topic));
        TopicTier tier = TopicTier.of(tierResponses.join().values()).get(name);
        Commands commands = Commands.of(listeners, image.brokers().get(brokerId));
        FaultTolerance tolerance = new FaultTolerance(topic, image, minInSync(all), commands);
        GroupTable.Readers readers = groups.readers(name, user);
        List<String> ids = readers.rows().stream().map(GroupTable.Row::id).toList();
        Topic page = new Topic(
                Address.of(PATH, NAME, name, Slice.FROM, request.parameter(Slice.FROM)),
                Address.of(MessagesPage.PATH, MessagesPage.TOPIC, name),
                name,
                topic.partitionCount(),
                replicas(topic),
                tolerance,
                statistics.readEncryption(List.of(topic)).get(name),
                tier,
                tier == null
                        ? List.of()
                        : TierProblems.of(tierResponses.join()).stream()
                                .map(problem -> Problem.of(problem, commands, name::equals))
                                .toList(),
                commands,
                contents.values().stream()
                        .reduce(Content::plus)
                        .map(TopicPage::total)
                        .orElse(null),
                all == null ? null : retention(all),
                readers,
                history.graph(Measure.TOPIC_MESSAGES, GRAPH_MINUTES, name::equals),
                history.graph(Measure.GROUP_LAG, GRAPH_MINUTES, ids::contains),
                partitions(request, topic, contents),
                all == null ? null : changed(all));
        return templates.render("topic", new Frame(name, Section.TOPICS, user, brokerId), page);
    }

    /** The default is 1, which also stands for unknown settings. */
    private static int minInSync(List<Setting> settings) {
        return settings == null
                ? 1
                : settings.stream()
                        .filter(setting -> setting.name().equals(MIN_IN_SYNC))
                        .mapToInt(setting -> Integer.parseInt(setting.value()))
                        .findFirst()
                        .orElse(1);
    }

    private static Retention retention(List<Setting> settings) {
        String words = SettingText.retention(TopicSettings.values(settings));
        boolean isDefault = settings.stream()
                .filter(setting -> setting.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG.id())
                .noneMatch(setting -> setting.name().startsWith("retention.")
                        || setting.name().equals("cleanup.policy"));
        return words == null ? null : new Retention(words, isDefault);
    }

    private static Total total(Content content) {
        return new Total(
                Format.bytes(content.bytes()),
                Format.bytes(content.bytesOfReplicas()),
                Format.count(content.records()),
                Format.rate(content.recordsPerSecond()));
    }

    private Slice<PartitionRow> partitions(Request request, TopicImage topic, Map<TopicPartition, Content> contents) {
        return Slice.of(
                        topic.partitions(),
                        request.parameter(Slice.FROM),
                        from -> Address.of(PATH, NAME, topic.name(), Slice.FROM, from))
                .map(partition -> row(
                        topic.name(),
                        partition,
                        contents.get(new TopicPartition(topic.name(), partition.partitionIndex()))));
    }

    private PartitionRow row(String topic, PartitionImage partition, Content content) {
        boolean isLed = metadata.get().brokers().containsKey(partition.leader());
        return new PartitionRow(
                partition.partitionIndex(),
                isLed ? partition.leader() : null,
                numbers(partition.isr()),
                numbers(partition.replicas().stream()
                        .filter(replica -> !partition.isr().contains(replica))
                        .toList()),
                content == null ? "" : Format.bytes(content.bytes()),
                content == null ? "" : Format.count(content.start()),
                content == null ? "" : Format.count(content.end()),
                content == null ? "" : Format.rate(content.recordsPerSecond()),
                Address.of(
                        MessagesPage.PATH,
                        MessagesPage.TOPIC,
                        topic,
                        MessagesPage.PARTITION,
                        Integer.toString(partition.partitionIndex())));
    }

    private static String numbers(List<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private static List<SettingRow> changed(List<Setting> settings) {
        return settings.stream()
                .filter(setting -> setting.source() != ConfigSource.DEFAULT_CONFIG.id())
                .map(setting -> new SettingRow(
                        setting.name(), SettingText.of(setting.name(), setting.value()), setting.setFor()))
                .toList();
    }

    /** The replication factor. A reassignment can give partitions different ones, so this is the lowest. */
    static int replicas(TopicImage topic) {
        int lowest = Integer.MAX_VALUE;
        for (PartitionImage partition : topic.partitions()) {
            lowest = Math.min(lowest, partition.replicas().size());
        }
        return lowest == Integer.MAX_VALUE ? 0 : lowest;
    }
}
