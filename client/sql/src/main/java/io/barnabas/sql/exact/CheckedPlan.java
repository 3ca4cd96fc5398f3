package io.barnabas.sql.exact;

import io.barnabas.sql.format.ColumnNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Match;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalMatch;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexNode;
import org.apache.flink.table.planner.calcite.FlinkTypeFactory;
import org.apache.flink.table.types.logical.RowType;

/**
 * Puts checks for overflow into a plan. It must run before Flink's optimizer, which computes constant expressions with
 * Flink's own arithmetic.
 */
public final class CheckedPlan {
    /** A cast in the text of a plan, but not the one with which Flink marks the event time. */
    private static final Pattern CAST = Pattern.compile("CAST\\((?!\\$\\d+\\):[^,]*\\*ROWTIME\\*)");

    private CheckedPlan() {}

    /** Returns the plan with the checks, and with the same types. */
    public static RelNode of(RelNode plan) {
        List<RelNode> inputs = plan.getInputs().stream()
                .map(input -> of(plan instanceof SetOp ? withCasts(input, plan) : input))
                .toList();
        RelNode node = inputs.equals(plan.getInputs()) ? plan : plan.copy(plan.getTraitSet(), inputs);
        CheckedCalls calls = new CheckedCalls(plan.getCluster(), CheckedPlan::of);
        if (node instanceof Aggregate aggregate) {
            return aggregate.copy(
                    aggregate.getTraitSet(),
                    aggregate.getInput(),
                    aggregate.getGroupSet(),
                    aggregate.getGroupSets(),
                    aggregate.getAggCallList().stream()
                            .map(call -> checked(call, calls))
                            .toList());
        }
        return node instanceof Match match ? checked(match, calls) : withCurrentOrder(node.accept(calls));
    }

    /** A copy of a node claims the sort order of the original, which the planner cannot derive through a check. */
    private static RelNode withCurrentOrder(RelNode node) {
        if (node instanceof LogicalProject project) {
            return LogicalProject.create(
                    project.getInput(),
                    project.getHints(),
                    project.getProjects(),
                    project.getRowType(),
                    project.getVariablesSet());
        }
        return node instanceof LogicalFilter filter
                ? filter.copy(
                        LogicalFilter.create(filter.getInput(), filter.getCondition())
                                .getTraitSet(),
                        filter.getInput(),
                        filter.getCondition())
                : node;
    }

    /** Whether a plan has arithmetic or casts that need a check. Also a cast that only rounds counts. */
    public static boolean needsChecks(RelNode plan) {
        try {
            String checked = RelOptUtil.toString(of(plan));
            return checked.contains("CHECKED_") || CAST.matcher(checked).find();
        } catch (IllegalArgumentException e) {
            // It has a cast that a new statement may not have.
            return true;
        }
    }

    /** Does now what the optimizer would do later: it casts each input of a UNION to the common types. */
    private static RelNode withCasts(RelNode input, RelNode union) {
        RowType source = FlinkTypeFactory.toLogicalRowType(input.getRowType());
        RowType target = FlinkTypeFactory.toLogicalRowType(union.getRowType());
        for (int i = 0; i < target.getFieldCount(); i++) {
            ColumnNames.checkNested(source.getTypeAt(i), target.getTypeAt(i));
        }
        return CastRange.isNeeded(source, target) ? RelOptUtil.createCastRel(input, union.getRowType(), false) : input;
    }

    private static AggregateCall checked(AggregateCall call, CheckedCalls calls) {
        return AggregateCall.create(
                calls.aggregate(call.getAggregation(), call.getType()),
                call.isDistinct(),
                call.isApproximate(),
                call.ignoreNulls(),
                call.rexList,
                call.getArgList(),
                call.filterArg,
                call.distinctKeys,
                call.getCollation(),
                call.getType(),
                call.getName());
    }

    private static RelNode checked(Match match, CheckedCalls calls) {
        return LogicalMatch.create(
                match.getInput(),
                match.getRowType(),
                match.getPattern(),
                match.isStrictStart(),
                match.isStrictEnd(),
                checked(match.getPatternDefinitions(), calls),
                checked(match.getMeasures(), calls),
                match.getAfter(),
                match.getSubsets(),
                match.isAllRows(),
                match.getPartitionKeys(),
                match.getOrderKeys(),
                match.getInterval());
    }

    private static Map<String, RexNode> checked(Map<String, RexNode> expressions, CheckedCalls calls) {
        Map<String, RexNode> checked = new LinkedHashMap<>();
        expressions.forEach((name, expression) -> checked.put(name, expression.accept(calls)));
        return checked;
    }
}
