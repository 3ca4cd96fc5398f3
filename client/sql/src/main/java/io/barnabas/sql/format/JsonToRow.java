package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NumericNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;

/** Converts JSON to Flink's internal data. A value that does not fit the type of its column becomes null and is counted. */
final class JsonToRow {
    private static final int MAX_SCALE = 1000;
    /** A few bytes can hold a decimal with billions of zeros. */
    private static final int MAX_PLAIN_SCALE = 100;

    private final Map<String, Integer> misfits = new HashMap<>();
    /** The column that is being converted. */
    private String column;

    /** The number of values that did not fit since the last call, by column. */
    Map<String, Integer> takeMisfits() {
        Map<String, Integer> counts = Map.copyOf(misfits);
        misfits.clear();
        return counts;
    }

    GenericRowData row(RowType type, JsonNode object) {
        return row(type, object, true);
    }

    private GenericRowData row(RowType type, JsonNode object, boolean isTable) {
        GenericRowData row = new GenericRowData(type.getFieldCount());
        for (int i = 0; i < type.getFieldCount(); i++) {
            RowType.RowField field = type.getFields().get(i);
            if (isTable) {
                column = field.getName();
            }
            row.setField(i, value(field.getType(), object.get(field.getName())));
        }
        return row;
    }

    private Object value(LogicalType type, JsonNode value) {
        if (value == null || value.isNull()) {
            return null;
        }
        Object converted =
                switch (type.getTypeRoot()) {
                    case VARCHAR, CHAR -> StringData.fromString(text(value));
                    case VARBINARY, BINARY -> bytes(value);
                    case BOOLEAN -> value.isBoolean() ? value.booleanValue() : null;
                    case ARRAY -> value.isArray() ? array((ArrayType) type, value) : null;
                    case MAP -> value.isObject() ? map((MapType) type, value) : null;
                    case DATE -> TimeText.readDate(value.asText());
                    case TIME_WITHOUT_TIME_ZONE -> TimeText.readTime(value.asText());
                    case ROW -> value.isObject() ? row((RowType) type, value, false) : null;
                    case TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> TimeText.read(value.asText());
                    default -> value.isNumber() ? number(type, value) : null;
                };
        if (converted == null) {
            misfits.merge(column, 1, Integer::sum);
        }
        return converted;
    }

    private static String text(JsonNode value) {
        if (value.isBigDecimal() && Math.abs((long) value.decimalValue().scale()) <= MAX_PLAIN_SCALE) {
            return value.decimalValue().toPlainString();
        }
        return value.isTextual() ? value.textValue() : value.toString();
    }

    private static byte[] bytes(JsonNode value) {
        try {
            // Text is decoded from Base64.
            return value.binaryValue();
        } catch (IOException e) {
            return null;
        }
    }

    private GenericMapData map(MapType type, JsonNode object) {
        if (!type.getKeyType().is(LogicalTypeFamily.CHARACTER_STRING)) {
            return null;
        }
        Map<StringData, Object> map = new HashMap<>();
        object.forEachEntry((key, item) -> map.put(StringData.fromString(key), value(type.getValueType(), item)));
        return new GenericMapData(map);
    }

    private GenericArrayData array(ArrayType type, JsonNode array) {
        Object[] elements = new Object[array.size()];
        for (int i = 0; i < elements.length; i++) {
            elements[i] = value(type.getElementType(), array.get(i));
        }
        return new GenericArrayData(elements);
    }

    private static Object number(LogicalType type, JsonNode number) {
        return switch (type.getTypeRoot()) {
            case DOUBLE -> number.doubleValue();
            case BIGINT -> isWhole(number) && number.canConvertToLong() ? number.longValue() : null;
            case DECIMAL -> decimal((DecimalType) type, number);
            case FLOAT -> number.floatValue();
            case INTEGER -> isWhole(number) && number.canConvertToInt() ? number.intValue() : null;
            default -> null;
        };
    }

    /** Some writers put 1.0 for 1. */
    private static boolean isWhole(JsonNode number) {
        return number.canConvertToExactIntegral();
    }

    private static DecimalData decimal(DecimalType type, JsonNode number) {
        if (number instanceof NumericNode numeric && numeric.isNaN()) {
            return null;
        }
        BigDecimal decimal = number.decimalValue();
        return fits(decimal, type.getPrecision(), type.getScale())
                ? DecimalData.fromBigDecimal(decimal, type.getPrecision(), type.getScale())
                : null;
    }

    /** Whether a number has that form without rounding. A record may hold a giant one, so the cheap checks come first. */
    static boolean fits(BigDecimal number, int precision, int scale) {
        return number.signum() == 0
                || ((long) number.precision() - number.scale() <= precision - scale
                        && number.scale() <= MAX_SCALE + scale
                        && number.stripTrailingZeros().scale() <= scale);
    }
}
