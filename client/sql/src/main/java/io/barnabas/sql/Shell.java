package io.barnabas.sql;

import io.barnabas.sql.statement.Statement;
import io.barnabas.sql.statement.Statements;
import java.io.IOException;
import java.nio.file.Path;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** Reads statements from a terminal, with a history. Each ends with a semicolon. */
final class Shell {
    private static final String PROMPT = "sql> ";
    private static final String CONTINUATION = "  -> ";

    private final StatementRunner runner;

    Shell(StatementRunner runner) {
        this.runner = runner;
    }

    int run() throws IOException {
        try (Terminal terminal = TerminalBuilder.builder().system(true).build()) {
            LineReader reader = LineReaderBuilder.builder()
                    .terminal(terminal)
                    .appName("kafka-sql")
                    .variable(LineReader.HISTORY_FILE, Path.of(System.getProperty("user.home"), ".kafka_sql_history"))
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                    .build();
            // While a query runs, Ctrl-C ends only the query.
            terminal.handle(Terminal.Signal.INT, signal -> runner.cancel());
            terminal.writer().println("SHOW TABLES; lists the topics. Ctrl-C ends a query, Ctrl-D the program.");
            StringBuilder text = new StringBuilder();
            while (true) {
                try {
                    text.append(reader.readLine(text.isEmpty() ? PROMPT : CONTINUATION))
                            .append('\n');
                } catch (UserInterruptException e) {
                    text.setLength(0);
                    continue;
                } catch (EndOfFileException e) {
                    return 0;
                }
                if (Statements.isComplete(text.toString())) {
                    run(text.toString());
                    text.setLength(0);
                }
            }
        }
    }

    private void run(String text) {
        for (Statement statement : Statements.split(text)) {
            try {
                runner.run(statement);
                runner.watchInserts();
            } catch (Exception e) {
                SqlErrors.print(e, System.err);
                return;
            }
        }
    }
}
