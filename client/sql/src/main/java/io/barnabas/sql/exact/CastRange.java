package io.barnabas.sql.exact;

import io.barnabas.sql.format.Numbers;
import io.barnabas.sql.format.UnfitValueException;
import java.lang.reflect.Array;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/** Passes a value on to a cast if its numbers are in the range of the cast's type. The cast itself stays Flink's. */
public final class CastRange extends TypedFunction {
    private static final long serialVersionUID = 1;

    private final LogicalType target;
    private final boolean givesNull;

    /** @param givesNull whether a value out of range becomes NULL, for TRY_CAST, instead of ending the statement */
    CastRange(LogicalType source, LogicalType target, boolean givesNull) {
        super(givesNull ? source.copy(true) : source);
        this.target = target;
        this.givesNull = givesNull;
    }

    /** Whether the source type has numbers, also nested ones, that are too large for the target type. */
    static boolean isNeeded(LogicalType source, LogicalType target) {
        if (target.is(LogicalTypeFamily.APPROXIMATE_NUMERIC)) {
            return source.is(LogicalTypeFamily.CHARACTER_STRING)
                    || (source.is(LogicalTypeRoot.DOUBLE) && target.is(LogicalTypeRoot.FLOAT));
        }
        if (target.is(LogicalTypeFamily.EXACT_NUMERIC) && source.is(LogicalTypeFamily.EXACT_NUMERIC)) {
            // Rounding can add a digit, and an integer type lacks some numbers with its number of digits.
            boolean needsMore = Numbers.scale(source) > Numbers.scale(target)
                    || (source.is(LogicalTypeRoot.DECIMAL) && !target.is(LogicalTypeRoot.DECIMAL));
            return wholeDigits(source) + (needsMore ? 1 : 0) > wholeDigits(target);
        }
        List<LogicalType> from = source.getChildren();
        List<LogicalType> to = target.getChildren();
        return (target.is(LogicalTypeFamily.EXACT_NUMERIC) && source.is(LogicalTypeFamily.APPROXIMATE_NUMERIC))
                || (from.size() == to.size()
                        && IntStream.range(0, to.size()).anyMatch(i -> isNeeded(from.get(i), to.get(i))));
    }

    private static int wholeDigits(LogicalType type) {
        return LogicalTypeChecks.getPrecision(type) - Numbers.scale(type);
    }

    /** Flink's generated code calls this. */
    public @Nullable Object eval(@Nullable Object value) {
        return fits(value, target) ? value : null;
    }

    private boolean fits(@Nullable Object value, LogicalType type) {
        List<LogicalType> parts = type.getChildren();
        if (value == null || (parts.isEmpty() && !type.is(LogicalTypeFamily.NUMERIC))) {
            return true;
        } else if (value instanceof Row row) {
            return IntStream.range(0, parts.size()).allMatch(i -> fits(row.getField(i), parts.get(i)));
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .allMatch(entry -> fits(entry.getKey(), parts.get(0))
                            && (parts.size() == 1 || fits(entry.getValue(), parts.get(1))));
        } else if (type.is(LogicalTypeRoot.ARRAY)) {
            return IntStream.range(0, Array.getLength(value)).allMatch(i -> fits(Array.get(value, i), parts.get(0)));
        }
        boolean fits = isInRange(value, type);
        if (!fits && !givesNull) {
            throw new UnfitValueException("The value " + Numbers.text(value) + " is outside the range of the type "
                    + type.copy(true).asSummaryString() + ". CAST it to a wider type, or use TRY_CAST to get NULL");
        }
        return fits;
    }

    private static boolean isInRange(Object value, LogicalType type) {
        if (type.is(LogicalTypeFamily.APPROXIMATE_NUMERIC)) {
            String text = value.toString();
            try {
                double number = type.is(LogicalTypeRoot.FLOAT) ? Float.parseFloat(text) : Double.parseDouble(text);
                return !Double.isInfinite(number) || text.contains("Infinity");
            } catch (NumberFormatException e) {
                // The cast reports it.
                return true;
            }
        }
        return !(value instanceof Number number)
                || (Double.isFinite(number.doubleValue())
                        && Numbers.exactly(
                                        Numbers.decimal(number).setScale(Numbers.scale(type), Numbers.rounding(type)),
                                        type)
                                != null);
    }
}
