package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.schema.avro.AvroUnits;
import io.barnabas.schema.serde.AvroLogicalType;
import io.barnabas.schema.serde.BinaryInput;
import io.barnabas.schema.serde.RecordFormatException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.LogicalType;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.EncoderFactory;

/**
 * Decodes Avro to the JSON that {@link JsonToRow} reads. Avro's own reader trusts the lengths in a record, and ignores that a
 * writer had another unit or scale.
 */
final class AvroDecoder {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final BinaryInput input;

    private AvroDecoder(BinaryInput input) {
        this.input = input;
    }

    /**
     * A record with the field names and defaults of the table's schema.
     *
     * @throws RecordFormatException if it does not fit the writer's schema, or has nothing to do with the table
     */
    static JsonNode decode(Schema writer, Schema table, BinaryInput input) {
        JsonNode value = new AvroDecoder(input).read(writer, table);
        if (!value.isObject() || !isVersion(AvroTypes.withoutNull(writer), table)) {
            throw new RecordFormatException("The record is not of the type " + table.getFullName());
        }
        return value;
    }

    /**
     * Whether the writer's schema is a version of the table's, by name or alias. Equal fields are not enough: a refund can have those of a
     * payment. Like Avro, this ignores the namespace of a name.
     */
    private static boolean isVersion(Schema writer, Schema table) {
        return writer.getType() == Schema.Type.RECORD
                && (writer.getName().equals(table.getName())
                        || table.getAliases().contains(writer.getFullName())
                        || writer.getAliases().contains(table.getFullName()));
    }

    private JsonNode read(Schema writer, Schema tableOrUnion) {
        input.countValue();
        Schema table = AvroTypes.withoutNull(tableOrUnion);
        // If both types have a logical type of Avro, the value passes through a text that states its meaning.
        if (writer != table
                && !table.isUnion()
                && (AvroLogicalType.of(writer) == null || AvroLogicalType.of(table) == null)) {
            AvroUnits units = AvroUnits.of(table, writer);
            if (units.written() != null && !units.keepsMeaning()) {
                return logical(table, table, rescaled(units));
            }
        }
        return switch (writer.getType()) {
            case NULL -> JSON.nullNode();
            case BOOLEAN -> JSON.booleanNode(input.readByte() != 0);
            case INT, LONG -> logical(writer, table, JSON.numberNode(input.readZigZag()));
            case FLOAT -> JSON.numberNode(Float.intBitsToFloat(input.readFixed32()));
            case DOUBLE -> JSON.numberNode(Double.longBitsToDouble(input.readFixed64()));
            case STRING, BYTES -> textOrBytes(writer, table);
            case FIXED -> logical(writer, table, JSON.binaryNode(input.readBytes(writer.getFixedSize())));
            case ENUM -> JSON.textNode(choose(writer.getEnumSymbols()));
            case UNION -> read(choose(writer.getTypes()), table);
            case RECORD, ARRAY, MAP -> container(writer, table.getType() == writer.getType() ? table : writer);
        };
    }

    /** Reads a time that only Connect or Debezium know as one, in the unit of the table. */
    private JsonNode rescaled(AvroUnits units) {
        String problem = "The record was written with " + units.written() + ", which its column cannot hold";
        if (!units.isConvertible() || units.written().isDecimal()) {
            throw new UnfitValueException(problem);
        }
        try {
            return JSON.numberNode(BigDecimal.valueOf(input.readZigZag())
                    .scaleByPowerOfTen(units.read().digits() - units.written().digits())
                    .longValueExact());
        } catch (ArithmeticException e) {
            throw new UnfitValueException(problem);
        }
    }

    /** Reads a string or bytes. Avro's schema resolution promotes each of these types to the other. */
    private JsonNode textOrBytes(Schema writer, Schema table) {
        boolean isPromoted = table.getType() == Schema.Type.STRING || table.getType() == Schema.Type.BYTES;
        return (isPromoted ? table : writer).getType() == Schema.Type.STRING
                ? JSON.textNode(input.readText(input.readZigZag()))
                : logical(writer, table, JSON.binaryNode(input.readBytes(input.readZigZag())));
    }

    /** Applies a logical type, with the writer's unit or scale. If only one schema has a logical type, the table's schema decides. */
    private static JsonNode logical(Schema writer, Schema table, JsonNode stored) {
        if (AvroLogicalType.of(table) == null) {
            return stored;
        }
        if (AvroLogicalType.of(writer) == null && writer.getProp(LogicalType.LOGICAL_TYPE_PROP) != null) {
            // For example, a decimal with its scale in quotes. The table's scale would give it another value.
            throw new UnfitValueException("The record was written with the unknown or invalid logical type " + writer);
        }
        Schema source = AvroLogicalType.of(writer) == null ? table : writer;
        return AvroLogicalType.of(source).read(source, stored);
    }

    private <T> T choose(List<T> choices) {
        long index = input.readZigZag();
        if (index < 0 || index >= choices.size()) {
            throw new RecordFormatException("The record refers to choice " + index + " of " + choices.size());
        }
        return choices.get((int) index);
    }

    private JsonNode container(Schema writer, Schema table) {
        input.enter();
        JsonNode container =
                switch (writer.getType()) {
                    case ARRAY -> {
                        ArrayNode array = JSON.arrayNode();
                        readBlocks(() -> array.add(read(writer.getElementType(), table.getElementType())));
                        yield array;
                    }
                    case MAP -> {
                        ObjectNode map = JSON.objectNode();
                        readBlocks(() -> map.set(
                                input.readText(input.readZigZag()), read(writer.getValueType(), table.getValueType())));
                        yield map;
                    }
                    default -> record(writer, table);
                };
        input.leave();
        return container;
    }

    private void readBlocks(Runnable readItem) {
        for (long left = input.readBlockCount(); left > 0; left = left == 1 ? input.readBlockCount() : left - 1) {
            readItem.run();
        }
    }

    private JsonNode record(Schema writer, Schema table) {
        ObjectNode record = JSON.objectNode();
        for (Schema.Field written : writer.getFields()) {
            Schema.Field field = field(table, writer, written.name());
            JsonNode value = read(written.schema(), field == null ? written.schema() : field.schema());
            // A field that the table lacks stays too, so that a copy can notice it.
            record.set(field == null ? written.name() : field.name(), value);
        }
        for (Schema.Field field : table.getFields()) {
            if (!record.has(field.name())) {
                input.countValue();
                if (field.hasDefaultValue()) {
                    record.set(field.name(), defaultValue(field));
                }
            }
        }
        return record;
    }

    /** The field that has or had this name, or null. An alias does not count if the writer also has the field's own name. */
    private static Schema.Field field(Schema record, Schema writer, String name) {
        Schema.Field field = record.getField(name);
        return field != null
                ? field
                : record.getFields().stream()
                        .filter(renamed -> renamed.aliases().contains(name) && writer.getField(renamed.name()) == null)
                        .findFirst()
                        .orElse(null);
    }

    /** The default is encoded and decoded, so that its logical types apply. */
    private static JsonNode defaultValue(Schema.Field field) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            new GenericDatumWriter<>(field.schema())
                    .write(
                            GenericData.get().getDefaultValue(field),
                            EncoderFactory.get().directBinaryEncoder(bytes, null));
        } catch (IOException | AvroRuntimeException e) {
            // Registries accept defaults of the wrong type.
            return JSON.nullNode();
        }
        return new AvroDecoder(new BinaryInput(bytes.toByteArray(), 0)).read(field.schema(), field.schema());
    }
}
