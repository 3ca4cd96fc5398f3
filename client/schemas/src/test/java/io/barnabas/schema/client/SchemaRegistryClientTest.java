package io.barnabas.schema.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class SchemaRegistryClientTest {
    private static final String AWAY = "{\"error_code\":50003,\"message\":\"Away.\"}";

    private final List<String> notices = new ArrayList<>();
    private FakeRegistry registry;

    @BeforeEach
    void setUp() throws IOException {
        registry = new FakeRegistry();
    }

    @AfterEach
    void tearDown() {
        registry.close();
    }

    private SchemaRegistryClient client(String... settings) {
        Map<String, String> map = new LinkedHashMap<>(Map.of("schema.registry.url", "http://" + registry.host() + "/"));
        for (int i = 0; i < settings.length; i += 2) {
            map.put(settings[i], settings[i + 1]);
        }
        return new SchemaRegistryClient(map);
    }

    @Test
    void shouldGiveWritersNoSchemaThatDemandsEncryption() {
        String answer =
                "{\"id\":1,\"schema\":\"a\",\"ruleSet\":{\"domainRules\":[{\"name\":\"pii\",\"type\":\"ENCRYPT\"}]}}";
        List.of(
                        "POST /subjects/s/versions",
                        "GET /subjects/s/versions/latest",
                        "GET /schemas/ids/1",
                        "GET /schemas/ids/1?subject=s")
                .forEach(request -> registry.respond(request, 200, answer));
        SchemaRegistryClient client = client();

        for (Executable writer : List.<Executable>of(
                () -> client.register("s", SchemaText.of(SchemaType.AVRO, "a")),
                () -> client.latest("s"),
                () -> client.byIdToWrite(SchemaId.of(1), "s"),
                () -> client.byIdToWrite(SchemaId.of(1), null))) {
            String message = assertThrows(SchemaRegistryException.class, writer).getMessage();
            assertTrue(message.contains("encryption rule \"pii\""), message);
        }
        assertEquals("a", client.byId(SchemaId.of(1), null).text());
    }

    @Test
    void shouldRegisterASchemaOnce() {
        registry.respond("POST /subjects/a%2Fb%20c-value/versions", 200, "{\"id\":3}");
        SchemaRegistryClient client = client();
        SchemaText schema =
                new SchemaText(SchemaType.JSON, "{}", List.of(new SchemaReference("n", "s", 2)), Map.of("n", "{}"));

        assertEquals(3, client.register("a/b c-value", schema));
        assertEquals(3, client.register("a/b c-value", schema));

        assertEquals(
                List.of("POST /subjects/a%2Fb%20c-value/versions"
                        + " {\"schema\":\"{}\",\"schemaType\":\"JSON\",\"references\":"
                        + "[{\"name\":\"n\",\"subject\":\"s\",\"version\":2}]}"),
                registry.requests);
    }

    @Test
    void shouldResolveReferencesInTheirOrder() {
        registry.respond(
                "GET /schemas/ids/1",
                200,
                "{\"schema\":\"main\",\"references\":[{\"name\":\"a\",\"subject\":\"A\",\"version\":1},"
                        + "{\"name\":\"b\",\"subject\":\"B\",\"version\":2}]}");
        registry.respond(
                "GET /subjects/A/versions/1?deleted=true",
                200,
                "{\"schema\":\"text a\",\"references\":[{\"name\":\"b\",\"subject\":\"B\",\"version\":2}]}");
        registry.respond("GET /subjects/B/versions/2?deleted=true", 200, "{\"schema\":\"text b\"}");
        SchemaRegistryClient client = client();

        SchemaText schema = client.byId(SchemaId.of(1), null);

        assertEquals(SchemaType.AVRO, schema.type());
        assertEquals(List.of("b", "a"), List.copyOf(schema.resolved().keySet()));
        assertEquals("text a", schema.resolved().get("a"));
        assertEquals(schema, client.byId(SchemaId.of(1), null));
        assertEquals(3, registry.requests.size());
    }

    private static String referring(String name, String subject) {
        return "{\"schema\":\"text\",\"references\":[{\"name\":\"" + name + "\",\"subject\":\"" + subject
                + "\",\"version\":1}]}";
    }

    @Test
    void shouldResolveReferencesInTheContextOfTheSchemaThatHasThem() {
        UUID guid = new UUID(1, 2);
        registry.respond("GET /schemas/guids/" + guid, 200, referring("a", "A"));
        registry.respond("GET /schemas/guids/" + guid + "/ids", 200, "[{\"context\":\".x\",\"id\":1}]");
        registry.respond("GET /subjects/%3A.x%3As/versions/latest", 200, referring("a", "A"));
        registry.respond("GET /subjects/%3A.x%3AA/versions/1?deleted=true", 200, referring("b", ":.y:B"));
        registry.respond("GET /subjects/%3A.y%3AB/versions/1?deleted=true", 200, referring("c", "C"));
        registry.respond("GET /subjects/%3A.y%3AC/versions/1?deleted=true", 200, "{\"schema\":\"text c\"}");

        assertEquals("text c", client().byId(SchemaId.of(guid), null).resolved().get("c"));
        assertEquals("text c", client().latest(":.x:s").schema().resolved().get("c"));
    }

    @Test
    void shouldFindAnIdAndItsReferencesInTheContextOfTheSubject() {
        registry.respond("GET /schemas/ids/1?subject=users", 200, "{\"schema\":\"user\"}");
        registry.respond("GET /schemas/ids/1?subject=payments", 200, referring("a", "A"));
        registry.respond(
                "GET /schemas/ids/1/versions?deleted=true&subject=payments", 200, "[{\"subject\":\":.eu:payments\"}]");
        registry.respond("GET /subjects/%3A.eu%3AA/versions/1?deleted=true", 200, "{\"schema\":\"iban\"}");
        SchemaRegistryClient client = client();

        assertEquals("user", client.byId(SchemaId.of(1), "users").text());
        assertEquals(
                Map.of("a", "iban"), client.byId(SchemaId.of(1), "payments").resolved());
        assertEquals(
                Map.of("a", "iban"),
                client.byIdToWrite(SchemaId.of(1), "payments").resolved());
    }

    @Test
    void shouldAskWithoutTheSubjectOnlyIfThatDoesNotFindTheId() {
        registry.respond("GET /schemas/ids/1", 200, referring("a", "A"));
        registry.respond("GET /schemas/ids/1?subject=dead", 404, "{\"error_code\":40403}");
        registry.respond("GET /schemas/ids/1/versions?deleted=true&subject=dead", 404, "{\"error_code\":40403}");
        registry.respond("GET /schemas/ids/1?subject=secret", 403, "{\"error_code\":40301}");
        registry.respond("GET /subjects/A/versions/1?deleted=true", 200, "{\"schema\":\"name\"}");

        assertEquals(Map.of("a", "name"), client().byId(SchemaId.of(1), "dead").resolved());
        assertThrows(SchemaRegistryException.class, () -> client().byId(SchemaId.of(1), "secret"));
    }

    @Test
    void shouldTellARegistryWithoutGuidsFromAWrongAddress() {
        Executable lookUp = () -> client().byId(SchemaId.of(new UUID(1, 2)), null);

        assertFalse(assertThrows(SchemaRegistryException.class, lookUp).isUnknownSchema());
        registry.respond("GET /schemas/types", 200, "[\"AVRO\"]");
        assertTrue(assertThrows(SchemaRegistryException.class, lookUp).isUnknownSchema());
    }

    private SchemaText awaitSchema(Duration retryTimeout, Runnable onNotice) {
        return new SchemaRegistryClient(
                        Map.of("schema.registry.url", "http://" + registry.host()), retryTimeout, line -> {
                            notices.add(line);
                            onNotice.run();
                        })
                .byId(SchemaId.of(1), null);
    }

    @Test
    void shouldWaitUntilTheRegistryAnswersAgain() {
        registry.respond("GET /schemas/ids/1", 503, AWAY);

        SchemaText schema = awaitSchema(
                Duration.ofHours(1), () -> registry.respond("GET /schemas/ids/1", 200, "{\"schema\":\"a\"}"));

        assertEquals("a", schema.text());
        assertEquals(List.of("Away. Retrying for up to 3600 s.", "The schema registry answers again."), notices);
    }

    @Test
    void shouldGiveUpAtTheEndOfItsRetryTimeout() {
        registry.respond("GET /schemas/ids/1", 503, AWAY);

        assertTrue(assertThrows(SchemaRegistryException.class, () -> awaitSchema(Duration.ofMillis(300), () -> {}))
                .isRetriable());
    }

    @Test
    void shouldStopWaitingAfterAnInterrupt() {
        registry.respond("GET /schemas/ids/1", 503, AWAY);

        assertThrows(
                SchemaRegistryException.class,
                () -> awaitSchema(Duration.ofHours(1), Thread.currentThread()::interrupt));

        assertTrue(Thread.interrupted());
        assertEquals(1, registry.requests.size());
    }

    @Test
    void shouldNotWaitAfterARefusal() {
        registry.respond("GET /schemas/ids/1", 401, "");

        assertFalse(assertThrows(SchemaRegistryException.class, () -> awaitSchema(Duration.ofHours(1), () -> {}))
                .isUnknownSchema());
        assertEquals(List.of(), notices);
    }

    @Test
    void shouldAskTheNextAddressIfOneDoesNotAnswer() throws IOException {
        FakeRegistry stopped = new FakeRegistry();
        stopped.close();
        registry.respond("GET /schemas/ids/1", 200, "{\"schema\":\"a\"}");

        SchemaRegistryClient client =
                client("schema.registry.url", "http://" + stopped.host() + ", http://" + registry.host());

        assertEquals("a", client.byId(SchemaId.of(1), null).text());
        SchemaRegistryException failure = assertThrows(
                SchemaRegistryException.class, () -> client("schema.registry.url", "http://u:secret@" + stopped.host())
                        .byId(SchemaId.of(1), null));
        assertTrue(failure.isRetriable());
        assertTrue(
                failure.getMessage().contains("does not answer at [http://" + stopped.host() + "]"),
                failure.getMessage());
    }

    @Test
    void shouldReportErrorsOfTheRegistry() {
        registry.respond("GET /schemas/ids/1", 404, "{\"error_code\":40403,\"message\":\"Schema 1 not found\"}");
        registry.respond("GET /schemas/ids/2", 200, "<html>");
        registry.respond("GET /schemas/ids/3", 401, "");
        SchemaRegistryClient client = client();

        SchemaRegistryException unknown =
                assertThrows(SchemaRegistryException.class, () -> client.byId(SchemaId.of(1), null));
        assertEquals(40403, unknown.errorCode());
        assertEquals("Schema 1 not found", unknown.getMessage());
        assertFalse(unknown.isRetriable());
        assertTrue(assertThrows(SchemaRegistryException.class, () -> client.byId(SchemaId.of(2), null))
                .getMessage()
                .contains("is not a schema registry"));
        assertTrue(assertThrows(SchemaRegistryException.class, () -> client.byId(SchemaId.of(3), null))
                .getMessage()
                .contains("Check basic.auth"));
    }

    @Test
    void shouldLogInAsConfigured() {
        registry.respond("GET /schemas/ids/1", 200, "{\"schema\":\"a\"}");

        client("schema.registry.url", "http://user:p%40ss@" + registry.host()).byId(SchemaId.of(1), null);
        client("basic.auth.credentials.source", "USER_INFO", "basic.auth.user.info", "user:pass")
                .byId(SchemaId.of(1), null);
        client(
                        "schema.registry.basic.auth.credentials.source",
                        "USER_INFO",
                        "schema.registry.basic.auth.user.info",
                        "u:p")
                .byId(SchemaId.of(1), null);
        client(
                        "basic.auth.credentials.source",
                        "SASL_INHERIT",
                        "sasl.jaas.config",
                        "x.PlainLoginModule required" + " username=\"user\" password=\"p\\\"ss\";")
                .byId(SchemaId.of(1), null);
        client("bearer.auth.credentials.source", "STATIC_TOKEN", "bearer.auth.token", "token")
                .byId(SchemaId.of(1), null);

        assertEquals(
                List.of("Basic dXNlcjpwQHNz", "Basic dXNlcjpwYXNz", "Basic dTpw", "Basic dXNlcjpwInNz", "Bearer token"),
                registry.authorizations);
    }

    @ParameterizedTest
    @CsvSource({"500, {\"error_code\":50003}", "429, {\"error_code\":42901}", "502, <html>", "504, <html>"})
    void shouldAskTheNextAddressAfterATemporaryError(int status, String body) throws IOException {
        try (FakeRegistry healthy = new FakeRegistry()) {
            registry.respond("GET /schemas/ids/1", status, body);
            healthy.respond("GET /schemas/ids/1", 200, "{\"schema\":\"a\"}");

            SchemaRegistryClient both =
                    client("schema.registry.url", "http://" + registry.host() + ",http://" + healthy.host());

            assertEquals("a", both.byId(SchemaId.of(1), null).text());
            assertTrue(assertThrows(SchemaRegistryException.class, () -> client().byId(SchemaId.of(1), null))
                    .isRetriable());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "schema.registry.url | ''                  | The address of the schema registry is missing",
                "schema.registry.url | localhost:8081      | is not an address",
                "schema.registry.url | http://u:s3cret@a b | is not an address",
                "schema.registry.url | http://u:s3cret^@a  | is not an address",
                "schema.registry.url | http://u:s3cret,x@a | is not an address",
                "basic.auth.credentials.source | USER_INFO | needs basic.auth.user.info",
                "basic.auth.credentials.source | FILE      | is not one of URL, USER_INFO and SASL_INHERIT",
                "http.read.timeout.ms          | 1s        | is not a number",
                "schema.registry.ssl.truststore.location | /nowhere | does not exist"
            })
    void shouldExplainWrongSettings(String name, String value, String message) {
        IllegalArgumentException failure = assertThrows(IllegalArgumentException.class, () -> client(name, value));

        assertTrue(failure.getMessage().contains(message), failure.getMessage());
        assertFalse(failure.getMessage().contains("s3cret"));
    }
}
