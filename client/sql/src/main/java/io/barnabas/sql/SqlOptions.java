package io.barnabas.sql;

import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.common.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code kafka-sql.sh}. */
final class SqlOptions {
    @Heading("Connection")
    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            description = "Brokers to contact first, separated by commas. Default: localhost:9092.")
    String bootstrapServer;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "A properties file with client settings, such as those of TLS and SASL. Repeatable.")
    List<Path> commandConfigs = new ArrayList<>();

    @Option(
            names = "--schema-registry",
            paramLabel = "URL",
            description = "The registry for topics with schemas. Default: http://localhost:8081.")
    String schemaRegistry;

    @Option(
            names = "--registry-wait",
            paramLabel = "SECONDS",
            description = "How long a statement waits for a registry that is away. Default: ${DEFAULT-VALUE}.")
    int registryWaitSeconds = 300;

    @Option(
            names = "--flink",
            paramLabel = "HOST:PORT",
            description = "Run the statements on the Flink cluster with this REST address. Default: in this process.")
    String flink;

    @Heading("When to end (default: at Ctrl-C)")
    @Option(names = "--until-now", description = "End at the last records of now, and print only final results.")
    boolean untilNow;

    @Option(names = "--max-rows", paramLabel = "N", description = "End a query after this number of rows.")
    long maxRows = Long.MAX_VALUE;

    @Option(names = "--time-limit", paramLabel = "SECONDS", description = "End the command after this time.")
    long timeLimitSeconds = Long.MAX_VALUE;

    @Heading("Jobs")
    @Option(
            names = "--job",
            paramLabel = "NAME",
            description = "Resume the INSERT statements where this job stopped, and write each result exactly once.")
    String job;

    @Option(
            names = "--job-dir",
            paramLabel = "FOLDER",
            description = "The folder for the checkpoints of jobs. Default: ~/.kafka_sql_jobs.")
    Path jobDir = Path.of(System.getProperty("user.home"), ".kafka_sql_jobs");

    @Option(
            names = "--skip-deleted",
            description = "Let a job go on although records were deleted before it read them.")
    boolean skipDeleted;

    @Heading("Output")
    @Option(names = "--json", description = "Print JSON also on a terminal.")
    boolean json;

    @Option(names = "--debug", description = "Print Flink's log and stack traces.")
    boolean debug;

    @Heading("Input")
    @Option(
            names = "--max-delay",
            paramLabel = "SECONDS",
            description = "How late events may arrive at windows that INSERT writes. Default: ${DEFAULT-VALUE}.")
    int maxDelaySeconds = 10;

    @Option(names = "--latest", description = "Begin with new records.")
    boolean latest;

    @Option(
            names = "--skip-unfit",
            description = "Go on without unreadable records and unknown fields, and count them.")
    boolean skipUnfit;

    /** Texts and paths of files, in the order of the command line. */
    private final List<Object> sources = new ArrayList<>();

    @Option(names = "--from-beginning", description = "Begin with the oldest records. This is the default.")
    void fromBeginning(boolean given) {
        latest = !given;
    }

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Read statements from a file. Repeatable.")
    void file(Path file) {
        sources.add(file);
    }

    @Parameters(
            index = "0..*",
            arity = "0..1",
            paramLabel = "STATEMENTS",
            description = "SQL, separated by semicolons. Default: read it from the terminal or from a pipe.")
    void text(String text) {
        sources.add(text);
    }

    /** @throws UsageException if a number is out of range, or options do not fit each other */
    void check() {
        checkPositive("--max-rows", maxRows);
        checkPositive("--time-limit", timeLimitSeconds);
        checkPositive("--registry-wait", registryWaitSeconds);
        checkPositive("--max-delay", maxDelaySeconds);
        if (job != null && !job.matches("[\\w-]{1,200}")) {
            throw new UsageException(
                    "The name of a job has up to 200 letters, digits, '-' and '_', not '" + job + "'.");
        }
        if (job != null && (untilNow || flink != null)) {
            throw new UsageException("The option --job does not work with --until-now or --flink.");
        }
        if (job == null && skipDeleted) {
            throw new UsageException("The option --skip-deleted needs --job.");
        }
    }

    private static void checkPositive(String option, long number) {
        if (number <= 0) {
            throw new UsageException("The option " + option + " needs a positive number, not '" + number + "'.");
        }
    }

    /** The texts to run. Each can have several statements. */
    List<String> texts() throws IOException {
        List<String> texts = new ArrayList<>();
        for (Object source : sources) {
            texts.add(source instanceof Path file ? TextFiles.read(file, StandardCharsets.UTF_8) : (String) source);
        }
        return texts;
    }

    /** Whether the user gave the address of a registry. */
    boolean hasRegistry() throws IOException {
        return schemaRegistry != null || files().containsKey("schema.registry.url");
    }

    private Properties files() throws IOException {
        Properties files = new Properties();
        for (Path file : commandConfigs) {
            files.putAll(TextFiles.properties(file, StandardCharsets.UTF_8));
        }
        return files;
    }

    /** The settings of the clients. Options override the files. */
    Map<String, String> clientSettings() throws IOException {
        Properties files = files();
        Map<String, String> settings = new HashMap<>();
        settings.put("bootstrap.servers", "localhost:9092");
        settings.put("schema.registry.url", "http://localhost:8081");
        settings.put("isolation.level", "read_committed");
        files.stringPropertyNames().forEach(name -> settings.put(name, files.getProperty(name)));
        if (bootstrapServer != null) {
            settings.put("bootstrap.servers", bootstrapServer);
        }
        if (schemaRegistry != null) {
            settings.put("schema.registry.url", schemaRegistry);
        }
        return settings;
    }
}
