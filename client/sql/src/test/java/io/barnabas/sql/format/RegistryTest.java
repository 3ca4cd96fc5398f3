package io.barnabas.sql.format;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.schema.client.SchemaRegistryException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RegistryTest {
    private static final Map<String, String> NOBODY = Map.of("schema.registry.url", "http://127.0.0.1:1");

    @Test
    @Timeout(60)
    void shouldNeedOnlyARegistryThatTheUserConfigured() {
        assertNull(new Registry(NOBODY, Duration.ofHours(1), false).latest("t-value"));
        assertThrows(SchemaRegistryException.class, () -> new Registry(NOBODY, Duration.ZERO, true).latest("t-value"));
    }
}
