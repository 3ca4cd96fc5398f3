package io.barnabas.sql.exact;

import io.barnabas.sql.format.Numbers;
import io.barnabas.sql.format.UnfitValueException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.jspecify.annotations.Nullable;

/** An operation on integers or decimals that fails if its result is too large. It rounds as Flink does. */
public final class Arithmetic extends TypedFunction {
    private static final long serialVersionUID = 1;

    enum Operation {
        PLUS,
        MINUS,
        TIMES,
        DIVIDE,
        /** The absolute value of the difference. */
        DISTANCE
    }

    private final Operation operation;
    private final String name;

    /** @param name what the user wrote, such as {@code SUM} or {@code *} */
    Arithmetic(Operation operation, String name, LogicalType result) {
        super(result);
        this.operation = operation;
        this.name = name;
    }

    /** Flink's generated code calls this. */
    public @Nullable Object eval(@Nullable Number left, @Nullable Number right) {
        if (left == null || right == null) {
            return null;
        }
        Object value = result instanceof DecimalType || left instanceof BigDecimal
                ? Numbers.exactly(decimal(Numbers.decimal(left), Numbers.decimal(right)), result)
                : whole(left.longValue(), right.longValue());
        if (value == null) {
            throw new UnfitValueException("The result of " + name + " is too large for the type "
                    + result.copy(true).asSummaryString() + ". CAST its argument to a wider type, such as "
                    + (result instanceof DecimalType ? "DOUBLE" : "DECIMAL(38, 0)"));
        }
        return value;
    }

    private @Nullable Object whole(long left, long right) {
        if (operation == Operation.DIVIDE && right != -1) {
            return Numbers.whole(left / right, result);
        }
        try {
            return Numbers.whole(
                    switch (operation) {
                        case PLUS -> Math.addExact(left, right);
                        case MINUS -> Math.subtractExact(left, right);
                        case TIMES -> Math.multiplyExact(left, right);
                        case DIVIDE -> Math.negateExact(left);
                        case DISTANCE -> Math.absExact(Math.subtractExact(left, right));
                    },
                    result);
        } catch (ArithmeticException e) {
            return null;
        }
    }

    private BigDecimal decimal(BigDecimal left, BigDecimal right) {
        int scale = Numbers.scale(result);
        RoundingMode rounding = Numbers.rounding(result);
        BigDecimal value =
                switch (operation) {
                    case PLUS -> left.add(right);
                    case MINUS -> left.subtract(right);
                    case TIMES -> left.multiply(right);
                    case DIVIDE -> left.divide(right, scale, rounding);
                    case DISTANCE -> left.subtract(right).abs();
                };
        return value.setScale(scale, rounding);
    }
}
