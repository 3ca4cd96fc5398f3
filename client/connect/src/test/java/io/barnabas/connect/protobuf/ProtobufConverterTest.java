package io.barnabas.connect.protobuf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.barnabas.connect.avro.MemoryRegistry;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.protobuf.ProtobufSchema;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ProtobufConverterTest {
    private static final String HEADER =
            """
            syntax = "proto3"; package shop;
            import "google/protobuf/timestamp.proto"; import "google/protobuf/wrappers.proto"; import "google/protobuf/struct.proto";
            import "google/type/date.proto"; import "google/type/timeofday.proto"; import "google/type/decimal.proto";
            import "confluent/type/decimal.proto"; import "confluent/meta.proto";
            """;
    private static final String SCALE_2 = " [(confluent.field_meta).params = {key: 'scale', value: '2'}]";

    private MemoryRegistry registry;

    @BeforeEach
    void setUp() throws IOException {
        registry = new MemoryRegistry(SchemaType.PROTOBUF);
    }

    @AfterEach
    void tearDown() {
        registry.close();
    }

    private ProtobufConverter converter(String... settings) {
        Map<String, String> map = new HashMap<>(Map.of("schema.registry.url", registry.url()));
        for (String setting : settings) {
            map.put(setting.split("=", -1)[0], setting.split("=", -1)[1]);
        }
        ProtobufConverter converter = new ProtobufConverter();
        converter.configure(map, false);
        return converter;
    }

    /** A record of a message with these fields. Protobuf's own library encodes each text, and the results are joined. */
    private byte[] record(String fields, String... texts) throws Exception {
        String schema = HEADER + "message M { " + fields.replace("SCALE_2", SCALE_2) + "; } enum E { A = 0; B = 1; }";
        registry.schemas.add(schema);
        ByteString bytes = ByteString.copyFrom(new byte[] {0});
        for (String text : texts) {
            DynamicMessage.Builder message =
                    DynamicMessage.newBuilder(ProtobufSchema.parse(SchemaText.of(SchemaType.PROTOBUF, schema))
                            .messages(List.of(0))
                            .get(0));
            TextFormat.merge(text, message);
            bytes = bytes.concat(message.build().toByteString());
        }
        return SchemaPrefix.prepend(registry.schemas.size(), bytes.toByteArray());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            int32 f = 1 | `` | INT32 | 0
            optional int32 f = 1 | `` | INT32 | null
            optional int32 f = 1 | f: 0 | INT32 | 0
            uint32 f = 1 | f: 4294967295 | INT64 | 4294967295
            int64 f = 1 | f: 9007199254740993 | INT64 | 9007199254740993
            uint64 f = 1 | f: 18446744073709551615 | Decimal | 18446744073709551615
            float f = 1 | f: 0.1 | FLOAT32 | 0.1
            double f = 1 | f: nan | FLOAT64 | NaN
            E f = 1 | f: B | STRING | B
            E f = 1 | f: 7 | STRING | 7
            repeated sint64 f = 1 | f: [-1, 2] | ARRAY | [-1, 2]
            map<int64, M> f = 1 | f { key: 5 value { } } | MAP | {5=Struct{f={}}}
            map<bool, string> f = 1 | f { key: true value: 'x' } | MAP | {true=x}
            M f = 1; int32 a_b = 2 | f { f { a_b: 3 } } | M | Struct{f=Struct{a_b=3},a_b=0}
            google.protobuf.Int32Value f = 1 | f { value: 4 } | Int32Value | Struct{value=4}
            google.protobuf.Timestamp f = 1 | f { seconds: -1 nanos: 999999999 } | Timestamp | -1 ms
            google.type.Date f = 1 | f { year: 1970 month: 1 day: 2 } | Date | 86400000 ms
            google.type.TimeOfDay f = 1 | f { minutes: 1 nanos: 2000000 } | Time | 60002 ms
            confluent.type.Decimal f = 1 SCALE_2 | f { value: 'd' scale: 1 } | Decimal | 10.00
            confluent.type.Decimal f = 1 | f { value: 'd' scale: 2 } | Decimal | 1.000000000000000000
            google.type.Decimal f = 1 SCALE_2 | f { value: '12345678901234567.89' } | Decimal | 12345678901234567.89
            google.type.Decimal f = 1 SCALE_2 | f { } | Decimal | 0.00
            google.protobuf.Struct f = 1 | f { fields { key: 'a' value { null_value: 0 } } } | STRING | {"a":null}
            """)
    void shouldReadEachType(String field, String text, String type, String value) throws Exception {
        Struct struct =
                (Struct) converter().toConnectData("t", record(field, text)).value();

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
            confluent.type.Decimal f = 1 SCALE_2 | f { value: 'e' scale: 3 } | a decimal with up to 2 digits after the point
            confluent.type.Decimal f = 1 | f { value: 'e' scale: -999999999 } | a decimal with up to 18 digits after the point
            confluent.type.Decimal f = 1 | f { value: 'e' scale: 19 } | a decimal with up to 18 digits after the point
            google.type.Date f = 1 | f { month: 1 day: 2 } | a complete date
            google.protobuf.Timestamp f = 1 | f { seconds: 9223372036854775807 } | a timestamp
            """)
    void shouldRefuseAValueThatDoesNotFit(String field, String text, String expected) throws Exception {
        byte[] record = record(field, text);

        assertEquals(
                "The value of a record of topic t cannot be decoded: in the field f, expected " + expected
                        + ". To get it unchanged as a string, add \"f\" to value.converter.fields.as.text",
                assertThrows(DataException.class, () -> converter().toConnectData("t", record))
                        .getMessage());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            flatten.unions=false | Struct{pay_0=Struct{cash=2},note=Struct{value=n}}
            flatten.unions=true | Struct{cash=2,note=Struct{value=n}}
            generate.index.for.unions=false | Struct{pay=Struct{cash=2},note=Struct{value=n}}
            wrapper.for.nullables=true | Struct{pay_0=Struct{cash=2},note=n}
            """)
    void shouldShapeOneofsAndWrappersAsTheSettingsSay(String setting, String expected) throws Exception {
        // The record has two members of one oneof, and none of the other.
        byte[] record = record(
                "oneof pay { string card = 1; int32 cash = 2; } oneof other { bool b = 3; } google.protobuf.StringValue note = 4",
                "card: 'x'",
                "cash: 2 note { value: 'n' }");

        assertEquals(
                expected, converter(setting).toConnectData("t", record).value().toString());
    }

    @ParameterizedTest
    @CsvSource({"string, 000a01ff, not in UTF-8", "int32, 00088080808010, too large for its type"})
    void shouldRefuseBytesThatItWouldHaveToChange(String type, String hex, String expected) throws Exception {
        record(type + " f = 1");
        byte[] record = SchemaPrefix.prepend(1, HexFormat.of().parseHex(hex));

        DataException refused =
                assertThrows(DataException.class, () -> converter().toConnectData("t", record));

        assertTrue(refused.getMessage().contains(expected), refused::getMessage);
    }

    @Test
    void shouldNameTheSchemaAndRequireFieldsOnRequest() throws Exception {
        registry.version = 3;
        byte[] record = record("int32 a = 1; optional int32 b = 2");

        SchemaAndValue read = converter("enhanced.protobuf.schema.support=true", "optional.for.nullables=true")
                .toConnectData("t", record);

        assertEquals("shop.M", read.schema().name());
        assertEquals(3, read.schema().version());
        assertFalse(read.schema().field("a").schema().isOptional());
        assertTrue(read.schema().field("b").schema().isOptional());
    }

    @Test
    void shouldFailTheTaskInsteadOfWriting() {
        assertNull(converter().fromConnectData("t", null, null));
        // An exception would let errors.tolerance=all skip every record.
        Error refused = assertThrows(Error.class, () -> converter().fromConnectData("t", Schema.STRING_SCHEMA, "a"));
        assertTrue(refused.getMessage().contains("only reads records"), refused::getMessage);
    }

    @Test
    void shouldRefuseASettingThatDoesNotWork() {
        assertThrows(ConfigException.class, () -> converter("int.for.enums=true"));
    }

    @Test
    void shouldNameTheSettingThatIsWrong() throws IOException {
        try (MemoryRegistry json = new MemoryRegistry(SchemaType.JSON)) {
            json.schemas.add("{}");
            ProtobufConverter converter = converter("schema.registry.url=" + json.url());
            byte[] data = SchemaPrefix.prepend(1, new byte[] {'{', '}'});

            String otherFormat = assertThrows(DataException.class, () -> converter.toConnectData("t", data))
                    .getMessage();
            String noUrl = assertThrows(ConfigException.class, () -> converter("schema.registry.url="))
                    .getMessage();

            assertTrue(
                    otherFormat.endsWith("value.converter=io.barnabas.connect.json.JsonSchemaConverter"), otherFormat);
            assertTrue(noUrl.contains("set value.converter.schema.registry.url"), noUrl);
        }
    }
}
