package io.barnabas.console.topics;

import io.barnabas.console.access.User;
import io.barnabas.console.groups.GroupTable;
import io.barnabas.console.groups.GroupTable.Row;
import io.barnabas.console.history.History;
import io.barnabas.console.page.Graph;
import io.barnabas.console.page.Measure;
import io.barnabas.console.page.Sorting;
import io.barnabas.console.page.TopicTab;
import io.barnabas.http.Request;
import io.barnabas.metadata.TopicImage;
import java.util.List;
import java.util.Set;

/** The consumer groups that read a topic. */
public record ConsumersTab(GroupTable groups, History history) implements TopicPage.Reader {
    /**
     * The content of the page.
     *
     * @param address the address of this page with its parameters
     * @param problems why groups can be missing, one sentence each
     * @param rows the groups with their lag in this topic
     * @param lags the lags of these groups, in all their topics
     */
    public record Consumers(String address, List<String> problems, Sorting<Row> by, List<Row> rows, Graph lags) {}

    @Override
    public Consumers read(TopicImage topic, Request request, User user) {
        GroupTable.Readers readers = groups.readers(topic.name(), user);
        Set<String> ids =
                groups.withVisibleLag(readers.rows().stream().map(Row::id).toList(), user);
        String sort = request.parameter(Sorting.SORT);
        Sorting<Row> by =
                GroupTable.sorting(sort, value -> TopicTab.CONSUMERS.address(topic.name(), Sorting.SORT, value));
        return new Consumers(
                TopicTab.CONSUMERS.address(topic.name(), Sorting.SORT, sort),
                readers.problems(),
                by,
                by.sort(readers.rows()),
                history.graph(Measure.GROUP_LAG, PartitionsTab.GRAPH_MINUTES, ids::contains));
    }
}
