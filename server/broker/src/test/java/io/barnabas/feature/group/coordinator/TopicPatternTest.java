package io.barnabas.feature.group.coordinator;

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
import org.junit.jupiter.api.Timeout;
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

    /** The escapes that are still allowed reach U+01FF. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldFoldTheCaseOfEveryOtherCharacterAndClass() {
        // Given
        MetadataDelta delta = new MetadataDelta(MetadataImage.EMPTY);
        delta.setTopicId("K", Uuid.randomUuid());
        MetadataImage image = delta.apply();

        // Then
        for (int code = 0; code <= 0x1ff; code++) {
            String letter = "\\" + "%3s".formatted(Integer.toOctalString(code)).replace(' ', '0');
            assertEquals(
                    Set.of("K"),
                    new TopicPattern("(?i)" + letter + "|[^" + letter + "]|k").topicsIn(image, Time.SYSTEM));
        }
        assertEquals(Set.of("K"), new TopicPattern("(?i)\\p{Cyrillic}|[\\PL\\W]|\\p{Ll}").topicsIn(image, Time.SYSTEM));
    }

    static Stream<String> hostile() {
        return Stream.of(
                "(a)\\1",
                "(?i)\\x{1c80}",
                "(?si:\u1c80)",
                "(?i)[a-\\x{1c88}]",
                "((a{1000}){1000}){1000}",
                "a{1000}\\Q\\E{1000}\\Q\\E{1000}",
                "(?:a{1,999}){1,}(?i){999}",
                "(".repeat(16_000) + "a" + ")".repeat(16_000));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("hostile")
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldRefuseWhatIsInvalidOrWouldFillTheHeap(String regex) {
        assertEquals(
                Errors.INVALID_REGULAR_EXPRESSION,
                assertThrows(ApiException.class, () -> new TopicPattern(regex)).error());
    }
}
