package io.barnabas.common.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourcePatternTest {
    @ParameterizedTest
    @CsvSource({"*,PREFIXED,true", "ord*,PREFIXED,true", "ord*,LITERAL,true", "*,LITERAL,false", "ord,PREFIXED,false"})
    void shouldWarnOfAnAsteriskThatIsNoWildcard(String name, PatternType type, boolean warns) {
        assertEquals(
                warns,
                new ResourcePattern(ResourceType.TOPIC, name, type).warning().isPresent());
    }
}
