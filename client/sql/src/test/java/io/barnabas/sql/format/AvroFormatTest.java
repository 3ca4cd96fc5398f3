package io.barnabas.sql.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.schema.SchemaType;
import io.barnabas.schema.serde.SchemaPrefix;
import io.barnabas.sql.output.LiveTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.utils.LogicalTypeParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroFormatTest {
    private final SampleTopic topic = new SampleTopic();

    /** The columns are the type, its stored value, the SQL type, the value in JSON, and the value in a table in India. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            'int','logicalType':'date' | 20454 | DATE | '2026-01-01' | 2026-01-01
            'int','logicalType':'date' | -719162 | DATE | '0001-01-01' | 0001-01-01
            'int','logicalType':'time-millis' | 3723004 | TIME(3) | '01:02:03.004' | 01:02:03.004
            'int','logicalType':'time-millis' | 0 | TIME(3) | '00:00:00' | 00:00:00
            'long','logicalType':'time-micros' | 86399999999 | STRING | '23:59:59.999999' | 23:59:59.999999
            'long','logicalType':'timestamp-millis' | -1 | TIMESTAMP_LTZ(3) | '1969-12-31T23:59:59.999Z' | 1970-01-01 05:29:59.999
            'long','logicalType':'timestamp-micros' | 1767225600000001 | TIMESTAMP_LTZ(6) | '2026-01-01T00:00:00.000001Z' \
            | 2026-01-01 05:30:00.000001
            'long','logicalType':'timestamp-micros' | -1 | TIMESTAMP_LTZ(6) | '1969-12-31T23:59:59.999999Z' \
            | 1970-01-01 05:29:59.999999
            'long','logicalType':'timestamp-nanos' | -1000000001 | TIMESTAMP_LTZ(9) | '1969-12-31T23:59:58.999999999Z' \
            | 1970-01-01 05:29:58.999999999
            'long','logicalType':'local-timestamp-millis' | -86400000 | TIMESTAMP(3) | '1969-12-31T00:00:00' | 1969-12-31 00:00:00
            'long','logicalType':'local-timestamp-micros' | -1 | TIMESTAMP(6) | '1969-12-31T23:59:59.999999' \
            | 1969-12-31 23:59:59.999999
            'long','logicalType':'local-timestamp-nanos' | 1767225600000000010 | TIMESTAMP(9) | '2026-01-01T00:00:00.00000001' \
            | 2026-01-01 00:00:00.000000010
            'bytes','logicalType':'decimal','precision':5,'scale':2 | '\\u00ff\\u0038' | DECIMAL(5, 2) | -2.00 | -2.00
            'bytes','logicalType':'decimal','precision':20,'scale':9 | '\\u0001' | DECIMAL(20, 9) | 0.000000001 | 0.000000001
            'bytes','logicalType':'decimal','precision':50,'scale':1 | '\\u000f' | STRING | '1.5' | 1.5
            'fixed','name':'F','size':3,'logicalType':'decimal','precision':6,'scale':3 | '\\u00ff\\u00ff\\u00fe' | DECIMAL(6, 3) \
            | -0.002 | -0.002
            'bytes','logicalType':'big-decimal' | '\\u0002\\u00f1\\u0004' | STRING | '-0.15' | -0.15
            'string','logicalType':'uuid' | '30313233-3435-3637-3839-616263646566' | STRING \
            | '30313233-3435-3637-3839-616263646566' | 30313233-3435-3637-3839-616263646566
            'fixed','name':'F','size':16,'logicalType':'uuid' | '0123456789abcdef' | STRING \
            | '30313233-3435-3637-3839-616263646566' | 30313233-3435-3637-3839-616263646566
            'fixed','name':'F','size':12,'logicalType':'duration' \
            | '\\u0001\\u0000\\u0000\\u0000\\u0002\\u0000\\u0000\\u0000\\u00ff\\u00ff\\u00ff\\u00ff' \
            | ROW<months BIGINT, days BIGINT, milliseconds BIGINT> | {'months':1,'days':2,'milliseconds':4294967295} \
            | {'months':1,'days':2,'milliseconds':4294967295}
            'long','logicalType':'unknown' | -7 | BIGINT | -7 | -7
            'string','logicalType':'date' | 'invalid' | STRING | 'invalid' | invalid
            'enum','name':'F','symbols':['A','B'] | 'B' | STRING | 'B' | B
            'fixed','name':'F','size':2 | 'ab' | BYTES | 'YWI=' | YWI=
            'float' | 0.1 | FLOAT | 0.1 | 0.1
            'double' | 'NaN' | DOUBLE | 'NaN' | NaN
            """)
    void shouldReadPrintAndWriteEachType(String type, String stored, String sql, String json, String cell)
            throws Exception {
        // Given: the type alone, and within each kind of container
        String schema = "{'type':" + type + "}";
        boolean isNamed = type.contains("'name'");
        String again = isNamed ? "'F'" : schema;
        String member = isNamed ? "'F'" : type.split(",", -1)[0];
        int id = topic.registerRecord(
                ("{'name':'v','type':%s},{'name':'in','type':{'type':'record','name':'In','fields':"
                                + "[{'name':'m','type':{'type':'map','values':{'type':'array','items':[%s,'null']}}}]}}")
                        .formatted(schema, again));
        byte[] value = topic.addAvro(id, "{'v':%s,'in':{'m':{'k':[null,{%s:%s}]}}}".formatted(stored, member, stored));

        // Then
        assertEquals("ROW<v " + sql + ", in ROW<m MAP<STRING, ARRAY<" + sql + ">>>>", topic.columns());
        assertEquals("{'v':" + json + ",'in':{'m':{'k':[null," + json + "]}}}", topic.json(value));
        assertEquals(SampleTopic.quoted(cell), firstCell(value));
        assertArrayEquals(value, topic.write(topic.read(value)));
    }

    private String firstCell(byte[] value) throws IOException {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(screen, true, StandardCharsets.UTF_8);
        LiveTable table = new LiveTable(out, List.of("v"), 24, 80, ZoneId.of("Asia/Kolkata"));
        table.add(SampleTopic.external(topic.format(), topic.read(value)));
        table.finish();
        return screen.toString(StandardCharsets.UTF_8).lines().toList().get(2);
    }

    @Test
    void shouldReadOlderVersionsWithTheColumnsOfTheNewest() throws Exception {
        // Given
        int old = topic.registerRecord(
                """
                {'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}},{'name':'gone','type':['int','string']},
                {'name':'count','type':'int'},{'name':'note','type':'bytes'}""");
        int newer = topic.registerRecord(
                """
                {'name':'at','type':{'type':'long','logicalType':'timestamp-micros'}},
                {'name':'n','aliases':['count'],'type':'double'},{'name':'note','type':'string'},
                {'name':'day','type':{'type':'int','logicalType':'date'},'default':1},
                {'name':'wrong','type':'int','default':'x'}""");
        topic.addAvro(newer, "{'at':0,'n':1,'note':'','day':0,'wrong':0}");

        // When
        byte[] last = topic.addAvro(old, "{'at':1000,'gone':{'int':1},'count':2,'note':'a'}");

        // Then
        assertEquals(
                "{'at':'1970-01-01T00:00:01Z','n':2.0,'note':'a','day':'1970-01-02','wrong':null}", topic.json(last));
    }

    @Test
    void shouldReadAnOlderUnitOfDebeziumInTheUnitOfTheColumn() throws Exception {
        SampleTopic topic = new SampleTopic();
        String field = "{'name':'at','type':{'type':'long','connect.name':'io.debezium.time.%s'}}";
        int millis = topic.registerRecord(field.formatted("Timestamp"));
        int nanos = topic.registerRecord(field.formatted("NanoTimestamp"));
        topic.addAvro(topic.registerRecord(field.formatted("MicroTimestamp")), "{'at':0}");

        assertEquals("{'at':5000}", topic.json(topic.addAvro(millis, "{'at':5}")));
        assertThrows(UnfitValueException.class, () -> topic.read(topic.addAvro(nanos, "{'at':5}")));
    }

    @Test
    void shouldNotReadTheBytesOfADecimalAsText() throws Exception {
        SampleTopic topic = new SampleTopic();
        int old = topic.registerRecord("{'name':'a','type':{'type':'bytes','logicalType':'decimal','precision':4}}");
        topic.addAvro(topic.registerRecord("{'name':'a','type':'string'}"), "{'a':'65'}");

        assertThrows(UnfitValueException.class, () -> topic.read(topic.addAvro(old, "{'a':'A'}")));
    }

    @Test
    void shouldPreferTheNameOfAFieldToItsAlias() throws Exception {
        // Given
        int old = topic.registerRecord("{'name':'total','type':'int'},{'name':'net','type':'int'}");
        topic.addAvro(topic.registerRecord("{'name':'total','aliases':['net'],'type':'int'}"), "{'total':0}");

        // Then
        assertEquals("{'total':12}", topic.json(topic.addAvro(old, "{'total':12,'net':10}")));
    }

    @Test
    void shouldSkipAnotherTypeEvenIfItHasTheSameFields() throws Exception {
        // Given
        String schema = "{'type':'record','name':%s,'fields':[{'name':'amount','type':'int'}]}";
        int former = topic.register(SchemaType.AVRO, schema.formatted("'Sale'"));
        int refund = topic.register(SchemaType.AVRO, schema.formatted("'Refund'"));
        int payment = topic.register(SchemaType.AVRO, schema.formatted("'Payment','aliases':['Sale']"));
        topic.addAvro(payment, "{'amount':1}");
        topic.addAvro(payment, "{'amount':2}");

        // Then
        assertEquals("{'amount':3}", topic.json(topic.addAvro(former, "{'amount':3}")));
        assertThrows(IOException.class, () -> topic.read(topic.addAvro(refund, "{'amount':4}")));
    }

    @Test
    void shouldNotGiveTheScaleOfTheTableToAnInvalidDecimal() throws Exception {
        // Given
        String field = "{'name':'a','type':{'type':'bytes','logicalType':'decimal',%s}}";
        int quoted = topic.registerRecord(field.formatted("'precision':'6','scale':'2'"));
        int valid = topic.registerRecord(field.formatted("'precision':6,'scale':0"));
        topic.addAvro(valid, "{'a':'d'}");
        topic.addAvro(valid, "{'a':'d'}");
        byte[] one = topic.addAvro(quoted, "{'a':'d'}");

        // Then: 1.00 does not become 100
        assertEquals("ROW<a DECIMAL(6, 0)>", topic.columns());
        assertThrows(UnfitValueException.class, () -> topic.read(one));
    }

    @Test
    void shouldRefuseRecordsThatCanNeverBeRead() throws Exception {
        // Given
        int id = topic.registerRecord(
                "{'name':'a','type':{'type':'array','items':'null'}},{'name':'b','type':'string'}");
        topic.addAvro(id, "{'a':[],'b':''}");
        int other = topic.register(SchemaType.AVRO, "{'type':'record','name':'Other','fields':[]}");

        // Then: a billion items, a text of 1 GB, another type, an unknown schema
        for (byte[] value : List.of(
                SchemaPrefix.prepend(id, new byte[] {-128, -128, -128, -128, 8, 0, 0}),
                SchemaPrefix.prepend(id, new byte[] {0, -128, -128, -128, -128, 8}),
                SchemaPrefix.prepend(other, new byte[0]),
                SchemaPrefix.prepend(99, new byte[2]))) {
            assertThrows(IOException.class, () -> topic.read(value));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            ['null','int','string'] | the field v has a union of the types [null, int, string], which SQL does not support
            ['null','R'] | the field v has the recursive type R, which SQL does not support
            """)
    void shouldNameAnUnsupportedType(String type, String message) throws Exception {
        // Given
        topic.addAvro(topic.registerRecord("{'name':'v','type':" + type + "}"), "{'v':null}");

        // Then
        assertEquals(message, assertThrows(IOException.class, topic::format).getMessage());
    }

    @Test
    void shouldRefuseASchemaWithBillionsOfFields() {
        // Given
        String type = "{'type':'fixed','name':'T0','size':0}";
        for (int i = 1; i < 40; i++) {
            type = "{'type':'record','name':'T%d','fields':[{'name':'a','type':%s},{'name':'b','type':'T%d'}]}"
                    .formatted(i, type, i - 1);
        }
        topic.add(topic.register(SchemaType.AVRO, type), new byte[0]);

        // Then
        assertTrue(assertThrows(IOException.class, topic::format).getMessage().contains("more than 10000 fields"));
    }

    @Test
    void shouldNotWriteWhatTheSchemaForbids() throws Exception {
        // Given
        topic.addAvro(
                topic.registerRecord("{'name':'v','type':{'type':'enum','name':'E','symbols':['A']}}"), "{'v':'A'}");

        // Then
        for (StringData value : new StringData[] {null, StringData.fromString("B")}) {
            String message = assertThrows(IllegalArgumentException.class, () -> topic.write(GenericRowData.of(value)))
                    .getMessage();
            assertTrue(message.contains("does not allow the value"), message);
        }
    }

    @Test
    void shouldKeepTheTypesOfADeclaredTable() throws IOException {
        // Given
        RowType row = (RowType) LogicalTypeParser.parse(
                "ROW<a TIMESTAMP_LTZ(6), b TIMESTAMP(9), c DECIMAL(10, 2), d DATE, e TIME(3),"
                        + " f MAP<STRING, ARRAY<ROW<f ROW<g BYTES>>>>>",
                getClass().getClassLoader());

        // Then
        assertEquals(row, AvroTypes.row(AvroTypes.schema(row)));
    }
}
