package io.barnabas.console.history;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Graph;
import io.barnabas.console.page.Measure;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.util.List;
import java.util.stream.Stream;

/** The last hours of the cluster, of its brokers, and of the busiest topics and groups. */
public final class GraphsPage implements Page {
    private static final List<Integer> HOURS = List.of(1, 3, 12);
    private static final int DEFAULT_HOURS = 3;
    private static final int MINUTES_PER_HOUR = 60;

    private final int brokerId;
    private final History history;
    private final Templates templates;

    /**
     * The content of the page.
     *
     * @param hours how far the graphs go back
     * @param choices other values for that
     * @param missing see {@link History#missingBrokers}
     * @param topics a graph with a line for each topic
     * @param groups a graph with a line for each group
     */
    public record Graphs(
            int hours,
            List<Integer> choices,
            List<Graph> load,
            String missing,
            List<Graph> health,
            Graph topics,
            Graph groups) {}

    public GraphsPage(int brokerId, History history, Templates templates) {
        this.brokerId = brokerId;
        this.history = history;
        this.templates = templates;
    }

    @Override
    public Response show(Request request, User user) {
        String wanted = request.parameters().getOrDefault("hours", List.of("")).get(0);
        int hours = HOURS.stream()
                .filter(choice -> choice.toString().equals(wanted))
                .findFirst()
                .orElse(DEFAULT_HOURS);
        int minutes = hours * MINUTES_PER_HOUR;
        List<Graph> load = graphs(minutes, Measure.TRAFFIC, Measure.MESSAGES, Measure.PRODUCED, Measure.CONSUMED);
        List<Graph> health =
                graphs(minutes, Measure.LAG, Measure.PARTITIONS, Measure.RESPONSE_TIME, Measure.PRODUCE_TIME);
        Graph topics = history.graph(
                Measure.TOPIC_MESSAGES, minutes, name -> user.maySee(AclOperation.DESCRIBE, ResourceType.TOPIC, name));
        Graph groups = history.graph(
                Measure.GROUP_LAG, minutes, name -> user.maySee(AclOperation.DESCRIBE, ResourceType.GROUP, name));
        return templates.render(
                "graphs",
                new Frame("Graphs", Section.GRAPHS, user, brokerId),
                new Graphs(hours, HOURS, load, history.missingBrokers(minutes), health, topics, groups));
    }

    private List<Graph> graphs(int minutes, Measure... measures) {
        return Stream.of(measures)
                .map(measure -> history.graph(measure, minutes, name -> true))
                .toList();
    }
}
