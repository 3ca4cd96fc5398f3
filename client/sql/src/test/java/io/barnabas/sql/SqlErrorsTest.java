package io.barnabas.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.apache.calcite.sql.parser.SqlParseException;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.junit.jupiter.api.Test;

class SqlErrorsTest {
    private static String explain(String message) {
        return SqlErrors.explain(new IllegalStateException(
                "SQL parse failed.", new SqlParseException(message, new SqlParserPos(2, 9), null, null, null)));
    }

    @Test
    void shouldNameThePositionButNotAllWordsThatCouldFollow() {
        assertEquals(
                "Line 2, column 9: Encountered \"clicks\"",
                explain("Encountered \"clicks\" at line 2, column 9.\nWas expecting one of:\n    <EOF>"));
    }

    @Test
    void shouldExplainQuotes() {
        assertEquals(
                "Line 2, column 9: Encountered \"-\". Names with special characters need backticks, such as `my-topic`",
                explain("Encountered \"-\" at line 2, column 9.\nWas expecting one of:"));
    }

    @Test
    void shouldShowTheReasonOfOtherFailures() {
        assertEquals(
                "/ by zero",
                SqlErrors.explain(new IllegalStateException("Job failed", new ArithmeticException("/ by zero"))));
    }

    @Test
    void shouldShowOurFormOfTheClausesOfKsqlDb() {
        String tumbling =
                "SELECT page, COUNT(*) FROM clicks window tumbling (SIZE 1 MINUTE) GROUP BY page EMIT CHANGES";

        assertTrue(
                SqlErrors.ksqlHint(tumbling).orElseThrow().contains("FROM TABLE(TUMBLE(TABLE clicks, DESCRIPTOR(ts),"));
        assertTrue(SqlErrors.ksqlHint("SELECT * FROM clicks EMIT CHANGES")
                .orElseThrow()
                .startsWith("EMIT is ksqlDB's"));
        assertTrue(SqlErrors.ksqlHint("SELECT * FROM clicks WINDOW session AS (ORDER BY ts)")
                .isEmpty());
    }
}
