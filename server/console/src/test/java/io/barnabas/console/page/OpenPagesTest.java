package io.barnabas.console.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.console.access.FakeUser;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenPagesTest {
    private static final String GATE = "DESCRIBE CLUSTER kafka-cluster";

    /** Before you add a page, check that it shows no more than Kafka's API would, and add it to ConsoleTeamIT. */
    @Test
    void shouldOpenOnlyThesePagesWithoutDescribeOnTheCluster() {
        String open =
                """
                /topics /messages /topic /topic/consumers /topic/settings /topic/schema
                /groups /group /schemas /schema /search
                /actions /actions/confirm
                /actions/topic /actions/setting /actions/partitions /actions/empty-topic /actions/delete-topic
                /actions/compose /actions/produce /actions/edit /actions/resend /actions/replay
                /actions/offsets /actions/delete-group
                """;

        assertEquals(Set.of(open.split("\\s+")), OpenPages.PATHS);
        OpenPages.PATHS.forEach(path -> assertEquals(200, show(path, GATE).status(), path));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/brokers", "/topic/permissions", "/actions/acl", "/a-new-page"})
    void shouldCloseEveryOtherPage(String path) {
        assertEquals(403, show(path, GATE).status());
        assertEquals(200, show(path).status());
    }

    @Test
    void shouldLeadFromTheOverviewToTheTopics() {
        assertEquals("/topics", show("/", GATE).headers().get("Location"));
        assertEquals(200, show("/").status());
    }

    private static Response show(String path, String... denied) {
        var request = new Request("GET", path, Map.of(), name -> null, InetAddress.getLoopbackAddress(), null);
        return OpenPages.show((any, user) -> Response.text(200, ""), request, FakeUser.without("tina", Set.of(denied)));
    }
}
