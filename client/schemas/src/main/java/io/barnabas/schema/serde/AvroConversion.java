package io.barnabas.schema.serde;

import io.barnabas.schema.avro.AvroUnits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.avro.Resolver;
import org.apache.avro.Resolver.Action;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.DatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;

/**
 * Converts values in Avro's encoding to another schema. Avro's {@link Resolver} pairs the fields and branches. Its own
 * reader would then copy a number into another scale or time unit, or round it, whereas this class keeps the value or
 * refuses it. Thread-safe.
 */
final class AvroConversion {
    /** A schema can declare any scale, and a huge power of ten would take minutes. */
    private static final int MAX_SHIFT = 1000;

    /** The fast reader loads classes that a schema names. */
    private final GenericData model = new GenericData().setFastReaderEnabled(false);

    private final Action root;
    private final DatumReader<Object> reader;
    private final DatumWriter<Object> writer;
    private final Consumer<String> notices;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    private final Map<Action, AvroUnits> units = new ConcurrentHashMap<>();

    /** @param notices gets a clause for the user when a field or a symbol is first lost */
    AvroConversion(Schema from, Schema to, Consumer<String> notices) {
        Schema renamed = Schema.applyAliases(from, to);
        root = Resolver.resolve(renamed, to, model);
        reader = new GenericDatumReader<>(renamed, renamed, model);
        writer = new GenericDatumWriter<>(to, model);
        this.notices = notices;
    }

    /** @throws RecordFormatException if the other schema cannot hold the value */
    byte[] convert(byte[] encoded) throws IOException {
        Object value = reader.read(null, DecoderFactory.get().binaryDecoder(encoded, null));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        writer.write(convert(root, value, "the value"), EncoderFactory.get().directBinaryEncoder(bytes, null));
        return bytes.toByteArray();
    }

    private Object convert(Action action, Object value, String field) {
        return switch (action.type) {
            case WRITER_UNION ->
                convert(
                        ((Resolver.WriterUnion) action).actions[model.resolveUnion(action.writer, value)],
                        value,
                        field);
            case READER_UNION -> convert(((Resolver.ReaderUnion) action).actualAction, value, field);
            case RECORD -> record((Resolver.RecordAdjust) action, (GenericRecord) value);
            case CONTAINER -> container(((Resolver.Container) action).elementAction, value, field);
            case ENUM -> symbol(action.reader, value.toString(), field);
            case DO_NOTHING, PROMOTE -> scalar(action, value, field);
            case ERROR, SKIP -> throw new RecordFormatException(field + ": " + action);
        };
    }

    private Object record(Resolver.RecordAdjust action, GenericRecord value) {
        GenericRecord record = new GenericData.Record(action.reader);
        for (Schema.Field field : action.writer.getFields()) {
            Action fieldAction = action.fieldActions[field.pos()];
            if (fieldAction.type != Action.Type.SKIP) {
                record.put(field.name(), convert(fieldAction, value.get(field.pos()), field.name()));
            } else if (value.get(field.pos()) != null) {
                report("lacks the field " + field.name() + " of " + action.writer.getName() + ", which is left out");
            }
        }
        for (int i = 0; i < action.defaults.length; i++) {
            record.put(action.readerOrder[action.firstDefault + i].pos(), action.defaults[i]);
        }
        return record;
    }

    private Object container(Action element, Object value, String field) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            map.forEach((key, each) -> entries.put(key, convert(element, each, field)));
            return entries;
        }
        List<Object> items = new ArrayList<>();
        ((List<?>) value).forEach(each -> items.add(convert(element, each, field)));
        return items;
    }

    private Object symbol(Schema type, String symbol, String field) {
        if (type.hasEnumSymbol(symbol)) {
            return new GenericData.EnumSymbol(type, symbol);
        }
        if (type.getEnumDefault() == null) {
            throw new RecordFormatException(field + ": the enum " + type.getName() + " lacks the symbol " + symbol);
        }
        report("lacks the symbol " + symbol + " of " + type.getName() + ", which becomes " + type.getEnumDefault());
        return new GenericData.EnumSymbol(type, type.getEnumDefault());
    }

    private void report(String loss) {
        if (reported.add(loss)) {
            notices.accept(loss);
        }
    }

    private Object scalar(Action action, Object value, String field) {
        AvroUnits pair = units.computeIfAbsent(action, same -> AvroUnits.of(action.reader, action.writer));
        if (!pair.keepsMeaning() && !pair.isConvertible()) {
            throw new RecordFormatException(field + ": " + pair.describe());
        }
        try {
            if (!pair.keepsMeaning()) {
                return rescaled(
                        action.reader,
                        value,
                        pair.read().digits() - pair.written().digits());
            }
            if (value instanceof GenericFixed fixed) {
                return new GenericData.Fixed(action.reader, fixed.bytes());
            }
            return pair.isPromoted() ? promoted(action.reader.getType(), value) : value;
        } catch (ArithmeticException | NumberFormatException | CharacterCodingException e) {
            throw new RecordFormatException(field + ": the value would change as "
                    + (pair.read() == null ? "a " + action.reader.getName() : pair.read()));
        }
    }

    private static Object promoted(Schema.Type type, Object value) throws CharacterCodingException {
        return switch (type) {
            case STRING ->
                StandardCharsets.UTF_8.newDecoder().decode((ByteBuffer) value).toString();
            case BYTES -> ByteBuffer.wrap(value.toString().getBytes(StandardCharsets.UTF_8));
            case FLOAT -> exact((Number) value, ((Number) value).floatValue());
            case DOUBLE -> exact((Number) value, ((Number) value).doubleValue());
            default -> ((Number) value).longValue();
        };
    }

    private static Object exact(Number value, Number promoted) {
        check(value instanceof Float
                || new BigDecimal(promoted.doubleValue()).compareTo(BigDecimal.valueOf(value.longValue())) == 0);
        return promoted;
    }

    /** Multiplies a stored number by a power of ten, for a type with another unit. */
    private static Object rescaled(Schema type, Object value, int shift) {
        check(Math.abs(shift) <= MAX_SHIFT);
        BigInteger stored = value instanceof Number number
                ? BigInteger.valueOf(number.longValue())
                : new BigInteger(value instanceof GenericFixed fixed ? fixed.bytes() : ((ByteBuffer) value).array());
        BigInteger number = new BigDecimal(stored).scaleByPowerOfTen(shift).toBigIntegerExact();
        check(!(type.getObjectProp("precision") instanceof Integer precision)
                || new BigDecimal(number).precision() <= precision);
        return switch (type.getType()) {
            case INT -> Integer.valueOf(number.intValueExact());
            case LONG -> Long.valueOf(number.longValueExact());
            case BYTES -> ByteBuffer.wrap(number.toByteArray());
            default -> fixed(type, number);
        };
    }

    private static Object fixed(Schema type, BigInteger number) {
        byte[] digits = number.toByteArray();
        check(digits.length <= type.getFixedSize());
        byte[] bytes = new byte[type.getFixedSize()];
        Arrays.fill(bytes, (byte) (number.signum() < 0 ? -1 : 0));
        System.arraycopy(digits, 0, bytes, bytes.length - digits.length, digits.length);
        return new GenericData.Fixed(type, bytes);
    }

    private static void check(boolean fits) {
        if (!fits) {
            throw new ArithmeticException();
        }
    }
}
