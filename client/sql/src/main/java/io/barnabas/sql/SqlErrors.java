package io.barnabas.sql;

import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.sql.catalog.UnreadableTopicException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import org.apache.calcite.runtime.CalciteContextException;
import org.apache.calcite.sql.parser.SqlParseException;
import org.apache.flink.sql.parser.error.SqlValidateException;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Explains exceptions to users in a sentence, with the position in the statement if it is known. */
final class SqlErrors {
    private static final Logger LOGGER = LoggerFactory.getLogger(SqlErrors.class);
    private static final int MAX_CHARS = 500;

    private SqlErrors() {}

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

    private static String at(int line, int column, String message) {
        return cut("Line " + line + ", column " + column + ": " + message);
    }

    /** Calcite adds hundreds of words that could follow. */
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
