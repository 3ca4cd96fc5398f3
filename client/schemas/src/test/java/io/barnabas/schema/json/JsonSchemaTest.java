package io.barnabas.schema.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialects;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaEntity;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.parser.SchemaParser;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSchemaTest {
    private static final String DRAFT_7 = "http://json-schema.org/draft-07/schema#";
    /** A comparison without a budget would take hours. One with it takes seconds. */
    private static final Duration HANG = Duration.ofMinutes(5);
    /** A hundredth of the real budget. It is enough to start each comparison and to compile its patterns. */
    private static final long SMALL_BUDGET_UNITS = 500_000;

    private static JsonSchema parse(String text) throws InvalidSchemaException {
        return (JsonSchema) SchemaParser.parse(SchemaText.of(SchemaType.JSON, text));
    }

    private static JsonSchema parseQuoted(String text) throws InvalidSchemaException {
        return JsonSchema.parse(SchemaText.of(SchemaType.JSON, text.replace('\'', '"')));
    }

    private static void assertStoredOnly(String text) throws InvalidSchemaException {
        JsonSchema stored = parse(text);

        assertEquals(List.of(), stored.reasonsAgainstReading(parse(stored.canonicalText())));
        assertThrows(InvalidSchemaException.class, stored::validateAsNew);
    }

    private static String repeat(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
    }

    private static boolean isValidForOthers(String text) {
        return SchemaRegistry.withDefaultDialect(Dialects.getDraft7())
                .getSchema(SchemaLocation.of(DRAFT_7))
                .validate(text, InputFormat.JSON)
                .isEmpty();
    }

    @Test
    void shouldOnlyRemoveWhiteSpace() throws InvalidSchemaException {
        assertEquals(
                "{\"type\":\"number\",\"minimum\":1.50,\"$id\":\"http://x/y\"}",
                parse("{ \"type\": \"number\",\n \"minimum\": 1.50, \"$id\": \"http://x/y\" }")
                        .canonicalText());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "true",
                "{}",
                "{\"type\":[\"string\",\"null\"],\"$comment\":5,\"unknown\":{\"type\":7}}",
                "{\"properties\":{\"$ref\":{\"type\":\"string\"},\"type\":{\"const\":7}}}",
                "{\"items\":[{\"type\":\"string\"}],\"additionalItems\":false}",
                "{\"dependencies\":{\"a\":[\"b\"],\"c\":{\"required\":[\"d\"]}}}",
                "{\"enum\":[{\"type\":7}],\"default\":{\"$ref\":5}}",
                "{\"type\":[],\"anyOf\":[],\"required\":[\"a\",\"a\"],\"minLength\":-1,\"maximum\":1E+999999999}",
                "{\"$schema\":\"http://json-schema.org/draft-03/schema#\"}",
                "{\"$schema\":\"http://example.com/own\"}",
                "{\"$schema\":\"http://json-schema.org/draft-04/schema#\",\"minimum\":1,\"exclusiveMinimum\":true}",
                "{\"properties\":{\"a\":{\"$id\":\"#/x\"},\"b\":{\"$id\":\"#/x\"}}}",
                "{\"definitions\":{\"unused\":{\"type\":\"text\",\"$ref\":\"#/nothing\"}}}",
                "{\"$ref\":\"#/definitions/Box[int]\",\"type\":\"text\",\"definitions\":{\"Box[int]\":{}}}",
                "{\"anyOf\":[{\"$ref\":\"#/a%20b\"},{\"$ref\":\"#/c+d\"},{\"$ref\":\"#/e%\"}],\"a b\":{},\"c+d\":{},\"e%\":{}}",
                "{\"$id\":\"urn:x:y\",\"items\":{\"$id\":\"http://x/a\",\"items\":{\"$ref\":\"#/b\"}},\"b\":{\"$ref\":\"urn:x:y\"}}"
            })
    void shouldAcceptValidSchemas(String text) throws InvalidSchemaException {
        JsonSchema schema = parse(text);

        schema.validateAsNew();

        assertEquals(text, schema.canonicalText());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "5",
                "\"string\"",
                "[]",
                "{\"type\":\"text\"}",
                "{\"required\":true}",
                "{\"maxItems\":1.5}",
                "{\"multipleOf\":0}",
                "{\"properties\":{\"a\":5}}",
                "{\"properties\":{\"a\":{\"items\":[{\"type\":\"x\"}]}}}",
                "{\"dependencies\":{\"a\":5}}",
                "{\"enum\":5}",
                "{\"description\":null}",
                "{\"exclusiveMinimum\":true}",
                "{\"$ref\":5}",
                "{\"pattern\":5}"
            })
    void shouldRejectInvalidKeywordsLikeTheMetaSchema(String text) throws InvalidSchemaException {
        assertStoredOnly(text);
        assertTrue(!isValidForOthers(text), "The meta-schema accepts " + text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"$ref\":\"#/definitions/a\"}",
                "{\"$ref\":\"other.json\"}",
                "{\"$ref\":\"http://localhost/other.json\"}",
                "{\"$ref\":\"#/a\",\"a\":{\"type\":\"text\"}}",
                "{\"pattern\":\"(\"}",
                "{\"patternProperties\":{\"(\":{}}}"
            })
    void shouldRejectWhatCannotBeUsed(String text) throws InvalidSchemaException {
        assertStoredOnly(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{\"a\":1} {}", "{\"maximum\":1e99999999999}"})
    void shouldRejectWhatIsNotJson(String text) {
        assertThrows(InvalidSchemaException.class, () -> parse(text));
    }

    @Test
    void shouldSortKeysButNotArraysToNormalize() throws InvalidSchemaException {
        assertEquals(
                "{'anyOf':[{'maximum':1.50,'type':'number'},true],'required':['b','a']}".replace('\'', '"'),
                parseQuoted("{'required':['b','a'],'anyOf':[{'type':'number','maximum':1.50},true]}")
                        .normalizedText());
    }

    @Test
    void shouldListTopLevelFields() throws InvalidSchemaException {
        assertEquals(
                Set.of("a", "b"),
                parseQuoted("{'properties':{'a':{'properties':{'c':{}}},'b':true}}")
                        .topLevelFields());
    }

    @Test
    void shouldAddListAndRemoveTags() throws InvalidSchemaException {
        JsonSchema plain = parseQuoted("{'properties':{'a.b':{},'c':{'items':{'oneOf':[{},{'properties':{'d':{}}}]}},"
                + "'e':{'type':'object'}},'definitions':{'F':{'type':'object'}}}");
        Map<SchemaEntity, Set<String>> tags = Map.of(
                new SchemaEntity("object", false), Set.of("PUBLIC"),
                new SchemaEntity("object.a.b", true), Set.of("PII", "SECRET"),
                new SchemaEntity("object.c.array.oneof.1.object.d", true), Set.of("PII"),
                new SchemaEntity("object.e", true), Set.of("PII"),
                new SchemaEntity("definitions.F.object", false), Set.of("PII"));

        JsonSchema tagged = parse(plain.withTags(tags, Map.of()));

        assertEquals(tags, tagged.tags());
        assertTrue(tagged.canonicalText().contains("\"d\":{\"confluent:tags\":[\"PII\"]}"));
        assertEquals(Map.of(), plain.tags());
        assertEquals(plain.canonicalText(), tagged.withTags(tags, tags));
        assertThrows(
                InvalidSchemaException.class,
                () -> plain.withTags(Map.of(new SchemaEntity("object.x", true), Set.of("PII")), Map.of()));
    }

    @Test
    void shouldResolveReferences() throws InvalidSchemaException {
        SchemaText text = new SchemaText(
                SchemaType.JSON,
                "{\"$id\":\"http://x/y/main.json\",\"anyOf\":[{\"$ref\":\"other.json#/definitions/a\"},{\"$ref\":\"#anchor\"}],"
                        + "\"definitions\":{\"b\":{\"$id\":\"#anchor\",\"type\":\"null\"}}}",
                List.of(new SchemaReference("other.json", "other", 1)),
                Map.of("other.json", "{\"definitions\":{\"a\":{\"type\":\"string\"}}}"));

        JsonSchema schema = JsonSchema.parse(text);

        schema.validateAsNew();
        assertEquals(List.of(), schema.reasonsAgainstReading(parse("{\"type\":[\"null\",\"string\"]}")));
        assertEquals(
                1,
                schema.reasonsAgainstReading(parse("{\"type\":[\"null\",\"integer\"]}"))
                        .size());
    }

    @Test
    @Tag("slow")
    void shouldLimitTheTimeForHostileSchemas() throws InvalidSchemaException {
        StringBuilder chain = new StringBuilder("{\"$ref\":\"#/definitions/0\",\"definitions\":{");
        for (int i = 0; i < 10_000; i++) {
            chain.append('"')
                    .append(i)
                    .append("\":{\"properties\":{\"a\":{\"$ref\":\"#/definitions/")
                    .append(i + 1)
                    .append("\"},\"b\":{\"$ref\":\"#/definitions/")
                    .append(i + 1)
                    .append("\"}}},");
        }
        String end = "\"10000\":{\"type\":\"";
        JsonSchema one = parse(chain + end + "string\"}}}");
        JsonSchema other = parse(chain + end + "null\"}}}");
        JsonSchema slowPattern = parse("{\"patternProperties\":{\"^(a+)+\\\\1$\":{\"type\":\"string\"}}}");
        JsonSchema longName = parse("{\"properties\":{\"" + "a".repeat(60) + "!\":{\"type\":\"string\"}}}");

        assertTimeoutPreemptively(HANG, () -> {
            assertTrue(!one.reasonsAgainstReading(other).isEmpty());
            assertTrue(slowPattern.reasonsAgainstReading(longName).get(0).contains("too long"));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"(|)", "(b?|c?)", "((){99999}){99999}"})
    void shouldLimitPatternsThatReadNoCharacter(String part) throws InvalidSchemaException {
        JsonSchema slow = parseQuoted("{'patternProperties':{'$" + part.repeat(50) + "^':false}}");
        JsonSchema named = parseQuoted("{'properties':{'a':{}}}");

        List<String> reasons = assertTimeoutPreemptively(
                HANG, () -> slow.reasonsAgainstReading(named, new Budget(SMALL_BUDGET_UNITS)));

        assertTrue(reasons.get(0).contains("too long"), reasons.toString());
    }

    @Test
    @Tag("thorough")
    void shouldCompareOrdinarySchemasOfTheLargestSize() throws InvalidSchemaException {
        String text = "{'properties':{" + repeat(110_000, i -> "'p" + i + "':{'type':['string','null']}") + "}}";
        JsonSchema large = parseQuoted(text);

        large.validateAsNew();

        assertEquals(List.of(), large.reasonsAgainstReading(parseQuoted(text)));
    }

    @Test
    @Tag("slow")
    void shouldGiveUpOnLargeHostileSchemas() throws InvalidSchemaException {
        assertGivesUp(10_000, 4_500, 3_000, new Budget(SMALL_BUDGET_UNITS));
    }

    @Test
    @Tag("thorough")
    void shouldGiveUpOnHostileSchemasOfTheLargestSize() throws InvalidSchemaException {
        assertGivesUp(200_000, 90_000, 60_000, new Budget());
    }

    private static void assertGivesUp(int branches, int depth, int tags, Budget budget) throws InvalidSchemaException {
        JsonSchema rising = parseQuoted("{'oneOf':[" + repeat(branches, i -> "{'maximum':" + i + "}") + "]}");
        JsonSchema falling =
                parseQuoted("{'oneOf':[" + repeat(branches, i -> "{'maximum':" + (branches - 1 - i) + "}") + "]}");
        String nested = "{'$ref':'#/0'," + repeat(depth, i -> "'" + i + "':{'anyOf':[{'$ref':'#/" + (i + 1) + "'}]}")
                + ",'" + depth + "':{}}";
        JsonSchema longPaths = parseQuoted(("{'properties':{'" + "n".repeat(40_000) + "':").repeat(50)
                + "{'properties':{" + repeat(tags, i -> "'" + i + "':{'confluent:tags':['a']}") + "}}".repeat(51));

        assertTimeoutPreemptively(HANG, () -> {
            assertTrue(rising.reasonsAgainstReading(falling, budget).get(0).contains("cannot be compared"));
            assertTrue(parseQuoted(nested)
                    .reasonsAgainstReading(parseQuoted(nested))
                    .get(0)
                    .contains("unions are nested"));
            assertThrows(InvalidSchemaException.class, longPaths::validateAsNew);
        });
    }
}
