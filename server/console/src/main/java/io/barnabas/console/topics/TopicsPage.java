package io.barnabas.console.topics;

import io.barnabas.console.access.User;
import io.barnabas.console.cluster.TopicEncryption;
import io.barnabas.console.cluster.TopicStatistics;
import io.barnabas.console.cluster.TopicStatistics.Content;
import io.barnabas.console.cluster.TopicTier;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Sorting;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** The topics of the cluster. Only the figure by which they are sorted is read for all. The others are read for one page. */
public final class TopicsPage implements Page {
    private static final String PATH = Section.TOPICS.path();
    private static final String SEARCH = "search";
    private static final String TROUBLED = "troubled";

    private final Supplier<MetadataImage> metadata;
    private final TopicStatistics statistics;
    private final int brokerId;
    private final Templates templates;

    public TopicsPage(Supplier<MetadataImage> metadata, TopicStatistics statistics, int brokerId, Templates templates) {
        this.metadata = metadata;
        this.statistics = statistics;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /**
     * A topic.
     *
     * @param tier null unless it is known to be tiered
     * @param content null if it is unknown
     */
    public record TopicRow(
            String name,
            int partitions,
            int replicationFactor,
            PartitionHealth health,
            TopicEncryption.State encrypted,
            TopicTier tier,
            Content content) {}

    /**
     * The parameters of the page.
     *
     * @param isTroubledOnly whether it shows only topics that have a partition without a leader or with missing replicas
     */
    public record Query(String search, boolean isTroubledOnly, String sort) {
        /** @param from the index of the first row; empty for 0 */
        public String address(String from) {
            return Address.of(
                    PATH, SEARCH, search, TROUBLED, isTroubledOnly ? "true" : "", Sorting.SORT, sort, Slice.FROM, from);
        }
    }

    /**
     * The content of the page.
     *
     * @param address the address of this page with its parameters
     * @param found the number of topics that match the search
     * @param troubled the number of those that need attention
     */
    public record Topics(
            String address, Query query, int found, int troubled, Sorting<TopicImage> by, Slice<TopicRow> rows) {}

    @Override
    public Response show(Request request, User user) {
        MetadataImage image = metadata.get();
        Query query =
                new Query(request.parameter(SEARCH).strip(), request.isTrue(TROUBLED), request.parameter(Sorting.SORT));
        List<TopicImage> found = find(image, query.search(), user);
        List<TopicImage> troubled = found.stream()
                .filter(topic -> !PartitionHealth.of(topic, image).isGood())
                .toList();
        List<TopicImage> listed = query.isTroubledOnly() ? troubled : found;
        Sorting<TopicImage> by = sorting(query, listed, user);
        String from = request.parameter(Slice.FROM);
        Slice<TopicRow> rows = rows(image, Slice.of(by.sort(listed), from, query::address));
        return templates.render(
                "topics",
                new Frame(Section.TOPICS.title(), Section.TOPICS, user, brokerId),
                new Topics(query.address(from), query, found.size(), troubled.size(), by, rows));
    }

    /** Returns the matching topics by name. Later sorts are stable, so equal rows keep this order. */
    private static List<TopicImage> find(MetadataImage image, String search, User user) {
        String wanted = search.toLowerCase(Locale.ROOT);
        List<TopicImage> found = new ArrayList<>();
        image.forEachTopic(topic -> {
            if (topic.name().toLowerCase(Locale.ROOT).contains(wanted) && user.maySeeTopic(topic.name())) {
                found.add(topic);
            }
        });
        found.sort(Comparator.comparing(TopicsPage::sortName));
        return found;
    }

    /** Puts Kafka's own topics last: a tilde follows all characters that a name can have. */
    private static String sortName(TopicImage topic) {
        return topic.name().startsWith("__") ? "~" + topic.name() : topic.name();
    }

    private Sorting<TopicImage> sorting(Query query, List<TopicImage> topics, User user) {
        Sorting<TopicImage> by = new Sorting<>(
                query.sort().isEmpty() ? "name" : query.sort(),
                sort -> new Query(query.search(), query.isTroubledOnly(), sort).address(""));
        Map<String, Long> sizes = by.isBy("size") && user.mayDescribeCluster() ? statistics.readAllSizes() : Map.of();
        Map<String, Long> recent = by.isBy("rate") ? statistics.countRecent(topics) : Map.of();
        Map<String, Long> messages = by.isBy("messages") ? statistics.countAll(topics) : Map.of();
        return by.text("name", TopicsPage::sortName)
                .number("size", topic -> sizes.get(topic.name()))
                .number("rate", topic -> recent.get(topic.name()))
                .number("messages", topic -> messages.get(topic.name()))
                .number("partitions", TopicImage::partitionCount)
                .number("replication", PartitionsTab::replicationFactor);
    }

    private Slice<TopicRow> rows(MetadataImage image, Slice<TopicImage> topics) {
        var tierResponses = statistics.requestTier(topics.rows());
        Map<String, Content> contents = statistics.readSums(topics.rows());
        Map<String, TopicEncryption> encryption = statistics.readEncryption(topics.rows());
        Map<String, TopicTier> tiers = TopicTier.of(tierResponses.join().values());
        return topics.map(topic -> new TopicRow(
                topic.name(),
                topic.partitionCount(),
                PartitionsTab.replicationFactor(topic),
                PartitionHealth.of(topic, image),
                encryption.get(topic.name()).state(),
                tiers.get(topic.name()),
                contents.get(topic.name())));
    }
}
