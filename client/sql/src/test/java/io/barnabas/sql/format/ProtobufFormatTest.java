package io.barnabas.sql.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.protobuf.ProtobufSchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufFormatTest {
    private final SampleTopic topic = new SampleTopic();

    /** Adds the message at a position of a schema, from Protobuf's text format. */
    private byte[] add(int id, int position, String text) throws Exception {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(ProtobufSchema.parse(topic.byId(SchemaId.of(id)))
                .messages(List.of(position))
                .get(0));
        TextFormat.merge(text, message);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(position == 0 ? new byte[] {0} : new byte[] {2, (byte) (2 * position)});
        message.build().writeTo(bytes);
        return topic.add(id, bytes.toByteArray());
    }

    @Test
    void shouldFindAFieldOfALaterVersion() throws Exception {
        // Given
        add(topic.register(SchemaType.PROTOBUF, "syntax = 'proto3'; message M { int32 a = 1; }"), 0, "a: 1");
        int later = topic.register(SchemaType.PROTOBUF, "syntax = 'proto3'; message M { int32 a = 1; int32 b = 2; }");
        byte[] without = add(later, 0, "a: 1");
        byte[] with = add(later, 0, "b: 1");
        topic.values.subList(1, 3).clear();

        // Then
        assertNull(topic.unknownField(without));
        assertEquals("b in M", topic.unknownField(with));
    }

    @Test
    void shouldReadAllKindsOfFields() throws Exception {
        // Given
        String schema =
                """
                syntax = "proto3";
                import "geo.proto";
                import "google/protobuf/struct.proto";
                import "google/protobuf/timestamp.proto";
                import "google/protobuf/wrappers.proto";
                enum Level { LOW = 0; HIGH = 1; }
                message Event {
                  uint32 small_count = 1; uint64 big = 2; repeated sint64 deltas = 3; Level level = 4; bytes raw = 5;
                  map<int32, Geo> places = 6; oneof choice { string name = 7; float ratio = 8; } optional int32 maybe = 9;
                  google.protobuf.Timestamp at = 10; google.protobuf.Int64Value boxed = 11; google.protobuf.Struct more = 12;
                }""";
        int id = topic.register(new SchemaText(
                SchemaType.PROTOBUF,
                schema,
                List.of(),
                Map.of("geo.proto", "syntax = \"proto3\"; message Geo { int64 zip_code = 1; }")));

        // When
        byte[] empty = add(id, 0, "");
        byte[] full = add(
                id,
                0,
                """
                small_count: 4294967295 big: 18446744073709551615 deltas: [-1] level: HIGH raw: 'ab' ratio: -inf maybe: 0
                places { key: 7 value { zip_code: 8 } } at { seconds: -1 nanos: 1 } boxed {}
                more { fields { key: 'k' value { bool_value: true } } }""");

        // Then
        assertEquals(
                "ROW<small_count BIGINT, big DECIMAL(20, 0), deltas ARRAY<BIGINT>, level STRING, raw BYTES,"
                        + " places MAP<STRING, ROW<zip_code BIGINT>>, name STRING, ratio FLOAT, maybe INT,"
                        + " at TIMESTAMP_LTZ(9), boxed BIGINT, more STRING>",
                topic.columns());
        assertEquals(
                "{'small_count':0,'big':0,'deltas':[],'level':'LOW','raw':'','places':{},'name':null,'ratio':null,"
                        + "'maybe':null,'at':null,'boxed':null,'more':null}",
                topic.json(empty));
        assertEquals(
                "{'small_count':4294967295,'big':18446744073709551615,'deltas':[-1],'level':'HIGH','raw':'YWI=',"
                        + "'places':{'7':{'zip_code':8}},'name':null,'ratio':'-Infinity','maybe':0,"
                        + "'at':'1969-12-31T23:59:59.000000001Z','boxed':0,'more':'{\\'k\\':true}'}",
                topic.json(full));
        assertFalse(RowWriter.canWrite(topic.format()));
    }

    @Test
    void shouldReadOlderVersionsByTheNumbersOfTheirFields() throws Exception {
        // Given
        int old = topic.register(
                SchemaType.PROTOBUF, "message Event { optional int32 count = 1; optional bool gone = 2; }");
        int newer = topic.register(
                SchemaType.PROTOBUF,
                """
                message Other { optional int32 x = 1; }
                message Event {
                  enum Level { LOW = 1; HIGH = 2; }
                  optional int64 total = 1; optional uint32 limit = 3 [default = 4294967295];
                  optional Level level = 4 [default = HIGH]; optional string note = 5;
                }""");
        add(newer, 1, "");

        // When
        byte[] older = add(old, 0, "count: -5 gone: true");
        byte[] other = add(newer, 0, "x: 1");

        // Then
        assertEquals("{'total':-5,'limit':4294967295,'level':'HIGH','note':null}", topic.json(older));
        assertThrows(IOException.class, () -> topic.read(other));
    }

    @Test
    void shouldNameARecursiveMessage() throws Exception {
        // Given
        add(topic.register(SchemaType.PROTOBUF, "message Tree { repeated Tree children = 1; }"), 0, "");

        // Then
        assertEquals(
                "the field children has the recursive type Tree, which SQL does not support",
                assertThrows(IOException.class, topic::format).getMessage());
    }

    @Test
    void shouldNotGuessAMessageBesideAMap() throws Exception {
        // Given
        int id = topic.register(
                SchemaType.PROTOBUF,
                """
                syntax = 'proto3';
                message Order {
                  map<string, string> tags = 1;
                  message Payment { int32 paid = 1; }
                  message Refund { int32 refunded = 1; }
                }""");
        byte[] either = topic.add(id, new byte[] {4, 0, 2, 8, 50});

        // Then
        assertTrue(assertThrows(IOException.class, topic::format).getMessage().contains("protobuf.message.0.1"));

        // When: most records can only be payments
        topic.add(id, new byte[] {4, 0, 0});
        topic.add(id, new byte[] {4, 0, 0});

        // Then
        assertThrows(UnfitValueException.class, () -> topic.read(either));
        TopicFormat ofJob = topic.format();
        topic.settings.put("protobuf.message.0.1", "Order.Payment");
        assertEquals("{'paid':50}", topic.json(either));
        TopicFormat resumed = ofJob.withMoreSettings(topic.settings);
        assertEquals(
                50, resumed.newReader(topic::byId).read(either, fields -> {}).getInt(0));
    }

    @Test
    void shouldSkipAnotherMessageOfTheSameSimpleName() {
        // Given
        int id = topic.register(
                SchemaType.PROTOBUF,
                """
                message Order { message Item { optional int32 paid = 1; } }
                message Refund { message Item { optional int32 refunded = 1; } }""");
        topic.add(id, new byte[] {4, 0, 0});
        topic.add(id, new byte[] {4, 0, 0});

        // When
        byte[] refund = topic.add(id, new byte[] {4, 2, 0, 8, 50});

        // Then
        assertThrows(IOException.class, () -> topic.read(refund));
    }

    @ParameterizedTest
    @CsvSource({
        "int64, 4294967297, int32",
        "uint32, 4294967295, int32",
        "int64, -1, uint32",
        "uint64, 18446744073709551615, int64"
    })
    void shouldNotWrapANumberWhoseTypeHasChanged(String before, String number, String after) throws Exception {
        // Given
        String schema = "message Event { map<string, In> m = 1; message In { optional %s n = 1; } }";
        int old = topic.register(SchemaType.PROTOBUF, schema.formatted(before));
        add(topic.register(SchemaType.PROTOBUF, schema.formatted(after)), 0, "");

        // When
        byte[] small = add(old, 0, "m { key: 'k' value { n: 7 } }");
        byte[] large = add(old, 0, "m { key: 'k' value { n: " + number + " } }");

        // Then
        assertEquals("{'m':{'k':{'n':7}}}", topic.json(small));
        if (after.equals("uint32")) {
            assertEquals("{'m':{'k':{'n':-1}}}", topic.json(large), "The column is BIGINT");
        } else {
            assertThrows(UnfitValueException.class, () -> topic.read(large));
        }
    }

    @Test
    void shouldGiveDefaultsToAMapValueThatTheWriterLeftOut() throws Exception {
        // Given
        int id = topic.register(
                SchemaType.PROTOBUF,
                "syntax = 'proto3'; message Event { map<string, In> m = 1; message In { int32 n = 1; } }");

        // Then
        assertEquals("{'m':{'k':{'n':0}}}", topic.json(topic.add(id, new byte[] {0, 10, 3, 10, 1, 'k'})));
    }
}
