package io.barnabas.sql.statement;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.flink.sql.parser.ddl.SqlCreateView;

/**
 * Finds the statements that need {@code ts} in milliseconds, although Flink may accept them with more digits: its
 * windows always read a time as milliseconds, and a join over an interval would keep all records for ever. A view keeps
 * its types, so it needs milliseconds in case a later statement has windows on it.
 */
public final class WindowStatements {
    private final boolean isStreaming;
    private final Set<String> views = new HashSet<>();

    public WindowStatements(boolean isStreaming) {
        this.isStreaming = isStreaming;
    }

    /** Must see all statements of a session, because it remembers views. */
    public boolean mayHaveWindows(Statement statement) {
        SqlNode tree = statement.tree();
        if (tree instanceof SqlCreateView view) {
            views.add(Stars.name(view.getViewName()).toLowerCase(Locale.ROOT));
            return true;
        }
        List<SqlNode> nodes = Statement.nodes(tree);
        return nodes.stream().anyMatch(node -> isDescriptor(node) || isView(node))
                || (isStreaming
                        && nodes.stream()
                                .anyMatch(node -> node instanceof SqlJoin join && join.getJoinType() != JoinType.COMMA)
                        && nodes.stream()
                                .anyMatch(node ->
                                        node instanceof SqlIntervalLiteral || node.getKind() == SqlKind.INTERVAL));
    }

    private static boolean isDescriptor(SqlNode node) {
        return node instanceof SqlCall call && call.getOperator().getName().equalsIgnoreCase("DESCRIPTOR");
    }

    private boolean isView(SqlNode node) {
        return node instanceof SqlIdentifier identifier
                && identifier.names.stream().anyMatch(name -> views.contains(name.toLowerCase(Locale.ROOT)));
    }
}
