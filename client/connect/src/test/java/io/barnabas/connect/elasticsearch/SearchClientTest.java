package io.barnabas.connect.elasticsearch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SearchClientTest {
    @Test
    void shouldGiveUpAResponseThatIsTooLarge() throws Exception {
        try (FakeSearchServer server = new FakeSearchServer()) {
            SearchClient client = new SearchClient(new ElasticsearchSinkConfig(Map.of("connection.url", server.url())));
            server.willRespond(200, " ".repeat(33 << 20));

            UnavailableException failure =
                    assertThrows(UnavailableException.class, () -> client.send("GET", "/", "text/plain", List.of()));

            assertTrue(failure.getMessage().contains("more than 32 MiB"), failure.getMessage());
            assertEquals(200, client.send("GET", "/", "text/plain", List.of()).status());
        }
    }
}
