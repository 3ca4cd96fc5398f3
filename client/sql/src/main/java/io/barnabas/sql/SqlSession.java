package io.barnabas.sql;

import io.barnabas.sql.catalog.TopicCatalog;
import io.barnabas.sql.catalog.Topics;
import io.barnabas.sql.connector.ConnectorSettings;
import io.barnabas.sql.format.Registry;
import io.barnabas.sql.job.NamedJob;
import io.barnabas.sql.planner.Planners;
import io.barnabas.sql.statement.IdleClauses;
import io.barnabas.sql.statement.Inserts;
import io.barnabas.sql.statement.Operations;
import io.barnabas.sql.statement.Stars;
import io.barnabas.sql.statement.Statement;
import io.barnabas.sql.statement.WindowStatements;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlNode;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.sql.parser.ddl.SqlCompilePlan;
import org.apache.flink.sql.parser.ddl.SqlCreateTableAs;
import org.apache.flink.sql.parser.ddl.SqlCreateView;
import org.apache.flink.sql.parser.ddl.SqlReplaceTableAs;
import org.apache.flink.sql.parser.dml.SqlCompileAndExecutePlan;
import org.apache.flink.sql.parser.dml.SqlExecutePlan;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.SqlParserException;
import org.apache.flink.table.api.TableException;
import org.apache.flink.table.api.TableResult;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.apache.flink.table.api.internal.TableEnvironmentImpl;
import org.apache.flink.table.operations.ModifyOperation;
import org.apache.flink.table.planner.delegation.PlannerBase;

/** Plans and starts statements. */
final class SqlSession implements AutoCloseable {
    /**
     * The idle timeout of an empty partition for interim results. It is short, because late records still change them, unlike final
     * results.
     */
    private static final Duration INTERIM_IDLE_TIMEOUT = Duration.ofMillis(200);

    private static final Duration FINAL_IDLE_TIMEOUT = Duration.ofSeconds(5);

    private final TopicCatalog catalog;
    private final StreamExecutionEnvironment streams;
    private final TableEnvironmentImpl environment;
    private final Planners planners;
    private final Operations operations;
    private final Stars stars = new Stars();
    private final Inserts inserts;
    private final WindowStatements windows;
    private final boolean isStreaming;
    /** Null without {@code --job}. */
    private final NamedJob job;

    private final Set<String> notices = new LinkedHashSet<>();

    // The newer method makes the catalog from a text, which must not hold passwords.
    @SuppressWarnings("deprecation")
    SqlSession(SqlOptions options, Topics topics, NamedJob job) throws IOException {
        this.job = job;
        isStreaming = !options.untilNow;
        Map<String, String> client = options.clientSettings();
        ConnectorSettings settings = new ConnectorSettings(
                client,
                new Registry(client, Duration.ofSeconds(options.registryWaitSeconds), options.hasRegistry()),
                options.latest ? ConnectorSettings.Start.LATEST : ConnectorSettings.Start.BEGINNING,
                options.untilNow,
                options.skipUnfit,
                FINAL_IDLE_TIMEOUT,
                null);
        catalog = new TopicCatalog(topics, settings, Duration.ofSeconds(options.maxDelaySeconds));
        Configuration configuration = FlinkSettings.of(options);
        streams = StreamExecutionEnvironment.getExecutionEnvironment(configuration);
        environment = (TableEnvironmentImpl) StreamTableEnvironment.create(
                streams,
                EnvironmentSettings.newInstance()
                        .withConfiguration(configuration)
                        .build());
        environment.registerCatalog(TopicCatalog.NAME, catalog);
        environment.useCatalog(TopicCatalog.NAME);
        windows = new WindowStatements(isStreaming);
        planners = new Planners((PlannerBase) environment.getPlanner());
        operations = new Operations((PlannerBase) environment.getPlanner());
        inserts = new Inserts(catalog, operations, stars);
    }

    /** Starts a statement. Its result may have endless rows. */
    TableResult execute(Statement statement) {
        SqlNode tree = parse(statement);
        notices.clear();
        catalog.refresh();
        catalog.setCopies(Set.of(), Set.of());
        boolean isOfJob = job != null && statement.kind() == Statement.Kind.INSERT;
        catalog.setJob(isOfJob ? job.next() : null);
        if (isOfJob) {
            catalog.restoreFormats(job.formats());
        } else if (job != null && tree instanceof SqlCreateView) {
            catalog.restoreFormats(job.formatsForViews());
        }
        IdleClauses.find(statement, isStreaming).ifPresent(message -> {
            if (!isOfFirstVersion(statement)) {
                throw new IllegalArgumentException(message);
            }
            notices.add(message + ". This job resumes as it was saved.");
        });
        boolean hasWindows = windows.mayHaveWindows(statement);
        try {
            return execute(statement, hasWindows);
        } catch (TableException | ValidationException e) {
            if (hasWindows || !SqlErrors.needsEventTime(e)) {
                throw e;
            }
            return execute(statement, true);
        }
    }

    private SqlNode parse(Statement statement) {
        SqlNode tree;
        try {
            tree = statement.tree();
        } catch (SqlParserException e) {
            throw SqlErrors.ksqlHint(statement.text())
                    .<RuntimeException>map(IllegalArgumentException::new)
                    .orElse(e);
        }
        if (tree instanceof SqlReplaceTableAs
                || tree instanceof SqlCompilePlan
                || tree instanceof SqlCompileAndExecutePlan
                || tree instanceof SqlExecutePlan) {
            throw new IllegalArgumentException("Topics support neither REPLACE nor compiled plans. Use INSERT INTO");
        } else if (job != null && tree instanceof SqlCreateTableAs) {
            throw new IllegalArgumentException("CREATE TABLE AS cannot resume. Use INSERT INTO in a job");
        }
        return tree;
    }

    /** Whether the statement is, or prepares, an INSERT whose checkpoints need the plan of the first format version. */
    private boolean isOfFirstVersion(Statement statement) {
        return job != null && statement.kind() != Statement.Kind.QUERY && job.isOfFirstVersion();
    }

    /** What the user must know about the results of the last statement. */
    Set<String> notices() {
        for (String topic : catalog.cutTimes()) {
            notices.add("In this statement, ts of " + topic
                    + " is cut to milliseconds, because Flink needs that for event time.");
        }
        return notices;
    }

    private TableResult execute(Statement statement, boolean forWindows) {
        catalog.setForWindows(forWindows);
        if (isStreaming && statement.kind() == Statement.Kind.QUERY) {
            try {
                catalog.setIdleTimeout(INTERIM_IDLE_TIMEOUT);
                planners.useInterimResults();
                return environment.executeInternal(operations.of(statement.tree()));
            } catch (TableException e) {
                // Some operators need the final results of windows.
                return executeForFinalResults(statement);
            }
        }
        return executeForFinalResults(statement);
    }

    private TableResult executeForFinalResults(Statement statement) {
        catalog.setIdleTimeout(FINAL_IDLE_TIMEOUT);
        boolean isOld = isOfFirstVersion(statement);
        catalog.setCastTargets(isOld ? inserts.targets(statement) : Set.of());
        if (isOld) {
            planners.useUnchecked(this::noteMissingCheck);
        } else {
            planners.useFinalResults();
        }
        if (statement.kind() == Statement.Kind.INSERT) {
            if (isOld) {
                return resumeFirstVersion(statement);
            }
            return job == null
                    ? environment.executeInternal(inserts.of(statement))
                    : executeInJob(inserts.of(statement));
        } else if (statement.tree() instanceof SqlCreateTableAs) {
            return environment.executeInternal(inserts.ofCreateAs(statement));
        }
        TableResult result = environment.executeInternal(operations.of(statement.tree()));
        stars.remember(statement);
        return result;
    }

    private void noteMissingCheck() {
        notices.add("An earlier release saved this INSERT, so its arithmetic and casts are not checked: a number can"
                + " overflow or be rounded without an error. A new job checks them, but writes all results again.");
    }

    /** The saved plan assigns the columns by position, without an added {@code ts} if that was one too many. */
    private TableResult resumeFirstVersion(Statement statement) {
        try {
            return executeInJob(inserts.byFlink(statement));
        } catch (ValidationException e) {
            if (!SqlErrors.hasOtherColumnCount(e)) {
                throw e;
            }
            return executeInJob(inserts.withoutAddedTime(() -> inserts.byFlink(statement)));
        }
    }

    private TableResult executeInJob(List<ModifyOperation> insert) {
        if (insert.size() != 1) {
            // The transactions of several targets would not commit together.
            throw new IllegalArgumentException("A job cannot run a statement set. Write separate INSERT statements");
        }
        String plan = environment.explainInternal(List.copyOf(insert));
        if (!plan.contains("TableSourceScan(")) {
            // Flink keeps no checkpoint of a statement that has ended, so each run would write its rows.
            throw new IllegalArgumentException("An INSERT of a job must read a topic. Run this one without --job");
        }
        Configuration ofJob = job.start(plan, catalog.formats());
        // Settings of the table environment would stay in this one, and later statements would restore the same
        // checkpoint.
        Configuration flink = (Configuration) streams.getConfiguration();
        flink.addAll(ofJob);
        try {
            return environment.executeInternal(insert);
        } finally {
            ofJob.keySet().forEach(flink::removeKey);
        }
    }

    @Override
    public void close() {
        catalog.close();
    }
}
