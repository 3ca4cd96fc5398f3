package io.barnabas.schema.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.common.SchemaEncoder.Editable;
import io.barnabas.common.SchemaEncoder.Encoded;
import io.barnabas.schema.client.FakeRegistry;
import io.barnabas.schema.client.SchemaRegistryException;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class RegistryEncoderTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String LATEST = "GET /subjects/orders-value/versions/latest";
    private static final Map<String, String> SCHEMAS = Map.of(
            "AVRO",
            """
            {"type": "record", "name": "Order", "fields": [
              {"name": "id", "type": "int"}, {"name": "note", "type": "string", "default": "a"}]}""",
            "JSON",
            """
            {"required": ["id"], "properties": {
              "id": {"type": "integer"}, "note": {"pattern": "^[a-z]+$"}, "at": {"format": "date-time"}}}""",
            "PROTOBUF",
            "syntax = 'proto3'; message Order { uint32 id = 1; string note = 2; } message Refund { bool all = 1; }");

    private FakeRegistry registry;
    private RegistryEncoder encoder;

    @BeforeEach
    void start() throws IOException {
        registry = new FakeRegistry();
        encoder = new RegistryEncoder(Map.of("schema.registry.url", "http://" + registry.host()));
    }

    @AfterEach
    void stop() {
        registry.close();
        assertTrue(
                registry.requests.stream().noneMatch(request -> request.matches("POST \\S*/versions.*")),
                "It must not register");
    }

    private static ObjectNode schema(int id, String type, String text) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("id", id)
                .put("version", 2)
                .put("schemaType", type)
                .put("schema", text);
    }

    private void store(ObjectNode schema) {
        respondToId(schema.get("id").asInt(), 200, schema.toString());
    }

    private void respondToId(int id, int status, String body) {
        for (String query : List.of("", "?subject=orders-key", "?subject=orders-value")) {
            registry.respond("GET /schemas/ids/" + id + query, status, body);
        }
    }

    private void setLatest(ObjectNode schema) {
        store(schema);
        registry.respond(LATEST, 200, schema.toString());
        registry.respond(LATEST.replace("-value", "-key"), 200, schema.toString());
    }

    private Encoded encode(String example, String json) {
        return encoder.encode("orders", false, example == null ? null : HEX.parseHex(example), json);
    }

    private static String hex(Encoded encoded) {
        return HEX.formatHex(encoded.prefix()) + " " + HEX.formatHex(encoded.payload());
    }

    private static void assertRefused(String reason, Executable call) {
        String message = assertThrows(RecordFormatException.class, call).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void shouldFindEncryptionRulesWithoutEncoding() {
        List<byte[]> examples = List.of(HEX.parseHex("0000000007000000"));
        registry.respond(LATEST, 404, "{\"error_code\": 40401}");
        respondToId(7, 404, "{\"error_code\": 40403}");
        assertFalse(encoder.checkUnencrypted("orders", false, examples));
        ObjectNode schema = schema(7, "AVRO", "\"int\"");
        store(schema);
        assertTrue(encoder.checkUnencrypted("orders", false, examples));

        schema.putObject("ruleSet").putArray("domainRules").addObject().put("type", "ENCRYPT");
        store(schema);
        assertThrows(SchemaRegistryException.class, () -> encoder.checkUnencrypted("orders", false, examples));
        setLatest(schema);
        assertThrows(SchemaRegistryException.class, () -> encoder.checkUnencrypted("orders", false, List.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            AVRO     | 0000000007 020261           | {"id":1,"note":"a"} | Avro schema 7
            JSON     | 0000000007 7b226964223a317d | {"id":1}            | JSON schema 7
            PROTOBUF | 000000000700 0801           | {"id":1,"note":""}  | message Order of Protobuf schema 7
            """)
    void shouldEncodeWithTheLatestVersion(String type, String bytes, String json, String name) {
        setLatest(schema(7, type, SCHEMAS.get(type)));

        Encoded encoded = encode(null, "{\"id\":1}");

        assertEquals(bytes, hex(encoded));
        assertEquals(json, encoded.json());
        assertEquals(name + " (version 2 of orders-value)", encoded.schema());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            AVRO     | {"id":"one"}              | Field id: expected a whole number
            AVRO     | hello                     | Enter it as JSON
            AVRO     | ''                        | Enter it as JSON
            AVRO     | {"id":1,"id":2}           | Duplicate field
            JSON     | {"id":"one"}              | integer expected
            JSON     | {}                        | required property
            JSON     | {"id":1,"note":"A"}       | regex pattern
            JSON     | {"id":1,"at":"yesterday"} | date-time
            JSON     | {"id":1} {}               | Enter it as JSON
            PROTOBUF | {"id":-1}                 | Field id: expected a value of the type uint32
            PROTOBUF | {"di":1}                  | Cannot find field
            PROTOBUF | {"id":"1e500000000"}      | Field id: expected a value of the type uint32
            JSON     | {"id":1e500000000}        | exponent of the field /id
            """)
    void shouldNameTheSchemaAndTheMismatch(String type, String json, String reason) {
        setLatest(schema(7, type, SCHEMAS.get(type)));

        assertRefused(reason, () -> encode(null, json));
        assertRefused("schema 7 (version 2 of orders-value)", () -> encode(null, json));
    }

    @Test
    void shouldStoreADecimalAsANumberAndShowWhatIsStored() {
        setLatest(schema(
                7,
                "AVRO",
                "[\"null\", {\"type\": \"bytes\", \"logicalType\": \"decimal\", \"precision\": 9, \"scale\": 2}]"));

        assertEquals("0000000007 020404e2", hex(encode(null, "\"12.50\"")));
        assertEquals("12.50", encode(null, "12.5").json());
    }

    @Test
    void shouldValidateAllDigitsOfANumber() {
        setLatest(schema(7, "JSON", "{\"maximum\": 92233720368547758.07, \"multipleOf\": 0.01}"));

        assertEquals(
                "92233720368547758.07", encode(null, "92233720368547758.07").json());
        assertRefused("maximum", () -> encode(null, "92233720368547758.08"));
        assertRefused("multiple", () -> encode(null, "1.0000000000000000001"));
        setLatest(schema(8, "JSON", "{\"multipleOf\": 1e-500000000}"));
        assertRefused("exponent", () -> encode(null, "1"));
    }

    @Test
    void shouldFindNoSchemaOnlyIfTheRegistrySaysSo() {
        registry.respond(LATEST, 404, "{\"error_code\": 40401}");
        assertNull(encode(null, "text"));
        assertNull(encoder.checker("orders", false).apply(new byte[1]));

        for (int status : new int[] {401, 403, 404, 500}) {
            registry.respond(LATEST, status, "<html>");
            assertThrows(SchemaRegistryException.class, () -> encode(null, "text"));
            assertThrows(SchemaRegistryException.class, () -> encoder.checker("orders", false)
                    .apply(new byte[1]));
        }
        registry.close();
        assertThrows(SchemaRegistryException.class, () -> encode(null, "text"));
    }

    @Test
    void shouldUseTheSchemaOfTheExampleForKeysAndWithoutASubject() {
        setLatest(schema(7, "AVRO", "\"long\""));
        store(schema(5, "AVRO", "\"int\""));

        assertEquals("0000000007 02", hex(encode("000000000504", "1")));
        assertEquals("0000000005 02", hex(encoder.encode("orders", true, HEX.parseHex("000000000504"), "1")));
        registry.respond(LATEST, 404, "{\"error_code\": 40401}");
        assertEquals("0000000005 02", hex(encode("000000000504", "1")));
    }

    @Test
    void shouldUseTheProtobufMessageOfTheExample() {
        store(schema(5, "PROTOBUF", SCHEMAS.get("PROTOBUF")));
        String refund = "000000000502020801";

        setLatest(schema(7, "PROTOBUF", SCHEMAS.get("PROTOBUF") + " message Last {}"));
        assertEquals("00000000070202 0801", hex(encode(refund, "{\"all\":true}")));

        setLatest(
                schema(8, "PROTOBUF", SCHEMAS.get("PROTOBUF").replace("message Order", "message A {} message Order")));
        assertEquals("00000000050202 0801", hex(encode(refund, "{\"all\":true}")));
    }

    @Test
    void shouldFollowOnlyRegisteredReferences() {
        ObjectNode order = schema(7, "JSON", "{\"properties\": {\"id\": {\"$ref\": \"id.json\"}}}");
        order.putArray("references")
                .addObject()
                .put("name", "id.json")
                .put("subject", "id")
                .put("version", 1);
        setLatest(order);
        registry.respond(
                "GET /subjects/id/versions/1?deleted=true",
                200,
                schema(1, "JSON", "{\"type\": \"integer\"}").toString());

        assertEquals("{\"id\":1}", encode(null, "{\"id\":1}").json());
        assertRefused("integer expected", () -> encode(null, "{\"id\":true}"));

        setLatest(schema(8, "JSON", "{\"$ref\": \"http://" + registry.host() + "/other\"}"));
        assertRefused("has no reference", () -> encode(null, "1"));
    }

    @Test
    void shouldLimitTheWorkOfValidation() {
        StringBuilder levels = new StringBuilder("\"40\": {}");
        for (int i = 0; i < 40; i++) {
            String next = "{\"$ref\": \"#/definitions/" + (i + 1) + "\"}";
            levels.append(", \"" + i + "\": {\"allOf\": [" + next + ", " + next + "]}");
        }
        setLatest(schema(7, "JSON", "{\"$ref\": \"#/definitions/0\", \"definitions\": {" + levels + "}}"));
        assertRefused("takes too long", () -> encode(null, "1"));

        setLatest(schema(8, "JSON", "{\"$ref\": \"#\"}"));
        assertRefused("cannot be validated", () -> encode(null, "1"));
    }

    @Test
    void shouldCountTheSchemaTextInErrors() {
        setLatest(schema(7, "JSON", "{\"items\": {\"not\": {\"title\": \"" + "x".repeat(60_000) + "\"}}}"));

        assertRefused("takes too long", () -> encode(null, "[" + "1,".repeat(500) + "1]"));
    }

    @Test
    void shouldReadAReferenceAsJsonWhateverItsName() {
        setLatest(withReferences(schema(7, "JSON", "{\"$ref\": \"0.yaml\"}"), 1, "{\"type\": \"integer\"}"));

        assertRefused("integer expected", () -> encode(null, "true"));
    }

    @Test
    void shouldStopLoadingReferencesThatAreTooLong() {
        setLatest(withReferences(schema(7, "JSON", "{}"), 20, " ".repeat(1 << 20) + "{}"));

        assertThrows(SchemaRegistryException.class, () -> encode(null, "1"));
    }

    private ObjectNode withReferences(ObjectNode schema, int count, String text) {
        for (int i = 0; i < count; i++) {
            schema.withArray("references")
                    .addObject()
                    .put("name", i + ".yaml")
                    .put("subject", "id")
                    .put("version", 1);
        }
        registry.respond(
                "GET /subjects/id/versions/1?deleted=true",
                200,
                schema(1, "JSON", text).toString());
        return schema;
    }

    @Test
    void shouldRefuseManyProtobufMessagesWithManyFields() {
        StringBuilder text =
                new StringBuilder("syntax = 'proto3'; message All { repeated Wide all = 1; } message Wide {");
        for (int i = 1; i <= 600; i++) {
            text.append(" optional bool f" + i + " = " + i + ";");
        }
        setLatest(schema(7, "PROTOBUF", text + "}"));

        assertRefused("too many objects", () -> encode(null, "{\"all\": [" + "{},".repeat(20_000) + "{}]}"));
    }

    @Test
    void shouldCheckMoreCopiesOfASchemaWithoutRequests() {
        setLatest(schema(7, "AVRO", "\"string\""));
        registry.respond("POST /subjects/orders-value?deleted=true", 200, "{\"version\": 1}");
        var checker = encoder.checker("orders", false);
        assertEquals("\"a\"", checker.apply(HEX.parseHex("00000000070261")).json());
        int requests = registry.requests.size();

        assertEquals("\"b\"", checker.apply(HEX.parseHex("00000000070262")).json());
        assertThrows(RecordFormatException.class, () -> checker.apply(HEX.parseHex("000000000708")));

        assertEquals(requests, registry.requests.size());
    }

    @Test
    void shouldAcceptOnlyCopiesThatFitAVersionOfTheSubject() {
        setLatest(schema(7, "AVRO", "\"string\""));
        String lookup = "POST /subjects/orders-value?deleted=true";
        registry.respond(lookup, 200, "{\"version\": 1}");
        byte[] copy = HEX.parseHex("00000000070261");

        assertEquals("\"a\"", encoder.checker("orders", false).apply(copy).json());
        assertRefused("has no schema", () -> encoder.checker("orders", false).apply(HEX.parseHex("7b7d")));
        assertThrows(RecordFormatException.class, () -> encoder.checker("orders", false)
                .apply(HEX.parseHex("000000000708")));
        registry.respond(lookup, 404, "{\"error_code\": 40403}");
        assertRefused(
                "is not a version of", () -> encoder.checker("orders", false).apply(copy));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            AVRO | {'type':'record','name':'R','fields':[{'name':'n','type':'int','default':3},{'name':'next','type':['R','null']},{'name':'u','type':['int','long']},{'name':'l','type':{'type':'array','items':{'type':'enum','name':'E','symbols':['A']}}}]} | {'n':3,'next':null,'u':{'int':0},'l':['A']}
            AVRO | {'type':'map','values':{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}} | {'key':0.00}
            AVRO | {'type':'long','logicalType':'timestamp-millis'} | '2026-01-31T08:15:00Z'
            PROTOBUF | syntax = 'proto3'; import 'google/protobuf/timestamp.proto'; message M { repeated I my_items = 1; map<int64, bool> m = 2; oneof o { string a = 3; int32 b = 4; } M next = 5; } message I { google.protobuf.Timestamp at = 1; } | {'myItems':[{'at':'2026-01-31T08:15:00Z'}],'m':{'0':false},'a':''}
            PROTOBUF | message M { required int32 n = 1 [default = 5]; optional E e = 2 [default = B]; } enum E { A = 0; B = 1; } | {'n':5,'e':'B'}
            JSON | {'properties':{'n':{'type':['null','integer'],'minimum':1},'next':{'$ref':'#'},'d':{'default':[2]},'o':{'oneOf':[{'type':'null'},{'type':'string','format':'date'}]}}} | {'n':1,'d':[2],'o':'2026-01-31'}
            """)
    void shouldSuggestAValidExample(String type, String schema, String expected) {
        setLatest(schema(7, type, schema.replace('\'', '"')));

        String example = encoder.suggest("orders", false, null);

        assertEquals(expected.replace('\'', '"'), example);
        assertEquals(example, encode(null, example).json());
    }

    @Test
    void shouldNameTheFieldOfAnExampleThatBreaksARule() {
        setLatest(schema(7, "JSON", "{\"properties\": {\"zip\": {\"type\": \"string\", \"minLength\": 4}}}"));

        String example = encoder.suggest("orders", false, null);

        assertRefused("Field /zip: ", () -> encode(null, example));
    }

    @Test
    void shouldLimitTheExampleOfASchemaThatDoublesOnEachLevel() {
        StringBuilder schema = new StringBuilder("syntax = 'proto3';");
        for (int i = 0; i < 40; i++) {
            schema.append("message M%d { M%d a = 1; M%<d b = 2; }".formatted(i, i + 1));
        }
        setLatest(schema(7, "PROTOBUF", schema + "message M40 {}"));

        assertTrue(encoder.suggest("orders", false, null).length() < 20_000);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            AVRO     | {'type':'record','name':'R','fields':[{'name':'t','type':{'type':'enum','name':'T','symbols':['LONG']}}USES]} | ,{'name':'f%d','type':'T'}
            PROTOBUF | message R { USES } message T { optional int32 LONG = 1; } | optional T f%d = %<d;
            PROTOBUF | message R { USES } message T { map<int32, int32> m = 1 [json_name = 'LONG']; } | optional T f%d = %<d;
            JSON     | {'properties':{'t':{'properties':{'LONG':{'type':'integer'}}}USES}} | ,'f%d':{'$ref':'#/properties/t'}
            """)
    void shouldLimitTheExampleOfASchemaThatRepeatsALongName(String type, String schema, String use) {
        String uses = IntStream.rangeClosed(1, 300).mapToObj(use::formatted).collect(Collectors.joining());
        String text = schema.replace("USES", uses).replace("LONG", "a".repeat(10_000));
        setLatest(schema(7, type, text.replace('\'', '"')));

        assertTrue(encoder.suggest("orders", false, null).length() < 100_000);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            AVRO     | 0000000005 020261         | true  | {"id":2}      | 0000000005 040261
            PROTOBUF | 00000000050202 0801       | true  | {"all":false} | 00000000050202
            PROTOBUF | 00000000050200 1201610801 | false | {"id":2}      | 00000000050200 0802
            JSON     | 0000000005 7b7d           | true  | ' {"id":2}'   | 0000000005 207b226964223a327d
            """)
    void shouldEncodeAnEditWithTheStoredSchemaAndMessageType(
            String type, String stored, boolean keepsBytes, String edited, String expected) {
        store(schema(5, type, SCHEMAS.get(type)));
        setLatest(schema(7, "AVRO", "\"int\""));

        Editable editable = encoder.edit("orders", false, HEX.parseHex(stored.replace(" ", "")));

        assertEquals(keepsBytes, editable.keepsBytes());
        assertEquals(expected, hex(editable.encoder().apply(edited)).strip());
        assertRefused("It does not fit", () -> editable.encoder().apply("{\"id\":\"x\"}"));
    }

    @ParameterizedTest
    @CsvSource({
        "PROTOBUF, 00 0801 4801, an unknown field",
        "PROTOBUF, 00 1201ff, a string that is not UTF-8",
        "AVRO, 02 0261 00, a byte after the end",
        "AVRO, 02 02ff, a string that is not UTF-8",
        "JSON, 22ff22, a string that is not UTF-8"
    })
    void shouldRefuseToEditWhatTheTextLacks(String type, String payload, String what) {
        store(schema(5, type, SCHEMAS.get(type)));

        assertRefused(
                "lacks some of the stored data",
                () -> encoder.edit("orders", false, HEX.parseHex("0000000005" + payload.replace(" ", ""))));
    }

    @ParameterizedTest
    @CsvSource({
        "optional string s = 1, 0a01fc, a string of proto2 that is not UTF-8",
        "'map<int32, int32> m = 1', 0a06080110014801, an unknown field in an entry",
        "optional int32 n = 1, 08858080808020, a number that was written as int64",
        "repeated uint32 n = 1, 0a06858080808020, a packed number that was written as uint64",
        "optional sint32 n = 1, 08848080808020, a number that was written as sint64",
        "optional bool b = 1, 0807, a boolean that was written as int32",
        "enum E { A = 5; } optional E e = 1, 08858080808020, a constant that was written as int64"
    })
    void shouldRefuseToEditWhatProtobufsOwnDecoderDrops(String field, String payload, String what) {
        store(schema(5, "PROTOBUF", "message M { " + field + "; }"));

        assertRefused(
                "lacks some of the stored data",
                () -> encoder.edit("orders", false, HEX.parseHex("000000000500" + payload)));
    }

    @Test
    void shouldEditAnAvroArrayInSeveralBlocksButNothingWithAnEncryptionRule() {
        ObjectNode schema = schema(5, "AVRO", "{\"type\": \"array\", \"items\": \"int\"}");
        store(schema);
        assertFalse(encoder.edit("orders", false, HEX.parseHex("00000000050202020400"))
                .keepsBytes());

        schema.put("id", 6)
                .putObject("ruleSet")
                .putArray("domainRules")
                .addObject()
                .put("type", "ENCRYPT");
        store(schema);
        assertThrows(SchemaRegistryException.class, () -> encoder.edit("orders", false, HEX.parseHex("000000000600")));
    }
}
