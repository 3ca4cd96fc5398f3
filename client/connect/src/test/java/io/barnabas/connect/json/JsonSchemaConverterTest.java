package io.barnabas.connect.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.connect.avro.AvroConverter;
import io.barnabas.connect.avro.MemoryRegistry;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class JsonSchemaConverterTest {
    private final Map<String, String> settings = new HashMap<>();
    private MemoryRegistry registry;
    private Converter converter = new JsonSchemaConverter();

    @BeforeEach
    void setUp() throws IOException {
        registry = new MemoryRegistry(SchemaType.JSON);
    }

    @AfterEach
    void tearDown() {
        registry.close();
    }

    private SchemaAndValue read(String schema, String json) {
        registry.schemas.add(schema.replace('\'', '"').replace("~", "org.apache.kafka.connect.data."));
        settings.put("schema.registry.url", registry.url());
        converter.configure(settings, false);
        return converter.toConnectData(
                "t", SchemaPrefix.prepend(1, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }

    private Struct readField(String schema, String json) {
        return (Struct) read("{'properties':{'f':" + schema + "}}", json == null ? "{}" : "{'f':" + json + "}")
                .value();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            {'type':'integer'} | 9007199254740993 | INT64 | 9007199254740993
            {'type':'integer'} | | INT64 | null
            {'type':'integer','default':3} | | INT64 | 3
            {'type':'boolean','default':'true'} | | BOOLEAN | true
            {'type':'integer','default':'none'} | | INT64 | null
            {'type':['integer','null'],'default':3} | null | INT64 | null
            {'type':'number'} | 0.0033333333333333335 | FLOAT64 | 0.0033333333333333335
            {'type':'number'} | 0.10000000000000001 | FLOAT64 | 0.1
            {'type':'number'} | 5.684341886080802e-14 | FLOAT64 | 5.6843418860808015E-14
            {'type':'number','connect.type':'float64'} | 'NaN' | FLOAT64 | NaN
            {'type':'number','multipleOf':0.01} | 12.5 | Decimal | 12.50
            {'type':'number','connect.type':'float64'} | 0.1 | FLOAT64 | 0.1
            {'type':'number','title':'~Decimal','connect.parameters':{'scale':'2'}} | 'ZA==' | Decimal | 1.00
            {'type':'number','title':'~Decimal','connect.parameters':{'scale':'2'}} | 1 | Decimal | 1.00
            {'type':'integer','title':'~Timestamp'} | 5 | Timestamp | 5 ms
            {'type':'integer','title':'io.debezium.time.MicroTime'} | 5 | MicroTime | 5
            {'type':'string','format':'date-time'} | '1970-01-01T01:00:00.25+01:00' | Timestamp | 250 ms
            {'type':'string','format':'date-time'} | '1970-01-01 00:00:01' | Timestamp | 1000 ms
            {'type':'string','format':'date-time'} | '1970-01-01T00:00:01.000+0000' | Timestamp | 1000 ms
            {'type':'string','format':'date-time'} | '1970-01-01t00:00:01z' | Timestamp | 1000 ms
            {'type':'string','format':'date-time'} | '1970-01-01 00:00:01 UTC' | Timestamp | 1000 ms
            {'type':'string','format':'date-time'} | '1970-01-01T01:01+01:00[Europe/Paris]' | Timestamp | 60000 ms
            {'type':'string','format':'date'} | '1970-01-02' | Date | 86400000 ms
            {'anyOf':[{'type':'string','format':'date'},{'type':'string'}]} | 'never' | STRING | never
            {'enum':[1,2,null]} | 2 | INT64 | 2
            {'oneOf':[{'type':'null'},{'type':'boolean'}]} | true | BOOLEAN | true
            {'oneOf':[{'type':'number'},{'type':'string'}]} | 1.10 | STRING | 1.10
            {'oneOf':[{'properties':{'a':{'type':'integer'}}},{'properties':{'b':{'type':'string'}}}]} | {'b':'x'} | STRUCT | Struct{b=x}
            {'type':'array','items':{'type':'integer'}} | [1,null] | ARRAY | [1, null]
            {'type':'object','additionalProperties':{'type':'integer'}} | {'a':1} | MAP | {a=1}
            {'type':'array','connect.type':'map','items':{'properties':{'key':{'type':'integer'}}}} | [{'key':1,'value':'v'}] | MAP | {1=v}
            {'oneOf':[{'properties':{'a':{'type':'integer','default':1}}},{'properties':{'b':{}}}]} | {'b':'x'} | STRUCT | Struct{b=x}
            {'properties':{'a':{}},'if':{},'then':{'properties':{'b':{}}}} | {'b':'x'} | STRUCT | Struct{b=x}
            {'properties':{'a':{'default':1}},'if':false,'then':{'properties':{'b':{'type':'integer'}}}} | {'b':'007'} | STRUCT | Struct{a=1,b=007}
            {'$ref':'#/properties/f/$defs/n','$defs':{'n':{'type':'integer','default':3}}} | | INT64 | 3
            {'allOf':[{'properties':{'a':{'type':'integer'}}},{'anyOf':[{'required':['a']},{'required':['b']}]}]} | {'a':1} | STRUCT | Struct{a=1}
            {'anyOf':[{'type':'integer'},{}]} | '007' | STRING | 007
            {'anyOf':[{'type':'array','items':{'type':'integer'}},{'type':'array'}]} | ['007'] | ARRAY | [007]
            {'type':'object','additionalProperties':{'type':'integer'},'patternProperties':{'s':{'type':'string'}}} | {'s':'007'} | MAP | {s=007}
            {'type':'object'} | {'a':1} | STRING | {"a":1}
            {'$ref':'#'} | {'f':{}} | STRING | {"f":{}}
            """)
    void shouldReadEachType(String field, String json, String type, String value) {
        Struct struct = readField(field, json);

        struct.validate();
        Schema schema = struct.schema().field("f").schema();
        assertEquals(
                type,
                schema.name() == null ? schema.type().name() : schema.name().replaceAll(".*\\.", ""));
        assertEquals(
                value,
                struct.get("f") instanceof java.util.Date time
                        ? time.getTime() + " ms"
                        : String.valueOf(struct.get("f")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            {'type':'integer'} | 9223372036854775808 | in the field f, expected a whole number of 64 bits
            {'type':'integer'} | 1.5 | in the field f, expected a whole number of 64 bits
            {'type':'number','connect.type':'float32'} | 1e39 | in the field f, expected a number
            {'anyOf':[{'type':'integer'},{'$ref':'#/properties/f/$defs/a'}],'$defs':{'a':{}}} | '007' | add "f" to value.converter.fields.as.text
            {'type':'number'} | '1e999' | in the field f, expected a number
            {'type':'number'} | 12345678901234567.89 | in the field f, expected a number that float64 holds without rounding
            {'type':'number'} | 9007199254740993 | in the field f, expected a number that float64 holds without rounding
            {'type':'string','format':'date-time'} | '2026-01-31 08:15:00 CST' | in the field f, expected a time
            {'type':'integer','title':'~Time'} | -1 | in the field f, expected milliseconds
            {'type':'array','connect.type':'map','items':{}} | [{'key':1},{'key':1}] | expected a map that has each key once
            {'type':'object'} | {'a':1,'a':2} | Duplicate field 'a'
            {'type':'boolean'} | 'true' | in the field f, expected true or false
            {'type':'boolean'} | 1 | in the field f, expected true or false
            {'type':'number','multipleOf':0.01} | 1.005 | in the field f, expected a decimal with up to 2 digits
            {'type':'number','title':'~Decimal'} | 'ZA==' | in the field f, expected a decimal
            {'type':'number'} | 1e999999999 | The exponent of the field /f is too large
            {'type':'array'} | {} | in the field f, expected an array
            {'type':'string'} | x | it is not valid JSON
            """)
    void shouldRefuseAValueThatDoesNotFit(String field, String json, String expected) {
        DataException refused = assertThrows(DataException.class, () -> readField(field, json));

        assertTrue(refused.getMessage().contains(expected), refused::getMessage);
    }

    @Test
    void shouldReadAnObjectWithoutDeclaredPropertiesAsAMap() {
        assertEquals(new SchemaAndValue(null, Map.of("a", 0.1)), read("{'type':'object'}", "{'a':0.1}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            decimal.for.numbers | true | {'type':'number'} | 12345678901234567.89 | Struct{f=12345678901234567.890000000000000000}
            fields.as.text | e, f | {'type':'integer'} | 10000000000000000000 | Struct{f=10000000000000000000}
            times.as.text | true | {'type':'string','format':'date-time'} | '2026-01-31T08:15:00.000001Z' | Struct{f=2026-01-31T08:15:00.000001Z}
            undeclared.field | f | {'properties':{'a':{}}} | {'b':1.10} | Struct{f=Struct{f={"b":1.10}}}
            """)
    void shouldKeepMoreOnRequest(String setting, String value, String field, String json, String expected) {
        settings.put(setting, value);

        assertEquals(expected, readField(field, json).toString());
    }

    @Test
    void shouldRefuseASmallRecordThatStandsForMillionsOfFields() {
        String properties =
                IntStream.range(0, 2_000).mapToObj(i -> "'p" + i + "':{}").collect(Collectors.joining(","));

        DataException refused = assertThrows(
                DataException.class,
                () -> readField(
                        "{'type':'array','items':{'properties':{" + properties + "}}}",
                        "[" + "{},".repeat(1_000) + "{}]"));

        assertTrue(refused.getMessage().contains("empty values"), refused::getMessage);
    }

    @Test
    void shouldNameTheConverterForARecordOfAnotherFormat() {
        converter = new AvroConverter();

        DataException refused = assertThrows(DataException.class, () -> read("{}", "{}"));

        assertTrue(
                refused.getMessage().endsWith("Set value.converter=" + JsonSchemaConverter.class.getName()),
                refused::getMessage);
    }
}
