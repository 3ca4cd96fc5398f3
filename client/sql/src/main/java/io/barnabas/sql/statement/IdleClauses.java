package io.barnabas.sql.statement;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.calcite.sql.SqlHint;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.flink.sql.parser.ddl.SqlCreateTable;
import org.apache.flink.sql.parser.ddl.SqlTableOption;

/** Finds the options, hints and constraints that Flink would accept, but that have no effect on a topic. */
public final class IdleClauses {
    private static final Set<String> BATCH_HINTS = Set.of("BROADCAST", "SHUFFLE_HASH", "SHUFFLE_MERGE", "NEST_LOOP");
    private static final Set<String> STREAM_HINTS = Set.of("STATE_TTL");

    private IdleClauses() {}

    /** Returns a message about the first such clause, or nothing. */
    public static Optional<String> find(Statement statement, boolean isStreaming) {
        SqlNode tree = statement.tree();
        Optional<String> ofTable =
                tree instanceof SqlCreateTable table && !table.isTemporary() ? inTable(table) : Optional.empty();
        return ofTable.or(() -> hint(Statement.nodes(tree), isStreaming ? STREAM_HINTS : BATCH_HINTS));
    }

    private static Optional<String> inTable(SqlCreateTable table) {
        String name = Stars.name(table.getTableName());
        for (SqlNode node : table.getPropertyList()) {
            SqlTableOption option = (SqlTableOption) node;
            String key = option.getKeyString();
            if (key.equals("topic") && !option.getValueString().equals(name)) {
                return Optional.of("The option 'topic' has no effect, because a table has the name of its topic."
                        + " Write CREATE TABLE `" + option.getValueString() + "`, and use a view for another name");
            } else if (!key.equals("topic") && !key.equals("format")) {
                return Optional.of("The option '" + key + "' has no effect. Each table is a topic, and its only option"
                        + " is 'format'. The command line has the settings for the connection and the first record");
            }
        }
        return table.getFullConstraints().isEmpty()
                        && table.getPartitionKeyList().isEmpty()
                        && table.getDistribution() == null
                ? Optional.empty()
                : Optional.of("PRIMARY KEY, PARTITIONED BY and DISTRIBUTED BY have no effect on a topic."
                        + " INSERT takes the key of a record from the query's GROUP BY");
    }

    /** @param working the hints that Flink applies if they follow the word SELECT */
    private static Optional<String> hint(List<SqlNode> nodes, Set<String> working) {
        List<SqlNode> afterSelect = nodes.stream()
                .filter(SqlSelect.class::isInstance)
                .flatMap(select -> ((SqlSelect) select).getHints().stream())
                .toList();
        return nodes.stream()
                .filter(SqlHint.class::isInstance)
                .map(SqlHint.class::cast)
                .filter(hint -> !afterSelect.contains(hint)
                        || !working.contains(hint.getName().toUpperCase(Locale.ROOT)))
                .findFirst()
                .map(hint -> "The hint " + hint.getName() + " has no effect here. Leave it out."
                        + " The command line has the settings for reading, such as --latest");
    }
}
