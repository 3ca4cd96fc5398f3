package io.barnabas.console.search;

import io.barnabas.console.access.User;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.console.groups.GroupPage;
import io.barnabas.console.groups.GroupTable;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.console.page.TopicTab;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** The topics, consumer groups and brokers whose name contains a text. It finds only what their lists show to the user. */
public final class SearchPage implements Page {
    private static final int MAX_SUGGESTIONS = 10;
    private static final int MAX_RESULTS = 100;

    private final Supplier<MetadataImage> metadata;
    private final ClusterGroups groups;
    private final int brokerId;
    private final Templates templates;

    /** A thing that was found. */
    public record Result(Section section, String kind, String name, String address) {}

    /**
     * The content of the page.
     *
     * @param more the number of results that are not shown
     */
    public record Results(String text, List<Result> first, int more, List<String> problems) {}

    public SearchPage(Supplier<MetadataImage> metadata, ClusterGroups groups, int brokerId, Templates templates) {
        this.metadata = metadata;
        this.groups = groups;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /** Leads straight to the only result, or to the only one with this whole name, unless the box asks for suggestions. */
    @Override
    public Response show(Request request, User user) {
        String text = request.parameter("q").strip();
        boolean suggests = request.isTrue("suggest");
        List<String> problems = new ArrayList<>();
        List<Result> found = text.isEmpty() ? List.of() : find(text.toLowerCase(Locale.ROOT), user, problems);
        List<Result> meant = found.size() == 1
                ? found
                : found.stream().filter(result -> result.name().equals(text)).toList();
        if (!suggests && meant.size() == 1) {
            return Response.text(303, "Found.", Map.of("Location", meant.get(0).address()));
        }
        int shown = Math.min(found.size(), suggests ? MAX_SUGGESTIONS : MAX_RESULTS);
        return templates.render(
                "search",
                new Frame(Section.SEARCH.title(), Section.SEARCH, user, brokerId),
                new Results(text, found.subList(0, shown), found.size() - shown, problems));
    }

    private List<Result> find(String part, User user, List<String> problems) {
        MetadataImage image = metadata.get();
        List<Result> found = new ArrayList<>();
        image.forEachTopic(topic -> {
            String name = topic.name();
            if (position(part, name) >= 0 && user.maySeeTopic(name)) {
                found.add(new Result(Section.TOPICS, "topic", name, TopicTab.home(name, user)));
            }
        });
        ClusterGroups.Listing listing = groups.list();
        problems.addAll(GroupTable.problems(listing));
        listing.groups().stream()
                .map(group -> group.groupId())
                .filter(id -> position(part, id) >= 0 && user.maySeeGroup(id))
                .forEach(id -> found.add(new Result(Section.GROUPS, "group", id, GroupPage.address(id))));
        Set<Integer> brokers =
                user.mayDescribeCluster() ? PartitionSurvey.of(image).loads().keySet() : Set.of();
        for (int id : brokers) {
            var live = image.brokers().get(id);
            boolean hasHost = live != null
                    && live.endPoints().stream().anyMatch(endPoint -> position(part, endPoint.host()) == 0);
            String name = "Broker " + id;
            if (hasHost || position(part, name) == 0 || part.equals(Integer.toString(id))) {
                found.add(new Result(Section.BROKERS, "broker", name, Section.BROKERS.path() + "#broker-" + id));
            }
        }
        // Names that begin with the text come first, and the shortest of them is the closest.
        found.sort(Comparator.comparing(
                        (Result result) -> result.section() != Section.BROKERS && position(part, result.name()) > 0)
                .thenComparingInt(result -> result.name().length())
                .thenComparing(Result::name));
        return found;
    }

    private static int position(String part, String name) {
        return name.toLowerCase(Locale.ROOT).indexOf(part);
    }
}
