package io.barnabas.schema.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonFactory;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.json.ExactJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.avro.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The check and the conversion of changed units. LONG(x) and INT(x) have a logical type, and DEC(n) and FIX(n) a scale.
 */
class AvroUnitsTest {
    private final List<String> notices = new ArrayList<>();

    private static AvroSchema field(String type) throws InvalidSchemaException {
        return parse("{'type':'record','name':'R','fields':[{'name':'a','type':" + type + "}]}");
    }

    private static AvroSchema parse(String text) throws InvalidSchemaException {
        return AvroSchema.parse(SchemaText.of(
                SchemaType.AVRO,
                text.replaceAll("LONG\\((.*?)\\)", "{'type':'long','logicalType':'$1'}")
                        .replaceAll("INT\\((.*?)\\)", "{'type':'int','logicalType':'$1'}")
                        .replaceAll("DBZ\\((.*?)\\)", "{'type':'long','connect.name':'io.debezium.time.$1'}")
                        .replaceAll("DEC\\((.)\\)", "{'type':'bytes','logicalType':'decimal','precision':8,'scale':$1}")
                        .replaceAll(
                                "FIX\\((.)\\)",
                                "{'type':'fixed','name':'F','size':4,'logicalType':'decimal','precision':8,'scale':$1}")
                        .replace('\'', '"')));
    }

    /** Takes and returns the JSON that the web console shows. */
    private String converted(Schema from, Schema to, String json) throws IOException {
        byte[] encoded =
                JsonToAvro.convert(from, ExactJson.read(new JsonFactory().createParser(json.replace('\'', '"'))), true);
        byte[] result = new AvroConversion(from, to, notices::add).convert(encoded);
        return AvroToJson.convert(to, new BinaryInput(result, 0), true).replace('"', '\'');
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "DEC(2)                 | DEC(4)                 | 12.50  | 12.5000",
                "DEC(4)                 | ['null',DEC(2)]        | -12.5000 | -12.50",
                "FIX(2)                 | FIX(4)                 | -0.01  | -0.0100",
                "LONG(timestamp-millis) | LONG(timestamp-micros) | '2026-01-01T00:00:00.001Z' | '2026-01-01T00:00:00.001Z'",
                "['null',LONG(timestamp-nanos)] | ['double',LONG(timestamp-millis),'null'] | '1969-01-01T00:00:00Z' | {'long':'1969-01-01T00:00:00Z'}",
                "INT(time-millis)       | LONG(time-micros)      | '23:59:59.999' | '23:59:59.999'",
                "DBZ(Timestamp)         | DBZ(MicroTimestamp)    | 5      | 5000",
                "{'type':'array','items':DEC(1)} | {'type':'array','items':DEC(2)} | [1.5] | [1.50]",
                "{'type':'map','values':DEC(1)}  | {'type':'map','values':DEC(2)}  | {'k':1.5} | {'k':1.50}"
            })
    void shouldRefuseAnotherUnitAsAVersionButConvertToIt(String from, String to, String value, String expected)
            throws Exception {
        String reasons = field(to).reasonsAgainstReading(field(from)).toString();

        assertTrue(reasons.startsWith("[a") && reasons.contains("(MEANING_CHANGED)"), reasons);
        assertEquals(List.of(), field(to).reasonsAgainstConverting(field(from).schema()));
        assertEquals(
                "{'a':" + expected + "}",
                converted(field(from).schema(), field(to).schema(), "{'a':" + value + "}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "INT(date)              | LONG(timestamp-millis)       | '2026-01-01'",
                "LONG(timestamp-millis) | LONG(local-timestamp-millis) | '2026-01-01T00:00:00Z'",
                "'int'                  | [LONG(timestamp-millis),'double'] | 1767225600",
                "DEC(2)                 | 'string'                     | 12.50",
                "'string'               | DEC(2)                       | '12.50'",
                "DEC(2)                 | {'type':'bytes','logicalType':'big-decimal'} | 12.50"
            })
    void shouldRefuseAnotherQuantity(String from, String to, String value) throws Exception {
        Schema writer = field(from).schema();
        AvroSchema reader = field(to);

        assertTrue(reader.reasonsAgainstConverting(writer).toString().contains("(MEANING_CHANGED)"));
        assertThrows(RecordFormatException.class, () -> converted(writer, reader.schema(), "{'a':" + value + "}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'long'                 | LONG(timestamp-millis)",
                "LONG(timestamp-millis) | 'long'",
                "DBZ(MicroTimestamp)    | LONG(local-timestamp-micros)",
                "'string'               | {'type':'string','logicalType':'uuid'}",
                "DEC(2)                 | {'type':'bytes','logicalType':'decimal','precision':20,'scale':2}",
                "DEC(2) | {'type':'bytes','connect.name':'org.apache.kafka.connect.data.Decimal','connect.parameters':{'scale':'2'}}"
            })
    void shouldAcceptChangesThatKeepTheMeaning(String from, String to) throws InvalidSchemaException {
        assertEquals(List.of(), field(to).reasonsAgainstReading(field(from)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "DEC(4)                 | DEC(2)                 | 0.1250",
                "DEC(2)                 | DEC(4)                 | 123456.00",
                "LONG(timestamp-micros) | LONG(timestamp-millis) | '2026-01-01T00:00:00.000001Z'",
                "LONG(timestamp-millis) | LONG(timestamp-nanos)  | '9999-01-01T00:00:00Z'",
                "'long'                 | 'double'               | 9007199254740993",
                "'int'                  | 'float'                | 16777217",
                "'bytes'                | 'string'               | {'$raw':'/w=='}"
            })
    void shouldRefuseAValueThatWouldChange(String from, String to, String value) throws InvalidSchemaException {
        Schema writer = field(from).schema();
        Schema reader = field(to).schema();

        String message = assertThrows(
                        RecordFormatException.class, () -> converted(writer, reader, "{'a':" + value + "}"))
                .getMessage();

        assertTrue(message.startsWith("a: the value would change"), message);
    }

    @Test
    void shouldFollowAliasesAndDefaultsAndReportEachLossOnce() throws Exception {
        Schema from = parse(
                        """
                {'type':'record','name':'Old','fields':[{'name':'price','type':DEC(2)},{'name':'gone','type':'int'},
                  {'name':'next','type':['null','Old']},{'name':'n','type':'int'},{'name':'s','type':'string'},
                  {'name':'e','type':{'type':'enum','name':'E','symbols':['A','B']}}]}""")
                .schema();
        Schema to = parse(
                        """
                {'type':'record','name':'New','aliases':['Old'],'fields':[{'name':'added','type':'int','default':3},
                  {'name':'e','type':{'type':'enum','name':'E','symbols':['X','A'],'default':'X'}},
                  {'name':'amount','aliases':['price'],'type':DEC(3)},{'name':'n','type':'float'},
                  {'name':'s','type':'bytes'},{'name':'next','type':['New','null']}]}""")
                .schema();
        String inner = "{'price':2.00,'gone':1,'next':null,'n':2,'s':'','e':'B'}";

        assertEquals(
                "{'added':3,'e':'A','amount':1.000,'n':1.0,'s':'a','next':"
                        + "{'added':3,'e':'X','amount':2.000,'n':2.0,'s':'','next':null}}",
                converted(from, to, "{'price':1.00,'gone':1,'next':" + inner + ",'n':1,'s':'a','e':'A'}"));
        assertEquals(
                List.of("lacks the field gone of New, which is left out", "lacks the symbol B of E, which becomes X"),
                notices);
    }
}
