package io.barnabas.console.clients;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DescribeClientsRequestData;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.message.DescribeClientsResponseData.ClientTopic;
import io.barnabas.common.message.DescribeClientsResponseData.DescribedClient;
import io.barnabas.common.message.DescribeClientsResponseData.OutdatedApi;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Response;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClientsPageTest {
    private final FakeCluster cluster = new FakeCluster(1, 2, 3).topic("orders", List.of(1, 4));

    ClientsPageTest() {
        // Only broker 1 has the private APIs.
        cluster.encryption.put(1, new DescribeEncryptionResponseData());
        cluster.silent.add(3);
        List<DescribedClient> current = List.of(
                client("writer")
                        .setProcessingMsRate(2)
                        .setTopics(List.of(
                                new ClientTopic().setName("salaries").setByteRate(9_000),
                                new ClientTopic().setName("orders").setByteRate(1_000))),
                client("<img src=x>\u202e").setProcessingMsRate(1).setBytesOutRate(5));
        List<DescribedClient> outdated = List.of(client("nightly")
                .setOutdatedApis(List.of(new OutdatedApi().setName("Fetch").setVersion((short) 3))));
        cluster.sendResponse(DescribeClientsRequestData.class, request -> new DescribeClientsResponseData()
                .setClients(request.outdated() ? outdated : current));
    }

    private static DescribedClient client(String id) {
        return new DescribedClient().setUser("bob").setAddress("10.0.0.1").setClientId(id);
    }

    private Response show(String... parameters) {
        return new ClientsPage(cluster.brokers, cluster.metadata::image, 1, new Templates())
                .show(Html.request(parameters), FakeUser.without("alice", Set.of("DESCRIBE TOPIC salaries")));
    }

    private void assertShows(String regex, String... parameters) {
        String text = Html.visible(show(parameters));
        assertTrue(text.matches(".*" + regex + ".*"), text);
    }

    @Test
    void shouldNameTheBrokersThatItCannotSee() {
        assertShows("broker 2 .* Apache Kafka\\. .* broker 3 .* does not respond.* broker 4 .* is not running");
    }

    @Test
    void shouldSortSearchAndGroup() {
        assertShows("writer .*img");
        assertShows("img .*writer", "sort", "out");
        assertShows("Topics bob writer [^<&]* now orders 1 kB/s Rates", "search", "ORD");
        assertShows("Topics bob 3.0 ms/s", "group", "user");
    }

    @Test
    void shouldListOutdatedClients() {
        assertShows("nightly .* Fetch v3", "outdated", "true");
    }

    @Test
    void shouldNeitherShowNorSearchATopicThatTheUserMayNotDescribe() {
        assertFalse(Html.of(show()).contains("salaries"));
        assertShows("No client was found", "search", "salaries");
    }

    @Test
    void shouldEscapeNames() {
        String html = Html.of(show("search", "<img"));

        assertTrue(html.contains("&lt;img src=x&gt;\\u202e"), html);
        assertFalse(html.contains("<td><img"), html);
    }
}
