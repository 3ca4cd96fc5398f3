package io.barnabas.connect.elasticsearch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

class ElasticsearchSinkConfigTest {
    @Test
    void shouldAcceptSeveralAddresses() {
        ElasticsearchSinkConfig config =
                new ElasticsearchSinkConfig(Map.of("connection.url", "search:9200, https://other/path/"));

        assertEquals("[http://search:9200, https://other/path]", config.urls().toString());
    }

    @Test
    void shouldRefuseLoginInAddressWithoutShowingIt() {
        for (String url : List.of("http://jim:secret@search", "http://jim:secret@search:x y", "jim:secret@a_b")) {
            ConfigException failure = assertThrows(
                    ConfigException.class, () -> new ElasticsearchSinkConfig(Map.of("connection.url", url)));
            assertFalse(failure.getMessage().contains("secret"), failure.getMessage());
        }
    }

    @Test
    void shouldRefuseInvalidSettings() {
        assertInvalid(Map.of());
        assertInvalid(Map.of("connection.url", "ftp://search"));
        assertInvalid(Map.of("connection.url", "search", "connection.username", "jim"));
        assertInvalid(Map.of("connection.url", "search", "topic.to.external.resource.mapping", "orders"));
        assertInvalid(Map.of("connection.url", "search", "write.method", "merge"));
    }

    private static void assertInvalid(Map<String, String> settings) {
        assertThrows(ConfigException.class, () -> new ElasticsearchSinkConfig(settings));
    }
}
