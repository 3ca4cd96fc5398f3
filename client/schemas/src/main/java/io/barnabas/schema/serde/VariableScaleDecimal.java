package io.barnabas.schema.serde;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import org.apache.avro.Schema;

/**
 * The {@linkplain PlainJson plain form} of the Avro record in which Debezium stores a column of numbers without a fixed scale. The
 * record has the scale, and the unscaled number as bytes.
 */
final class VariableScaleDecimal {
    private static final String NAME = "io.debezium.data.VariableScaleDecimal";
    private static final String SCALE = "scale";
    private static final String VALUE = "value";

    private VariableScaleDecimal() {}

    static boolean is(Schema schema) {
        if (schema.getType() != Schema.Type.RECORD
                || !(NAME.equals(schema.getFullName()) || NAME.equals(schema.getProp("connect.name")))) {
            return false;
        }
        List<Schema.Field> fields = schema.getFields();
        return fields.size() == 2
                && is(fields.get(0), SCALE, Schema.Type.INT)
                && is(fields.get(1), VALUE, Schema.Type.BYTES);
    }

    private static boolean is(Schema.Field field, String name, Schema.Type type) {
        return field.name().equals(name)
                && field.schema().getType() == type
                && field.schema().getLogicalType() == null;
    }

    /** Returns the number, or the record's fields if they are no number within the limits of the plain form. */
    static JsonNode show(long scale, byte[] unscaled) {
        try {
            PlainJson.check(unscaled.length <= PlainJson.MAX_DECIMAL_BYTES);
            JsonNode number = new DecimalNode(new BigDecimal(new BigInteger(unscaled), Math.toIntExact(scale)));
            PlainJson.decimal(number);
            return number;
        } catch (IllegalArgumentException | ArithmeticException e) {
            return fields(scale, unscaled);
        }
    }

    /** Converts a number to the record's fields. An object has the fields already. */
    static JsonNode toFields(JsonNode value, String path) {
        if (value.isObject()) {
            return value;
        }
        try {
            BigDecimal number = PlainJson.decimal(value);
            return fields(number.scale(), number.unscaledValue().toByteArray());
        } catch (IllegalArgumentException e) {
            throw RecordFormatException.mismatch(PlainJson.DECIMAL, value, path);
        }
    }

    private static JsonNode fields(long scale, byte[] unscaled) {
        return JsonNodeFactory.instance
                .objectNode()
                .put(SCALE, scale)
                .set(VALUE, PlainJson.raw(new TextNode(Base64.getEncoder().encodeToString(unscaled))));
    }
}
