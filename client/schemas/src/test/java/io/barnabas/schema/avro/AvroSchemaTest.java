package io.barnabas.schema.avro;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.schema.CompatibilityLevel;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaEntity;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.parser.SchemaParser;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AvroSchemaTest {
    private static final String ONE = record("{\"name\":\"a\",\"type\":\"string\"}");
    private static final String ADDED_WITH_DEFAULT =
            record("{\"name\":\"a\",\"type\":\"string\"},{\"name\":\"b\",\"type\":\"int\",\"default\":1}");
    private static final String ADDED =
            record("{\"name\":\"a\",\"type\":\"string\"},{\"name\":\"b\",\"type\":\"int\"}");

    private static String record(String fields) {
        return "{\"type\":\"record\",\"name\":\"R\",\"namespace\":\"n\",\"fields\":[" + fields + "]}";
    }

    private static ParsedSchema parse(String text) throws InvalidSchemaException {
        return SchemaParser.parse(SchemaText.of(SchemaType.AVRO, text));
    }

    private static List<String> reasons(CompatibilityLevel level, String candidate, String previous)
            throws InvalidSchemaException {
        return level.reasonsAgainst(parse(candidate), parse(previous));
    }

    @Test
    void shouldIgnoreWhiteSpaceAndTheOrderOfAttributes() throws InvalidSchemaException {
        assertEquals(
                "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"a\",\"type\":\"int\",\"doc\":\"d\"}],\"x\":1}",
                parse("{ \"x\": 1, \"name\": \"R\", \"type\": \"record\",\n"
                                + " \"fields\": [ {\"doc\":\"d\", \"type\": {\"type\": \"int\"}, \"name\": \"a\"}"
                                + " ] }")
                        .canonicalText());
        assertEquals("\"string\"", parse("{\"type\":\"string\"}").canonicalText());
    }

    @Test
    void shouldKeepReferencedTypesAsNames() throws InvalidSchemaException {
        String using = record("{\"name\":\"inner\",\"type\":\"other.Inner\"}");

        ParsedSchema schema = SchemaParser.parse(new SchemaText(
                SchemaType.AVRO,
                using,
                List.of(new SchemaReference("other.Inner", "inner", 1)),
                Map.of("other.Inner", "{\"type\":\"enum\",\"name\":\"other.Inner\",\"symbols\":[\"A\"]}")));

        assertEquals(using, schema.canonicalText());
        assertThrows(InvalidSchemaException.class, () -> parse(using));
    }

    @Test
    void shouldAcceptDefaultsOfAnotherTypeLikeConfluentsRegistry() throws InvalidSchemaException {
        String text = record("{\"name\":\"a\",\"type\":[\"string\",\"null\"],\"default\":null}");

        assertEquals(text, parse(text).canonicalText());
        assertEquals(List.of(), reasons(CompatibilityLevel.FULL, text, text));
    }

    @Test
    void shouldApplyTheLevelsInTheirDirections() throws InvalidSchemaException {
        assertEquals(1, reasons(CompatibilityLevel.BACKWARD, ADDED, ONE).size());
        assertEquals(List.of(), reasons(CompatibilityLevel.FORWARD, ADDED, ONE));
        assertEquals(1, reasons(CompatibilityLevel.FULL, ADDED, ONE).size());
        assertEquals(List.of(), reasons(CompatibilityLevel.BACKWARD, ONE, ADDED));
        assertEquals(1, reasons(CompatibilityLevel.FORWARD, ONE, ADDED).size());
        assertEquals(List.of(), reasons(CompatibilityLevel.FULL, ADDED_WITH_DEFAULT, ONE));
        assertEquals(List.of(), reasons(CompatibilityLevel.NONE, "\"int\"", ONE));
    }

    @Test
    void shouldCheckNamesOnlyOfNewSchemasAndNamespacesNever() throws InvalidSchemaException {
        parse(ONE.replace("\"n\"", "\"my-server.1st\"")).validateAsNew();
        parse(ONE.replace("\"R\"", "\"my-server.R\"")).validateAsNew();

        for (String old : List.of(
                ONE.replace("\"a\"", "\"a-b\""),
                ONE.replace("\"R\"", "\"1st\""),
                "{\"type\":\"enum\",\"name\":\"E\",\"symbols\":[\"a b\"]}")) {
            ParsedSchema stored = parse(old);
            assertEquals(old, stored.canonicalText());
            assertThrows(InvalidSchemaException.class, stored::validateAsNew);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\"F\"", "\"n.F\"", "{\"type\":\"F\"}", "[\"null\",\"F\"]", "{\"type\":\"map\",\"values\":\"F\"}"
            })
    void shouldRefuseANewSchemaThatUsesATypeBeforeItsDefinition(String type) throws InvalidSchemaException {
        String use = "{\"name\":\"a\",\"type\":" + type + "}";
        String definition = "{\"name\":\"b\",\"type\":{\"type\":\"fixed\",\"name\":\"F\",\"size\":1}}";
        ParsedSchema stored = parse(record(use + "," + definition));

        assertEquals(
                "Invalid Avro schema: it uses n.F before its definition. Define a type where it is first used",
                assertThrows(InvalidSchemaException.class, stored::validateAsNew)
                        .getMessage());
        parse(record(definition + "," + use)).validateAsNew();
    }

    @Test
    void shouldAcceptRecursionAndEarlierTypesWithoutANamespace() throws InvalidSchemaException {
        String plain = "{\"type\":\"fixed\",\"name\":\"F\",\"size\":1}";
        String using = record("{\"name\":\"a\",\"type\":[\"R\",\"F\"]}");
        List<SchemaReference> references = List.of(new SchemaReference("F", "f", 1));

        parse("[" + plain + "," + using + "]").validateAsNew();
        SchemaParser.parse(new SchemaText(SchemaType.AVRO, using, references, Map.of("F", plain)))
                .validateAsNew();
    }

    @Test
    void shouldRefuseATypeThatIsDefinedTwice() {
        String field = "{\"name\":\"%s\",\"type\":{\"type\":\"fixed\",\"name\":\"F\",\"size\":1}}";

        assertThrows(
                InvalidSchemaException.class, () -> parse(record(field.formatted("a") + "," + field.formatted("b"))));
    }

    @Test
    void shouldLimitTheNumberOfTypes() {
        String union = IntStream.rangeClosed(0, 5_000)
                .mapToObj(i -> "{\"type\":\"fixed\",\"size\":1,\"name\":\"F" + i + "\"}")
                .toList()
                .toString();

        assertThrows(InvalidSchemaException.class, () -> parse(union));
    }

    @Test
    void shouldTakeAnObjectAroundANameForTheName() throws InvalidSchemaException {
        String list = record("{\"name\":\"next\",\"type\":[\"null\",{\"type\":\"array\",\"items\":%s}]}");

        assertEquals(
                list.formatted("\"R\""),
                parse(list.formatted("{\"type\":\"R\"}")).canonicalText());
    }

    @Test
    void shouldNormalizeAttributesAndAliasesButNotTheOrderOfFields() throws InvalidSchemaException {
        String a = "{\"name\":\"a\",\"type\":\"int\",\"x\":1,\"y\":{\"p\":1,\"q\":2},\"aliases\":[\"c\",\"d\"]}";
        String sameA = "{\"name\":\"a\",\"type\":\"int\",\"y\":{\"q\":2,\"p\":1},\"x\":1,\"aliases\":[\"d\",\"c\"]}";
        String b = "{\"name\":\"b\",\"type\":\"int\"}";
        String normal = parse(record(a + "," + b)).normalizedText();

        assertEquals(normal, parse(record(sameA + "," + b)).normalizedText());
        assertEquals(normal, parse(normal).normalizedText());
        assertNotEquals(normal, parse(record(b + "," + a)).normalizedText());
    }

    @Test
    void shouldChangeTagsOfRecordsAndFields() throws InvalidSchemaException {
        SchemaEntity field = new SchemaEntity("n.R.a", true);
        Map<SchemaEntity, Set<String>> tags = Map.of(field, Set.of("PII"), new SchemaEntity("n.R", false), Set.of("X"));

        ParsedSchema tagged = parse(parse(ONE).withTags(tags, Map.of()));

        assertEquals(tags, tagged.tags());
        assertEquals(ONE, tagged.withTags(Map.of(), tags));
        assertThrows(
                InvalidSchemaException.class,
                () -> tagged.withTags(Map.of(new SchemaEntity("n.R.b", true), Set.of("PII")), Map.of()));
    }

    @Test
    void shouldExplainEachReason() throws InvalidSchemaException {
        assertEquals(
                List.of("The new schema cannot read existing records: b: the field has no default, and the records do"
                        + " not have it"),
                reasons(CompatibilityLevel.BACKWARD, ADDED, ONE));
        assertEquals(
                List.of("The new schema cannot read existing records: the type is int, but the records have string"),
                reasons(CompatibilityLevel.BACKWARD, "\"int\"", "\"string\""));
        assertEquals(
                List.of("An existing schema cannot read new records: the union [int] lacks a type of the records:"
                        + " null"),
                reasons(CompatibilityLevel.FORWARD, "[\"int\",\"null\"]", "[\"int\"]"));
    }

    @Test
    void shouldLimitDepthAndSize() {
        String deep = "{\"type\":\"array\",\"items\":".repeat(5000) + "\"int\"" + "}".repeat(5000);

        assertTrue(assertThrows(InvalidSchemaException.class, () -> parse(deep))
                .getMessage()
                .contains("levels"));
        assertThrows(InvalidSchemaException.class, () -> parse("\"" + "a".repeat(2_000_000) + "\""));
        assertThrows(InvalidSchemaException.class, () -> parse("\"int\"" + " ".repeat(2 << 20)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'int'                           | 1         | 'one'",
                "'string'                        | 'a'       | null",
                "['string','null']               | null      | 1",
                "{'type':'array','items':'long'} | [1]       | [1,'a']",
                "{'type':'map','values':'float'} | {'k':1.5} | {'k':true}",
                "['null','R']                    | {'id':1}  | {'a':null}"
            })
    void shouldValidateDefaultsOnRequest(String type, String right, String wrong) throws InvalidSchemaException {
        String fields = "{'name':'id','type':'int'},{'name':'a','type':" + type + ",'default':%s}";
        String nested = "{'type':'array','items':['null'," + record(fields) + "]}";

        validateDefaults(nested.formatted(right));
        InvalidSchemaException failure =
                assertThrows(InvalidSchemaException.class, () -> validateDefaults(nested.formatted(wrong)));

        assertEquals("Invalid Avro schema: the default of n.R.a does not have the field's type", failure.getMessage());
    }

    @Test
    @Tag("slow")
    void shouldGiveUpOnADefaultThatHasTooManyReadings() {
        String other = "{'type':'record','name':'S','fields':[{'name':'a','type':['R','S']}]}";
        String value = "{'a':".repeat(60) + "1" + "}".repeat(60);

        InvalidSchemaException failure = assertThrows(
                InvalidSchemaException.class,
                () -> validateDefaults(record("{'name':'a','type':['R'," + other + "],'default':" + value + "}")));

        assertEquals("Invalid Avro schema: the default of n.R.a is too complex to be checked", failure.getMessage());
    }

    private static void validateDefaults(String text) throws InvalidSchemaException {
        ((AvroSchema) parse(text.replace('\'', '"'))).validateDefaults();
    }
}
