package io.barnabas.registry.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.config.ConfigException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResponseHeadersTest {
    @Test
    void shouldApplyTheRulesInTheirOrder() {
        ResponseHeaders headers = new ResponseHeaders("add A: 1, set a: 2 , \"ADD A: 3, 4\" ,"
                + "set Link: <https://a:1>; rel=\"b\", setDate Expires: 60000,");

        assertEquals(
                Map.of("A", "2, 3, 4", "Link", "<https://a:1>; rel=\"b\"", "Expires", "Thu, 01 Jan 1970 00:01:00 GMT"),
                headers.at(Instant.EPOCH));
    }

    @Test
    void shouldRefuseRulesThatCannotBeSent() {
        for (String setting : List.of(
                "A: 1",
                "remove A: 1",
                "set A",
                "set A B: 1",
                "set A: 1, 2",
                "\"set A: 1",
                "set A: 1\r\nB: 2",
                "setDate A: soon",
                "set content-LENGTH: 1")) {
            assertThrows(ConfigException.class, () -> new ResponseHeaders(setting), setting);
        }
    }
}
