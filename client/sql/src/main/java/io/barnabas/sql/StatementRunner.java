package io.barnabas.sql;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.sql.connector.SkippedRecords;
import io.barnabas.sql.job.NamedJob;
import io.barnabas.sql.output.JsonLines;
import io.barnabas.sql.output.LiveTable;
import io.barnabas.sql.output.ResultPrinter;
import io.barnabas.sql.statement.Statement;
import java.io.PrintStream;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.sql.parser.ddl.SqlCreateTableAs;
import org.apache.flink.table.api.ResultKind;
import org.apache.flink.table.api.TableResult;
import org.apache.flink.types.Row;
import org.apache.flink.util.CloseableIterator;

/** Runs statements one after the other and prints their results. */
final class StatementRunner {
    private static final long REFRESH_MS = 100;
    private static final long REPORT_SECONDS = 10;
    private static final long CANCEL_LIMIT_SECONDS = 5;

    private final SqlSession session;
    private final NamedJob namedJob;
    private final SqlOptions options;
    private final Screen screen;
    private final PrintStream out;
    private final PrintStream err;
    private final ScheduledExecutorService refresher = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "refresh");
        thread.setDaemon(true);
        return thread;
    });

    /** INSERT statements that this process runs. */
    private final List<CompletableFuture<?>> inserts = new ArrayList<>();

    private final List<JobClient> jobInserts = new CopyOnWriteArrayList<>();

    /** The thread that starts a statement, or null. It may wait for the registry. */
    @GuardedBy("this")
    private Thread starter;

    private volatile ResultPrinter printer;
    private volatile JobClient query;
    private volatile boolean cancelled;
    private volatile boolean hasRun;
    private volatile boolean stopping;

    /**
     * @param namedJob null without {@code --job}
     * @param screen null if the output is not a terminal
     */
    StatementRunner(
            SqlSession session,
            NamedJob namedJob,
            SqlOptions options,
            Screen screen,
            PrintStream out,
            PrintStream err) {
        this.session = session;
        this.namedJob = namedJob;
        this.options = options;
        this.screen = screen;
        this.out = out;
        this.err = err;
    }

    /** The size of a terminal in characters. */
    record Screen(int lines, int columns) {}

    void run(Statement statement) throws Exception {
        TableResult result = start(statement);
        session.notices().forEach(err::println);
        if (statement.kind() == Statement.Kind.INSERT) {
            insert(result.getJobClient().orElseThrow());
        } else if (statement.tree() instanceof SqlCreateTableAs) {
            insert(result.getJobClient().orElseThrow());
            if (options.untilNow) {
                // The next statement may read the new table.
                awaitInserts();
            }
        } else if (result.getResultKind() == ResultKind.SUCCESS_WITH_CONTENT) {
            print(result);
        }
    }

    private TableResult start(Statement statement) {
        setStarter(Thread.currentThread());
        try {
            return session.execute(statement);
        } finally {
            setStarter(null);
            // The interrupt was meant for this statement only.
            Thread.interrupted();
        }
    }

    private synchronized void setStarter(Thread thread) {
        starter = thread;
    }

    /** Whether a statement is still being planned, or waits for the brokers or the registry. */
    synchronized boolean isStarting() {
        return starter != null;
    }

    private void insert(JobClient job) {
        if (namedJob != null) {
            jobInserts.add(job);
        } else if (!options.untilNow) {
            err.println("Without --job, this INSERT does not resume. The next run starts again with the "
                    + (options.latest ? "new records." : "oldest records, and writes their results again."));
        }
        if (options.flink == null) {
            inserts.add(job.getJobExecutionResult().exceptionallyCompose(failure -> {
                if (namedJob == null && options.untilNow) {
                    err.println(
                            "The INSERT may have written some rows. Without --job, the next run writes them again.");
                }
                return stopping ? CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(failure);
            }));
        } else {
            err.println("The job " + job.getJobID() + " runs on the Flink cluster until it is cancelled there.");
        }
    }

    private void print(TableResult result) throws Exception {
        cancelled = false;
        query = result.getJobClient().orElse(null);
        List<String> columns = result.getResolvedSchema().getColumnNames();
        printer = screen == null || options.json
                ? new JsonLines(out, columns)
                : new LiveTable(out, columns, screen.lines(), screen.columns(), ZoneId.systemDefault());
        ScheduledFuture<?> refresh =
                refresher.scheduleWithFixedDelay(printer::flush, REFRESH_MS, REFRESH_MS, TimeUnit.MILLISECONDS);
        try (CloseableIterator<Row> rows = result.collect()) {
            for (long count = 0; count < options.maxRows && rows.hasNext(); count++) {
                printer.add(rows.next());
                hasRun |= query != null;
            }
        } catch (RuntimeException e) {
            if (!cancelled) {
                throw e;
            }
        } finally {
            refresh.cancel(false);
            query = null;
            finish();
        }
    }

    /** Ends the query that runs. */
    synchronized void cancel() {
        if (starter != null) {
            starter.interrupt();
        }
        JobClient running = query;
        if (running != null) {
            cancelled = true;
            running.cancel();
        }
    }

    /** Stops all statements at the end of the process. A Flink cluster would otherwise keep running the query. */
    void stop() {
        finish();
        ClassList.finish(hasRun);
        if (!jobInserts.isEmpty()) {
            stopJob();
        }
        JobClient running = query;
        if (running != null && options.flink != null) {
            try {
                running.cancel().get(CANCEL_LIMIT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException | ExecutionException | TimeoutException e) {
                err.println("The query may still run on the Flink cluster as job " + running.getJobID() + ".");
            }
        }
    }

    private void stopJob() {
        stopping = true;
        try {
            CompletableFuture.allOf(
                            jobInserts.stream().map(StatementRunner::end).toArray(CompletableFuture<?>[]::new))
                    .thenRunAsync(namedJob::abortTransactions)
                    .get(CANCEL_LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            err.println(
                    "A transaction may hold back the readers of the job's targets until it times out or the job resumes.");
        }
    }

    private static CompletableFuture<?> end(JobClient insert) {
        try {
            return insert.cancel()
                    .thenCompose(done -> insert.getJobExecutionResult())
                    .exceptionally(cancelled -> null);
        } catch (IllegalStateException e) {
            // It has failed, and its embedded cluster is closed.
            return CompletableFuture.completedFuture(null);
        }
    }

    /** Shows the last results and what was left out. Can be called from any thread. */
    void finish() {
        ResultPrinter last = printer;
        if (last != null) {
            last.finish();
        }
        LateEvents.print();
        printSkipped();
    }

    private synchronized void printSkipped() {
        SkippedRecords.takeAll()
                .forEach((what, skipped) ->
                        err.println(what + ": " + skipped.records() + ". The first has " + skipped.first() + "."));
    }

    /** Prints the failures of the INSERT statements so far when they happen, for a caller that does not wait. */
    void watchInserts() {
        inserts.forEach(insert -> insert.exceptionally(failure -> {
            SqlErrors.print(failure, err);
            return null;
        }));
        inserts.clear();
    }

    /** Waits until all INSERT statements have ended, or one has failed. Most of them run until the process ends. */
    void awaitInserts() throws ExecutionException, InterruptedException {
        ScheduledFuture<?> reports =
                refresher.scheduleWithFixedDelay(this::printSkipped, REPORT_SECONDS, REPORT_SECONDS, TimeUnit.SECONDS);
        try {
            while (!inserts.isEmpty()) {
                CompletableFuture.anyOf(inserts.toArray(CompletableFuture<?>[]::new))
                        .get();
                inserts.removeIf(insert -> insert.isDone() && !insert.isCompletedExceptionally());
            }
        } finally {
            reports.cancel(false);
        }
        finish();
    }
}
