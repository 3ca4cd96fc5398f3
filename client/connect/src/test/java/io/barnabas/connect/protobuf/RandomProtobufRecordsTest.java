package io.barnabas.connect.protobuf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.barnabas.connect.converter.Loss;
import io.barnabas.connect.converter.Mapping;
import io.barnabas.connect.converter.RandomValues;
import io.barnabas.connect.converter.Reading;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.protobuf.ProtobufSchema;
import io.barnabas.schema.serde.BinaryInput;
import io.barnabas.schema.serde.ProtobufToJson;
import io.barnabas.schema.serde.RecordFormatException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;

/**
 * Each record that Protobuf's own library writes for a random schema arrives equal, or is refused for a reason that
 * {@link #unfit} lists. Then it must arrive with the setting that the error names. Each part that is left out must be
 * counted.
 */
class RandomProtobufRecordsTest {
    private static final String IMPORTS =
            """
            import "google/protobuf/timestamp.proto"; import "google/protobuf/wrappers.proto"; import "google/protobuf/duration.proto";
            import "google/type/date.proto"; import "google/type/timeofday.proto"; import "google/type/decimal.proto";
            import "confluent/type/decimal.proto";
            """;
    private static final List<String> KEY_TYPES =
            List.of("string bool int32 uint32 sint32 fixed32 sfixed32 int64 uint64 sint64 fixed64 sfixed64".split(" "));
    private static final List<String> OTHER_TYPES = List.of(
            """
            float double bytes E M N google.protobuf.Timestamp google.protobuf.Duration google.protobuf.UInt64Value
            google.protobuf.FloatValue google.type.Date google.type.TimeOfDay google.type.Decimal confluent.type.Decimal"""
                    .split("\\s"));
    private static final String UNDECLARED = "rest";
    private static final int UNKNOWN_NUMBER = 999;

    private final RandomValues random = new RandomValues();
    /** The fields of the current record whose value may be refused. */
    private final Set<String> unfit = new HashSet<>();

    private final Set<Loss> losses = EnumSet.noneOf(Loss.class);
    private int refusals;

    @Test
    void shouldKeepOrRefuseEachRecord() {
        RandomValues.repeat(100, () -> {
            // Given
            boolean isProto3 = !random.oneIn(3);
            String text = "syntax = \"proto" + (isProto3 ? 3 : 2) + "\"; " + IMPORTS + declaration("M", isProto3)
                    + declaration("N", isProto3) + "enum E { A = 0; B = -1; }";
            Descriptor type = ProtobufSchema.parse(SchemaText.of(SchemaType.PROTOBUF, text))
                    .messages(List.of(0))
                    .get(0);
            for (int i = 0; i < 10; i++) {
                unfit.clear();
                Message record = message(type, ".", 3);

                // When, then
                try {
                    check(record);
                } catch (AssertionError e) {
                    throw new AssertionError(record + " with the schema " + text, e);
                }
            }
        });
        assertTrue(refusals > 0);
    }

    private void check(Message record) {
        boolean keepsAll = random.oneIn(3);
        Map<String, Object> settings =
                new HashMap<>(Map.of("times.as.text", keepsAll, "undeclared.field", keepsAll ? UNDECLARED : ""));
        Stream.of("flatten.unions", "wrapper.for.nullables", "optional.for.nullables")
                .forEach(name -> settings.put(name, random.oneIn(3)));
        byte[] data = record.toByteArray();
        Descriptor type = record.getDescriptorForType();
        List<String> textFields = new ArrayList<>();
        while (true) {
            settings.put("fields.as.text", String.join(",", textFields));
            Mapping mapping = new MessageMappings(MessageMappings.Options.of(settings), Map.of()).outermost(type);
            Reading reading = new Reading(data, "");
            try {
                Struct struct = (Struct) mapping.outermost(null)
                        .convert(ProtobufToJson.asDeclared(type, new BinaryInput(data, 0)), reading)
                        .value();
                struct.validate();
                losses.clear();
                assertMessage(record, struct);
                assertEquals(keepsAll ? Set.of() : losses, reading.losses().keySet());
                assertEquals(losses, reading.losses().keySet());
                return;
            } catch (RecordFormatException e) {
                String field = e.getMessage().replaceAll(".* add \"(.*)\" to fields.as.text", "$1");
                assertTrue(unfit.contains(field) && !textFields.contains(field), e::getMessage);
                textFields.add(field);
                refusals++;
            }
        }
    }

    private void assertMessage(Message message, Object value) {
        List<Object> parts = message.getDescriptorForType().getFields().stream()
                .map(message::getField)
                .toList();
        switch (message.getDescriptorForType().getFullName()) {
            case "google.protobuf.Timestamp" ->
                assertTime(
                        Instant.ofEpochSecond((Long) parts.get(0), (Integer) parts.get(1)),
                        value instanceof String text ? Instant.parse(text) : value);
            case "google.type.Date", "google.type.TimeOfDay" -> assertCalendar(parts, value);
            case "google.type.Decimal" -> assertDecimal(new BigDecimal((String) parts.get(0)), value);
            case "confluent.type.Decimal" ->
                assertDecimal(
                        new BigDecimal(
                                new BigInteger(((ByteString) parts.get(0)).toByteArray()), (Integer) parts.get(2)),
                        value);
            default -> {
                if (value instanceof Struct struct) {
                    assertStruct(message, struct);
                } else {
                    assertTrue(message.getDescriptorForType().getName().endsWith("Value"));
                    assertSingle(message.getDescriptorForType().getFields().get(0), parts.get(0), value);
                }
            }
        }
    }

    private void assertCalendar(List<Object> parts, Object value) {
        int[] n = parts.stream().mapToInt(Integer.class::cast).toArray();
        if (value instanceof String text) {
            assertEquals(
                    parts, Stream.of(text.split("\\D")).map(Integer::valueOf).toList());
        } else if (n.length == 3) {
            assertTime(LocalDate.of(n[0], n[1], n[2]).atStartOfDay().toInstant(ZoneOffset.UTC), value);
        } else {
            assertTime(Instant.ofEpochSecond(n[0] * 3600L + n[1] * 60L + n[2], n[3]), value);
        }
    }

    private void assertTime(Instant sent, Object value) {
        if (value instanceof Date date) {
            assertEquals(sent.toEpochMilli(), date.getTime());
            if (!sent.equals(date.toInstant())) {
                losses.add(Loss.BELOW_MILLISECOND);
            }
        } else {
            assertEquals(sent, value);
        }
    }

    private static void assertDecimal(BigDecimal sent, Object value) {
        assertEquals(0, sent.compareTo(new BigDecimal(value.toString())));
        assertTrue(value instanceof String || ((BigDecimal) value).scale() == 18, "It must have its schema's scale");
    }

    private void assertStruct(Message message, Struct struct) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            OneofDescriptor oneof = field.getRealContainingOneof();
            Struct owner = struct.schema().field(field.getName()) != null
                    ? struct
                    : struct.getStruct(oneof.getName() + "_" + oneof.getIndex());
            Object value = owner == null ? null : owner.get(field.getName());
            if (field.isRepeated()) {
                assertRepeated(field, (List<?>) message.getField(field), value);
            } else if (field.hasPresence() && !message.hasField(field)) {
                assertNull(value);
            } else {
                assertSingle(field, message.getField(field), value);
            }
        }
        boolean hasUnknown = message.getUnknownFields().hasField(UNKNOWN_NUMBER);
        if (struct.schema().field(UNDECLARED) != null) {
            assertEquals(hasUnknown ? "{\"999\":[7,\"eA==\"]}" : null, struct.get(UNDECLARED));
        } else if (hasUnknown) {
            losses.add(Loss.UNDECLARED);
        }
    }

    private void assertRepeated(FieldDescriptor field, List<?> sent, Object value) {
        List<?> arrived = field.isMapField() ? List.copyOf(((Map<?, ?>) value).entrySet()) : (List<?>) value;
        assertEquals(sent.size(), arrived.size());
        for (int i = 0; i < sent.size(); i++) {
            if (arrived.get(i) instanceof Map.Entry<?, ?> entry) {
                Message pair = (Message) sent.get(i);
                List<FieldDescriptor> fields = field.getMessageType().getFields();
                assertSingle(fields.get(0), pair.getField(fields.get(0)), entry.getKey());
                assertSingle(fields.get(1), pair.getField(fields.get(1)), entry.getValue());
            } else {
                assertSingle(field, sent.get(i), arrived.get(i));
            }
        }
    }

    private void assertSingle(FieldDescriptor field, Object sent, Object value) {
        switch (field.getType()) {
            case MESSAGE -> assertMessage((Message) sent, value);
            case UINT32, FIXED32 -> assertEquals(Integer.toUnsignedLong((Integer) sent), value);
            case UINT64, FIXED64 -> assertEquals(new BigDecimal(Long.toUnsignedString((Long) sent)), value);
            case BYTES -> assertEquals(ByteBuffer.wrap(((ByteString) sent).toByteArray()), value);
            case ENUM -> assertEquals(((EnumValueDescriptor) sent).getName(), value);
            default -> assertEquals(sent, value);
        }
    }

    private String declaration(String name, boolean isProto3) {
        StringBuilder text = new StringBuilder("message " + name + " { ");
        for (int number = 1; number < 10; number += 2) {
            String field = type() + " " + random.name() + " = " + number + "; ";
            text.append(
                    switch (random.below(6)) {
                        case 0 -> "repeated " + field;
                        case 1 -> "map<" + random.oneOf(KEY_TYPES) + ", " + field.replaceFirst(" ", "> ");
                        case 2 ->
                            "oneof " + random.name() + " { " + field + type() + " " + random.name() + " = "
                                    + (number + 1) + "; } ";
                        case 3 -> "optional " + field;
                        default -> isProto3 ? field : "optional " + field;
                    });
        }
        return text + "} ";
    }

    private String type() {
        return random.oneOf(random.oneIn(3) ? KEY_TYPES : OTHER_TYPES);
    }

    /** Notes that the value may be refused. Each caller has one of the reasons for that. */
    private int unfit(String field, int value) {
        unfit.add(field);
        return value;
    }

    private Message message(Descriptor type, String field, int depth) {
        // A decimal without a declared scale has only 18 digits after the point.
        BigDecimal decimal = random.decimal(12, 0);
        boolean isDecimal = type.getName().equals("Decimal");
        decimal = decimal.movePointLeft(isDecimal && random.oneIn(10) ? unfit(field, 19) : random.below(19));
        List<Object> parts =
                switch (type.getFullName()) {
                    case "google.protobuf.Timestamp" -> List.of(random.whole(36), random.nanos());
                    // A date without a year.
                    case "google.type.Date" ->
                        List.of(
                                random.oneIn(10) ? unfit(field, 0) : 1 + random.below(9999),
                                1 + random.below(12),
                                1 + random.below(28));
                    // A leap second.
                    case "google.type.TimeOfDay" ->
                        List.of(
                                random.below(24),
                                random.below(60),
                                random.oneIn(10) ? unfit(field, 60) : random.below(60),
                                random.nanos());
                    case "google.type.Decimal" -> List.of(decimal.toString());
                    case "confluent.type.Decimal" ->
                        List.of(
                                ByteString.copyFrom(decimal.unscaledValue().toByteArray()),
                                decimal.precision(),
                                decimal.scale());
                    default -> List.of();
                };
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor member : type.getFields()) {
            if (!parts.isEmpty()) {
                message.setField(member, parts.get(member.getIndex()));
            } else if (depth > 0 && !random.oneIn(4)) {
                message.setField(member, value(member, depth - 1));
            }
        }
        if (type.getName().length() == 1 && random.oneIn(8)) {
            message.setUnknownFields(UnknownFieldSet.newBuilder()
                    .mergeVarintField(UNKNOWN_NUMBER, 7)
                    .mergeLengthDelimitedField(UNKNOWN_NUMBER, ByteString.copyFromUtf8("x"))
                    .build());
        }
        return message.build();
    }

    private Object value(FieldDescriptor field, int depth) {
        if (!field.isMapField()) {
            return field.isRepeated()
                    ? random.some(() -> single(field, field.getName(), depth))
                    : single(field, field.getName(), depth);
        }
        List<FieldDescriptor> fields = field.getMessageType().getFields();
        return random.some(() -> single(fields.get(0), field.getName(), depth)).stream()
                .distinct()
                .map(key -> DynamicMessage.newBuilder(field.getMessageType())
                        .setField(fields.get(0), key)
                        .setField(fields.get(1), single(fields.get(1), field.getName(), depth))
                        .build())
                .toList();
    }

    private Object single(FieldDescriptor field, String name, int depth) {
        return switch (field.getJavaType()) {
            case BOOLEAN -> random.oneIn(2);
            case INT -> (int) random.whole(32);
            case LONG -> random.whole(64);
            case FLOAT -> random.anyFloat();
            case DOUBLE -> random.anyDouble();
            case STRING -> random.text();
            case BYTE_STRING -> ByteString.copyFrom(random.bytes(random.below(4)));
            case ENUM -> random.oneOf(field.getEnumType().getValues());
            case MESSAGE -> message(field.getMessageType(), name, depth);
        };
    }
}
