package io.barnabas.sql.statement;

import io.barnabas.sql.catalog.TopicCatalog;
import io.barnabas.sql.format.ColumnNames;
import io.barnabas.sql.format.TopicFormat;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.flink.sql.parser.ddl.SqlCreateTableAs;
import org.apache.flink.sql.parser.dml.RichSqlInsert;
import org.apache.flink.table.api.Schema;
import org.apache.flink.table.api.TableConfig;
import org.apache.flink.table.api.config.TableConfigOptions;
import org.apache.flink.table.api.config.TableConfigOptions.ColumnExpansionStrategy;
import org.apache.flink.table.catalog.CatalogManager;
import org.apache.flink.table.catalog.CatalogTable;
import org.apache.flink.table.catalog.ContextResolvedTable;
import org.apache.flink.table.catalog.ObjectIdentifier;
import org.apache.flink.table.catalog.ResolvedCatalogTable;
import org.apache.flink.table.catalog.ResolvedSchema;
import org.apache.flink.table.catalog.UnresolvedIdentifier;
import org.apache.flink.table.operations.CreateTableASOperation;
import org.apache.flink.table.operations.ModifyOperation;
import org.apache.flink.table.operations.QueryOperation;
import org.apache.flink.table.operations.SinkModifyOperation;
import org.apache.flink.table.operations.ddl.CreateTableOperation;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.logical.CharType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.VarCharType;
import org.apache.flink.table.types.logical.utils.LogicalTypeDuplicator;
import org.apache.flink.table.types.utils.TypeConversions;

/**
 * Connects queries to the topics that they write to. Flink would assign columns by position and cast them. So it gets a
 * target with exactly the query's types, in which each column has the name of the topic's column for it. The topic's
 * sink converts the rows from there.
 */
public final class Inserts {
    private final TopicCatalog catalog;
    private final Operations operations;
    private final CatalogManager tables;
    private final Stars stars;

    public Inserts(TopicCatalog catalog, Operations operations, Stars stars) {
        this.catalog = catalog;
        this.operations = operations;
        this.tables = operations.flink().catalogManager();
        this.stars = stars;
    }

    /** The operations for an INSERT or a statement set. Creates the topics that do not exist. */
    public List<ModifyOperation> of(Statement statement) {
        // A declaration makes the catalog take new samples, so all of them precede the queries that will run.
        statement.inserts().forEach(this::declareNewTopic);
        List<ModifyOperation> all = IntStream.range(0, statement.inserts().size())
                .mapToObj(i -> one(() -> statement.inserts().get(i)))
                .toList();
        markCopies(statement, all);
        return all;
    }

    /** The same with Flink's own assignment of columns, for topics that exist. */
    public List<ModifyOperation> byFlink(Statement statement) {
        List<ModifyOperation> all = statement.inserts().stream()
                .map(insert -> (ModifyOperation) operations.of(insert))
                .toList();
        markCopies(statement, all);
        return all;
    }

    /** Creates the table of a CREATE TABLE AS, and returns the operation that fills it. */
    public ModifyOperation ofCreateAs(Statement statement) {
        SqlCreateTableAs tree = (SqlCreateTableAs) statement.tree();
        String topic = Stars.name(tree.getTableName());
        // The catalog cannot tell this statement from a declaration, which it accepts for a topic with records.
        if (catalog.hasRecords(topic)) {
            throw new IllegalArgumentException(
                    "The topic " + topic + " already has records. Use INSERT INTO to add to them");
        }
        Set<String> copied = stars.copiedTables(tree.getAsQuery());
        CreateTableASOperation whole = (CreateTableASOperation) operations.of(tree);
        CreateTableOperation create = whole.getCreateTableOperation();
        tables.createTable(create.getCatalogTable(), create.getTableIdentifier(), create.isIgnoreIfExists());
        QueryOperation query = whole.getChild();
        catalog.setCopies(copied, nestedRows(row(query)));
        return write(
                create.getTableIdentifier(),
                query,
                create.getCatalogTable().getUnresolvedSchema().getColumns().stream()
                        .map(Schema.UnresolvedColumn::getName)
                        .toList());
    }

    /** The names of the tables to which a statement writes. */
    public Set<String> targets(Statement statement) {
        Set<String> names = new HashSet<>();
        statement.inserts().forEach(insert -> names.add(target(insert).getObjectName()));
        return names;
    }

    /** Tells the catalog in which tables and nested objects an unknown field would be missing from the copy. */
    private void markCopies(Statement statement, List<ModifyOperation> inserts) {
        Set<String> copied = new HashSet<>();
        statement.inserts().forEach(insert -> copied.addAll(stars.copiedTables(insert.getSource())));
        Set<List<String>> rows = new HashSet<>();
        inserts.forEach(insert -> rows.addAll(nestedRows(row(insert.getChild()))));
        catalog.setCopies(copied, rows);
    }

    private static Set<List<String>> nestedRows(LogicalType type) {
        Set<List<String>> rows = new HashSet<>();
        for (LogicalType part : type.getChildren()) {
            if (part instanceof RowType row) {
                rows.add(row.getFieldNames());
            }
            rows.addAll(nestedRows(part));
        }
        return rows;
    }

    /** Leaves the column {@code ts} out of {@code SELECT *} for the topics whose records have no such field. */
    public <T> T withoutAddedTime(Supplier<T> planning) {
        TableConfig config = operations.flink().getTableConfig();
        List<ColumnExpansionStrategy> usual = config.get(TableConfigOptions.TABLE_COLUMN_EXPANSION_STRATEGY);
        config.set(TableConfigOptions.TABLE_COLUMN_EXPANSION_STRATEGY, List.of(ColumnExpansionStrategy.values()));
        try {
            return planning.get();
        } finally {
            config.set(TableConfigOptions.TABLE_COLUMN_EXPANSION_STRATEGY, usual);
        }
    }

    /** @param trees gives a new syntax tree of the INSERT at each call */
    private ModifyOperation one(Supplier<RichSqlInsert> trees) {
        RichSqlInsert insert = trees.get();
        ObjectIdentifier target = target(insert);
        if (!isTopic(target)) {
            return (ModifyOperation) operations.of(insert);
        }
        List<String> table = catalog.columnNames(target.getObjectName());
        List<String> list = list(insert);
        Supplier<QueryOperation> planning =
                () -> (QueryOperation) operations.of(trees.get().getSource());
        QueryOperation query = planning.get();
        boolean hasStar = Stars.hasStar(insert.getSource());
        if (hasStar && list.isEmpty()
                ? !table.contains(TopicFormat.TIME_FIELD)
                : row(query).getFieldCount() > (list.isEmpty() ? table : list).size()) {
            query = withoutAddedTime(planning);
        }
        List<String> names = row(query).getFieldNames();
        TargetColumns columns = new TargetColumns(target.getObjectName(), table);
        if (list.isEmpty()) {
            return write(target, query, hasStar ? columns.byName(names) : columns.byPosition(names));
        }
        List<String> listed = columns.byList(names, list);
        if (stars.copiedTables(insert.getSource()).stream().anyMatch(catalog::isInferred)) {
            // The user has chosen the order of the list, but a sample that of the star.
            columns.checkOrder(names, listed);
        }
        return write(target, query, listed);
    }

    private ModifyOperation write(ObjectIdentifier topic, QueryOperation query, List<String> names) {
        List<DataType> types = row(query).getChildren().stream()
                .map(TypeConversions::fromLogicalToDataType)
                .toList();
        ResolvedSchema schema = ResolvedSchema.physical(names, types);
        CatalogTable table = CatalogTable.newBuilder()
                .schema(Schema.newBuilder().fromResolvedSchema(schema).build())
                .build();
        return new SinkModifyOperation(
                ContextResolvedTable.permanent(topic, catalog, new ResolvedCatalogTable(table, schema)), query);
    }

    /** A topic without records and without a subject gets the columns of the first query that writes to it. */
    private void declareNewTopic(RichSqlInsert insert) {
        if (!isTopic(target(insert))) {
            return;
        }
        if (insert.isOverwrite()
                || insert.isUpsert()
                || !insert.getStaticPartitions().isEmpty()) {
            throw new IllegalArgumentException("A topic can only be appended to. Use INSERT INTO without PARTITION");
        }
        String topic = target(insert).getObjectName();
        catalog.createIfRegistered(topic);
        if (catalog.hasColumns(topic)) {
            return;
        }
        List<String> list = list(insert);
        RowType row = row((QueryOperation) operations.of(insert.getSource()));
        List<String> names = list.isEmpty() ? row.getFieldNames() : list;
        List<RowType.RowField> fields = new ArrayList<>();
        for (int i = 0; i < Math.min(names.size(), row.getFieldCount()); i++) {
            fields.add(new RowType.RowField(names.get(i), row.getTypeAt(i)));
        }
        if (fields.size() < names.size() || names.stream().anyMatch(ColumnNames::isGenerated)) {
            throw new IllegalArgumentException("The new topic " + topic + " needs one name for each column."
                    + " Name the results of functions with AS, such as COUNT(*) AS total");
        }
        // The literal '' has the type CHAR(0), which a job cannot store.
        LogicalType columns = new RowType(false, fields).accept(new LogicalTypeDuplicator() {
            @Override
            public LogicalType visit(CharType type) {
                return type.getLength() == 0 ? VarCharType.STRING_TYPE : type;
            }
        });
        catalog.declare(topic, (RowType) columns, false);
    }

    private ObjectIdentifier target(RichSqlInsert insert) {
        return tables.qualifyIdentifier(UnresolvedIdentifier.of(((SqlIdentifier) insert.getTargetTableID()).names));
    }

    /** Whether the name is that of a topic, which need not exist, and not that of a view or a temporary table. */
    private boolean isTopic(ObjectIdentifier name) {
        return name.getCatalogName().equals(TopicCatalog.NAME)
                && name.getDatabaseName().equals(TopicCatalog.DATABASE)
                && !tables.isTemporaryTable(name)
                && !catalog.isView(name.toObjectPath());
    }

    private static List<String> list(RichSqlInsert insert) {
        SqlNodeList list = insert.getTargetColumnList();
        return list == null
                ? List.of()
                : list.stream()
                        .map(name -> String.join(".", ((SqlIdentifier) name).names))
                        .toList();
    }

    private static RowType row(QueryOperation query) {
        return (RowType) query.getResolvedSchema().toPhysicalRowDataType().getLogicalType();
    }
}
