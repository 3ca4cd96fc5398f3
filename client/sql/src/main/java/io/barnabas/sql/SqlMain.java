package io.barnabas.sql;

import io.barnabas.cli.BaseCommand;
import io.barnabas.cli.Spelling;
import io.barnabas.cli.StandardStream;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.TerminalOutput;
import io.barnabas.cli.UsesCluster;
import io.barnabas.common.TextFiles;
import io.barnabas.sql.catalog.KafkaTopics;
import io.barnabas.sql.job.NamedJob;
import io.barnabas.sql.statement.Statement;
import io.barnabas.sql.statement.Statements;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code kafka-sql.sh}. */
@UsesCluster(changedBy = UsesCluster.ALWAYS)
@Command(
        name = "kafka-sql.sh",
        description = "Runs SQL on topics. Each topic is a table.",
        footer = {
            "# List the tables",
            "kafka-sql.sh \"SHOW TABLES\"",
            "# Print a topic. Without --until-now, wait for new records too",
            "kafka-sql.sh --until-now \"SELECT * FROM orders\"",
            "# Run the statements of a file",
            "echo 'SELECT COUNT(*) AS total FROM orders;' > count.sql && kafka-sql.sh --until-now --file count.sql"
        })
public final class SqlMain extends BaseCommand {
    /** The script sets it to the lines and columns of the terminal, if the output is one. */
    private static final String SCREEN = "kafka.sql.screen";

    @Mixin
    final SqlOptions options = new SqlOptions();

    SqlMain(PrintStream out, PrintStream err) {
        super(Syntax.STANDARD, out, err);
    }

    public static void main(String[] args) {
        // At the exit, Flink may close Pekko's class loader before this hook runs. It would then print a stack trace.
        System.setProperty("pekko.coordinated-shutdown.run-by-jvm-shutdown-hook", "off");
        PrintStream out = new PrintStream(
                new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)), false, StandardCharsets.UTF_8);
        if (StandardStream.OUT.isTerminal()) {
            // The names of columns come from records.
            out = new TerminalOutput(out, StandardCharsets.UTF_8, System.getenv());
        }
        exit(new SqlMain(out, System.err), args);
    }

    @Override
    protected Properties readSettings(Path file) throws IOException {
        return TextFiles.properties(file, StandardCharsets.UTF_8);
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        List<String> texts = options.texts();
        if (texts.isEmpty() && System.getProperty("kafka.sql.interactive") == null) {
            texts.add(TextFiles.decode("Standard input", System.in.readAllBytes(), StandardCharsets.UTF_8));
        }
        NamedJob job = job();
        try (SqlSession session = new SqlSession(options, new KafkaTopics(options.clientSettings()), job)) {
            StatementRunner runner = new StatementRunner(session, job, options, screen(), out, err);
            // Ctrl-C and the time limit end the process. The results so far stay.
            Runtime.getRuntime().addShutdownHook(new Thread(runner::stop, "stop"));
            if (texts.isEmpty()) {
                return new Shell(runner).run();
            }
            if (options.timeLimitSeconds < Long.MAX_VALUE) {
                CompletableFuture.delayedExecutor(options.timeLimitSeconds, TimeUnit.SECONDS)
                        .execute(() -> System.exit(onTimeLimit(runner)));
            }
            for (String text : texts) {
                for (Statement statement : Statements.split(text)) {
                    runner.run(statement);
                }
            }
            runner.awaitInserts();
            return SUCCESS;
        }
    }

    /** A script must not take brokers that never answered for a result without rows. */
    private int onTimeLimit(StatementRunner runner) {
        if (!runner.isStarting()) {
            return SUCCESS;
        }
        err.println("The time limit has passed before the statement could start.");
        return FAILURE;
    }

    private NamedJob job() throws IOException {
        return options.job == null
                ? null
                : new NamedJob(
                        options.job, options.jobDir, options.clientSettings(), options.skipDeleted, err::println);
    }

    @Override
    protected int failed(Exception failure) {
        SqlErrors.print(failure, err);
        hint(options.bootstrapServer == null ? null : Spelling.localhost(options.bootstrapServer));
        return FAILURE;
    }

    private static StatementRunner.Screen screen() {
        String[] size = System.getProperty(SCREEN, "").split(" ");
        return size.length == 2
                ? new StatementRunner.Screen(Integer.parseInt(size[0]), Integer.parseInt(size[1]))
                : null;
    }
}
