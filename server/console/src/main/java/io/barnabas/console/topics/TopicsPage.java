package io.barnabas.console.topics;

import io.barnabas.console.access.User;
import io.barnabas.console.cluster.ReplicaSizes;
import io.barnabas.console.cluster.TopicEncryption;
import io.barnabas.console.cluster.TopicStatistics;
import io.barnabas.console.cluster.TopicStatistics.Content;
import io.barnabas.console.cluster.TopicTier;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** The topics of the cluster. Sizes and rates are read only for those that the page shows. */
public final class TopicsPage implements Page {
    private static final String PATH = Section.TOPICS.path();
    private static final String SEARCH = "search";
    private static final String SORT = "sort";
    private static final String BY_SIZE = "size";
    private static final String TROUBLED = "troubled";

    /** Topics of Kafka itself are the last ones. */
    private static final Comparator<TopicImage> BY_NAME = Comparator.comparing(
                    (TopicImage topic) -> topic.name().startsWith("__"))
            .thenComparing(TopicImage::name);

    private final Supplier<MetadataImage> metadata;
    private final TopicStatistics statistics;
    private final ReplicaSizes sizes;
    private final int brokerId;
    private final Templates templates;

    public TopicsPage(
            Supplier<MetadataImage> metadata,
            TopicStatistics statistics,
            ReplicaSizes sizes,
            int brokerId,
            Templates templates) {
        this.metadata = metadata;
        this.statistics = statistics;
        this.sizes = sizes;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /**
     * A topic. Numbers are empty if they are unknown.
     *
     * @param tier null unless it is known to be tiered
     */
    public record TopicRow(
            String name,
            String address,
            int partitions,
            int replicas,
            PartitionHealth health,
            TopicEncryption.State encrypted,
            TopicTier tier,
            String size,
            String records,
            String rate) {}

    /**
     * The content of the page.
     *
     * @param address of this page with its parameters
     * @param byName address of the same topics by name; null if this is it
     * @param bySize address of the same topics with the largest ones first; null if this is it
     * @param troubled says how many topics have a partition without a leader or with missing replicas; empty if none has
     * @param isTroubledOnly whether the page shows only these
     * @param other address of the page that shows only these, or all
     */
    public record Topics(
            String address,
            String search,
            String byName,
            String bySize,
            String troubled,
            boolean isTroubledOnly,
            String other,
            Slice<TopicRow> rows) {}

    @Override
    public Response show(Request request, User user) {
        return templates.render(
                "topics", new Frame(Section.TOPICS.title(), Section.TOPICS, user, brokerId), topics(request, user));
    }

    private Topics topics(Request request, User user) {
        MetadataImage image = metadata.get();
        String search = request.parameter(SEARCH).strip();
        List<TopicImage> found = find(image, search, user);
        List<TopicImage> troubled = found.stream()
                .filter(topic -> !PartitionHealth.of(topic, image).isGood())
                .toList();
        boolean isTroubledOnly = request.isTrue(TROUBLED);
        String only = isTroubledOnly ? "true" : "";
        boolean isBySize = request.parameter(SORT).equals(BY_SIZE);
        String sort = isBySize ? BY_SIZE : "";
        List<TopicImage> sorted = new ArrayList<>(isTroubledOnly ? troubled : found);
        sorted.sort(isBySize ? bySize() : BY_NAME);
        return new Topics(
                Address.of(PATH, SEARCH, search, TROUBLED, only, SORT, sort, Slice.FROM, request.parameter(Slice.FROM)),
                search,
                isBySize ? Address.of(PATH, SEARCH, search, TROUBLED, only) : null,
                isBySize ? null : Address.of(PATH, SEARCH, search, TROUBLED, only, SORT, BY_SIZE),
                troubled.isEmpty()
                        ? ""
                        : Format.count(troubled.size()) + (troubled.size() == 1 ? " topic needs" : " topics need")
                                + " attention",
                isTroubledOnly,
                Address.of(PATH, SEARCH, search, TROUBLED, isTroubledOnly ? "" : "true", SORT, sort),
                rows(
                        image,
                        Slice.of(
                                sorted,
                                request.parameter(Slice.FROM),
                                from -> Address.of(
                                        PATH, SEARCH, search, TROUBLED, only, SORT, sort, Slice.FROM, from))));
    }

    private static List<TopicImage> find(MetadataImage image, String search, User user) {
        String wanted = search.toLowerCase(Locale.ROOT);
        List<TopicImage> found = new ArrayList<>();
        image.forEachTopic(topic -> {
            if (topic.name().toLowerCase(Locale.ROOT).contains(wanted) && user.maySeeTopic(topic.name())) {
                found.add(topic);
            }
        });
        return found;
    }

    /** The largest topics first. This needs the sizes of all. */
    private Comparator<TopicImage> bySize() {
        Map<String, Long> bytes = new HashMap<>();
        sizes.requestAll().join().forEach(size -> bytes.merge(size.partition().topic(), size.bytes(), Long::sum));
        return Comparator.comparing((TopicImage topic) -> -bytes.getOrDefault(topic.name(), 0L))
                .thenComparing(BY_NAME);
    }

    private Slice<TopicRow> rows(MetadataImage image, Slice<TopicImage> topics) {
        var tierResponses = statistics.requestTier(topics.rows());
        Map<String, Content> contents = statistics.readSums(topics.rows());
        Map<String, TopicEncryption> encryption = statistics.readEncryption(topics.rows());
        Map<String, TopicTier> tiers = TopicTier.of(tierResponses.join().values());
        return topics.map(topic -> {
            Content content = contents.get(topic.name());
            return new TopicRow(
                    topic.name(),
                    Address.of(TopicPage.PATH, TopicPage.NAME, topic.name()),
                    topic.partitionCount(),
                    TopicPage.replicas(topic),
                    PartitionHealth.of(topic, image),
                    encryption.get(topic.name()).state(),
                    tiers.get(topic.name()),
                    content == null ? "" : Format.bytes(content.bytesOfReplicas()),
                    content == null ? "" : Format.count(content.records()),
                    content == null ? "" : Format.rate(content.recordsPerSecond()));
        });
    }
}
