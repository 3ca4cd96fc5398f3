package io.barnabas.sql;

import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.sql.catalog.UnreadableTopicException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.calcite.runtime.CalciteContextException;
import org.apache.calcite.sql.parser.SqlParseException;
import org.apache.flink.sql.parser.error.SqlValidateException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Explains exceptions to users in a sentence, with the position in the statement if it is known. */
final class SqlErrors {
    private static final Logger LOGGER = LoggerFactory.getLogger(SqlErrors.class);
    private static final int MAX_CHARS = 1000;
    private static final Pattern COLUMN_COUNT = Pattern.compile("Different number of columns");
    private static final Pattern EVENT_TIME =
            Pattern.compile("time[- ]?attribute|row ?time|event[- ]time|non-time", Pattern.CASE_INSENSITIVE);

    private static final Pattern KSQL_WINDOW =
            Pattern.compile("\\bWINDOW\\s+(TUMBLING|HOPPING|SESSION)\\s*\\(", Pattern.CASE_INSENSITIVE);
    private static final Pattern KSQL_EMIT = Pattern.compile("\\bEMIT\\s+(CHANGES|FINAL)\\b", Pattern.CASE_INSENSITIVE);

    private SqlErrors() {}

    /** Returns our form of a clause of ksqlDB, for a statement that could not be parsed. Empty if it has no such clause. */
    static Optional<String> ksqlHint(String statement) {
        Matcher window = KSQL_WINDOW.matcher(statement);
        if (window.find()) {
            String kind = window.group(1).toUpperCase(Locale.ROOT);
            String function =
                    switch (kind) {
                        case "TUMBLING" -> "TUMBLE(TABLE clicks, DESCRIPTOR(ts), INTERVAL '1' MINUTE)";
                        case "HOPPING" ->
                            "HOP(TABLE clicks, DESCRIPTOR(ts), INTERVAL '10' SECOND, INTERVAL '1' MINUTE)";
                        default -> "SESSION(TABLE clicks PARTITION BY page, DESCRIPTOR(ts), INTERVAL '1' MINUTE)";
                    };
            return Optional.of("WINDOW " + kind + " is ksqlDB's syntax. Here a window is a function in FROM, as in:"
                    + " SELECT window_start, page, COUNT(*) FROM TABLE(" + function
                    + ") GROUP BY window_start, window_end, page");
        }
        return KSQL_EMIT.matcher(statement).find()
                ? Optional.of(
                        "EMIT is ksqlDB's syntax. Leave it out: a query prints its changes anyway, or with --until-now its final result")
                : Optional.empty();
    }

    /** Prints an explanation. The stack trace is in the log, which {@code --debug} shows. */
    static void print(Throwable failure, PrintStream err) {
        err.println(explain(failure));
        LOGGER.error("A statement failed", failure);
    }

    static String explain(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < 50; depth++) {
            if (cause instanceof SqlParseException parse && parse.getPos() != null) {
                return at(parse.getPos().getLineNum(), parse.getPos().getColumnNum(), syntax(parse.getMessage()));
            } else if (cause instanceof SqlValidateException invalid) {
                return at(
                        invalid.getErrorPosition().getLineNum(),
                        invalid.getErrorPosition().getColumnNum(),
                        invalid.getMessage());
            } else if (cause instanceof CalciteContextException context && context.getCause() != null) {
                return at(
                        context.getPosLine(),
                        context.getPosColumn(),
                        context.getCause().getMessage());
            } else if (cause instanceof UnreadableTopicException || cause instanceof SchemaRegistryException) {
                return cut(cause.getMessage());
            } else if (cause instanceof TimeoutException) {
                return "The brokers do not answer: " + cause.getMessage();
            } else if (cause instanceof OffsetOutOfRangeException gone) {
                return cut("The job's next records are no longer in the topic: " + gone.offsetOutOfRangePartitions()
                        + ". Retention may have deleted them. To go on with the oldest records, add --skip-deleted");
            } else if (cause instanceof InvalidProducerEpochException || cause instanceof ProducerFencedException) {
                return "The job's transaction has timed out, or another command runs the job. Run it again to resume";
            } else if (cause instanceof UnknownTopicOrPartitionException) {
                return "A topic of the statement no longer exists";
            } else if (cause instanceof NoSuchFileException file) {
                return "The file " + file.getFile() + " does not exist";
            }
            if (cause.getCause() == null || cause.getCause() == cause) {
                break;
            }
            cause = cause.getCause();
        }
        String message = cause == null || cause.getMessage() == null ? String.valueOf(cause) : cause.getMessage();
        return cut(message.strip());
    }

    /** Whether the query of an INSERT has more or fewer columns than its target. Flink says so only in words. */
    static boolean hasOtherColumnCount(Throwable failure) {
        return mentions(failure, COLUMN_COUNT);
    }

    /** Whether an operator, such as OVER or ORDER BY on a stream, lacks a column with the event time. */
    static boolean needsEventTime(Throwable failure) {
        return mentions(failure, EVENT_TIME);
    }

    private static boolean mentions(Throwable failure, Pattern words) {
        // The outer messages can hold the whole plan.
        Throwable reason = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(50)
                .reduce(failure, (outer, inner) -> inner);
        return words.matcher(String.valueOf(reason.getMessage())).find();
    }

    private static String at(int line, int column, String message) {
        return cut("Line " + line + ", column " + column + ": " + message);
    }

    /** Shortens a syntax error. Calcite appends hundreds of tokens that it would have accepted. */
    private static String syntax(String message) {
        String problem = message.split("\\R", 2)[0].replaceAll(" at line \\d+, column \\d+\\.?$", "");
        if (problem.contains("keyword")) {
            return problem + ". If it is a name, write it in backticks";
        }
        if (problem.matches("Encountered \"[-.:]\"")) {
            return problem + ". Names with special characters need backticks, such as `my-topic`";
        }
        return problem;
    }

    private static String cut(String message) {
        return message.length() <= MAX_CHARS ? message : message.substring(0, MAX_CHARS) + "...";
    }
}
