package io.barnabas.sql.exact;

import io.barnabas.sql.format.Numbers;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.SqlOperatorTable;
import org.apache.calcite.sql.SqlSyntax;
import org.apache.calcite.sql.fun.SqlMonotonicBinaryOperator;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlNameMatcher;
import org.apache.flink.table.types.logical.DecimalType;
import org.jspecify.annotations.Nullable;

/**
 * Flink's operators, with one change: arithmetic on an {@linkplain Numbers#AMOUNT amount} gives an amount. Flink makes
 * room for the largest possible result, and would so round a price times a quantity to 6 digits after the point.
 * {@link CheckedPlan} must be in use, because it computes these results.
 */
public record AmountOperators(SqlOperatorTable flink) implements SqlOperatorTable {
    @Override
    public void lookupOperatorOverloads(
            SqlIdentifier name,
            @Nullable SqlFunctionCategory category,
            SqlSyntax syntax,
            List<SqlOperator> found,
            SqlNameMatcher matcher) {
        flink.lookupOperatorOverloads(name, category, syntax, found, matcher);
        found.replaceAll(AmountOperators::forAmounts);
    }

    @Override
    public List<SqlOperator> getOperatorList() {
        return flink.getOperatorList();
    }

    /** The copy has the class, name and kind of the original, so the planner takes the two for equal. */
    private static SqlOperator forAmounts(SqlOperator original) {
        if (original.getClass() == SqlMonotonicBinaryOperator.class) {
            return new SqlMonotonicBinaryOperator(
                    original.getName(),
                    original.getKind(),
                    original.getLeftPrec(),
                    true,
                    call -> type(original, call),
                    original.getOperandTypeInference(),
                    original.getOperandTypeChecker());
        }
        if (original.getClass() == SqlBinaryOperator.class && original.getKind() == SqlKind.DIVIDE) {
            return new SqlBinaryOperator(
                    original.getName(),
                    original.getKind(),
                    original.getLeftPrec(),
                    true,
                    call -> type(original, call),
                    original.getOperandTypeInference(),
                    original.getOperandTypeChecker());
        }
        return original;
    }

    private static RelDataType type(SqlOperator original, SqlOperatorBinding call) {
        RelDataType type = original.inferReturnType(call);
        if (!SqlTypeUtil.isDecimal(type)
                || isAmount(type)
                || call.collectOperandTypes().stream().noneMatch(AmountOperators::isAmount)) {
            return type;
        }
        RelDataTypeFactory types = call.getTypeFactory();
        return types.createTypeWithNullability(
                types.createSqlType(SqlTypeName.DECIMAL, DecimalType.MAX_PRECISION, Numbers.AMOUNT.getScale()),
                type.isNullable());
    }

    static boolean isAmount(RelDataType type) {
        return SqlTypeUtil.isDecimal(type) && type.getScale() >= Numbers.AMOUNT.getScale();
    }
}
