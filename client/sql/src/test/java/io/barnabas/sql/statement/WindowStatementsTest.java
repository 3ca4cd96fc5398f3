package io.barnabas.sql.statement;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class WindowStatementsTest {
    private final WindowStatements statements = new WindowStatements(true);

    @Test
    void shouldFindWindowsAndJoinsOverIntervals() {
        String join = "SELECT * FROM a JOIN b ON a.ts BETWEEN b.ts AND b.ts + INTERVAL '1' HOUR";

        assertTrue(statements.mayHaveWindows(
                new Statement("SELECT * FROM TUMBLE(TABLE a, Descriptor (ts), INTERVAL '1' HOUR)")));
        assertTrue(statements.mayHaveWindows(new Statement(join)));
        assertFalse(new WindowStatements(false).mayHaveWindows(new Statement(join)));
        assertFalse(statements.mayHaveWindows(
                new Statement("SELECT `descriptor`, 'DESCRIPTOR(ts)' FROM a -- DESCRIPTOR(ts)")));
    }

    @Test
    void shouldRememberViews() {
        assertTrue(statements.mayHaveWindows(new Statement("CREATE TEMPORARY VIEW `my-view` AS SELECT * FROM a")));
        assertTrue(statements.mayHaveWindows(new Statement("SELECT * FROM `my-view`")));
        assertFalse(statements.mayHaveWindows(new Statement("SELECT * FROM a")));
    }
}
