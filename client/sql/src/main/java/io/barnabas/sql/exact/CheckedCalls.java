package io.barnabas.sql.exact;

import static org.apache.flink.table.planner.calcite.FlinkTypeFactory.toLogicalType;

import io.barnabas.sql.exact.Arithmetic.Operation;
import io.barnabas.sql.format.ColumnNames;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.flink.table.catalog.ContextResolvedFunction;
import org.apache.flink.table.functions.FunctionDefinition;
import org.apache.flink.table.functions.FunctionIdentifier;
import org.apache.flink.table.planner.functions.bridging.BridgingSqlAggFunction;
import org.apache.flink.table.planner.functions.bridging.BridgingSqlFunction;
import org.apache.flink.table.planner.functions.sql.FlinkSqlOperatorTable;
import org.apache.flink.table.planner.utils.ShortcutUtils;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;

/**
 * Replaces the calls in an expression that could overflow. The names of the replacements are part of the plans that
 * jobs save, so a job cannot resume if they change.
 */
final class CheckedCalls extends RexShuttle {
    private final RelOptCluster cluster;
    private final RexBuilder builder;
    private final UnaryOperator<RelNode> subqueries;

    CheckedCalls(RelOptCluster cluster, UnaryOperator<RelNode> subqueries) {
        this.cluster = cluster;
        this.builder = cluster.getRexBuilder();
        this.subqueries = subqueries;
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery original) {
        RexSubQuery query = (RexSubQuery) super.visitSubQuery(original);
        return query.clone(subqueries.apply(query.rel));
    }

    /** The cast of 99.995 to DECIMAL(4, 2) has become a literal of that type, although it is rounded to 100.00. */
    @Override
    public RexNode visitLiteral(RexLiteral literal) {
        RelDataType type = literal.getType();
        if (SqlTypeUtil.isDecimal(type)
                && literal.getValue() instanceof BigDecimal value
                && value.setScale(type.getScale(), RoundingMode.HALF_UP).precision() > type.getPrecision()) {
            RexNode written = builder.makeExactLiteral(value);
            return cast((RexCall) builder.makeAbstractCast(type, written, false), written);
        }
        return literal;
    }

    @Override
    public RexNode visitOver(RexOver original) {
        RexOver over = (RexOver) super.visitOver(original);
        RexWindow window = over.getWindow();
        return builder.makeOver(
                over.getType(),
                aggregate(over.getAggOperator(), over.getType()),
                over.getOperands(),
                window.partitionKeys,
                window.orderKeys,
                window.getLowerBound(),
                window.getUpperBound(),
                window.isRows(),
                true,
                false,
                over.isDistinct(),
                over.ignoreNulls());
    }

    SqlAggFunction aggregate(SqlAggFunction function, RelDataType type) {
        SqlKind kind = function.getKind();
        if (!SqlTypeUtil.isExactNumeric(type) || !CheckedSum.replaces(kind)) {
            return function;
        }
        return BridgingSqlAggFunction.of(
                ShortcutUtils.unwrapContext(cluster),
                ShortcutUtils.unwrapTypeFactory(cluster),
                named("CHECKED_" + kind, new CheckedSum(kind, toLogicalType(type))));
    }

    @Override
    public RexNode visitCall(RexCall original) {
        RexCall call = (RexCall) super.visitCall(original);
        List<RexNode> operands = call.getOperands();
        if (call.getOperator() instanceof SqlAggFunction function) {
            // MATCH_RECOGNIZE has its aggregates in expressions.
            return builder.makeCall(call.getType(), aggregate(function, call.getType()), operands);
        } else if (call.isA(SqlKind.CAST) || call.getOperator().equals(FlinkSqlOperatorTable.TRY_CAST)) {
            return cast(call, operands.get(0));
        } else if (call.isA(SqlKind.BINARY_COMPARISON)) {
            RexNode left = operands.get(0);
            RexNode right = operands.get(1);
            return call.clone(call.getType(), List.of(comparable(left, right), comparable(right, left)));
        } else if (!canOverflow(call)) {
            return call;
        }
        if (call.getOperator().getName().equals("ROUND") && SqlTypeUtil.isIntType(call.getType())) {
            return roundWhole(call);
        }
        RexNode zero = builder.makeExactLiteral(BigDecimal.ZERO);
        return switch (call.getKind()) {
            case PLUS, MINUS, TIMES, DIVIDE ->
                arithmetic(call, Operation.valueOf(call.getKind().name()), operands.get(0), operands.get(1));
            case MINUS_PREFIX -> arithmetic(call, Operation.MINUS, zero, operands.get(0));
            default ->
                call.getOperator().getName().equals("ABS")
                        ? arithmetic(call, Operation.DISTANCE, zero, operands.get(0))
                        : call;
        };
    }

    /** A decimal result with fewer than the most digits has as many as it can need. */
    private static boolean canOverflow(RexCall call) {
        RelDataType type = call.getType();
        return SqlTypeUtil.isExactNumeric(type)
                && (!SqlTypeUtil.isDecimal(type) || type.getPrecision() == DecimalType.MAX_PRECISION)
                && call.getOperands().stream().allMatch(operand -> SqlTypeUtil.isExactNumeric(operand.getType()));
    }

    /** Rounding an integer to tens can make it larger, so it is rounded as a decimal. */
    private RexNode roundWhole(RexCall round) {
        RelDataType wide = ShortcutUtils.unwrapTypeFactory(cluster)
                .createFieldTypeFromLogicalType(
                        new DecimalType(round.getType().isNullable(), DecimalType.MAX_PRECISION, 0));
        List<RexNode> operands = new ArrayList<>(round.getOperands());
        operands.set(0, builder.makeAbstractCast(wide, operands.get(0), false));
        RexNode rounded = builder.makeCall(round.getOperator(), operands);
        return cast((RexCall) builder.makeAbstractCast(round.getType(), rounded, false), rounded);
    }

    private RexNode arithmetic(RexCall call, Operation operation, RexNode left, RexNode right) {
        if (AmountOperators.isAmount(left.getType()) && !AmountOperators.isAmount(call.getType())) {
            // Flink has expanded a function into arithmetic with its own types.
            throw new IllegalArgumentException("A variance or deviation with OVER would round an amount to "
                    + call.getType().getScale() + " digits after the point. CAST its argument to DOUBLE");
        }
        Arithmetic function = new Arithmetic(operation, call.getOperator().getName(), toLogicalType(call.getType()));
        return call("CHECKED_" + operation, function, left, right);
    }

    private RexNode cast(RexCall cast, RexNode value) {
        LogicalType source = toLogicalType(value.getType());
        LogicalType target = toLogicalType(cast.getType());
        ColumnNames.checkNested(source, target);
        if (isTimeAsText(source, target)) {
            return time(value, cast);
        } else if (AmountOperators.isAmount(value.getType()) && target.is(LogicalTypeFamily.CHARACTER_STRING)) {
            return cast.clone(cast.getType(), List.of(call("AMOUNT_TEXT", new AmountText(source.isNullable()), value)));
        } else if (!CastRange.isNeeded(source, target)) {
            return cast;
        }
        // The planner takes calls with the same name and arguments for one, so the name has all that differs.
        boolean isTry = !cast.isA(SqlKind.CAST);
        String name = (isTry ? "NULL_OUTSIDE_" : "FAIL_OUTSIDE_") + target.asSummaryString();
        return cast.clone(cast.getType(), List.of(call(name, new CastRange(source, target, isTry), value)));
    }

    /** For some comparisons of a time with a text, the plan has no cast. */
    private RexNode comparable(RexNode value, RexNode other) {
        if (!SqlTypeUtil.isCharacter(value.getType())
                || !isTimeAsText(toLogicalType(value.getType()), toLogicalType(other.getType()))) {
            return value;
        }
        RelDataType time =
                cluster.getTypeFactory().createSqlType(other.getType().getSqlTypeName(), 9);
        return time(
                value,
                builder.makeAbstractCast(cluster.getTypeFactory().createTypeWithNullability(time, true), value, false));
    }

    private static boolean isTimeAsText(LogicalType source, LogicalType target) {
        return source.is(LogicalTypeFamily.CHARACTER_STRING) && target.is(LogicalTypeFamily.TIMESTAMP);
    }

    /** Flink's cast gets only the texts that are not in a form of the records, such as a date without a time. */
    private RexNode time(RexNode text, RexNode cast) {
        RelDataType type = cast.getType();
        RelDataType exact = cluster.getTypeFactory().createSqlType(type.getSqlTypeName(), 9);
        ZoneId zone = ShortcutUtils.unwrapTableConfig(cluster).getLocalTimeZone();
        RexNode time = call("TIME_OF_TEXT", new TimeOfText(toLogicalType(exact).copy(true), zone), text);
        return builder.makeCall(
                type,
                SqlStdOperatorTable.CASE,
                List.of(
                        builder.makeCall(SqlStdOperatorTable.IS_NOT_NULL, time),
                        builder.makeAbstractCast(type, time, false),
                        cast));
    }

    private RexNode call(String name, TypedFunction function, RexNode... arguments) {
        RelDataType type = ShortcutUtils.unwrapTypeFactory(cluster).createFieldTypeFromLogicalType(function.result);
        return builder.makeCall(type, BridgingSqlFunction.of(cluster, named(name, function)), List.of(arguments));
    }

    private static ContextResolvedFunction named(String name, FunctionDefinition function) {
        return ContextResolvedFunction.temporary(FunctionIdentifier.of(name), function);
    }
}
