package io.barnabas.sql.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonSchemaFormatTest {
    private final SampleTopic topic = new SampleTopic();

    @Test
    void shouldTakeTheColumnsFromTheNewestSchemaAndItsReferences() throws IOException {
        // Given
        int old = topic.register(SchemaType.JSON, "{'properties':{'n':{'type':'integer'}}}");
        String schema =
                """
                {'type':'object','allOf':[{'properties':{'n':{'type':['number','null']}}}],'properties':{
                 'at':{'type':'string','format':'date-time'},'day':{'type':'string','format':'date'},
                 'geo':{'oneOf':[{'type':'null'},{'$ref':'geo.json'}]},'level':{'enum':[1,2]},
                 'counts':{'type':'object','additionalProperties':{'type':'integer'}},
                 'children':{'type':'array','items':{'$ref':'#'}},'any':{'type':['string','boolean']}}}""";
        String geo = "{'properties':{'zip':{'$ref':'#/definitions/zip'}},'definitions':{'zip':{'type':'integer'}}}";
        int newer = topic.register(new SchemaText(
                SchemaType.JSON, SampleTopic.quoted(schema), List.of(), Map.of("geo.json", SampleTopic.quoted(geo))));
        byte[] first = topic.add(
                newer,
                SampleTopic.bytes(
                        "{'at':'1969-12-31T23:00:00.000001-00:30','day':'1900-01-31','geo':{'zip':1},'counts':{'a':2},'any':true}"));
        byte[] last = topic.add(old, SampleTopic.bytes("{'n':1}"));

        // Then
        assertEquals(
                "ROW<at TIMESTAMP_LTZ(9), day DATE, geo ROW<zip BIGINT>, level BIGINT, counts MAP<STRING, BIGINT>,"
                        + " children ARRAY<STRING>, any STRING, n DECIMAL(38, 18)>",
                topic.columns());
        assertEquals(
                "{'at':'1969-12-31T23:30:00.000001Z','day':'1900-01-31','geo':{'zip':1},'level':null,'counts':{'a':2},"
                        + "'children':null,'any':'true','n':null}",
                topic.json(first));
        assertTrue(topic.json(last).endsWith("'n':1.0}"), topic.json(last));
        assertFalse(RowWriter.canWrite(topic.format()));
    }

    @Test
    void shouldTellAmountsFromMeasurementsByTheRecords() throws IOException {
        // Given
        int id = topic.register(SchemaType.JSON, "{'properties':{'price':{'type':'number'},'p':{'type':'number'}}}");

        // When
        byte[] value = topic.add(id, SampleTopic.bytes("{'price':1234567890123456.78,'p':1e-300,'note':'a'}"));

        // Then
        assertEquals("{'price':1234567890123456.78,'p':1.0E-300}", topic.json(value));
        assertEquals("note", topic.unknownField(value));
    }

    @Test
    void shouldLookAtTheRecordsIfTheSchemaNamesNoProperties() throws IOException {
        // Given
        topic.add(topic.register(SchemaType.JSON, "{'type':'object'}"), SampleTopic.bytes("{'n':1}"));

        // Then
        assertEquals("ROW<n BIGINT>", topic.columns());
    }
}
