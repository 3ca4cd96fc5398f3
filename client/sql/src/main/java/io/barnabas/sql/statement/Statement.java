package io.barnabas.sql.statement;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.config.Lex;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParser;
import org.apache.flink.sql.parser.dml.RichSqlInsert;
import org.apache.flink.sql.parser.dml.SqlExecute;
import org.apache.flink.sql.parser.dml.SqlStatementSet;
import org.apache.flink.sql.parser.impl.FlinkSqlParserImpl;
import org.apache.flink.sql.parser.validate.FlinkSqlConformance;
import org.apache.flink.table.api.SqlParserException;
import org.apache.flink.table.planner.parse.CalciteParser;

/** One statement. Each method parses it again, because Flink changes a syntax tree while it validates it. */
public record Statement(String text) {
    /** The settings with which Flink's planner parses. */
    private static final CalciteParser PARSER = new CalciteParser(SqlParser.config()
            .withParserFactory(FlinkSqlParserImpl.FACTORY)
            .withConformance(FlinkSqlConformance.DEFAULT)
            .withLex(Lex.JAVA)
            .withIdentifierMaxLength(256));

    /** What a statement does. */
    public enum Kind {
        QUERY,
        INSERT,
        OTHER
    }

    /**
     * The syntax tree, without an EXECUTE in front.
     *
     * @throws SqlParserException if the statement has a syntax error
     */
    public SqlNode tree() {
        SqlNode tree = PARSER.parseSqlList(text).get(0);
        return tree instanceof SqlExecute execute ? execute.getStatement() : tree;
    }

    public Kind kind() {
        if (!inserts().isEmpty()) {
            return Kind.INSERT;
        }
        return tree().isA(SqlKind.QUERY) ? Kind.QUERY : Kind.OTHER;
    }

    /** The statement if it is an INSERT, or the members of a statement set. */
    public List<RichSqlInsert> inserts() {
        SqlNode tree = tree();
        if (tree instanceof SqlStatementSet set) {
            return set.getInserts();
        }
        return tree instanceof RichSqlInsert insert ? List.of(insert) : List.of();
    }

    /** A node and all nodes below it. */
    static List<SqlNode> nodes(SqlNode tree) {
        List<SqlNode> nodes = new ArrayList<>(List.of(tree));
        for (int i = 0; i < nodes.size(); i++) {
            SqlNode node = nodes.get(i);
            if (node instanceof SqlCall || node instanceof SqlNodeList) {
                List<SqlNode> below = node instanceof SqlCall call ? call.getOperandList() : (SqlNodeList) node;
                below.stream().filter(Objects::nonNull).forEach(nodes::add);
            }
        }
        return nodes;
    }
}
