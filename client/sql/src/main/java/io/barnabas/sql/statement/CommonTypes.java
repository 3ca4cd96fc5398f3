package io.barnabas.sql.statement;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlValidator;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a choice between decimals whose common type would round one of them. Flink keeps the digits before the point if
 * 38 digits are too few for both. In the plan, that cast looks like one that the user wrote, so the syntax tree is checked.
 */
final class CommonTypes {
    private static final Set<String> CHOICES = Set.of("COALESCE", "IFNULL", "IF", "GREATEST", "LEAST");

    private CommonTypes() {}

    /** @param validated a node that the validator has seen */
    static void check(SqlNode validated, SqlValidator validator) {
        if (validated instanceof SqlCall call) {
            for (SqlNode alternative : alternatives(call)) {
                check(
                        validator.getValidatedNodeTypeIfKnown(alternative),
                        validator.getValidatedNodeTypeIfKnown(call),
                        call);
            }
        }
    }

    private static List<SqlNode> alternatives(SqlCall call) {
        if (call instanceof SqlCase choice) {
            List<SqlNode> results = new ArrayList<>(choice.getThenOperands());
            if (choice.getElseOperand() != null) {
                results.add(choice.getElseOperand());
            }
            return results;
        }
        boolean chooses = call.isA(SqlKind.SET_QUERY)
                || CHOICES.contains(call.getOperator().getName().toUpperCase(Locale.ROOT));
        return chooses
                ? call.getOperandList().stream().map(CommonTypes::asWritten).toList()
                : List.of();
    }

    /** The validator casts the arguments of some functions. Such a cast has no position in the text. */
    private static SqlNode asWritten(SqlNode argument) {
        return argument instanceof SqlCall cast
                        && cast.getKind() == SqlKind.CAST
                        && cast.getParserPosition().getLineNum() == 0
                ? cast.operand(0)
                : argument;
    }

    private static void check(@Nullable RelDataType own, @Nullable RelDataType common, SqlCall call) {
        if (own == null || common == null) {
            return;
        }
        if (own.isStruct() && common.isStruct() && own.getFieldCount() == common.getFieldCount()) {
            for (int i = 0; i < own.getFieldCount(); i++) {
                check(
                        own.getFieldList().get(i).getType(),
                        common.getFieldList().get(i).getType(),
                        call);
            }
        } else if (SqlTypeUtil.isDecimal(own) && SqlTypeUtil.isDecimal(common) && own.getScale() > common.getScale()) {
            throw new IllegalArgumentException(call.getOperator().getName() + " would round a " + own + " to " + common
                    + ". CAST its alternatives to the same type");
        }
    }
}
