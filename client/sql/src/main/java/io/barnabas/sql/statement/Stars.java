package io.barnabas.sql.statement;

import io.barnabas.sql.format.ColumnNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.flink.sql.parser.ddl.SqlCreateView;
import org.apache.flink.sql.parser.ddl.SqlDropView;
import org.jspecify.annotations.Nullable;

/** Follows {@code SELECT *} to its tables. It needs syntax trees before their validation, which expands a star. */
public final class Stars {
    /** The tables of which each view has all columns. */
    private final Map<String, Set<String>> views = new HashMap<>();

    /** Must see all statements of a session that have succeeded, because it remembers views. */
    public void remember(Statement statement) {
        SqlNode tree = statement.tree();
        if (tree instanceof SqlCreateView view) {
            views.put(name(view.getViewName()), copiedTables(view.getQuery()));
        } else if (tree instanceof SqlDropView drop) {
            views.remove(name(drop.getViewName()));
        }
    }

    /** Whether a star gives a query some of its columns. {@code TABLE t} is a short form of one. */
    static boolean hasStar(SqlNode query) {
        if (query instanceof SqlSelect select) {
            return select.getSelectList().stream().anyMatch(item -> item instanceof SqlIdentifier id && id.isStar());
        } else if (query instanceof SqlWith with) {
            return hasStar(with.body);
        } else if (query instanceof SqlOrderBy sorted) {
            return hasStar(sorted.query);
        }
        return query.isA(SqlKind.SET_QUERY)
                ? hasStar(((SqlCall) query).operand(0))
                : query.getKind() == SqlKind.EXPLICIT_TABLE;
    }

    /** The tables of which a query has all columns through stars, also those in subqueries and views. */
    Set<String> copiedTables(SqlNode query) {
        return tables(query, null, views);
    }

    /** @param alias the name in front of the star, or null for all tables */
    private static Set<String> tables(@Nullable SqlNode node, @Nullable String alias, Map<String, Set<String>> named) {
        Set<String> tables = new HashSet<>();
        if (node instanceof SqlIdentifier table) {
            if (alias == null || alias.equals(name(table))) {
                tables.addAll(named.getOrDefault(name(table), Set.of(name(table))));
            }
        } else if (node instanceof SqlSelect select) {
            for (SqlNode item : select.getSelectList()) {
                if (alias == null && item instanceof SqlIdentifier id && id.isStar()) {
                    tables.addAll(tables(select.getFrom(), id.names.size() == 1 ? null : name(id.skipLast(1)), named));
                }
            }
        } else if (node instanceof SqlWith with) {
            Map<String, Set<String>> inner = new HashMap<>(named);
            for (SqlNode item : with.withList) {
                inner.put(name(((SqlWithItem) item).name), tables(((SqlWithItem) item).query, null, inner));
            }
            return tables(with.body, alias, inner);
        } else if (node instanceof SqlCall call && call.getKind() == SqlKind.AS) {
            return alias == null || alias.equals(name(call.operand(1))) ? tables(call.operand(0), null, named) : tables;
        } else if (node instanceof SqlCall call) {
            inputs(call).forEach(input -> tables.addAll(tables(input, alias, named)));
        }
        return tables;
    }

    /** The operands whose columns are also columns of the call. */
    private static List<SqlNode> inputs(SqlCall call) {
        if (call instanceof SqlJoin join) {
            return List.of(join.getLeft(), join.getRight());
        }
        return switch (call.getKind()) {
            case UNION, INTERSECT, EXCEPT -> call.getOperandList();
            case ORDER_BY,
                    EXPLICIT_TABLE,
                    SET_SEMANTICS_TABLE,
                    TABLE_REF,
                    SNAPSHOT,
                    LATERAL,
                    COLLECTION_TABLE,
                    ARGUMENT_ASSIGNMENT -> call.getOperandList().subList(0, 1);
            // The tables among the arguments of a function such as TUMBLE.
            case OTHER_FUNCTION ->
                call.getOperandList().stream().filter(SqlCall.class::isInstance).toList();
            default -> List.of();
        };
    }

    /** Returns each UNION, INTERSECT or EXCEPT with a star, for {@link #checkOrder}. */
    static List<SqlCall> unions(SqlNode tree) {
        return Statement.nodes(tree).stream()
                .filter(node -> node.isA(SqlKind.SET_QUERY))
                .map(SqlCall.class::cast)
                .filter(union -> union.getOperandList().stream().anyMatch(Stars::hasStar))
                .toList();
    }

    /** Refuses a validated union whose sides have a column at different positions, which a sample can have decided. */
    static void checkOrder(SqlCall union, SqlValidator validator) {
        RelDataType left = validator.getValidatedNodeTypeIfKnown(union.operand(0));
        RelDataType right = validator.getValidatedNodeTypeIfKnown(union.operand(1));
        if (left != null
                && right != null
                && ColumnNames.misplaced(right.getFieldNames(), left.getFieldNames())
                        .isPresent()) {
            throw new IllegalArgumentException(union.getKind() + " matches columns by position, but its sides have "
                    + left.getFieldNames() + " and " + right.getFieldNames() + ". Name the columns instead of *");
        }
    }

    /** The last part of a name such as {@code kafka.topics.orders}. */
    static String name(SqlIdentifier identifier) {
        return identifier.names.get(identifier.names.size() - 1);
    }
}
