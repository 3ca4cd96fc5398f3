package io.barnabas.sql.exact;

import static org.apache.flink.table.expressions.ApiExpressionUtils.unresolvedCall;
import static org.apache.flink.table.expressions.ApiExpressionUtils.unresolvedRef;
import static org.apache.flink.table.expressions.ApiExpressionUtils.valueLiteral;
import static org.apache.flink.table.planner.expressions.ExpressionBuilder.equalTo;
import static org.apache.flink.table.planner.expressions.ExpressionBuilder.ifThenElse;
import static org.apache.flink.table.planner.expressions.ExpressionBuilder.isNull;
import static org.apache.flink.table.planner.expressions.ExpressionBuilder.literal;
import static org.apache.flink.table.planner.expressions.ExpressionBuilder.nullOf;
import static org.apache.flink.table.planner.expressions.ExpressionBuilder.plus;

import io.barnabas.sql.exact.Arithmetic.Operation;
import io.barnabas.sql.format.Numbers;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Set;
import org.apache.calcite.sql.SqlKind;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.expressions.Expression;
import org.apache.flink.table.expressions.UnresolvedReferenceExpression;
import org.apache.flink.table.functions.DeclarativeAggregateFunction;
import org.apache.flink.table.functions.FunctionKind;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.utils.TypeConversions;

/**
 * A sum, average or deviation of integers or decimals that fails instead of overflowing. It is declarative like Flink's
 * own, because Flink sorts all rows for other aggregate functions. The checkpoints of jobs hold its buffers, so their
 * order and types must not change.
 */
public final class CheckedSum extends DeclarativeAggregateFunction {
    private static final long serialVersionUID = 1;
    private static final UnresolvedReferenceExpression SUM = unresolvedRef("sum");
    private static final UnresolvedReferenceExpression COUNT = unresolvedRef("count");
    private static final UnresolvedReferenceExpression SQUARES = unresolvedRef("squares");
    private static final Set<SqlKind> DEVIATIONS =
            Set.of(SqlKind.STDDEV_POP, SqlKind.STDDEV_SAMP, SqlKind.VAR_POP, SqlKind.VAR_SAMP);

    private final SqlKind kind;
    private final LogicalType result;

    CheckedSum(SqlKind kind, LogicalType result) {
        this.kind = kind;
        this.result = result;
    }

    /** Whether this class can stand for a function. SUM0 is a sum that gives 0 instead of NULL for no rows. */
    static boolean replaces(SqlKind kind) {
        return kind == SqlKind.SUM || kind == SqlKind.SUM0 || kind == SqlKind.AVG || DEVIATIONS.contains(kind);
    }

    /** The type of the running sum. The average of large integers, such as times in nanoseconds, needs a decimal. */
    private DataType sumType() {
        return result instanceof DecimalType
                        || DEVIATIONS.contains(kind)
                        || (kind == SqlKind.AVG && result.is(LogicalTypeRoot.BIGINT))
                ? DataTypes.DECIMAL(DecimalType.MAX_PRECISION, Numbers.scale(result))
                : DataTypes.BIGINT();
    }

    private DataType squaresType() {
        return DataTypes.DECIMAL(
                DecimalType.MAX_PRECISION, Math.min(2 * Numbers.scale(result), Numbers.AMOUNT.getScale()));
    }

    /** Leaves out the last buffer, which only a deviation needs. */
    private <T> T[] buffers(T[] all) {
        return DEVIATIONS.contains(kind) ? all : Arrays.copyOf(all, all.length - 1);
    }

    @Override
    public FunctionKind getKind() {
        return FunctionKind.AGGREGATE;
    }

    @Override
    public int operandCount() {
        return 1;
    }

    @Override
    public UnresolvedReferenceExpression[] aggBufferAttributes() {
        return buffers(new UnresolvedReferenceExpression[] {SUM, COUNT, SQUARES});
    }

    @Override
    public DataType[] getAggBufferTypes() {
        return buffers(new DataType[] {sumType(), DataTypes.BIGINT(), squaresType()});
    }

    @Override
    public DataType getResultType() {
        return TypeConversions.fromLogicalToDataType(result);
    }

    @Override
    public Expression[] initialValuesExpressions() {
        return buffers(new Expression[] {zero(sumType()), literal(0L), zero(squaresType())});
    }

    private static Expression zero(DataType type) {
        Object zero =
                type.getLogicalType() instanceof DecimalType decimal ? BigDecimal.valueOf(0, decimal.getScale()) : 0L;
        return valueLiteral(zero, type.notNull());
    }

    @Override
    public Expression[] accumulateExpressions() {
        return change(Operation.PLUS, 1);
    }

    @Override
    public Expression[] retractExpressions() {
        return change(Operation.MINUS, -1);
    }

    private Expression[] change(Operation operation, long rows) {
        Expression square = call(Operation.TIMES, squaresType(), operand(0), operand(0));
        return buffers(new Expression[] {
            ifThenElse(isNull(operand(0)), SUM, call(operation, sumType(), SUM, operand(0))),
            ifThenElse(isNull(operand(0)), COUNT, plus(COUNT, literal(rows))),
            ifThenElse(isNull(operand(0)), SQUARES, call(operation, squaresType(), SQUARES, square))
        });
    }

    @Override
    public Expression[] mergeExpressions() {
        return buffers(new Expression[] {
            call(Operation.PLUS, sumType(), SUM, mergeOperand(SUM)),
            plus(COUNT, mergeOperand(COUNT)),
            call(Operation.PLUS, squaresType(), SQUARES, mergeOperand(SQUARES))
        });
    }

    @Override
    public Expression getValueExpression() {
        DataType type = getResultType().nullable();
        if (DEVIATIONS.contains(kind)) {
            return unresolvedCall(new Deviation(kind, type.getLogicalType()), SUM, SQUARES, COUNT);
        }
        Expression value = kind == SqlKind.AVG
                ? call(Operation.DIVIDE, type, SUM, COUNT)
                : call(Operation.PLUS, type, SUM, literal(0L));
        return kind == SqlKind.SUM0 ? value : ifThenElse(equalTo(COUNT, literal(0L)), nullOf(type), value);
    }

    private Expression call(Operation operation, DataType type, Expression left, Expression right) {
        String name = kind == SqlKind.SUM0 ? "SUM" : kind.name();
        return unresolvedCall(new Arithmetic(operation, name, type.getLogicalType()), left, right);
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        return TypedFunction.returning(result);
    }
}
