package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestContextTest {
    /** Any other default would be an answer for an implementation that has forgotten a protection. */
    @Test
    void shouldHaveDefaultsOnlyForQuestionsToTheAuthorizerAndTheAuditName() {
        List<String> defaults = Arrays.stream(RequestContext.class.getMethods())
                .filter(Method::isDefault)
                .map(Method::getName)
                .sorted()
                .toList();

        assertEquals(List.of("authorize", "authorizedOperations", "isAllowed", "operationName"), defaults);
    }
}
