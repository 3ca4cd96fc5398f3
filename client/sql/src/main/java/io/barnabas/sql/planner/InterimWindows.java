package io.barnabas.sql.planner;

import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.rel.convert.ConverterRule;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.tools.RuleSets;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.table.planner.plan.nodes.FlinkConventions;
import org.apache.flink.table.planner.plan.nodes.logical.FlinkLogicalAggregate;
import org.apache.flink.table.planner.plan.optimize.program.FlinkChainedProgram;
import org.apache.flink.table.planner.plan.optimize.program.FlinkRuleSetProgram;
import org.apache.flink.table.planner.plan.optimize.program.FlinkStreamProgram;
import org.apache.flink.table.planner.plan.optimize.program.StreamOptimizeContext;
import org.apache.flink.table.planner.plan.rules.physical.stream.StreamPhysicalGroupAggregateRule;
import org.apache.flink.table.planner.plan.rules.physical.stream.StreamPhysicalWindowAggregateRule;

/**
 * Makes windows show interim results. Flink's operator for windows prints a result when the window has ended. Here, a window is a
 * group like any other: its result appears with the first record and changes with the next ones.
 */
final class InterimWindows {
    private InterimWindows() {}

    private static final class WindowAsGroup extends StreamPhysicalGroupAggregateRule {
        WindowAsGroup() {
            super(ConverterRule.Config.INSTANCE.withConversion(
                    FlinkLogicalAggregate.class,
                    FlinkConventions.LOGICAL(),
                    FlinkConventions.STREAM_PHYSICAL(),
                    "WindowAsGroup"));
        }

        @Override
        public boolean matches(RelOptRuleCall call) {
            Aggregate aggregate = call.rel(0);
            return aggregate.getGroupType() == Aggregate.Group.SIMPLE;
        }
    }

    /** The optimizer's steps for queries with interim results. */
    static FlinkChainedProgram<StreamOptimizeContext> program(ReadableConfig config) {
        FlinkChainedProgram<StreamOptimizeContext> program = FlinkStreamProgram.buildProgram(config);
        FlinkRuleSetProgram<StreamOptimizeContext> physical =
                program.getFlinkRuleSetProgram(FlinkStreamProgram.PHYSICAL()).get();
        physical.remove(RuleSets.ofList(
                StreamPhysicalGroupAggregateRule.INSTANCE(), StreamPhysicalWindowAggregateRule.INSTANCE()));
        physical.add(RuleSets.ofList(new WindowAsGroup()));
        return program;
    }
}
