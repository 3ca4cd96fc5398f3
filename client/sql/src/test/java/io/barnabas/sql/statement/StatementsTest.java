package io.barnabas.sql.statement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class StatementsTest {
    private static List<String> split(String text) {
        return Statements.split(text).stream().map(Statement::text).toList();
    }

    @Test
    void shouldKeepAStatementSetTogether() {
        // Given
        String open = "EXECUTE STATEMENT SET BEGIN INSERT INTO a SELECT CASE WHEN x THEN 1 END FROM b;";
        String set = open + " INSERT INTO c SELECT * FROM d; END";

        // Then
        assertEquals(
                List.of(set, "SELECT 1"),
                split(set + "; SELECT 1").stream().map(String::strip).toList());
        assertEquals(2, new Statement(set).inserts().size());
        assertFalse(Statements.isComplete(open));
        assertTrue(Statements.isComplete(set + ";"));
    }

    @Test
    void shouldSplitAtSemicolonsOutsideOfQuotesAndComments() {
        // Given
        String text = "SELECT ';' FROM `a;b`; -- c;d\n/* ; */ SELECT 2;\n-- end";

        // When
        List<String> statements = split(text);

        // Then
        assertEquals(
                List.of("SELECT ';' FROM `a;b`", "-- c;d\n/* ; */ SELECT 2"),
                statements.stream().map(String::strip).toList());
    }

    @Test
    void shouldKeepThePositionsOfTheWholeText() {
        assertEquals(List.of("a", "  \n b"), split("a;\n b"));
    }

    @Test
    void shouldKnowWhetherAStatementIsComplete() {
        assertTrue(Statements.isComplete("SELECT 1; -- done"));
        assertFalse(Statements.isComplete("SELECT 1; SELECT"));
        assertFalse(Statements.isComplete("SELECT ';'"));
        assertFalse(Statements.isComplete("SELECT '\n;"));
    }
}
