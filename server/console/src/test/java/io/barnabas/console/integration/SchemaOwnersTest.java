package io.barnabas.console.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.ManualTime;
import io.barnabas.common.search.Schemas.Decoded;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tina reads a record in her topic {@code dead}. She may also read {@code shop}, but not {@code pay-eu}. */
class SchemaOwnersTest {
    private static final byte[] RECORD = {0, 0, 0, 0, 7, 2};
    private static final User TINA =
            FakeUser.without("tina", Set.of("ALTER CLUSTER kafka-cluster", "READ TOPIC pay-eu", "READ TOPIC gone"));

    @ParameterizedTest
    @CsvSource({
        "pay-eu-value, false",
        "pay-eu-key pay-eu-com.example.Salary, false",
        ":.context:pay-eu-value, false",
        "pay-eu-value shop-value, true",
        "pay-eu-value com.example.Shared, true",
        "gone-value, true",
    })
    void shouldDecodeUnlessAllSubjectsBelongToExistingTopicsOfOthers(String subjects, boolean isDecoded) {
        Decoded decoded = decode(decoder(registry(subjects)), TINA);

        assertEquals(isDecoded ? "{}" : null, decoded.json());
        assertEquals(isDecoded ? null : SchemaOwners.FOREIGN, decoded.problem());
    }

    @Test
    void shouldCheckTheIdInAHeaderToo() {
        byte[] guid = new byte[17];
        guid[0] = 1;
        JsonSource registry = path -> path.startsWith("/schemas/guids/")
                ? List.of(Map.of("context", ".", "id", 7L))
                : registry("pay-eu-value").get(path);

        Decoded decoded = decoder(registry).forUser(TINA).decode("dead-value", guid, new byte[] {2});

        assertEquals(SchemaOwners.FOREIGN, decoded.problem());
    }

    @Test
    void shouldNotDecodeWhileTheOwnersAreUnknown() {
        SchemaDecoder decoder = decoder(path -> {
            throw new IOException("http://registry:8081 does not answer");
        });

        assertEquals("{}", decode(decoder, FakeUser.without("admin", Set.of())).json());
        assertNull(decode(decoder, TINA).json());
    }

    @Test
    void shouldFillNoFormFromAForeignSchema() {
        var encoder =
                decoder(registry("pay-eu-value")).encodersFor(TINA, () -> null).get();

        assertThrows(IllegalArgumentException.class, () -> encoder.suggest("dead", false, RECORD));
        assertThrows(IllegalArgumentException.class, () -> encoder.edit("dead", false, RECORD));
        assertThrows(IllegalArgumentException.class, () -> encoder.encode("dead", false, RECORD, "{}"));
    }

    private static JsonSource registry(String subjects) {
        return path -> Stream.of(subjects.split(" "))
                .map(subject -> Map.of("subject", subject))
                .toList();
    }

    private static SchemaDecoder decoder(JsonSource registry) {
        return new SchemaDecoder((subject, bytes) -> "{}", new ManualTime())
                .asking(registry, Set.of("dead", "shop", "pay-eu")::contains);
    }

    private static Decoded decode(SchemaDecoder decoder, User user) {
        return decoder.forUser(user).decode("dead-value", new byte[0], RECORD);
    }
}
