package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NumericNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.FloatType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.NullType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.VarBinaryType;
import org.apache.flink.table.types.logical.VarCharType;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;

/**
 * Finds the SQL type of JSON values. Values of different types in one place have a common type: a larger number, an object with
 * the fields of both, or else text.
 */
final class JsonTypes {
    static final LogicalType TEXT = VarCharType.STRING_TYPE;
    static final LogicalType BYTES = new VarBinaryType(VarBinaryType.MAX_LENGTH);

    /** The type of a field that has had no value so far. It merges with any other type. */
    static final LogicalType UNKNOWN = new NullType();

    private static final LogicalType WHOLE = new DecimalType(DecimalType.MAX_PRECISION, 0);
    /** Stands for a double that an amount could hold too, such as 0.30000000000000004. It becomes a DOUBLE. */
    private static final LogicalType MEASURED = new FloatType();
    /** Stands for an amount that a double would round. */
    private static final LogicalType LONG_AMOUNT = new DecimalType(DecimalType.MAX_PRECISION, 1);
    /** The types of numbers. The later of two is their common type. */
    private static final List<LogicalType> NUMBERS =
            List.of(new BigIntType(), WHOLE, Numbers.AMOUNT, MEASURED, LONG_AMOUNT, new DoubleType());
    /** A double with more digits after the point is a measurement. Others like it will be too long for an amount. */
    private static final int MAX_AMOUNT_SCALE = 12;
    /** An object with more fields is probably a map with arbitrary keys. It is shown as text. */
    private static final int MAX_FIELDS = 1000;
    /** Deeper values are text. */
    private static final int MAX_DEPTH = 20;

    private JsonTypes() {}

    /** The common type of some objects. */
    static RowType ofObjects(Iterable<JsonNode> objects) {
        Map<String, LogicalType> fields = new LinkedHashMap<>();
        for (JsonNode object : objects) {
            addFields(fields, object, 1);
        }
        return row(fields);
    }

    private static void addFields(Map<String, LogicalType> fields, JsonNode object, int depth) {
        object.properties().forEach(field -> {
            if (fields.size() < MAX_FIELDS || fields.containsKey(field.getKey())) {
                fields.merge(field.getKey(), of(field.getValue(), depth), JsonTypes::merge);
            }
        });
    }

    static LogicalType of(JsonNode value, int depth) {
        if (depth > MAX_DEPTH) {
            return TEXT;
        }
        return switch (value.getNodeType()) {
            case NULL, MISSING -> UNKNOWN;
            case BOOLEAN -> new BooleanType();
            case NUMBER -> ofNumber(value);
            case ARRAY -> {
                LogicalType element = UNKNOWN;
                for (JsonNode item : value) {
                    element = merge(element, of(item, depth + 1));
                }
                yield new ArrayType(element);
            }
            case OBJECT -> {
                Map<String, LogicalType> fields = new LinkedHashMap<>();
                addFields(fields, value, depth + 1);
                yield rowOrText(fields);
            }
            case STRING, BINARY, POJO -> {
                LogicalType time = TimeText.type(value.asText());
                yield time == null ? TEXT : time;
            }
        };
    }

    private static LogicalType ofNumber(JsonNode number) {
        if (((NumericNode) number).isNaN()) {
            return new DoubleType();
        }
        BigDecimal value = number.decimalValue();
        if (number.isIntegralNumber()) {
            if (number.canConvertToLong()) {
                return new BigIntType();
            }
            return value.precision() > DecimalType.MAX_PRECISION ? TEXT : WHOLE;
        }
        boolean isAmount = Numbers.exactly(value, Numbers.AMOUNT) != null;
        if (!Numbers.fitsDouble(value)) {
            return isAmount ? LONG_AMOUNT : TEXT;
        }
        if (!isAmount) {
            return new DoubleType();
        }
        return value.stripTrailingZeros().scale() > MAX_AMOUNT_SCALE ? MEASURED : Numbers.AMOUNT;
    }

    static LogicalType merge(LogicalType a, LogicalType b) {
        if (a.equals(b) || b.equals(UNKNOWN)) {
            return a;
        }
        if (a.equals(UNKNOWN)) {
            return b;
        }
        if (NUMBERS.contains(a) && NUMBERS.contains(b)) {
            return NUMBERS.get(Math.max(NUMBERS.indexOf(a), NUMBERS.indexOf(b)));
        }
        if (a.is(LogicalTypeFamily.TIMESTAMP) && b.is(a.getTypeRoot())) {
            return LogicalTypeChecks.getPrecision(a) > LogicalTypeChecks.getPrecision(b) ? a : b;
        }
        if (a instanceof ArrayType left && b instanceof ArrayType right) {
            return new ArrayType(merge(left.getElementType(), right.getElementType()));
        }
        if (a instanceof RowType left && b instanceof RowType right) {
            Map<String, LogicalType> fields = new LinkedHashMap<>();
            left.getFields().forEach(field -> fields.put(field.getName(), field.getType()));
            right.getFields().forEach(field -> fields.merge(field.getName(), field.getType(), JsonTypes::merge));
            return rowOrText(fields);
        }
        return TEXT;
    }

    static LogicalType rowOrText(Map<String, LogicalType> fields) {
        return fields.size() >= MAX_FIELDS ? TEXT : new RowType(fields(fields, false));
    }

    private static RowType row(Map<String, LogicalType> fields) {
        return new RowType(fields(fields, true));
    }

    private static List<RowType.RowField> fields(Map<String, LogicalType> types, boolean complete) {
        List<RowType.RowField> fields = new ArrayList<>();
        types.forEach((name, type) -> fields.add(new RowType.RowField(name, complete ? complete(type) : type)));
        return fields;
    }

    /** Replaces the types that only stand for others. A field that was always null or empty can hold anything. */
    static LogicalType complete(LogicalType type) {
        if (type.equals(UNKNOWN)) {
            return TEXT;
        }
        if (type.equals(MEASURED)) {
            return new DoubleType();
        }
        if (type.equals(LONG_AMOUNT)) {
            return Numbers.AMOUNT;
        }
        if (type instanceof ArrayType array) {
            return new ArrayType(complete(array.getElementType()));
        }
        if (type instanceof RowType row) {
            if (row.getFieldCount() == 0) {
                return TEXT;
            }
            Map<String, LogicalType> fields = new LinkedHashMap<>();
            row.getFields().forEach(field -> fields.put(field.getName(), field.getType()));
            return row(fields);
        }
        return type;
    }
}
