package io.barnabas.connect.avro;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.connect.json.JsonSchemaConverter;
import io.barnabas.connect.protobuf.ProtobufConverter;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The id 1 names a user in the default context, and a payment in the context .eu. */
class ContextsTest {
    private static final String AVRO = "{'type':'record','name':'R','fields':[{'name':'FIELD','type':'int'}]}";

    private final Map<String, Object> answers = new ConcurrentHashMap<>();
    private HttpServer registry;

    @BeforeEach
    void start() throws IOException {
        registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/", exchange -> {
            Object answer =
                    answers.get(URLDecoder.decode(exchange.getRequestURI().toString(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(answer == null ? 404 : 200, 0);
            new ObjectMapper()
                    .writeValue(exchange.getResponseBody(), answer == null ? Map.of("error_code", 40401) : answer);
            exchange.close();
        });
        registry.start();
    }

    @AfterEach
    void stop() {
        registry.stop(0);
    }

    private static Map<String, Object> schema(int id, String type, String text, String field) {
        return Map.of(
                "id",
                id,
                "schemaType",
                type,
                "schema",
                text.replace("FIELD", field).replace('\'', '"'));
    }

    private <C extends Converter> C configure(C converter, String type, String text, Map<String, String> more) {
        answers.put("/schemas/ids/1", schema(1, type, text, "age"));
        answers.put("/schemas/ids/1?subject=payments-value", schema(1, type, text, "cents"));
        answers.put(
                "/schemas/ids/1/versions?deleted=true&subject=payments-value",
                List.of(Map.of("subject", ":.eu:payments-value")));
        answers.put("/subjects/:.eu:payments-value?deleted=true", Map.of("version", 4));
        Map<String, String> settings = new HashMap<>(more);
        settings.put(
                "schema.registry.url",
                "http://127.0.0.1:" + registry.getAddress().getPort());
        converter.configure(settings, false);
        return converter;
    }

    private static void assertReadsBothContexts(Converter converter, byte... payload) {
        SchemaAndValue user = converter.toConnectData("dead-letters", SchemaPrefix.prepend(1, payload));
        SchemaAndValue payment = converter.toConnectData("payments", SchemaPrefix.prepend(1, payload));

        assertEquals("age", user.schema().fields().get(0).name());
        assertEquals("cents", payment.schema().fields().get(0).name());
        assertEquals(4, payment.schema().version());
    }

    @Test
    void shouldReadEachFormatWithTheSchemaOfItsContext() {
        assertReadsBothContexts(configure(new AvroConverter(), "AVRO", AVRO, Map.of()), (byte) 2);
        assertReadsBothContexts(
                configure(
                        new ProtobufConverter(),
                        "PROTOBUF",
                        "syntax='proto3'; message M { int32 FIELD = 1; }",
                        Map.of()),
                (byte) 0);
        assertReadsBothContexts(
                configure(
                        new JsonSchemaConverter(),
                        "JSON",
                        "{'type':'object','properties':{'FIELD':{'type':'integer'}}}",
                        Map.of()),
                "{}".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void shouldConvertToTheLatestVersionInTheSameContext() {
        Converter converter = configure(new AvroConverter(), "AVRO", AVRO, Map.of("use.latest.version", "true"));
        Map<String, Object> latest = schema(2, "AVRO", AVRO.replace("int", "double"), "cents");
        answers.put("/subjects/:.eu:payments-value/versions/latest", latest);
        answers.put("/schemas/ids/2?subject=:.eu:payments-value", latest);
        answers.put("/schemas/ids/2?subject=payments-value", schema(2, "AVRO", AVRO, "age"));

        SchemaAndValue payment = converter.toConnectData("payments", SchemaPrefix.prepend(1, new byte[] {2}));

        assertEquals("Struct{cents=1.0}", payment.value().toString());
    }
}
