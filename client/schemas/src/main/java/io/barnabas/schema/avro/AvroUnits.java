package io.barnabas.schema.avro;

import io.barnabas.schema.Unit;
import java.util.Map;
import org.apache.avro.LogicalType;
import org.apache.avro.Schema;

/**
 * The units of two Avro types, of which one is read as the other.
 *
 * @param read the unit of the reader's type, or null
 * @param written the unit of the writer's type, or null
 * @param isPromoted whether the types differ, as {@code int} and {@code long} do
 */
public record AvroUnits(Unit read, Unit written, boolean isPromoted) {
    public static AvroUnits of(Schema reader, Schema writer) {
        return new AvroUnits(unit(reader), unit(writer), reader.getType() != writer.getType());
    }

    /** Reads the properties, because Connect also knows decimals that Avro ignores, such as one without a precision. */
    private static Unit unit(Schema type) {
        Object scale = type.getObjectProp("scale");
        if (scale == null && type.getObjectProp("connect.parameters") instanceof Map<?, ?> parameters) {
            scale = parameters.get("scale");
        }
        Unit unit = Unit.of(type.getProp(LogicalType.LOGICAL_TYPE_PROP), scale);
        unit = unit == null ? Unit.of(type.getProp("connect.name"), scale) : unit;
        return switch (type.getType()) {
            case BYTES, FIXED -> unit != null && unit.isDecimal() ? unit : null;
            case INT, LONG -> unit != null && !unit.isDecimal() ? unit : null;
            default -> null;
        };
    }

    /**
     * Whether the stored value can stay as it is. A time may get or lose its logical type, because the number is the
     * same for both schemas. But an {@code int} that becomes a timestamp has most likely counted seconds.
     */
    public boolean keepsMeaning() {
        if (read != null && written != null) {
            return read.meansSameAs(written);
        }
        Unit only = read == null ? written : read;
        return only == null || !(only.isDecimal() || isPromoted);
    }

    /** Whether a multiplication by a power of ten gives the stored value its meaning again. */
    public boolean isConvertible() {
        return read != null && written != null && written.isConvertibleTo(read);
    }

    /** The difference, for an error message. */
    public String describe() {
        return "the type is " + (read == null ? "without a unit" : read) + ", but the records have "
                + (written == null ? "one without a unit" : written);
    }
}
