package io.barnabas.sql.format;

import io.barnabas.schema.serde.AvroLogicalType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides which numbers the numeric types of SQL can hold. */
@NullMarked
public final class Numbers {
    /** The type for JSON numbers with a fraction. The 20 digits before its point hold every BIGINT. */
    public static final DecimalType AMOUNT = new DecimalType(DecimalType.MAX_PRECISION, 18);

    /** A normal double gives back every number with up to this many digits. */
    private static final int DOUBLE_DIGITS = 15;

    private static final int LONG_DIGITS = 19;

    private Numbers() {}

    /** The digits after the point of an integer or decimal type. */
    public static int scale(LogicalType type) {
        return type instanceof DecimalType decimal ? decimal.getScale() : 0;
    }

    /** How Flink rounds to an integer or decimal type. */
    public static RoundingMode rounding(LogicalType type) {
        return type instanceof DecimalType ? RoundingMode.HALF_UP : RoundingMode.DOWN;
    }

    /** The value of a finite number. That of a float or double is the one that it prints. */
    public static BigDecimal decimal(Number number) {
        if (number instanceof BigDecimal decimal) {
            return decimal;
        }
        return number instanceof Double || number instanceof Float
                ? new BigDecimal(number.toString())
                : BigDecimal.valueOf(number.longValue());
    }

    /** The number in the Java class of an integer or decimal type, or null if the type cannot hold it unchanged. */
    public static @Nullable Object exactly(BigDecimal number, LogicalType type) {
        if (type instanceof DecimalType decimal) {
            return AvroLogicalType.fits(number, decimal.getPrecision(), decimal.getScale()) ? number : null;
        }
        return AvroLogicalType.fits(number, LONG_DIGITS, 0)
                        && number.toBigInteger().bitLength() < Long.SIZE
                ? whole(number.longValue(), type)
                : null;
    }

    /** The number in the Java class of a type, or null if that is no integer type or is too small. */
    public static @Nullable Object whole(long number, LogicalType type) {
        return switch (type.getTypeRoot()) {
            case BIGINT -> number;
            case INTEGER -> number == (int) number ? Integer.valueOf((int) number) : null;
            case SMALLINT -> number == (short) number ? Short.valueOf((short) number) : null;
            case TINYINT -> number == (byte) number ? Byte.valueOf((byte) number) : null;
            default -> null;
        };
    }

    /** Whether the nearest double gives the number back. */
    static boolean fitsDouble(BigDecimal number) {
        double nearest = number.doubleValue();
        return (number.precision() <= DOUBLE_DIGITS
                        && Double.isFinite(nearest)
                        && Math.abs(nearest) >= Double.MIN_NORMAL)
                || givesBack(nearest, number);
    }

    /** Whether a float or double is the number when it is printed with as many digits. */
    static boolean givesBack(Number nearest, BigDecimal number) {
        if (!Double.isFinite(nearest.doubleValue())) {
            return false;
        }
        MathContext digits = new MathContext(number.stripTrailingZeros().precision(), RoundingMode.HALF_EVEN);
        return new BigDecimal(nearest.doubleValue()).round(digits).compareTo(number) == 0
                || decimal(nearest).compareTo(number) == 0;
    }

    /** Removes the zeros with which its type has filled an amount. One stays in 10.0, which so remains an amount. */
    public static BigDecimal withoutFill(BigDecimal number) {
        if (number.scale() < AMOUNT.getScale()) {
            return number;
        }
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < 1 ? stripped.setScale(1, RoundingMode.UNNECESSARY) : stripped;
    }

    /** The text of a value, in which a decimal has no exponent and no fill. */
    public static String text(Object value) {
        return value instanceof BigDecimal number ? withoutFill(number).toPlainString() : value.toString();
    }
}
