package io.barnabas.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.List;
import org.junit.jupiter.api.Test;

class HintsTest {
    @Test
    void shouldSuggestLocalhostOnlyForNamesThatAreNearIt() {
        ConfigException unresolved = new ConfigException("No resolvable bootstrap urls given in bootstrap.servers");
        assertEquals(
                "did you mean localhost:9093?", Hints.of(unresolved, List.of("--bootstrap-server=a:1,localhot:9093")));
        assertTrue(Hints.of(unresolved, List.of("--bootstrap-server", "kafka:9092"))
                .startsWith("check the spelling"));
    }

    @Test
    void shouldNameTheTopicThatWasMeantOrHowToFindIt() {
        assertEquals("did you mean the topic 'orders'?", Hints.ofMissingTopic("ordrs", List.of("orders", "bills")));
        assertEquals(
                "kafka-topics.sh --list shows the topics there are.", Hints.ofMissingTopic("cats", List.of("orders")));
    }

    @Test
    void shouldNotCallATopicPresentWhileItIsBeingDeleted() {
        var deleting = new ApiException(Errors.TOPIC_ALREADY_EXISTS, "Topic 'old' is marked for deletion.");
        var existing = new ApiException(Errors.TOPIC_ALREADY_EXISTS, "Topic 'old' already exists.");

        assertTrue(Hints.of(deleting, List.of()).contains("start the brokers that are down"));
        assertTrue(Hints.of(existing, List.of()).contains("--if-not-exists"));
    }

    @Test
    void shouldPointToTheSettingsOfATopicOnlyForAWrongNameOrValue() {
        for (String message : List.of("Unknown topic config name: x", "Invalid value y for configuration x")) {
            assertTrue(Hints.of(new ApiException(Errors.INVALID_CONFIG, message), List.of())
                    .contains("names and values"));
        }
        assertNull(Hints.of(
                new ApiException(Errors.INVALID_CONFIG, "Tiered Storage functionality is disabled in the broker."),
                List.of()));
    }

    @Test
    void shouldKnowTheUsualCures() {
        assertEquals(
                "write host:port, for example --bootstrap-server localhost:9092.",
                Hints.of(new ConfigException("Invalid url in bootstrap.servers: localhost"), List.of()));
        assertNull(Hints.of(Errors.UNKNOWN_SERVER_ERROR.exception(), List.of()));
        assertNull(Hints.of(new IllegalStateException(), List.of()));
    }
}
