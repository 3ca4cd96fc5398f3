package io.barnabas.schema.serde;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.serde.RecordText.Decoded;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordTextTest {
    private static final String PROTO =
            """
            syntax = "proto3";
            import "google/protobuf/timestamp.proto";
            import "google/protobuf/duration.proto";
            import "google/protobuf/wrappers.proto";
            import "google/protobuf/struct.proto";
            message First { }
            message M {
              string some_text = 1; int64 big = 2; repeated sint32 list = 3; map<string, E> map = 4; bytes data = 5; E e = 6;
              optional int32 maybe = 7; oneof x { bool yes = 8; M inner = 9; }
              google.protobuf.Timestamp time = 10; google.protobuf.Duration length = 11;
              google.protobuf.Int64Value wrapped = 12; google.protobuf.Struct any = 13;
              enum E { ZERO = 0; ONE = 1; }
              message Nested { double d = 1; }
            }
            """;

    private static String json(SchemaText schema, byte[] value) {
        return new RecordText((id, subject) -> schema)
                .decode("s", SchemaPrefix.prepend(7, value))
                .json();
    }

    private static String protobuf(String hex) {
        return json(SchemaText.of(SchemaType.PROTOBUF, PROTO), HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    private static String plain(SchemaType type, String schema, String hex) {
        byte[] data = SchemaPrefix.prepend(7, HexFormat.of().parseHex(hex.replace(" ", "")));
        return new RecordJson((id, subject) -> SchemaText.of(type, schema), Map.of()).apply("s", data);
    }

    @Test
    void shouldGiveFiltersAvrosDecimalsAsNumbersAndUnionsWithoutNames() {
        String schema =
                """
                {"type": "record", "name": "R", "fields": [
                  {"name": "a", "type": ["null", {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}]},
                  {"name": "b", "type": {"type": "fixed", "name": "F", "size": 1, "logicalType": "decimal", "precision": 2}},
                  {"name": "c", "type": ["null", "bytes"]}]}""";

        assertEquals("{\"a\":19.99,\"b\":-1,\"c\":\"A\"}", plain(SchemaType.AVRO, schema, "02 04 07cf ff 02 02 41"));
    }

    @Test
    void shouldGiveFiltersProtobufsLongsAsNumbersAlsoIfTheyAreAbsent() {
        String schema = "syntax = 'proto3'; message M { string s = 1; repeated uint64 u = 2; int64 absent = 3; }";

        assertEquals(
                "{\"s\":\"1\",\"u\":[18446744073709551615],\"absent\":0}",
                plain(SchemaType.PROTOBUF, schema, "00 0a0131 10ffffffffffffffffff01"));
    }

    @Test
    void shouldHaveAHeaderWithTheId() {
        byte[] data = SchemaPrefix.prepend(258, new byte[] {9});

        assertArrayEquals(new byte[] {0, 0, 0, 1, 2, 9}, data);
        assertEquals(SchemaId.of(258), SchemaPrefix.schemaId(data));
        assertThrows(RecordFormatException.class, () -> new RecordText((id, subject) -> null)
                .decode("s", new byte[] {0, 1}));
        assertThrows(RecordFormatException.class, () -> new RecordText((id, subject) -> null)
                .decode("s", "hello".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void shouldShowAvroAndJson() {
        assertEquals("\"a\"", json(SchemaText.of(SchemaType.AVRO, "\"string\""), new byte[] {2, 'a'}));
        assertEquals("{ }", json(SchemaText.of(SchemaType.JSON, "{}"), "{ }".getBytes(StandardCharsets.UTF_8)));
        assertEquals(
                new Decoded(SchemaId.of(7), SchemaType.AVRO, "1"),
                new RecordText((id, subject) -> SchemaText.of(SchemaType.AVRO, "\"int\""))
                        .decode("s", SchemaPrefix.prepend(7, new byte[] {2})));
    }

    @Test
    void shouldFindTheMessageOfARecord() {
        assertEquals("{}", protobuf("00"));
        assertEquals("{}", protobuf("02 00"));
        assertEquals("{\"d\":0.0}", protobuf("04 02 00"));
        assertEquals("{\"d\":0.0}", protobuf("04 02 02"), "The position with the entries of maps");
        assertThrows(RecordFormatException.class, () -> protobuf("02 08"));
    }

    @Test
    void shouldNotGuessAMessageBesideAMap() {
        // Given: Python writes these bytes for a Payment, and Java with normalize.schemas for a Refund
        SchemaText schema = SchemaText.of(
                SchemaType.PROTOBUF,
                """
                syntax = "proto3";
                message Order {
                  map<string, string> tags = 1;
                  message Payment { int32 paid = 1; }
                  message Refund { int32 refunded = 1; }
                }""");
        byte[] data = SchemaPrefix.prepend(7, HexFormat.of().parseHex("040002" + "0832"));

        // When
        String error = assertThrows(
                        RecordFormatException.class, () -> new RecordText((id, subject) -> schema).decode("s", data))
                .getMessage();

        // Then
        assertTrue(error.contains("Order.Payment or Order.Refund") && error.contains("protobuf.message.0.1"), error);
        assertEquals(
                "{\"paid\":50}",
                new RecordJson((id, subject) -> schema, Map.of("protobuf.message.0.1", "Order.Payment"))
                        .apply("s", data));
    }

    @Test
    void shouldNotShowOnlyTheLastPartOfAMessage() {
        assertThrows(RecordFormatException.class, () -> protobuf("02 02 4a 02 10 01 4a 02 30 01"));
    }

    @Test
    void shouldRefuseInvalidMessageIndexes() {
        assertThrows(RecordFormatException.class, () -> protobuf("01"), "a count of -1");
        assertThrows(RecordFormatException.class, () -> protobuf("02 80 80 80 80 20"), "the index 2^32");
    }

    /** The bytes and the text are from Google's library for Python. */
    @Test
    void shouldShowAllTypesOfProtobuf() throws JsonProcessingException {
        String json = protobuf("0202"
                + "0a01611081808080808080101a02010422050a016b10012a01ff300138004a024000520b08a5facdac0610809bee02"
                + "5a1608ffffffffffffffffff011080b6ca91feffffffff01620208056a2f0a1b0a016c121632140a0911000000000000f03f"
                + "0a031a01780a0220010a070a016e120208000a070a016f12022a00");

        ObjectMapper mapper = new ObjectMapper();
        assertEquals(
                mapper.readTree(
                        """
                        {"someText": "a", "big": "9007199254740993", "list": [-1, 2], "map": {"k": "ONE"}, "data": "/w==",
                        "e": "ONE", "maybe": 0, "inner": {"yes": false, "someText": "", "big": "0", "list": [], "map": {},
                        "data": "", "e": "ZERO"}, "time": "2024-01-02T03:04:05.006Z", "length": "-1.500s", "wrapped": "5",
                        "any": {"l": [1.0, "x", true], "n": null, "o": {}}}"""),
                mapper.readTree(json));
    }

    @Test
    void shouldShowGroupsAndBuiltInTypes() {
        SchemaText schema = SchemaText.of(
                SchemaType.PROTOBUF,
                """
                import "google/type/date.proto"; import "confluent/type/decimal.proto";
                message M {
                  repeated group Line = 1 { optional int32 n = 1; }
                  optional google.type.Date day = 2;
                  optional confluent.type.Decimal sum = 3;
                }""");
        // The second group has the unknown number 9.
        byte[] data = HexFormat.of().parseHex("00" + "0b08070c" + "4b08014c" + "12021005" + "1a050a01641802");

        assertEquals(
                "{'line':[{'n':7}],'day':{'year':0,'month':5,'day':0},'sum':{'value':'ZA==','precision':0,'scale':2}}",
                json(schema, data).replace('"', '\''));
        assertThrows(
                RecordFormatException.class, () -> json(schema, HexFormat.of().parseHex("000b0807")));
    }

    @Test
    void shouldNotTrustRecords() {
        assertThrows(RecordFormatException.class, () -> protobuf("02 02 0a 7f"));
        assertThrows(RecordFormatException.class, () -> protobuf("02 02 08 01"));
        assertThrows(RecordFormatException.class, () -> protobuf("02 02 4a ff ff ff ff 0f"));
    }

    @Test
    void shouldShowPlainBytesThatHaveNoLength() {
        assertEquals("\"ab\"", json(SchemaText.of(SchemaType.AVRO, "\"bytes\""), new byte[] {'a', 'b'}));
    }

    /** LONG stands for a name of 400 characters. The record is its start, 4,000 times its element, and its end. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            AVRO | {'type':'array','items':{'type':'record','name':'R','fields':[{'name':'LONG','type':'null'}]}} | c03e | `` | 00
            AVRO | {'type':'array','items':{'type':'enum','name':'E','symbols':['LONG']}} | c03e | 00 | 00
            AVRO | {'type':'array','items':[{'type':'fixed','name':'LONG','size':0},'bytes']} | c03e | 00 | 00
            AVRO | {'type':'array','items':'null'} | 80ea49 | `` | 00
            PROTOBUF | syntax='proto3'; message M { repeated M m = 1; int32 LONG = 2; } | 00 | 0a00 | ``
            PROTOBUF | syntax='proto3'; message M { repeated M m = 1; optional int32 LONG = 2; } | 00 | 0a021001 | ``
            PROTOBUF | syntax='proto3'; message M { repeated E e = 1; enum E { LONG = 0; } } | 00 | 0800 | ``
            """)
    void shouldLimitTheJsonOfTheConsole(SchemaType type, String schema, String start, String element, String end) {
        // Given
        SchemaText text = SchemaText.of(type, schema.replace('\'', '"').replace("LONG", "n".repeat(400)));
        byte[] data = SchemaPrefix.prepend(7, HexFormat.of().parseHex(start + element.repeat(4_000) + end));

        // When
        RecordFormatException cut = assertThrows(
                RecordFormatException.class, () -> new RecordJson((id, subject) -> text, Map.of()).apply("s", data));

        // Then
        assertTrue(cut.getMessage().contains("too long as JSON"), cut.getMessage());
        assertTrue(
                new RecordText((id, subject) -> text).decode("s", data).json().length() > 1 << 20,
                "commands show all of it");
    }

    @Test
    void shouldStopWhenItsTimeIsOver() {
        RecordText text = new RecordText(
                (id, subject) -> SchemaText.of(SchemaType.AVRO, "{\"type\":\"array\",\"items\":\"null\"}"),
                Map.of(),
                input -> input.limit(Long.MAX_VALUE, 0));
        byte[] data = SchemaPrefix.prepend(7, HexFormat.of().parseHex("a01f00"));
        assertThrows(RecordFormatException.class, () -> text.decode("s", data));
    }

    @Test
    void shouldNotExpandTheExponentOfAFalseDuration() {
        String schema =
                "syntax = \"proto3\"; package google.protobuf; message Duration { string seconds = 1; int32 nanos = 2; }";
        String json =
                json(SchemaText.of(SchemaType.PROTOBUF, schema), "\0\n\u00061e9999".getBytes(StandardCharsets.UTF_8));
        assertTrue(json.length() < 100, json);
    }

    @Test
    void shouldNotKeepManyLargeSchemas() {
        // Given
        List<Integer> asked = new ArrayList<>();
        RecordText text = new RecordText((id, subject) -> {
            asked.add(id.id());
            return SchemaText.of(SchemaType.AVRO, "\"null\"" + " ".repeat(500_000));
        });

        // When
        List.of(1, 2, 3, 3, 1).forEach(id -> text.decode("s", SchemaPrefix.prepend(id, new byte[0])));

        // Then
        assertEquals(List.of(1, 2, 3, 1), asked);
    }

    @Test
    void shouldNotUseTheSchemaThatAnotherSubjectHasUnderTheSameId() {
        RecordText text = new RecordText(
                (id, subject) -> SchemaText.of(SchemaType.AVRO, subject.equals("a") ? "\"int\"" : "\"boolean\""));
        byte[] data = SchemaPrefix.prepend(1, new byte[] {0});

        assertEquals("0", text.decode("a", data).json());
        assertEquals("false", text.decode("b", data).json());
    }
}
