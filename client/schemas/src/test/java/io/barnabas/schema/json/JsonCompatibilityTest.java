package io.barnabas.schema.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialects;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class JsonCompatibilityTest {
    private static final String OPEN = "{'properties':{'a':{'type':'string'}}}";
    private static final String CLOSED = "{'properties':{'a':{'type':'string'}},'additionalProperties':false}";

    private static List<String> reasons(String reader, String writer) throws InvalidSchemaException {
        return parse(reader).reasonsAgainstReading(parse(writer));
    }

    private static JsonSchema parse(String text) throws InvalidSchemaException {
        return JsonSchema.parse(SchemaText.of(SchemaType.JSON, text.replace('\'', '"')));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'type':'number'} | {'type':'integer'}",
                "{'anyOf':[{'type':'string','enum':['a']},{'type':'null'}]} | {'type':'string','enum':['a']}",
                "{'oneOf':[{'type':'null'},{'type':['string','integer']}]} | {'type':['string','integer']}",
                "{'$schema':'https://json-schema.org/draft/2020-12/schema','contains':{'type':'number'},'minContains':1} | {'$schema':'https://json-schema.org/draft/2020-12/schema','contains':{'type':'integer'},'minContains':2}",
                "{'type':['string','null']} | {'type':'string'}",
                "{'type':'string','maxLength':9} | {'type':'string','maxLength':8}",
                "{'enum':['a','b','c']} | {'enum':['a','b']}",
                "{'multipleOf':2} | {'multipleOf':4}",
                "{'properties':{'b':{'type':'string'}},'additionalProperties':false} | {'additionalProperties':false}",
                "{'type':'object'} | {'type':'object','required':['a'],'properties':{'a':{'type':'string'}}}",
                "{'required':['a']} | {'required':['b','a']}",
                "{'oneOf':[{'type':'null'},{'type':'string'}]} | {'type':'string'}",
                "{'anyOf':[{'type':'string'},{'type':'null'}]} | {'oneOf':[{'type':'null'},{'type':'string'}]}",
                "{'$ref':'#/definitions/a','definitions':{'a':{'type':'string'}}} | {'type':'string','title':'t'}",
                "{'items':{'$ref':'#'},'maxItems':9} | {'items':{'$ref':'#'},'maxItems':8}",
                "{'patternProperties':{'^s_':{'type':'string'}}} |"
                        + " {'additionalProperties':false,'properties':{'s_a':{'type':'string'},'b':{}}}",
                "{'not':{'type':'null'},'maxItems':9} | {'maxItems':8,'not':{'type':'null'}}",
                "{'additionalProperties':{'type':'number'}} | {'additionalProperties':{'type':'integer'}}",
                "{'title':'t'} | {'type':'string'}",
                "{'type':'string'} | false",
                "{'type':'string'} | {'type':'string','pattern':'^a'}",
                "{'type':'string'} | {'type':'string','enum':['a']}",
                "{'type':'string','enum':['b','a']} | {'type':'string','enum':['a']}",
                "{'enum':[{'b':1,'a':2}]} | {'const':{'a':2,'b':1}}",
                "{'multipleOf':0.1} | {'multipleOf':3}",
                "{'type':'number'} | {'oneOf':[{'type':'integer'}]}",
                "{'oneOf':[{'type':'null'},{'type':'string'}]} | {'allOf':[{'type':'string'}]}",
                "{'allOf':[{'type':'string'}]} | {'anyOf':[{'type':'string'}]}",
                "{'allOf':[{'required':['b']}]} | {'allOf':[{'required':['a']},{'required':['b']}]}",
                "{'anyOf':[{'maximum':9},{'maximum':5}]} | {'anyOf':[{'maximum':1},{'maximum':7}]}",
                "{'not':{'type':'integer'}} | {'not':{'type':'number'}}",
                "{'properties':{'a':{}}} | {'type':'object'}",
                "{'properties':{'a':{'type':'number'}}} | {'additionalProperties':{'type':'integer'}}",
                "{'additionalProperties':false} | {'properties':{'a':false},'additionalProperties':false}",
                "{'dependencies':{'a':['b']}} | {'dependencies':{'a':['b','c'],'d':['e']}}",
                "{'$schema':'https://json-schema.org/draft/2020-12/schema','dependentRequired':{'a':['b']}} | {'dependencies':{'a':['b']}}",
                "{'items':[{},{'type':'null'}]} | {'items':[{}],'additionalItems':false}",
                "{'$schema':'https://json-schema.org/draft/2020-12/schema','prefixItems':[{},{'type':'null'}],'items':false} | {'$schema':'https://json-schema.org/draft/2020-12/schema','prefixItems':[{}],'items':false}",
                "{'$ref':'http://x/y','title':'t'} | {'$ref':'http://x/y'}"
            })
    void shouldAcceptWiderSchemas(String reader, String writer) throws InvalidSchemaException {
        assertEquals(List.of(), reasons(reader, writer));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'oneOf':[{'type':'number'},{'type':'integer'}]} | {'type':'integer'}",
                "{'type':'string','format':'date'} | {'type':'string'}",
                "{'type':'object','if':{},'then':false} | {'type':'object','if':{},'then':true}",
                "{'type':'object','propertyNames':{'maxLength':1}} | {'type':'object'}",
                "{'type':'object','patternProperties':{'a':false}} | {'type':'object'}",
                "{'$schema':'https://json-schema.org/draft/2020-12/schema','type':'object','unevaluatedProperties':false} | {'type':'object'}",
                "{'type':'object','dependentRequired':{'a':['b']}} | {'type':'object'}",
                "{'type':'object'} | {'required':['a']}",
                "{'$ref':'#/a','maxLength':1,'a':{'type':'string'}} | {'type':'string'}"
            })
    void shouldAcceptHarmfulChangesThatConfluentDoesNotCheck(String reader, String writer)
            throws InvalidSchemaException {
        assertEquals(List.of(), reasons(reader, writer));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'type':'string'} | {'type':['string','null']} | # | TYPE_CHANGED",
                "{'type':'integer'} | {'type':'number'} | # | TYPE_NARROWED",
                "{'type':'string'} | {} | # | TYPE_CHANGED",
                "{'anyOf':[{'type':'string','enum':['b']},{'type':'null'}]} | {'type':'string','enum':['a']} | # | COMBINED_TYPE_SUBSCHEMAS_CHANGED",
                "{'$schema':'https://json-schema.org/draft/2020-12/schema','contains':{},'minContains':2} | {'$schema':'https://json-schema.org/draft/2020-12/schema','contains':{}} | #/minContains | MIN_CONTAINS_INCREASED",
                "{'$schema':'https://json-schema.org/draft/2020-12/schema','contains':{},'maxContains':2} | {'$schema':'https://json-schema.org/draft/2020-12/schema','contains':{},'maxContains':3} | #/maxContains | MAX_CONTAINS_DECREASED",
                "{'type':'array','contains':{'type':'null'}} | {'type':'array'} | #/minContains | MIN_CONTAINS_INCREASED",
                "{'contains':{'type':'null'}} | {'contains':{'type':'string'}} | #/contains | TYPE_CHANGED",
                "{'type':'number','title':'org.apache.kafka.connect.data.Decimal','connect.parameters':{'scale':'4'}} | {'type':'number','title':'org.apache.kafka.connect.data.Decimal','connect.parameters':{'scale':'2'}} | # | MEANING_CHANGED",
                "{'type':'integer','title':'io.debezium.time.MicroTime'} | {'type':'integer','title':'io.debezium.time.Time'} | # | MEANING_CHANGED",
                "{'type':'string'} | {'enum':['a','b']} | # | TYPE_CHANGED",
                "{'maxLength':5} | {'type':'string'} | #/maxLength | MAX_LENGTH_ADDED",
                "{'maxItems':5} | {'maxItems':6} | #/maxItems | MAX_ITEMS_DECREASED",
                "{'minProperties':2} | {'minProperties':1} | #/minProperties | MIN_PROPERTIES_INCREASED",
                "{'minimum':1} | {'exclusiveMinimum':1} | #/minimum | MINIMUM_ADDED",
                "{'exclusiveMaximum':1} | {'exclusiveMaximum':1.5} | #/exclusiveMaximum | EXCLUSIVE_MAXIMUM_DECREASED",
                "{'type':'integer','multipleOf':1} | {'type':'integer'} | #/multipleOf | MULTIPLE_OF_ADDED",
                "{'multipleOf':4} | {'multipleOf':2} | #/multipleOf | MULTIPLE_OF_EXPANDED",
                "{'multipleOf':7} | {'multipleOf':1e999999999} | #/multipleOf | MULTIPLE_OF_CHANGED",
                "{'pattern':'a'} | {'pattern':'b'} | #/pattern | PATTERN_CHANGED",
                "{'not':{'type':'number'}} | {'not':{'type':'integer'}} | #/not | NOT_TYPE_NARROWED",
                "{'not':{'type':'null'}} | {} | # | TYPE_CHANGED",
                "{'type':'object','if':{},'then':{}} | {'type':'object'} | # | TYPE_CHANGED",
                "{'uniqueItems':true} | {'type':'array'} | #/uniqueItems | UNIQUE_ITEMS_ADDED",
                "{'enum':['a']} | {'enum':['a','b']} | #/enum | ENUM_ARRAY_NARROWED",
                "{'const':'a'} | {'const':'b'} | #/enum | ENUM_ARRAY_CHANGED",
                "{'type':'string','enum':['a']} | {'type':'string','enum':['a','b']} | #/enum | ENUM_ARRAY_NARROWED",
                "{'required':['a']} | {'type':'object'} | #/required/a | REQUIRED_ATTRIBUTE_ADDED",
                "{'required':['a'],'properties':{'a':{}}} | {'additionalProperties':false} | #/required/a | REQUIRED_PROPERTY_ADDED_TO_UNOPEN_CONTENT_MODEL",
                "{'properties':{'a':{'type':'null'}}} | {'type':'object'} | #/properties/a | PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL",
                "{'properties':{'a':{'type':'null'}}} | {'patternProperties':{'^a':{'type':'string'}}} | #/properties/a | PROPERTY_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL",
                "{'patternProperties':{'^a':{'type':'string'}}} | {'properties':{'a':{}}} | #/properties/a | PROPERTY_REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL",
                "{'properties':{'a':{'items':{'type':'string'}}}} | {'properties':{'a':{'items':{'type':'null'}}}} | #/properties/a/items | TYPE_CHANGED",
                "{'additionalProperties':{'type':'number'}} | {'additionalProperties':{'type':'string'}} | #/additionalProperties | TYPE_CHANGED",
                "{'additionalProperties':{'type':'number'}} | {'type':'object'} | #/additionalProperties | ADDITIONAL_PROPERTIES_NARROWED",
                "{'dependencies':{'a':['b','c']}} | {'dependencies':{'a':['b']}} | #/dependencies/a | DEPENDENCY_ARRAY_EXTENDED",
                "{'dependencies':{'a':{'required':['b']}}} | {'type':'object'} | #/dependencies/a | DEPENDENCY_SCHEMA_ADDED",
                "{'items':{'type':'string'}} | {'items':[{'type':'string'}],'additionalItems':false} | #/items | SCHEMA_ADDED",
                "{'items':[{},{'type':'null'}]} | {'items':[{}]} | #/items/1 | ITEM_ADDED_TO_OPEN_CONTENT_MODEL",
                "{'items':[],'additionalItems':false} | {'items':[{}],'additionalItems':false} | #/items/0 | ITEM_REMOVED_FROM_CLOSED_CONTENT_MODEL",
                "{'anyOf':[{'type':'string'},{'type':'null'}]} | {'type':'integer'} | # | TYPE_CHANGED",
                "{'allOf':[{'type':'string'},{'maxLength':9}]} | {'type':'string','maxLength':9} | # | TYPE_CHANGED",
                "{'allOf':[{'type':'string'},{'maxLength':9}]} | {'allOf':[{'type':'string'}]} | # | PRODUCT_TYPE_EXTENDED",
                "{'oneOf':[{'type':'null'}]} | {'oneOf':[{'type':'null'},{'type':'string'}]} | # | SUM_TYPE_NARROWED",
                "{'oneOf':[{'type':'null'},{'type':'string'}]} | {'type':['string','null']} | # | COMBINED_TYPE_CHANGED",
                "{'anyOf':[{'maximum':9},{'type':'null'}]} | {'anyOf':[{'maximum':1},{'maximum':7}]} | # | COMBINED_TYPE_SUBSCHEMAS_CHANGED",
                "{'type':['string','null','integer']} | {'anyOf':[{'type':'string'},{'anyOf':[{'type':'null'},{'type':'integer'}]}]} | # | COMBINED_TYPE_SUBSCHEMAS_CHANGED",
                "{'$schema':'https://json-schema.org/draft/2020-12/schema','$ref':'#/a','maxLength':1,'a':{'type':'string'}} | {'type':'string'} | # | TYPE_CHANGED",
                "{'$ref':'http://x/y'} | {'$ref':'http://x/z'} | # | TYPE_CHANGED"
            })
    void shouldNameThePlaceAndConfluentsErrorType(String reader, String writer, String place, String errorType)
            throws InvalidSchemaException {
        List<String> reasons = reasons(reader, writer);

        assertTrue(
                reasons.stream()
                        .anyMatch(each -> each.startsWith(place + ": ") && each.endsWith("(" + errorType + ")")),
                reasons.toString());
    }

    @Test
    void shouldAcceptFurtherEventTypesAndFieldsInAOneOf() throws InvalidSchemaException {
        String other = CLOSED.replace("'a'", "'b'");
        String two = "{'oneOf':[" + CLOSED + "," + other + "]}";

        assertEquals(List.of(), reasons("{'oneOf':[" + OPEN + "," + other + "," + CLOSED + "]}", two));
        assertEquals(List.of(), reasons(two.replace("'a':", "'more':{'type':'null'},'a':"), two));
    }

    /** While the first member is tried, b seems compatible, because it only depends on that member. */
    @Test
    void shouldForgetWhatAFailedAttemptAssumed() throws InvalidSchemaException {
        String writer = "{'anyOf':[{'$ref':'#/a'},{'$ref':'#/b'}],'b':{'items':{'$ref':'#/a'}},"
                + "'a':{'properties':{'b':{'anyOf':[{'$ref':'#/b'}]},'c':{'items':{'items':{'type':'number'}}}}}}";
        String reader = writer.replace("number", "integer").replace("],'b'", ",{'type':'object'}],'b'");

        assertEquals(List.of(), reasons(reader.replace("integer", "number"), writer));
        assertTrue(!reasons(reader, writer).isEmpty());
    }

    @Test
    void shouldRespectOpenAndClosedObjects() throws InvalidSchemaException {
        String openWithMore = OPEN.replace("}}}", "},'b':{'type':'string'}}}");
        String closedWithMore = CLOSED.replace("}},", "},'b':{'type':'string'}},");

        assertEquals(List.of(), reasons(OPEN, openWithMore));
        assertTrue(reasons(openWithMore, OPEN).get(0).startsWith("#/properties/b: was added"));
        assertEquals(List.of(), reasons(closedWithMore, CLOSED));
        assertTrue(reasons(CLOSED, closedWithMore).get(0).endsWith("(PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL)"));
        assertEquals(List.of(), reasons(OPEN, CLOSED));
        assertTrue(reasons(CLOSED, OPEN).get(0).startsWith("#/additionalProperties"));
    }

    @Test
    void shouldAcceptNewRequiredPropertiesWithADefault() throws InvalidSchemaException {
        String required =
                "{'properties':{'a':{'type':'string','default':''}},'required':['a'],'additionalProperties':false}";

        assertEquals(List.of(), reasons(required, CLOSED));
        assertEquals(1, reasons(required.replace(",'default':''", ""), CLOSED).size());
    }

    @Test
    void shouldCompareObjectsWithADistinguishingConstant() throws InvalidSchemaException {
        String cat =
                "{'type':'object','properties':{'kind':{'const':'cat'},'age':{'type':'integer'}},'required':['kind']}";
        String dog = "{'type':'object','properties':{'kind':{'const':'dog'}},'required':['kind']}";
        String one = "{'oneOf':[" + cat + "," + dog + "]}";

        assertEquals(List.of(), reasons(one.replace("integer", "number"), one));
        assertEquals(List.of(), reasons("{'oneOf':[{'type':'null'}," + cat + "," + dog + "]}", one));
        assertTrue(!reasons(one.replace("integer", "string"), one).isEmpty());
    }

    /** Compares our decision with the values that another library accepts. */
    @Test
    void shouldNeverAcceptAReaderThatRejectsAValueOfTheWriter() throws InvalidSchemaException {
        Random random = new Random(7);
        RandomJson generator = new RandomJson(random);
        List<String> values = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            values.add(generator.value(3));
        }
        SchemaRegistry registry = SchemaRegistry.withDefaultDialect(Dialects.getDraft7());
        int accepted = 0;
        for (int i = 0; i < 3000; i++) {
            String writer = generator.schema(3);
            String reader = random.nextInt(3) == 0 ? generator.schema(3) : generator.changed(writer);
            if (!writer.equals(reader) && reasons(reader, writer).isEmpty()) {
                accepted++;
                Schema writerSchema = registry.getSchema(writer, InputFormat.JSON);
                Schema readerSchema = registry.getSchema(reader, InputFormat.JSON);
                for (String value : values) {
                    assertTrue(
                            !writerSchema.validate(value, InputFormat.JSON).isEmpty()
                                    || readerSchema
                                            .validate(value, InputFormat.JSON)
                                            .isEmpty(),
                            () -> reader + " rejects " + value + " of " + writer);
                }
            }
        }
        assertTrue(accepted > 200, "Only " + accepted + " pairs were accepted");
    }
}
