package io.barnabas.sql.planner;

import io.barnabas.sql.exact.AmountOperators;
import io.barnabas.sql.exact.CheckedConstants;
import io.barnabas.sql.exact.CheckedPlan;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexExecutor;
import org.apache.calcite.sql.SqlOperatorTable;
import org.apache.flink.table.api.TableConfig;
import org.apache.flink.table.planner.calcite.CalciteConfigBuilder;
import org.apache.flink.table.planner.delegation.PlannerBase;
import org.apache.flink.table.planner.plan.optimize.program.BatchOptimizeContext;
import org.apache.flink.table.planner.plan.optimize.program.FlinkBatchProgram;
import org.apache.flink.table.planner.plan.optimize.program.FlinkChainedProgram;
import org.apache.flink.table.planner.plan.optimize.program.FlinkStreamProgram;
import org.apache.flink.table.planner.plan.optimize.program.StreamOptimizeContext;
import org.jspecify.annotations.NullMarked;

/** Sets up Flink's planner for the next statements. */
@NullMarked
public final class Planners {
    private static final String CHECKS = "checks";
    private static final String SINK_KEYS = "sink_keys";

    private final TableConfig config;
    private final RelOptCluster cluster;
    private final SqlOperatorTable flinkOperators;
    private final RexExecutor flinkConstants;

    /** @param planner one that still has Flink's own settings */
    public Planners(PlannerBase planner) {
        config = planner.getTableConfig();
        cluster = planner.plannerContext().getCluster();
        flinkOperators = planner.plannerContext().createFrameworkConfig().getOperatorTable();
        flinkConstants = Objects.requireNonNull(cluster.getPlanner().getExecutor());
    }

    /** For statements that show or write a window when it has ended. */
    public void useFinalResults() {
        useChecked(FlinkStreamProgram.buildProgram(config));
    }

    /** For queries that show a window from its first record on. */
    public void useInterimResults() {
        useChecked(InterimWindows.program(config));
    }

    private void useChecked(FlinkChainedProgram<StreamOptimizeContext> stream) {
        cluster.getPlanner().setExecutor(new CheckedConstants(flinkConstants, cluster));
        config.setPlannerConfig(steps(stream, CheckedPlan::of)
                .replaceSqlOperatorTable(new AmountOperators(flinkOperators))
                .build());
    }

    /**
     * For a job whose checkpoints belong to a plan without checks.
     *
     * @param onMissingCheck is called if the statement could overflow
     */
    public void useUnchecked(Runnable onMissingCheck) {
        UnaryOperator<RelNode> report = plan -> {
            if (CheckedPlan.needsChecks(plan)) {
                onMissingCheck.run();
            }
            return plan;
        };
        cluster.getPlanner().setExecutor(flinkConstants);
        config.setPlannerConfig(
                steps(FlinkStreamProgram.buildProgram(config), report).build());
    }

    private CalciteConfigBuilder steps(
            FlinkChainedProgram<StreamOptimizeContext> stream, UnaryOperator<RelNode> first) {
        FlinkChainedProgram<BatchOptimizeContext> batch = FlinkBatchProgram.buildProgram(config);
        stream.addFirst(CHECKS, (plan, context) -> first.apply(plan));
        batch.addFirst(CHECKS, (plan, context) -> first.apply(plan));
        stream.addLast(SINK_KEYS, (plan, context) -> SinkKeys.setKey(plan));
        batch.addLast(SINK_KEYS, (plan, context) -> SinkKeys.setKey(plan));
        return new CalciteConfigBuilder().replaceStreamProgram(stream).replaceBatchProgram(batch);
    }
}
