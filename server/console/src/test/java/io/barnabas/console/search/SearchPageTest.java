package io.barnabas.console.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.console.access.FakeUser;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Response;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchPageTest {
    private final FakeCluster cluster = new FakeCluster(1, 2)
            .topic("__consumer_offsets", List.of(1))
            .topic("orders", List.of(1))
            .topic("orders-eu", List.of(1))
            .topic("old-orders", List.of(2))
            .topic("orders-of-spies", List.of(2))
            .group("Order <desk>", 0, Map.of());

    @Test
    void shouldListWhatTheUserMaySeeWithTheClosestNameFirst() {
        assertEquals(
                "Search for ORDER orders topic orders-eu topic Order &lt;desk&gt; group old-orders topic",
                Html.visible(search("q", "ORDER")));
    }

    @ParameterizedTest
    @CsvSource({
        "orders, /messages?topic=orders",
        "-eu, /messages?topic=orders-eu",
        "desk, /group?name=Order+%3Cdesk%3E",
        "2, /brokers#broker-2",
        "broker 1, /brokers#broker-1"
    })
    void shouldLeadToTheOnlyThingThatIsMeant(String text, String address) {
        assertEquals(address, search("q", text).headers().get("Location"));
    }

    @Test
    void shouldNotLeadToAHiddenTopic() {
        assertTrue(Html.visible(search("q", "orders-of-spies")).endsWith("No topic, group or broker has this name."));
    }

    @Test
    void shouldSuggestTenNamesWithoutLeadingAnywhere() {
        for (int i = 10; i < 20; i++) {
            cluster.topic("orders-" + i, List.of(1));
        }

        String page = Html.visible(search("q", "orders", "suggest", "true"));

        assertTrue(page.contains("orders-18 topic And 3 more."), page);
        assertFalse(page.contains("orders-19"), page);
    }

    private Response search(String... parameters) {
        return new SearchPage(cluster.metadata::image, cluster.groups, 1, new Templates())
                .show(Html.request(parameters), FakeUser.without("alice", Set.of("DESCRIBE TOPIC orders-of-spies")));
    }
}
