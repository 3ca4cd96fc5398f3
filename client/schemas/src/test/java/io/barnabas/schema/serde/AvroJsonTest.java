package io.barnabas.schema.serde;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.io.JsonEncoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroJsonTest {
    private static final Schema ALL = schema(
            """
            {"type":"record","name":"R","namespace":"n","fields":[
              {"name":"nothing","type":"null"}, {"name":"yes","type":"boolean"},
              {"name":"i","type":"int"}, {"name":"l","type":"long"}, {"name":"f","type":"float"}, {"name":"d","type":"double"},
              {"name":"s","type":"string"}, {"name":"b","type":"bytes"},
              {"name":"fixed","type":{"type":"fixed","name":"F","size":2}},
              {"name":"e","type":{"type":"enum","name":"E","symbols":["A","B"]}},
              {"name":"date","type":{"type":"int","logicalType":"date"}},
              {"name":"u","type":["null","string","E"]}, {"name":"v","type":["null","string","E"]},
              {"name":"a","type":{"type":"array","items":"int"}},
              {"name":"m","type":{"type":"map","values":["null","R"]}}
            ]}""");
    private static final String TEXT =
            "{\"nothing\":null,\"yes\":true,\"i\":-1,\"l\":9007199254740993,\"f\":1.5,\"d\":0.1,\"s\":\"ä\\n"
                    + "\",\"b\":\"\\u0000ÿ\",\"fixed\":\"ab\",\"e\":\"B\",\"date\":19000,\"u\":{\"string\":\"x\"},"
                    + "\"v\":{\"n.E\":\"A\"},\"a\":[1,2],\"m\":{\"k\":null}}";

    private static Schema schema(String text) {
        return new Schema.Parser().parse(text);
    }

    @Test
    void shouldReadAndWriteTheSameTextAsAvro() throws IOException {
        byte[] value = AvroJson.fromJson(ALL, TEXT);

        assertEquals(TEXT, AvroJson.toJson(ALL, value));
        Object datum =
                new GenericDatumReader<>(ALL).read(null, DecoderFactory.get().binaryDecoder(value, null));
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        JsonEncoder encoder = EncoderFactory.get().jsonEncoder(ALL, json);
        new GenericDatumWriter<>(ALL).write(datum, encoder);
        encoder.flush();
        assertEquals(TEXT, json.toString(StandardCharsets.UTF_8));
    }

    @Test
    void shouldReadBlocksWithTheirSize() {
        // Two items in a block of 2 bytes, then one item in a block without a size.
        assertEquals(
                "[1,2,3]",
                AvroJson.toJson(schema("{\"type\":\"array\",\"items\":\"int\"}"), new byte[] {3, 4, 2, 4, 2, 6, 0}));
    }

    @Test
    void shouldUseDefaultsForMissingFields() {
        Schema schema = schema(
                "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"a\",\"type\":\"int\",\"default\":3}]}");

        assertArrayEquals(new byte[] {6}, AvroJson.fromJson(schema, "{}"));
    }

    private static Schema withDefault(String type, String value) {
        String text =
                "{'type':'record','name':'R','fields':[{'name':'a','type':" + type + ",'default':" + value + "}]}";
        return new Schema.Parser().setValidateDefaults(false).parse(text.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "['null','R'] | null | null",
                "['string','null'] | null | null",
                "['null','int','string'] | 'x' | {'string':'x'}",
                "'double' | 'NaN' | 'NaN'",
                "{'type':'array','items':['null','long']} | [1,null] | [{'long':1},null]",
                "['null',{'type':'record','name':'S','fields':[{'name':'b','type':'int','default':2}]}] | {} | {'S':{'b':2}}"
            })
    void shouldReadDefaultsWhoseUnionsNameNoType(String type, String value, String shown) {
        Schema schema = withDefault(type, value);

        assertEquals(
                "{\"a\":" + shown.replace('\'', '"') + "}", AvroJson.toJson(schema, AvroJson.fromJson(schema, "{}")));
    }

    @Test
    void shouldNotLetDefaultsFillTheHeap() {
        Schema padded = withDefault("{'type':'fixed','name':'F','size':2000000}", "''");
        Schema endless = withDefault("'R'", "{}");
        Schema repeated = Schema.createArray(withDefault("'string'", "'" + "x".repeat(100_000) + "'"));

        assertThrows(RecordFormatException.class, () -> AvroJson.fromJson(padded, "{}"));
        assertThrows(RecordFormatException.class, () -> AvroJson.fromJson(repeated, "[" + "{},".repeat(20) + "{}]"));
        assertThrows(RecordFormatException.class, () -> AvroJson.fromJson(endless, "{}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'int' | 'x' | Expected a whole number of 32 bits, but found 'x'",
                "'int' | 3000000000 | Expected a whole number of 32 bits",
                "'int' | 1 2 | The text is not JSON",
                "['null','string'] | 'x' | Expected null or {'string': ...}, but found 'x'",
                "{'type':'record','name':'R','fields':[{'name':'a','type':{'type':'array','items':'int'}}]} |"
                        + " {'a':[1,null]} | Field a.1: expected a whole number",
                "{'type':'record','name':'R','fields':[{'name':'a','type':'int'}]} | {} | Field a is missing",
                "{'type':'record','name':'R','fields':[]} | {'b':1} | R has no field b",
                "{'type':'enum','name':'E','symbols':['A']} | 'B' | Expected one of [A]"
            })
    void shouldNameTheMistake(String schema, String text, String message) {
        RecordFormatException mistake = assertThrows(
                RecordFormatException.class,
                () -> AvroJson.fromJson(schema(schema.replace('\'', '"')), text.replace('\'', '"')));

        assertTrue(mistake.getMessage().startsWith(message.replace('\'', '"')), mistake.getMessage());
    }

    @Test
    void shouldNotTrustLengthsOfRecords() {
        byte[] hugeCount = {-2, -1, -1, -1, 15, 0};
        byte[] deep = new byte[100_000];
        Arrays.fill(deep, (byte) 2);
        Schema list = schema(
                "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"next\",\"type\":[\"null\",\"R\"]}]}");

        for (String type : new String[] {
            "\"bytes\"",
            "\"string\"",
            "{\"type\":\"array\",\"items\":\"null\"}",
            "{\"type\":\"array\",\"items\":\"int\"}"
        }) {
            assertThrows(RecordFormatException.class, () -> AvroJson.toJson(schema(type), hugeCount), type);
        }
        assertThrows(RecordFormatException.class, () -> AvroJson.toJson(list, deep));
        assertThrows(RecordFormatException.class, () -> AvroJson.toJson(list, new byte[] {8}));
    }

    @Test
    void shouldNotMakeALargeNumberInfinite() {
        assertThrows(RecordFormatException.class, () -> AvroJson.fromJson(Schema.create(Schema.Type.FLOAT), "1e39"));
        assertThrows(RecordFormatException.class, () -> AvroJson.fromJson(Schema.create(Schema.Type.DOUBLE), "1e309"));
    }
}
