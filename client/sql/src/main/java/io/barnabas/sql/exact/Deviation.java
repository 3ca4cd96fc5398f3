package io.barnabas.sql.exact;

import java.math.BigDecimal;
import java.math.MathContext;
import org.apache.calcite.sql.SqlKind;
import org.apache.flink.table.types.logical.LogicalType;
import org.jspecify.annotations.Nullable;

/** Computes a variance or a deviation from sums. Flink's own squares wrap around, or are rounded to 6 digits. */
public final class Deviation extends TypedFunction {
    private static final long serialVersionUID = 1;

    private final SqlKind kind;

    Deviation(SqlKind kind, LogicalType result) {
        super(result);
        this.kind = kind;
    }

    /** Flink's generated code calls this. */
    public @Nullable Object eval(BigDecimal sum, BigDecimal squares, Long count) {
        long divisor = kind == SqlKind.VAR_SAMP || kind == SqlKind.STDDEV_SAMP ? count - 1 : count;
        if (divisor <= 0) {
            return null;
        }
        BigDecimal rows = BigDecimal.valueOf(count);
        BigDecimal variance = squares.multiply(rows)
                .subtract(sum.multiply(sum))
                // The squares of long fractions are rounded.
                .max(BigDecimal.ZERO)
                .divide(rows.multiply(BigDecimal.valueOf(divisor)), MathContext.DECIMAL128);
        BigDecimal value =
                kind == SqlKind.VAR_POP || kind == SqlKind.VAR_SAMP ? variance : variance.sqrt(MathContext.DECIMAL128);
        return new Arithmetic(Arithmetic.Operation.PLUS, kind.name(), result).eval(value, 0);
    }
}
