package io.barnabas.server.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.MetadataDelta;
import io.barnabas.metadata.MetadataImage;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TopicPatternTest {
    @Test
    void shouldMatchWholeNames() {
        // Given
        MetadataDelta delta = new MetadataDelta(MetadataImage.EMPTY);
        Stream.of("orders-2026", "orders-2026-old", "my-orders-2026")
                .forEach(name -> delta.setTopicId(name, Uuid.randomUuid()));

        // Then
        assertEquals(
                Set.of("orders-2026"), new TopicPattern("(orders|x){1,2}-\\d{4}").topicsIn(delta.apply(), Time.SYSTEM));
    }

    static Stream<String> hostile() {
        return Stream.of(
                "(a)\\1",
                "((a{1000}){1000}){1000}",
                "a{1000}\\Q\\E{1000}\\Q\\E{1000}",
                "(?:a{1,999}){1,}(?i){999}",
                "(".repeat(16_000) + "a" + ")".repeat(16_000));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("hostile")
    void shouldRefuseWhatIsInvalidOrWouldFillTheHeap(String regex) {
        assertEquals(
                Errors.INVALID_REGULAR_EXPRESSION,
                assertThrows(ApiException.class, () -> new TopicPattern(regex)).error());
    }
}
