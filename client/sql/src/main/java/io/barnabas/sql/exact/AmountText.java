package io.barnabas.sql.exact;

import io.barnabas.sql.format.Numbers;
import java.math.BigDecimal;
import org.apache.flink.table.types.logical.VarCharType;
import org.jspecify.annotations.Nullable;

/** The text of an amount as results show it. Flink's own cast would fill 10.5 with 17 zeros. */
public final class AmountText extends TypedFunction {
    private static final long serialVersionUID = 1;

    AmountText(boolean isNullable) {
        super(VarCharType.STRING_TYPE.copy(isNullable));
    }

    /** Flink's generated code calls this. */
    public @Nullable String eval(@Nullable BigDecimal amount) {
        return amount == null ? null : Numbers.text(amount);
    }
}
