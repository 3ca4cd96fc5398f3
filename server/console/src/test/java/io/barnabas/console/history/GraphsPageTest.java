package io.barnabas.console.history;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.console.access.FakeUser;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Measure;
import io.barnabas.console.page.Templates;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GraphsPageTest {
    private final History history = new History();
    private final GraphsPage page = new GraphsPage(1, history, new Templates());

    private String html(Set<String> denied, String... parameters) {
        return Html.of(page.show(Html.request(parameters), FakeUser.without("alice", denied)));
    }

    @Test
    void shouldShowTopicsAndGroupsThatTheUserMayDescribe() {
        history.add(
                0,
                Map.of(
                        Measure.TOPIC_MESSAGES, Map.of("orders", 5.0, "salaries", 7.0),
                        Measure.GROUP_LAG, Map.of("billing", 9.0, "auditors", 11.0)),
                Map.of());
        String html = html(Set.of("DESCRIBE TOPIC salaries", "DESCRIBE GROUP auditors"));
        assertTrue(html.contains("<a href=\"/topic?name=orders\">orders</a>"), html);
        assertTrue(html.contains("<a href=\"/group?name=billing\">billing</a>"), html);
        assertFalse(html.contains("salaries"), html);
        assertFalse(html.contains("auditors"), html);
    }

    @Test
    void shouldNameTheBrokersThatTheTrafficLacks() {
        history.add(0, Map.of(), Map.of(3, BrokerTraffic.UNSUPPORTED));
        assertTrue(html(Set.of()).contains("lacks broker 3 (Apache Kafka"));
    }

    @Test
    void shouldIgnoreAnUnknownPeriod() {
        assertTrue(html(Set.of(), "hours", "1").contains("hx-get=\"/graphs?hours=1\""));
        assertTrue(html(Set.of(), "hours", "5000").contains("hx-get=\"/graphs?hours=3\""));
    }
}
