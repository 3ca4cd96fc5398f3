package io.barnabas.schema.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.json.ExactJson;
import io.barnabas.schema.protobuf.ProtobufSchema;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, ' stands for ", and each record has the one field f. */
class PlainJsonTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String VARIABLE_SCALE_DECIMAL =
            "{'type':'record','name':'io.debezium.data.VariableScaleDecimal',"
                    + "'fields':[{'name':'scale','type':'int'},{'name':'value','type':'bytes'}]}";

    static final String PROTO_HEADER = Stream.of(
                    "google/protobuf/timestamp",
                    "google/protobuf/duration",
                    "google/protobuf/wrappers",
                    "google/protobuf/struct",
                    "google/protobuf/field_mask",
                    "google/protobuf/any",
                    "google/type/date",
                    "google/type/timeofday",
                    "google/type/money",
                    "google/type/decimal",
                    "confluent/type/decimal")
            .map(file -> "import '" + file + ".proto';")
            .collect(Collectors.joining("", "syntax = 'proto3';", ""));

    /** Expands {@code int:date} and {@code bytes:decimal(9,2)}. */
    static String avroType(String type) {
        return type.replaceAll("(\\w+):([a-z-]+)(\\(.*?\\))?", "{'type':'$1','logicalType':'$2'$3}")
                .replaceAll("\\((\\d+),(\\d+)\\)", ",'precision':$1,'scale':$2")
                .replaceAll("'fixed(\\d+)'", "'fixed','name':'FIXED','size':$1")
                .replace('\'', '"');
    }

    private static SchemaText schema(SchemaType format, String type) {
        return SchemaText.of(
                format,
                format == SchemaType.AVRO
                        ? avroType("{'type':'record','name':'R','fields':[{'name':'f','type':" + type + "}]}")
                        : PROTO_HEADER + "message M { " + type + " f = 1; }");
    }

    static String show(SchemaText schema, byte[] payload) {
        byte[] indexes = new byte[schema.type() == SchemaType.PROTOBUF ? 1 : 0];
        return new RecordJson((id, subject) -> schema, Map.of())
                .apply("s", SchemaPrefix.join(SchemaPrefix.prepend(7, indexes), payload));
    }

    static byte[] store(SchemaText schema, String text) throws Exception {
        JsonNode value = ExactJson.read(new JsonFactory().createParser(text));
        return schema.type() == SchemaType.AVRO
                ? JsonToAvro.convert(AvroSchema.parse(schema).schema(), value, true)
                : JsonToProtobuf.convert(
                        ProtobufSchema.parse(schema).messages(List.of(0)).get(0), value);
    }

    private static String record(String field) {
        return "{\"f\":" + field.replace('\'', '"') + "}";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            AVRO | bytes:decimal(9,2) | 043ca7 | 155.27
            AVRO | bytes:decimal(9,8) | 0201 | 0.00000001
            AVRO | bytes:decimal(19,2) | 107fffffffffffffff | 92233720368547758.07
            AVRO | fixed3:decimal(6,2) | ffff9c | -1.00
            AVRO | bytes:big-decimal | 080404e204 | 12.50
            AVRO | VARIABLE | 04043232 | 128.50
            AVRO | ['null',VARIABLE] | 020202ff | -0.1
            AVRO | VARIABLE | 0400 | {'scale':2,'value':{'$raw':''}}
            AVRO | VARIABLE | feffffff0f0201 | {'scale':2147483647,'value':{'$raw':'AQ=='}}
            AVRO | int:date | a6c502 | '2027-01-01'
            AVRO | int:time-millis | d00f | '00:00:01'
            AVRO | long:timestamp-micros | 01 | '1969-12-31T23:59:59.999999Z'
            AVRO | long:local-timestamp-millis | 00 | '1970-01-01T00:00:00'
            AVRO | fixed16:uuid | 000102030405060708090a0b0c0d0e0f | '00010203-0405-0607-0809-0a0b0c0d0e0f'
            AVRO | fixed12:duration | 010000000200000003000000 | {'months':1,'days':2,'milliseconds':3}
            AVRO | ['null','string'] | 020261 | 'a'
            AVRO | ['null','string','long'] | 0402 | 1
            AVRO | ['int','long'] | 0202 | {'long':1}
            AVRO | ['string',int:date] | 0200 | {'int':'1970-01-01'}
            AVRO | ['string','float'] | 020000c07f | {'$raw':'NaN'}
            AVRO | 'bytes' | 02ff | {'$raw':'/w=='}
            AVRO | int:time-millis | 01 | {'$raw':-1}
            AVRO | string:uuid | 0261 | {'$raw':'a'}
            AVRO | bytes:decimal(9,2) | 00 | {'$raw':''}
            AVRO | bytes:decimal(2,0) | 0264 | {'$raw':'ZA=='}
            AVRO | bytes:decimal | 0264 | {'$raw':'ZA=='}
            AVRO | {'type':'bytes','logicalType':'decimal','precision':'6','scale':'2'} | 0264 | {'$raw':'ZA=='}
            AVRO | {'type':'bytes','logicalType':'decimal','precision':6,'scale':'2'} | 0264 | {'$raw':'ZA=='}
            AVRO | bytes:decimal(999999999,999999999) | 0264 | {'$raw':'ZA=='}
            AVRO | bytes:big-decimal | 0e0201ffffffff07 | {'$raw':'AgH/////Bw=='}
            PROTOBUF | uint64 | 08ffffffffffffffffff01 | 18446744073709551615
            PROTOBUF | confluent.type.Decimal | 0a080a0204e210041802 | 12.50
            PROTOBUF | google.type.Decimal | 0a050a03312e30 | 1.0
            PROTOBUF | google.type.Money | 0a0d0a03455552100c1880cab5ee01 | {'currencyCode':'EUR','amount':12.50}
            PROTOBUF | google.type.Date | 0a0708eb0f10011802 | '2027-01-02'
            PROTOBUF | google.type.TimeOfDay | 0a020808 | '08:00:00'
            PROTOBUF | google.protobuf.Timestamp | 0a020801 | '1970-01-01T00:00:01Z'
            PROTOBUF | google.protobuf.Duration | 0a020801 | '1s'
            PROTOBUF | google.protobuf.Int64Value | 0a00 | 0
            PROTOBUF | google.protobuf.FieldMask | 0a030a0161 | ['a']
            PROTOBUF | google.protobuf.Struct | 0a090a070a016112020800 | {'a':null}
            PROTOBUF | google.type.Date | 0a0410011802 | {'$raw':{'year':0,'month':1,'day':2}}
            PROTOBUF | confluent.type.Decimal | 0a090a016418ffffffff07 | {'$raw':{'value':'ZA==','precision':0,'scale':2147483647}}
            """)
    void shouldShowAndAcceptTheSameForm(SchemaType format, String type, String hex, String value) throws Exception {
        SchemaText schema = schema(format, type.replace("VARIABLE", VARIABLE_SCALE_DECIMAL));

        assertEquals(record(value), show(schema, HEX.parseHex(hex)));
        assertEquals(hex, HEX.formatHex(store(schema, record(value))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            AVRO | bytes:decimal(4,2) | 1.005
            AVRO | bytes:decimal(4,2) | 100
            AVRO | bytes:decimal(999999999,2) | '1e99999999'
            AVRO | bytes:decimal(999999999,99999999) | 1
            AVRO | fixed2000000000:decimal(4,2) | 1
            AVRO | bytes:decimal | '12.50'
            AVRO | 'long' | 9223372036854775808
            AVRO | int:date | 20819
            AVRO | int:date | '2027-02-30'
            AVRO | int:date | '+999999999-01-01'
            AVRO | long:timestamp-millis | '2027-01-01T00:00:00.0001Z'
            AVRO | long:timestamp-millis | '2027-01-01T00:00:00'
            AVRO | long:timestamp-nanos | '2300-01-01T00:00:00Z'
            AVRO | string:uuid | '1-2-3-4-5'
            AVRO | ['int','long'] | 1
            AVRO | ['int','string'] | null
            PROTOBUF | int64 | 9223372036854775808
            PROTOBUF | int64 | 1.5
            PROTOBUF | float | 1e39
            PROTOBUF | confluent.type.Decimal | '1e99999999'
            PROTOBUF | google.protobuf.Duration | '0.0000000001s'
            PROTOBUF | google.protobuf.Timestamp | '+10000-01-01T00:00:00Z'
            """)
    void shouldNameTheFieldOfAValueThatDoesNotFit(SchemaType format, String type, String value) {
        String message = assertThrows(RecordFormatException.class, () -> store(schema(format, type), record(value)))
                .getMessage();

        assertTrue(message.startsWith("Field f: expected"), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            message M { required int32 f = 1; } | {} | Field f is missing
            message M { oneof o { int32 e = 1; int32 f = 2; } } | {"e":1,"f":1} | Field f: expected no second
            message M { optional E f = 1; enum E { A = 0; } } | {"f":1} | Field f: expected one of [A]
            package google.protobuf; message BoolValue { optional BoolValue value = 1; } | true | fewer levels
            """)
    void shouldRefuseAnInvalidMessage(String schema, String value, String reason) {
        String message = assertThrows(
                        RecordFormatException.class, () -> store(SchemaText.of(SchemaType.PROTOBUF, schema), value))
                .getMessage();

        assertTrue(message.contains(reason), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "AVRO | {'type':'array','items':bytes:decimal(127,127)} | 020201",
                "PROTOBUF | repeated confluent.type.Decimal | 0a050a0101187f"
            })
    void shouldCountTheZerosOfDecimalsTowardsTheLimit(SchemaType format, String type, String element) {
        byte[] payload = HEX.parseHex(element.repeat(10_000));

        String message = assertThrows(RecordFormatException.class, () -> show(schema(format, type), payload))
                .getMessage();

        assertTrue(message.contains("too long as JSON"), message);
    }

    @Test
    void shouldReadADefaultAsTheSchemaHasIt() throws Exception {
        SchemaText schema = schema(SchemaType.AVRO, "bytes:decimal(9,2),'default':'1'");

        assertEquals(record("0.49"), show(schema, store(schema, "{}")));
    }
}
