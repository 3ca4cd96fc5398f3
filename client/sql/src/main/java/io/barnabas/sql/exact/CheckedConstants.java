package io.barnabas.sql.exact;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexExecutor;
import org.apache.calcite.rex.RexNode;

/**
 * Computes constant expressions with checks. The planner computes some, such as {@code CAST(3000000000 AS INT)}, before
 * there is a plan. An expression that fails stays as it is, and so fails when a row needs it.
 */
public record CheckedConstants(RexExecutor flink, RelOptCluster cluster) implements RexExecutor {
    @Override
    public void reduce(RexBuilder builder, List<RexNode> expressions, List<RexNode> results) {
        List<RexNode> checked = new CheckedCalls(cluster, CheckedPlan::of).apply(expressions);
        List<RexNode> values = new ArrayList<>();
        flink.reduce(builder, checked, values);
        for (int i = 0; i < values.size(); i++) {
            results.add(values.get(i).equals(checked.get(i)) ? expressions.get(i) : values.get(i));
        }
    }
}
