package io.barnabas.sql.catalog;

import io.barnabas.common.ShellWord;
import io.barnabas.schema.SchemaId;
import io.barnabas.sql.connector.ConnectorSettings;
import io.barnabas.sql.connector.JobSettings;
import io.barnabas.sql.connector.RecordColumn;
import io.barnabas.sql.connector.TopicSink;
import io.barnabas.sql.connector.TopicSource;
import io.barnabas.sql.connector.TopicTableFactory;
import io.barnabas.sql.format.FormatDetector;
import io.barnabas.sql.format.Losses;
import io.barnabas.sql.format.RowFit;
import io.barnabas.sql.format.TopicFormat;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.flink.table.api.Schema;
import org.apache.flink.table.catalog.CatalogBaseTable;
import org.apache.flink.table.catalog.CatalogTable;
import org.apache.flink.table.catalog.Column;
import org.apache.flink.table.catalog.GenericInMemoryCatalog;
import org.apache.flink.table.catalog.ObjectPath;
import org.apache.flink.table.catalog.ResolvedCatalogTable;
import org.apache.flink.table.catalog.ResolvedSchema;
import org.apache.flink.table.catalog.exceptions.CatalogException;
import org.apache.flink.table.catalog.exceptions.DatabaseNotExistException;
import org.apache.flink.table.catalog.exceptions.TableAlreadyExistException;
import org.apache.flink.table.catalog.exceptions.TableNotExistException;
import org.apache.flink.table.factories.DynamicTableFactory;
import org.apache.flink.table.factories.Factory;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.utils.TypeConversions;

/**
 * Shows each topic as a table. The columns come from the topic's records, and are the same until {@link #refresh}. Declared
 * columns, views and functions live as long as this object.
 */
public final class TopicCatalog extends GenericInMemoryCatalog {
    public static final String NAME = "kafka";
    public static final String DATABASE = "topics";

    private final Topics topics;
    private ConnectorSettings settings;
    private final Duration maxDelay;

    private final Map<String, TopicFormat> formats = new HashMap<>();
    /** The formats that the user declared. Once a topic has records, they decide on all but the columns. */
    private final Map<String, TopicFormat> declared = new HashMap<>();

    /** The topics among these whose columns the user has chosen with CREATE TABLE, and not an INSERT with its query. */
    private final Set<String> chosen = new HashSet<>();

    private Set<String> names;
    /** The formats of a job's first run. Later statements need them for targets that are still empty. */
    private final Map<String, TopicFormat> restored = new HashMap<>();

    private Set<String> castTargets = Set.of();
    private Set<String> copiedTopics = Set.of();
    private Set<List<String>> copiedRows = Set.of();
    private boolean forWindows;
    private final Set<String> cutTimes = new TreeSet<>();

    /** @param maxDelay how much later than others an event may arrive and still count in a window that has ended */
    public TopicCatalog(Topics topics, ConnectorSettings settings, Duration maxDelay) {
        super(NAME, DATABASE);
        this.topics = topics;
        this.settings = settings;
        this.maxDelay = maxDelay;
    }

    /** Drops the cached topic names and formats. */
    public void refresh() {
        names = null;
        formats.clear();
    }

    /** Sets the idle timeout for the next statements: how long an empty partition holds back the watermark. */
    public void setIdleTimeout(Duration time) {
        settings = settings.withEmptyFor(time);
    }

    /** Sets the job to which the next statement belongs, or null. */
    public void setJob(JobSettings job) {
        settings = settings.withJob(job);
    }

    /** The formats of the topics that were needed since {@link #refresh}, with null for a topic without columns. */
    public Map<String, TopicFormat> formats() {
        return new HashMap<>(formats);
    }

    /** Uses these formats until {@link #refresh}, instead of samples. Declarations still decide on the columns. */
    public void restoreFormats(Map<String, TopicFormat> earlier) {
        restored.putAll(earlier);
        earlier.forEach((topic, format) -> {
            TopicFormat columns = declared.get(topic);
            if (format != null) {
                TopicFormat current = format.withMoreSettings(settings.client());
                formats.put(topic, columns == null ? current : current.withColumns(columns.row()));
            } else if (columns == null) {
                formats.put(topic, null);
            }
        });
    }

    /** Sets the topics to which the next statement writes with Flink's casts, as jobs of format version 1 do. */
    public void setCastTargets(Set<String> topics) {
        castTargets = topics;
    }

    /** Sets the topics, and the nested objects by their field names, of which the next statement writes all fields. */
    public void setCopies(Set<String> topics, Set<List<String>> rows) {
        copiedTopics = topics;
        copiedRows = rows;
    }

    /** Sets whether the next statement needs each {@code ts} as a time attribute for windows, even if that loses digits. */
    public void setForWindows(boolean forWindows) {
        this.forWindows = forWindows;
        cutTimes.clear();
    }

    /** The topics whose {@code ts} has lost digits since {@link #setForWindows}. */
    public Set<String> cutTimes() {
        return cutTimes;
    }

    private Set<String> names() {
        if (names == null) {
            names = topics.names();
        }
        return names;
    }

    /** Whether the columns of a topic are known from its records, a declaration or its subject. */
    public boolean hasColumns(String topic) {
        return names().contains(topic) && format(topic) != null;
    }

    /** The columns of a topic for which {@link #hasColumns} is true. */
    public List<String> columnNames(String topic) {
        return format(topic).row().getFieldNames();
    }

    /** Whether a topic has plain JSON whose columns neither a schema nor the user has fixed. */
    public boolean isInferred(String topic) {
        return !chosen.contains(topic) && hasColumns(topic) && format(topic).kind() == TopicFormat.Kind.JSON;
    }

    /** Whether the name is that of a view, which hides a topic. */
    public boolean isView(ObjectPath path) {
        return super.tableExists(path);
    }

    public boolean hasRecords(String topic) {
        return !sample(topic).isEmpty();
    }

    /** Creates a topic that does not exist but has a subject. */
    public void createIfRegistered(String topic) {
        if (!names().contains(topic) && format(topic) != null) {
            topics.create(topic);
            names = null;
        }
    }

    private TopicFormat format(String topic) {
        if (!formats.containsKey(topic)) {
            try {
                formats.put(topic, detect(topic));
            } catch (IOException e) {
                throw new UnreadableTopicException(topic, e);
            }
        }
        return formats.get(topic);
    }

    private TopicFormat detect(String topic) throws IOException {
        String subject = topic + "-value";
        FormatDetector detector = new FormatDetector(settings.registry().toRead(subject), settings.client());
        List<byte[]> values = sample(topic);
        if (!values.isEmpty()) {
            TopicFormat found =
                    detector.detect(values, id -> settings.registry().newer(subject, id));
            return declared.containsKey(topic)
                    ? found.withColumns(declared.get(topic).row())
                    : found;
        }
        if (declared.containsKey(topic)) {
            return declared.get(topic);
        }
        SchemaId latest = settings.registry().latest(subject);
        return latest == null ? restored.get(topic) : detector.ofSchema(latest);
    }

    private List<byte[]> sample(String topic) {
        return names().contains(topic) ? topics.sample(topic) : List.of();
    }

    /** The format as the current statement needs it. */
    private TopicFormat formatOrText(String topic) {
        TopicFormat format = format(topic);
        if (format == null) {
            return TopicFormat.text();
        }
        if (forWindows && format.hasFineTime()) {
            cutTimes.add(topic);
            format = format.forWindows();
        }
        return castTargets.contains(topic) ? format.withWideDecimals() : format;
    }

    @Override
    public Optional<Factory> getFactory() {
        return Optional.of(new TopicTableFactory(this::source, this::sink));
    }

    private TopicSource source(DynamicTableFactory.Context table) {
        String topic = table.getObjectIdentifier().getObjectName();
        Supplier<Losses> losses =
                () -> chosen.contains(topic) ? null : new Losses(copiedTopics.contains(topic), copiedRows);
        return new TopicSource(topic, formatOrText(topic), losses, settings, table.getPhysicalRowDataType());
    }

    private TopicSink sink(DynamicTableFactory.Context table) {
        String topic = table.getObjectIdentifier().getObjectName();
        if (castTargets.contains(topic) || format(topic) == null) {
            return new TopicSink(topic, formatOrText(topic), null, settings);
        }
        RowType query = (RowType) table.getPhysicalRowDataType().getLogicalType();
        RowFit fit = new RowFit(query, format(topic), isInferred(topic), ZoneId.systemDefault());
        return new TopicSink(topic, format(topic), fit, settings);
    }

    @Override
    public List<String> listTables(String databaseName) throws DatabaseNotExistException {
        List<String> tables = new ArrayList<>(super.listTables(databaseName));
        // Topics of the system begin with this character.
        names().stream().filter(name -> !name.startsWith("_")).forEach(tables::add);
        return tables.stream().sorted().toList();
    }

    @Override
    public boolean tableExists(ObjectPath path) {
        return super.tableExists(path) || isTopic(path);
    }

    private boolean isTopic(ObjectPath path) {
        return path.getDatabaseName().equals(DATABASE) && names().contains(path.getObjectName());
    }

    @Override
    public CatalogBaseTable getTable(ObjectPath path) throws TableNotExistException {
        if (super.tableExists(path) || !isTopic(path)) {
            return super.getTable(path);
        }
        return CatalogTable.newBuilder()
                .schema(schema(formatOrText(path.getObjectName())))
                .build();
    }

    private Schema schema(TopicFormat format) {
        Schema.Builder schema = Schema.newBuilder();
        RowType columns = format.columns();
        columns.getFields()
                .forEach(field ->
                        schema.column(field.getName(), TypeConversions.fromLogicalToDataType(field.getType())));
        List<String> fields = columns.getFieldNames();
        for (RecordColumn column : RecordColumn.HIDDEN) {
            if (!fields.contains(column.columnName())) {
                schema.columnByMetadata(column.columnName(), column.type(), true);
            }
        }
        String time = TopicFormat.TIME_FIELD;
        if (!fields.contains(time)) {
            schema.columnByMetadata(time, RecordColumn.TIME.type(), RecordColumn.TIME.columnName(), true);
        } else if (format.timeIndex() < 0 || format.hasFineTime()) {
            time = RecordColumn.TIMESTAMP.columnName();
        }
        return schema.watermark(time, "`" + time + "` - " + interval(maxDelay)).build();
    }

    private static String interval(Duration time) {
        return String.format(
                "INTERVAL '%d %02d:%02d:%02d' DAY TO SECOND",
                time.toDays(), time.toHoursPart(), time.toMinutesPart(), time.toSecondsPart());
    }

    @Override
    public void createTable(ObjectPath path, CatalogBaseTable table, boolean ignoreIfExists)
            throws TableAlreadyExistException, DatabaseNotExistException {
        if (!(table instanceof ResolvedCatalogTable resolved)) {
            super.createTable(path, table, ignoreIfExists);
            return;
        }
        String topic = path.getObjectName();
        // A subject is no obstacle: the registry decides whether the new version fits it.
        if (isTopic(path) && declared.containsKey(topic)) {
            if (ignoreIfExists) {
                return;
            }
            throw new TableAlreadyExistException(NAME, path);
        }
        ResolvedSchema schema = resolved.getResolvedSchema();
        if (!schema.getWatermarkSpecs().isEmpty()
                || !schema.getColumns().stream().allMatch(Column::isPhysical)) {
            throw new CatalogException(
                    "CREATE TABLE declares only the fields of the values. Use a view for computed columns,"
                            + " and ts with --max-delay instead of WATERMARK");
        }
        RowType row = (RowType) schema.toPhysicalRowDataType().getLogicalType();
        String format = table.getOptions().get("format");
        if (format != null && !format.equals("json") && !format.equals("avro")) {
            throw new CatalogException("The format of a table can be 'json' or 'avro', not '" + format + "'");
        }
        if (!hasRecords(topic)) {
            // The records will have the schema of the subject. As JSON, none of them could be read.
            TopicFormat ofSubject = format == null ? format(topic) : null;
            if (ofSubject == null) {
                declare(topic, row, "avro".equals(format));
            } else {
                declare(topic, ofSubject.withColumns(row));
            }
            chosen.add(topic);
            return;
        }
        if (format != null && !format.equalsIgnoreCase(format(topic).kind().name())) {
            throw new CatalogException(
                    "The records of " + topic + " do not have the format '" + format + "'. Leave the option out");
        }
        // No schema is registered: a reader must not change the subject of the topic's producers.
        declared.put(topic, TopicFormat.declared(row));
        chosen.add(topic);
        refresh();
    }

    /** Creates a topic, or gives columns to an empty one. */
    public void declare(String topic, RowType row, boolean avro) {
        try {
            declare(topic, avro ? TopicFormat.declared(row, topic, settings.registry()) : TopicFormat.declared(row));
        } catch (IOException e) {
            throw new UnreadableTopicException(topic, e);
        }
    }

    private void declare(String topic, TopicFormat format) {
        if (!names().contains(topic)) {
            topics.create(topic);
        }
        declared.put(topic, format);
        refresh();
    }

    @Override
    public void dropTable(ObjectPath path, boolean ignoreIfNotExists) throws TableNotExistException {
        if (isTopic(path)) {
            throw new CatalogException("DROP does not delete topics. Use: kafka-topics.sh --delete --topic "
                    + ShellWord.quote(path.getObjectName()));
        }
        super.dropTable(path, ignoreIfNotExists);
    }

    @Override
    public void close() {
        topics.close();
    }
}
