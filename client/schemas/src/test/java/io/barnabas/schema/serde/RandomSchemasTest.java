package io.barnabas.schema.serde;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.protobuf.ProtobufSchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.Conversions;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shows random values of random schemas, and produces them again. Avro's and Protobuf's own readers must find no difference. */
@Tag("slow")
class RandomSchemasTest {
    private static final List<String> AVRO_TYPES = words(
            """
            'null' 'boolean' 'int' 'long' 'float' 'double' 'string' 'bytes' fixed2:unknown int:date int:time-millis long:time-micros
            long:timestamp-millis long:timestamp-micros long:timestamp-nanos long:local-timestamp-millis long:local-timestamp-nanos
            string:uuid fixed16:uuid fixed12:duration bytes:decimal(4,2) bytes:decimal(38,18) fixed9:decimal(21,0) bytes:big-decimal""");
    private static final List<String> KEY_TYPES =
            words("string bool int32 uint32 sint32 fixed32 sfixed32 int64 uint64 sint64 fixed64 sfixed64");
    private static final List<String> OTHER_TYPES = words(
            """
            float double bytes E M google.protobuf.Timestamp google.protobuf.Duration google.protobuf.Struct google.protobuf.Value
            google.protobuf.ListValue google.protobuf.FieldMask google.protobuf.Any google.protobuf.UInt64Value google.protobuf.FloatValue
            google.protobuf.BytesValue google.type.Date google.type.TimeOfDay google.type.Money google.type.Decimal confluent.type.Decimal""");
    /** They look like other types, or like the marks of the plain form. */
    private static final List<String> TEXTS =
            words("$raw string NaN 12.50 1e3 2027-01-01 é😀\" 00010203-0405-0607-0809-0A0B0C0D0E0F");

    private final Random random = new Random();
    private int names;

    private static List<String> words(String text) {
        return List.of(text.split("\\s"));
    }

    @Test
    void shouldKeepAvroValues() throws Exception {
        for (int seed = 0; seed < 1_000; seed++) {
            // Given
            random.setSeed(seed);
            Schema schema = avroRecord(3);
            SchemaText text = SchemaText.of(SchemaType.AVRO, schema.toString());
            ByteArrayOutputStream stored = new ByteArrayOutputStream();
            write(schema, EncoderFactory.get().directBinaryEncoder(stored, null));

            // When
            String shown = PlainJsonTest.show(text, stored.toByteArray());
            byte[] again = assertDoesNotThrow(() -> PlainJsonTest.store(text, shown), "seed " + seed);

            // Then
            assertEquals(read(schema, stored.toByteArray()), read(schema, again), "seed " + seed + ": " + shown);
        }
    }

    @Test
    void shouldKeepProtobufValues() throws Exception {
        for (int seed = 0; seed < 100; seed++) {
            // Given
            random.setSeed(seed);
            SchemaText text = SchemaText.of(SchemaType.PROTOBUF, protobufSchema());
            Descriptor type = ProtobufSchema.parse(text).messages(List.of(0)).get(0);
            byte[] stored = message(type, 5).toByteArray();

            // When
            String shown = PlainJsonTest.show(text, stored);
            byte[] again = assertDoesNotThrow(() -> PlainJsonTest.store(text, shown), "seed " + seed);

            // Then
            assertEquals(
                    DynamicMessage.parseFrom(type, stored),
                    DynamicMessage.parseFrom(type, again),
                    "seed " + seed + ": " + shown);
        }
    }

    private static Object read(Schema schema, byte[] bytes) throws IOException {
        return new GenericDatumReader<>(schema).read(null, DecoderFactory.get().binaryDecoder(bytes, null));
    }

    private Schema avroRecord(int depth) {
        List<Schema.Field> fields = IntStream.range(0, 1 + random.nextInt(4))
                .mapToObj(i -> new Schema.Field("f" + i, avroSchema(depth - 1)))
                .toList();
        return Schema.createRecord("R" + names++, null, null, false, fields);
    }

    private Schema avroSchema(int depth) {
        return switch (depth == 0 ? -1 : random.nextInt(10)) {
            case 0 -> avroRecord(depth);
            case 1 -> Schema.createArray(avroSchema(depth - 1));
            case 2 -> Schema.createMap(avroSchema(depth - 1));
            case 3 -> Schema.createEnum("E" + names++, null, null, List.of("NaN", "B"));
            case 4, 5, 6 -> {
                Map<String, Schema> branches = new LinkedHashMap<>();
                Stream.generate(() -> random.nextInt(4) == 0 ? Schema.create(Schema.Type.NULL) : avroSchema(depth - 1))
                        .filter(branch -> !branch.isUnion())
                        .limit(1 + random.nextInt(3))
                        .forEach(branch -> branches.put(branch.getFullName(), branch));
                yield Schema.createUnion(List.copyOf(branches.values()));
            }
            default ->
                new Schema.Parser()
                        .parse(PlainJsonTest.avroType(oneOf(AVRO_TYPES)).replace("FIXED", "F" + names++));
        };
    }

    private void write(Schema schema, Encoder out) throws IOException {
        switch (schema.getType()) {
            case NULL -> out.writeNull();
            case BOOLEAN -> out.writeBoolean(random.nextBoolean());
            case INT -> out.writeInt((int) whole());
            case LONG -> out.writeLong(whole());
            case FLOAT -> out.writeFloat((float) floating());
            case DOUBLE -> out.writeDouble(floating());
            case STRING -> out.writeString(oneOf(TEXTS));
            case ENUM -> out.writeEnum(random.nextInt(2));
            case FIXED -> out.writeFixed(bytes(schema.getFixedSize()));
            case BYTES ->
                out.writeBytes(
                        AvroLogicalType.of(schema) == AvroLogicalType.BIG_DECIMAL
                                ? new Conversions.BigDecimalConversion()
                                        .toBytes(decimal(), schema, schema.getLogicalType())
                                : ByteBuffer.wrap(decimal().unscaledValue().toByteArray()));
            case UNION -> {
                int branch = random.nextInt(schema.getTypes().size());
                out.writeIndex(branch);
                write(schema.getTypes().get(branch), out);
            }
            case RECORD -> {
                for (Schema.Field field : schema.getFields()) {
                    write(field.schema(), out);
                }
            }
            case ARRAY, MAP -> {
                boolean isMap = schema.getType() == Schema.Type.MAP;
                while (random.nextBoolean()) {
                    out.setItemCount(1);
                    if (isMap) {
                        out.writeString(oneOf(TEXTS));
                    }
                    write(isMap ? schema.getValueType() : schema.getElementType(), out);
                }
                out.writeArrayEnd();
            }
        }
    }

    private String protobufSchema() {
        StringBuilder text = new StringBuilder(PlainJsonTest.PROTO_HEADER + "message M { enum E { A = 0; B = 1; }");
        for (int i = 1; i <= 20; i++) {
            String field = oneOf(List.of(
                    "TYPE f_# = #;",
                    "optional TYPE f_# = #;",
                    "repeated TYPE f_# = #;",
                    "map<KEY, TYPE> f_# = #;",
                    "oneof o# { TYPE f_# = #; KEY g# = 10#; }"));
            text.append(field.replace("#", Integer.toString(i))
                    .replace("KEY", oneOf(KEY_TYPES))
                    .replace("TYPE", oneOf(random.nextInt(4) == 0 ? KEY_TYPES : OTHER_TYPES)));
        }
        return text + "}";
    }

    private DynamicMessage message(Descriptor type, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        if (type.getFullName().equals("confluent.type.Decimal")) {
            BigDecimal decimal = decimal();
            return message.setField(
                            type.findFieldByName("value"),
                            ByteString.copyFrom(decimal.unscaledValue().toByteArray()))
                    .setField(type.findFieldByName("precision"), decimal.precision())
                    .setField(type.findFieldByName("scale"), decimal.scale())
                    .build();
        }
        for (FieldDescriptor field : type.getFields()) {
            if (field.isRepeated()) {
                for (int left = depth > 0 ? random.nextInt(3) : 0; left > 0; left--) {
                    message.addRepeatedField(field, value(field, depth));
                }
            } else if (type.getOptions().getMapEntry()
                    || (depth > 0 && random.nextInt(field.hasPresence() ? 2 : 8) > 0)) {
                message.setField(field, value(field, depth));
            }
        }
        return message.build();
    }

    private Object value(FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case BOOLEAN -> random.nextBoolean();
            case INT -> (int) whole();
            case LONG -> whole();
            case FLOAT -> (float) floating();
            case DOUBLE -> floating();
            case STRING -> oneOf(TEXTS);
            case BYTE_STRING -> ByteString.copyFrom(bytes(random.nextInt(4)));
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(3));
            case MESSAGE -> message(field.getMessageType(), depth - 1);
        };
    }

    private long whole() {
        return random.nextBoolean()
                ? random.nextInt(13)
                : oneOf(List.of(Long.MIN_VALUE, Long.MAX_VALUE, random.nextLong())) >> random.nextInt(64);
    }

    private double floating() {
        return oneOf(List.of(
                -0.0,
                Double.NaN,
                Double.NEGATIVE_INFINITY,
                random.nextGaussian(),
                Double.longBitsToDouble(random.nextLong())));
    }

    private BigDecimal decimal() {
        return new BigDecimal(new BigInteger(bytes(oneOf(List.of(1, 2, 15, 80)))), oneOf(List.of(0, 2, 30, 500, -500)));
    }

    private byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
