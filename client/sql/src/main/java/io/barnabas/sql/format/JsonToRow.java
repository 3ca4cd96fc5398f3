package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NumericNode;
import io.barnabas.schema.serde.AvroLogicalType;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;

/** Converts JSON to Flink's internal data. It drops and cuts no value. Only FLOAT and DOUBLE round. */
final class JsonToRow {
    /** The largest scale at which a decimal is written without an exponent. A few bytes can hold a decimal with billions of zeros. */
    private static final int MAX_PLAIN_SCALE = 100;

    private static final int MAX_SHOWN_CHARS = 50;
    /** The texts for the numbers that JSON cannot represent. */
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private JsonToRow() {}

    /** @throws UnfitValueException if a value does not fit the type of its column */
    static GenericRowData row(RowType type, JsonNode object) {
        return row(type, object, null);
    }

    /** @param column the one that holds the row, or null for the row of the table */
    private static GenericRowData row(RowType type, JsonNode object, String column) {
        GenericRowData row = new GenericRowData(type.getFieldCount());
        for (int i = 0; i < type.getFieldCount(); i++) {
            RowType.RowField field = type.getFields().get(i);
            row.setField(
                    i, value(field.getType(), object.get(field.getName()), column == null ? field.getName() : column));
        }
        return row;
    }

    private static Object value(LogicalType type, JsonNode value, String column) {
        if (value == null || value.isNull()) {
            if (!type.isNullable()) {
                throw UnfitValueException.of("null", column, type);
            }
            return null;
        }
        Object converted =
                switch (type.getTypeRoot()) {
                    case VARCHAR, CHAR -> string(text(value));
                    case VARBINARY, BINARY -> bytes(value);
                    case BOOLEAN -> value.isBoolean() ? value.booleanValue() : null;
                    case ARRAY -> value.isArray() ? array((ArrayType) type, value, column) : null;
                    case MAP -> value.isObject() ? map((MapType) type, value, column) : null;
                    case DATE -> TimeText.readDate(value.asText());
                    case TIME_WITHOUT_TIME_ZONE -> TimeText.readTime(value.asText());
                    case ROW -> value.isObject() ? row((RowType) type, value, column) : null;
                    case TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> timestamp(type, value);
                    case FLOAT, DOUBLE -> approximate(type, value);
                    case DECIMAL -> value.isNumber() ? decimal((DecimalType) type, value) : null;
                    default -> whole(type, value);
                };
        if (converted == null) {
            String shown = value.toString();
            throw UnfitValueException.of(
                    shown.length() > MAX_SHOWN_CHARS ? shown.substring(0, MAX_SHOWN_CHARS) + "..." : shown,
                    column,
                    type);
        }
        return converted;
    }

    /** An escape in JSON can name half of a character, for which Flink would store a question mark. */
    private static StringData string(String text) {
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            if (Character.isSurrogate(text.charAt(i)) && Character.isBmpCodePoint(text.codePointAt(i))) {
                return null;
            }
        }
        return StringData.fromString(text);
    }

    private static String text(JsonNode value) {
        if (value.isBigDecimal() && Math.abs((long) value.decimalValue().scale()) <= MAX_PLAIN_SCALE) {
            return value.decimalValue().toPlainString();
        }
        return value.isTextual() || value.isDouble() ? value.asText() : value.toString();
    }

    private static byte[] bytes(JsonNode value) {
        try {
            // Text is decoded from Base64.
            return value.binaryValue();
        } catch (IOException e) {
            return null;
        }
    }

    private static GenericMapData map(MapType type, JsonNode object, String column) {
        if (!type.getKeyType().is(LogicalTypeFamily.CHARACTER_STRING)) {
            return null;
        }
        Map<StringData, Object> map = new HashMap<>();
        object.forEachEntry(
                (key, item) -> map.put(StringData.fromString(key), value(type.getValueType(), item, column)));
        return new GenericMapData(map);
    }

    private static GenericArrayData array(ArrayType type, JsonNode array, String column) {
        Object[] elements = new Object[array.size()];
        for (int i = 0; i < elements.length; i++) {
            elements[i] = value(type.getElementType(), array.get(i), column);
        }
        return new GenericArrayData(elements);
    }

    private static TimestampData timestamp(LogicalType type, JsonNode value) {
        TimestampData time;
        if (value.isIntegralNumber() && value.canConvertToLong()) {
            time = TimeForm.read(value.longValue());
        } else {
            time = value.isNumber() ? TimeForm.read(decimal(Numbers.AMOUNT, value)) : TimeText.read(value.asText());
        }
        return time != null && TimeText.fits(time, LogicalTypeChecks.getPrecision(type)) ? time : null;
    }

    private static Object approximate(LogicalType type, JsonNode value) {
        boolean isFinite =
                !(value instanceof NumericNode number ? number.isNaN() : NOT_FINITE.contains(value.asText()));
        if (isFinite && !value.isNumber()) {
            return null;
        }
        Number number = isFinite ? value.numberValue() : Double.valueOf(value.asDouble());
        if (type.is(LogicalTypeRoot.FLOAT)) {
            float single = number.floatValue();
            return Float.isFinite(single) == isFinite ? single : null;
        }
        double wide = number.doubleValue();
        return Double.isFinite(wide) == isFinite ? wide : null;
    }

    private static Object whole(LogicalType type, JsonNode value) {
        // Some writers put 1.0 for 1.
        if (!value.canConvertToLong() || !value.canConvertToExactIntegral()) {
            return null;
        }
        return Numbers.whole(value.longValue(), type);
    }

    private static DecimalData decimal(DecimalType type, JsonNode number) {
        if (number instanceof NumericNode numeric && numeric.isNaN()) {
            return null;
        }
        BigDecimal decimal = number.decimalValue();
        return AvroLogicalType.fits(decimal, type.getPrecision(), type.getScale())
                ? DecimalData.fromBigDecimal(decimal, type.getPrecision(), type.getScale())
                : null;
    }
}
