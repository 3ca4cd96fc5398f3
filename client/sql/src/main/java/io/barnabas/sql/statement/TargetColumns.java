package io.barnabas.sql.statement;

import io.barnabas.sql.format.ColumnNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the target's column for each column of the query of an INSERT. Each method returns their names. */
final class TargetColumns {
    private final String topic;
    private final List<String> table;

    TargetColumns(String topic, List<String> table) {
        this.topic = topic;
        this.table = table;
    }

    /** For {@code SELECT *}, in which a sample of the records can have decided the order. */
    List<String> byName(List<String> query) {
        if (query.size() != table.size() || !query.containsAll(table)) {
            throw refusal("SELECT * is matched by name. " + difference(query), query);
        }
        return query;
    }

    /** For a query that names its columns. */
    List<String> byPosition(List<String> query) {
        if (query.size() != table.size()) {
            throw refusal(
                    "The query has " + query.size() + " columns, but " + topic + " has " + table.size() + ". "
                            + difference(query),
                    query);
        }
        checkOrder(query, table);
        return table;
    }

    /** For {@code INSERT INTO t (a, b)}. */
    List<String> byList(List<String> query, List<String> list) {
        if (!table.containsAll(list) || Set.copyOf(list).size() < list.size()) {
            throw new IllegalArgumentException("The list " + list + " must name columns of " + topic
                    + ", and each only once. It has " + table + ". For others, declare it with CREATE TABLE");
        } else if (query.size() != list.size()) {
            throw new IllegalArgumentException("The query has the " + query.size() + " columns " + query
                    + ", but the list for " + topic + " has " + list.size());
        }
        return list;
    }

    /** Refuses an assignment by position in which a column misses the target's column of its own name. */
    void checkOrder(List<String> query, List<String> targets) {
        Optional<String> name = ColumnNames.misplaced(query, targets);
        if (name.isPresent()) {
            throw refusal(
                    "By position, the query's column " + name.get() + " would be written to the column "
                            + targets.get(query.indexOf(name.get())) + " of " + topic,
                    query);
        }
    }

    private String difference(List<String> query) {
        return "Only in the query: " + without(query, table) + ". Only in " + topic + ": " + without(table, query);
    }

    private static List<String> without(List<String> names, List<String> others) {
        return names.stream().filter(name -> !others.contains(name)).toList();
    }

    /** The example gives each column the one of its own name, and the others those that remain. */
    private IllegalArgumentException refusal(String reason, List<String> query) {
        List<String> unnamed = without(query, table);
        List<String> remaining = without(table, query);
        String list = query.stream()
                .filter(name -> unnamed.indexOf(name) < remaining.size())
                .map(name -> '`' + (table.contains(name) ? name : remaining.get(unnamed.indexOf(name))) + '`')
                .collect(Collectors.joining(", "));
        return new IllegalArgumentException(reason + ". Name the target of each selected column, as in: INSERT INTO `"
                + topic + "` (" + list + ") SELECT ...");
    }
}
