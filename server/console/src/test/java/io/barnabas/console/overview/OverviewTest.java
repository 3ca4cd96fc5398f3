package io.barnabas.console.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.cluster.Disks.Disk;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.history.FakeHistory;
import io.barnabas.console.history.History;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Measure;
import io.barnabas.console.page.Problem;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OverviewTest {
    private final List<Problem> problems = new ArrayList<>();
    private final Map<Integer, List<Disk>> disks = new HashMap<>();
    private final Set<String> denied = new HashSet<>();
    private FakeCluster cluster = new FakeCluster(1, 2, 3);
    private History history = new History();

    private Overview overview(String sort) {
        return new Overview(
                problems,
                cluster.metadata.image(),
                PartitionSurvey.of(cluster.metadata.image()),
                disks,
                history,
                new Commands("host:9092", true),
                FakeUser.without("alice", denied),
                sort);
    }

    private Response show() {
        Overview page = overview("");
        return new Templates().render("overview", new Frame("Overview", Section.OVERVIEW, page.user(), 1), page);
    }

    private void assertShows(String... parts) {
        String text = Html.visible(show());
        List.of(parts).forEach(part -> assertTrue(text.contains(part), part + " is not in: " + text));
    }

    private static Disk disk(int usedPercent) {
        return new Disk("/data", 100, 100 - usedPercent, false);
    }

    @Test
    void shouldSayHowToBeginInAnEmptyCluster() {
        assertShows("No problems", "Create a topic", "producer.sh --bootstrap-server host:9092 --command-config");
    }

    @Test
    void shouldShowTheLoadOfEachBrokerAndNameThoseWithout() {
        // Given
        cluster.topic("orders", List.of(1, 4));
        disks.put(1, List.of(disk(10), disk(40)));
        disks.put(2, List.of(disk(10), new Disk("/lost", -1, -1, true)));
        history = FakeHistory.of(
                Map.of(
                        Measure.TRAFFIC, Map.of("Produced", 2_000.0),
                        Measure.PRODUCED, Map.of("Broker 1", 2_000.0),
                        Measure.CONSUMED, Map.of("Broker 1", 3_000.0)),
                Map.of(3, "no response"));

        // Then
        assertShows(
                "Produced 2 kB/s on 1 of 3 brokers",
                "1 running controller 40 % 60 B free, fullest of 2 1 of 1 2 kB/s 3 kB/s",
                "2 disk failed",
                "3 no response",
                "4 not running",
                "lacks broker 3 (no response)");
    }

    @Test
    void shouldPickTheBrokersFromAllOfALargeCluster() {
        // Given
        cluster = new FakeCluster(IntStream.rangeClosed(1, 50).toArray());
        IntStream.rangeClosed(1, 49).forEach(id -> disks.put(id, List.of(disk(id))));

        // Then: the broker that does not answer comes first, unless the user sorts.
        assertEquals(50, overview("").brokers().get(0).id());
        assertEquals(49, overview("disk").brokers().get(0).id());
        assertShows("All 50 brokers");
    }

    @Test
    void shouldRankOnlyWhatTheUserMayDescribe() {
        // Given: more hidden topics than the history has graphs for.
        Map<String, Double> rates = new HashMap<>(Map.of("orders", 1.0, "payments", 2.0, "idle", 0.0));
        for (int i = 0; i < 100; i++) {
            rates.put("secret-" + i, 10.0);
            denied.add("DESCRIBE TOPIC secret-" + i);
        }
        rates.keySet().forEach(name -> cluster.topic(name, List.of(1)));
        rates.put("deleted", 5.0);
        denied.add("DESCRIBE GROUP secret");
        history = FakeHistory.of(
                Map.of(Measure.TOPIC_MESSAGES, rates, Measure.GROUP_LAG, Map.of("secret", 9.0, "<b", 7.0)));

        // Then
        assertShows("New messages payments 2/s orders 1/s Groups", "Lag &lt;b 7");
        assertFalse(Html.of(show()).contains("secret"));
    }

    @Test
    void shouldFoldAllButTheFirstProblems() {
        IntStream.range(0, 30).forEach(i -> problems.add(new Problem(true, "Title " + i, "Text", "")));
        assertShows("30 problems", "Title 3 Text 26 more Critical Title 4", "Title 29");
        assertEquals(2, Html.of(show()).split("<details open", -1).length);
    }

    @Test
    void shouldCountACauseWithItsEffectsAsOneProblem() {
        problems.add(new Problem(true, "Cause", "Text", "", List.of(new Problem(true, "Effect", "Advice", ""))));
        assertShows("1 problem Critical Cause Text Critical Effect Advice");
    }

    @Test
    void shouldRankAGroupWhoseLagIsUnknown() {
        // Given
        cluster.topic("__consumer_offsets", List.of(2))
                .topic("orders", List.of(1), List.of(1))
                .group("billing", 0, Map.of(new TopicPartition("orders", 0), 0L));
        cluster.logs.put(new TopicPartition("orders", 1), new long[] {0, 100});
        history = FakeHistory.ofLags(cluster);

        // Then
        assertShows("Lag at least 0 messages to read", "billing at least 0", "00:00 at least 0");
    }

    @Test
    void shouldSayThatTheRateLacksTopics() {
        cluster.topic("orders", List.of(1)).topic("payments", List.of(1));
        history = FakeHistory.of(
                Map.of(Measure.TOPIC_MESSAGES, Map.of("orders", 2.0), Measure.MESSAGES, Map.of("Messages", 2.0)));

        assertShows("New messages 2/s in 1 of 2 topics");
    }
}
