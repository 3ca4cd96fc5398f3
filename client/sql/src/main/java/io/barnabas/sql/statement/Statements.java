package io.barnabas.sql.statement;

import java.util.ArrayList;
import java.util.List;
import org.apache.flink.table.api.SqlParserEOFException;
import org.apache.flink.table.api.SqlParserException;

/** Splits a text into SQL statements. */
public final class Statements {
    private Statements() {}

    /**
     * The statements of a text, without the semicolons between them. Spaces and line ends replace the text before a
     * statement, so that positions in error messages are those of the whole text.
     */
    public static List<Statement> split(String text) {
        List<Statement> statements = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < text.length(); i = skip(text, i)) {
            if (text.charAt(i) == ';' && !continues(text.substring(start, i + 1))) {
                add(statements, text, start, i);
                start = i + 1;
            }
        }
        add(statements, text, start, text.length());
        return statements;
    }

    /** Whether a text ends with a complete statement. */
    public static boolean isComplete(String text) {
        int end = 0;
        for (int i = 0; i < text.length(); i = skip(text, i)) {
            if (text.charAt(i) == ';' && !continues(text.substring(end, i + 1))) {
                end = i + 1;
            }
        }
        return end > 0 && isBlank(text.substring(end));
    }

    /** Whether the parser expects more after the semicolon at the end of a text, as it does inside a statement set. */
    private static boolean continues(String text) {
        try {
            new Statement(text).tree();
            return false;
        } catch (SqlParserException e) {
            return e instanceof SqlParserEOFException;
        }
    }

    private static void add(List<Statement> statements, String text, int start, int end) {
        String statement = text.substring(start, end);
        if (!isBlank(statement)) {
            statements.add(new Statement(text.substring(0, start).replaceAll("[^\n]", " ") + statement));
        }
    }

    /** Whether a text has nothing but spaces and comments. */
    private static boolean isBlank(String text) {
        for (int i = 0; i < text.length(); i = skip(text, i)) {
            if (!Character.isWhitespace(text.charAt(i)) && !startsComment(text, i)) {
                return false;
            }
        }
        return true;
    }

    private static boolean startsComment(String text, int i) {
        return text.startsWith("--", i) || text.startsWith("/*", i);
    }

    /** The position after the quoted text, the comment or the character at a position. */
    private static int skip(String text, int i) {
        char c = text.charAt(i);
        if (c == '\'' || c == '`' || c == '"') {
            return end(text, String.valueOf(c), i + 1);
        } else if (text.startsWith("--", i)) {
            return end(text, "\n", i);
        } else if (text.startsWith("/*", i)) {
            return end(text, "*/", i + 2);
        }
        return i + 1;
    }

    private static int end(String text, String mark, int from) {
        int end = text.indexOf(mark, from);
        return end < 0 ? text.length() : end + mark.length();
    }
}
