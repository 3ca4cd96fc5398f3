package io.barnabas.sql.statement;

import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.flink.table.api.TableException;
import org.apache.flink.table.operations.Operation;
import org.apache.flink.table.planner.calcite.FlinkPlannerImpl;
import org.apache.flink.table.planner.delegation.PlannerBase;
import org.apache.flink.table.planner.operations.SqlNodeToOperationConversion;

/** Lets Flink validate a syntax tree, and turn it into an operation that it can run. */
public record Operations(PlannerBase flink) {
    /** @param tree a statement or its query. Flink changes it, so it cannot be used again. */
    public Operation of(SqlNode tree) {
        FlinkPlannerImpl planner = flink.createFlinkPlanner();
        List<SqlCall> unions = Stars.unions(tree);
        Operation operation = SqlNodeToOperationConversion.convert(planner, flink.catalogManager(), tree)
                .orElseThrow(() -> new TableException("Flink cannot run this kind of statement"));
        unions.forEach(union -> Stars.checkOrder(union, planner.getOrCreateSqlValidator()));
        Statement.nodes(tree).forEach(node -> CommonTypes.check(node, planner.getOrCreateSqlValidator()));
        return operation;
    }
}
