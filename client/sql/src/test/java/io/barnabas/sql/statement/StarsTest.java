package io.barnabas.sql.statement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StarsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            SELECT *, 1 FROM kafka.topics.a WHERE x IN (SELECT * FROM b) ORDER BY ts | [a]
            SELECT x, COUNT(*) FROM (SELECT * FROM a) | []
            SELECT * FROM (SELECT x FROM a) | []
            SELECT l.*, b.x FROM a AS l JOIN b ON l.x = b.x | [a]
            SELECT * FROM a, v | [a, viewed]
            WITH c AS (TABLE a) SELECT * FROM c UNION ALL SELECT * FROM b | [a, b]
            SELECT * FROM TABLE(TUMBLE(TABLE a, DESCRIPTOR(ts), INTERVAL '1' HOUR)) | [a]
            """)
    void shouldFindTheTablesOfWhichAQueryHasAllColumns(String query, String tables) {
        // Given
        Stars stars = new Stars();
        stars.remember(new Statement("CREATE VIEW v AS SELECT * FROM viewed"));

        // Then
        assertEquals(tables, new TreeSet<>(stars.copiedTables(new Statement(query).tree())).toString());
    }
}
