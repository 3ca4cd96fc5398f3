package io.barnabas.schema.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.client.FakeRegistry;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryException;
import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AvroSubjectsTest {
    private static final String IN_HEADER =
            ".schema.id.serializer=io.confluent.kafka.serializers.schema.id.HeaderSchemaIdSerializer";
    private static final String LOOK_UP = "auto.register.schemas=false";
    private static final String GUID = "00112233-4455-6677-8899-aabbccddeeff";
    private static final String OPTIONAL_INT =
            "{\"id\":7,\"guid\":\"" + GUID + "\",\"schema\":\"[\\\"null\\\",\\\"int\\\"]\"}";

    private final Map<String, String> headers = new HashMap<>();
    private FakeRegistry registry;

    @BeforeEach
    void setUp() throws IOException {
        registry = new FakeRegistry();
        registry.respond("POST /subjects/s/versions", 200, "{\"id\":7}");
        registry.respond("GET /schemas/ids/7?subject=s", 200, OPTIONAL_INT);
    }

    @AfterEach
    void tearDown() {
        registry.close();
    }

    /** The int 3 as it is written, in hex. */
    private String written(boolean isKey, String... pairs) {
        Map<String, String> settings = new HashMap<>(Map.of("schema.registry.url", "http://" + registry.host()));
        for (String pair : pairs) {
            settings.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
        }
        byte[] data = new AvroSubjects(new SchemaRegistryClient(settings), settings, isKey, notice -> {})
                .target("s", SchemaText.of(SchemaType.AVRO, "\"int\""), Schema.create(Schema.Type.INT))
                .wrap(
                        new byte[] {6},
                        (name, value) -> headers.put(name, HexFormat.of().formatHex(value)));
        return HexFormat.of().formatHex(data);
    }

    @Test
    void shouldPutTheGuidIntoTheHeaderOfTheConfiguredPart() {
        String prefix = "01" + GUID.replace("-", "");

        assertEquals("000000000706", written(true, "value" + IN_HEADER));
        assertEquals(Map.of(), headers);
        assertEquals("06", written(false, "value" + IN_HEADER));
        assertEquals(Map.of("__value_schema_id", prefix), headers);
        assertEquals("06", written(true, "key" + IN_HEADER));
        assertEquals(prefix, headers.get("__key_schema_id"));
    }

    @Test
    void shouldExplainThatTheRegistryHasNoGuids() {
        registry.respond("GET /schemas/ids/7?subject=s", 200, "{\"schema\":\"\\\"int\\\"\"}");

        String message = assertThrows(SchemaRegistryException.class, () -> written(false, "value" + IN_HEADER))
                .getMessage();

        assertTrue(message.contains("has no GUID for schema 7"), message);
    }

    @Test
    void shouldAskForNormalization() {
        registry.respond("POST /subjects/s/versions?normalize=true", 200, "{\"id\":8}");
        registry.respond("POST /subjects/s?normalize=true", 200, "{\"id\":9}");

        assertEquals("000000000806", written(false, "normalize.schemas=true"));
        assertEquals("000000000906", written(false, "normalize.schemas=true", LOOK_UP));
    }

    @Test
    void shouldConvertToTheSchemaWithTheConfiguredId() {
        assertEquals("00000000070206", written(false, LOOK_UP, "use.schema.id=7", "use.latest.version=true"));
        assertEquals(List.of("GET /schemas/ids/7?subject=s"), registry.requests);

        registry.respond("GET /schemas/ids/8?subject=s", 200, "{\"schema\":\"\\\"string\\\"\"}");
        String message = assertThrows(RecordFormatException.class, () -> written(false, LOOK_UP, "use.schema.id=8"))
                .getMessage();
        assertTrue(message.startsWith("The schema 8 for subject s cannot be used"), message);
    }

    @Test
    void shouldConvertToTheLatestVersionWithTheMetadata() {
        registry.respond("GET /subjects/s/metadata?deleted=true&key=major&value=2&key=a&value=b%26", 200, OPTIONAL_INT);

        assertEquals("0206", written(false, LOOK_UP, "use.latest.with.metadata=major=2, a=b&", "value" + IN_HEADER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"value.schema.id.serializer=my.Own", "use.schema.id=x", "use.latest.with.metadata=a"})
    void shouldRefuseWrongSettings(String setting) {
        String message = assertThrows(IllegalArgumentException.class, () -> written(false, setting))
                .getMessage();

        assertTrue(message.startsWith(setting), message);
    }
}
