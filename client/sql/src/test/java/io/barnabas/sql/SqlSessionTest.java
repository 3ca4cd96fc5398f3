package io.barnabas.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.sql.catalog.FakeTopics;
import io.barnabas.sql.format.RowToJson;
import io.barnabas.sql.statement.Statement;
import io.barnabas.sql.statement.Statements;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.table.api.TableResult;
import org.apache.flink.types.Row;
import org.apache.flink.util.CloseableIterator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs Flink on literal rows, and plans statements on topics without a broker. */
class SqlSessionTest {
    private static final String NUMBERS = " FROM (VALUES (2000000000, 9000000000000000000, 9e37),"
            + " (2000000000, 9000000000000000000, 9e37)) AS t (i, b, d)";

    private final FakeTopics topics = new FakeTopics();
    private SqlSession session;

    @BeforeEach
    void open() throws IOException {
        SqlOptions options = new SqlOptions();
        options.untilNow = true;
        options.schemaRegistry = "http://127.0.0.1:1";
        topics.add("payments", "{\"payer\":\"a\",\"payee\":\"b\",\"geo\":{\"x\":1,\"y\":2}}");
        topics.add("archive", "{\"payee\":\"b\",\"payer\":\"a\",\"geo\":{\"y\":1,\"x\":2}}");
        topics.add("names", "{\"payee\":\"b\",\"payer\":\"a\"}");
        topics.add("places", "{\"geo\":{\"x\":1,\"z\":2}}");
        session = new SqlSession(options, topics, null);
    }

    @AfterEach
    void close() {
        session.close();
    }

    /** The rows of the last statement, with ' for ". */
    private String run(String text) throws Exception {
        TableResult result = null;
        for (Statement statement : Statements.split(text)) {
            result = session.execute(statement);
        }
        List<String> lines = new ArrayList<>();
        try (CloseableIterator<Row> rows = result.collect()) {
            while (rows.hasNext()) {
                lines.add(RowToJson.text(
                        RowToJson.object(rows.next(), result.getResolvedSchema().getColumnNames())));
            }
        }
        return String.join("", lines).replace('"', '\'');
    }

    private void assertFails(String text, String reason) {
        Exception failure = assertThrows(Exception.class, () -> run(text));
        String message = SqlErrors.explain(failure);
        assertTrue(message.contains(reason), message);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            SUM(i) | SUM is too large for the type INT
            SUM(b) | SUM is too large for the type BIGINT
            SUM(CAST(d AS DECIMAL(38, 0))) | SUM is too large for the type DECIMAL(38, 0)
            SUM(i) OVER () | SUM is too large
            ROUND(i + 147483647, -1) | 2147483650 is outside the range of the type INT
            i + i | + is too large for the type INT
            (SELECT 2000000000 * 2) | * is too large for the type INT
            CAST(b AS INT) | 9000000000000000000 is outside the range of the type INT
            CAST(3000000000 AS INT) | 3000000000 is outside the range of the type INT
            CAST(99.995 AS DECIMAL(4, 2)) | 99.995 is outside the range of the type DECIMAL(4, 2)
            CAST(ARRAY[b] AS ARRAY<INT>) | is outside the range of the type INT
            """)
    void shouldFailInsteadOfOverflowing(String expression, String reason) {
        assertFails("SELECT " + expression + NUMBERS, reason);
    }

    @Test
    void shouldComputeWhatFits() throws Exception {
        assertEquals(
                "{'mean':9000000000000000000,'total':4000000000,'once':2000000000,'spread':0,'nothing':null}",
                run("SELECT AVG(b) AS mean, SUM(CAST(i AS BIGINT)) AS total, SUM(DISTINCT i) AS once,"
                        + " STDDEV_POP(i) AS spread, SUM(i) FILTER (WHERE i < 0) AS nothing" + NUMBERS));
    }

    @Test
    void shouldRoundInACastAndGiveNullInATryCast() throws Exception {
        assertEquals(
                "{'a':10.56,'b':10,'c':null,'d':null,'e':null,'f':null,'g':-3}",
                run(
                        "SELECT CAST(x AS DECIMAL(4, 2)) AS a, CAST(x AS INT) AS b, TRY_CAST(n AS INT) AS c,"
                                + " TRY_CAST(3000000000 AS INT) AS d, TRY_CAST('1e999' AS DOUBLE) AS e,"
                                + " TRY_CAST(n AS DECIMAL(4, 2)) AS f, -7 / 2 AS g FROM (VALUES (10.555, 3000000000)) AS t (x, n)"));
    }

    @Test
    void shouldKeepTheDigitsOfAnAmountInArithmetic() throws Exception {
        assertEquals(
                "{'a':0.0000003702,'b':0.0000000617,'c':'0.0000001234'}",
                run("SELECT x * n AS a, x / 2 AS b, CAST(x AS STRING) AS c"
                        + " FROM (VALUES (CAST(0.0000001234 AS DECIMAL(38, 18)), CAST(3 AS BIGINT))) AS t (x, n)"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CASE WHEN x > 0 THEN x ELSE y END",
                "COALESCE(x, y)",
                "IFNULL(x, y)",
                "IF(x > 0, x, y)",
                "x FROM t UNION ALL SELECT y"
            })
    void shouldRefuseAChoiceThatWouldRoundAnAmount(String expression) {
        assertFails(
                "WITH t (x, y) AS (VALUES (CAST(0.125 AS DECIMAL(38, 18)), CAST(1 AS DECIMAL(38, 2)))) SELECT "
                        + expression + " FROM t",
                "would round a DECIMAL(38, 18) to DECIMAL(38, 2)");
    }

    @Test
    void shouldRoundAnAlternativeThatTheUserCasts() throws Exception {
        assertEquals(
                "{'a':0.13}", run("SELECT COALESCE(CAST(x AS DECIMAL(38, 2)), 1) AS a FROM (VALUES (0.125)) AS t (x)"));
    }

    @Test
    void shouldCompareATimeWithTheTextsThatRecordsHave() throws Exception {
        assertEquals(
                "{'a':true,'b':true,'c':false,'d':true,'e':true}",
                run("SELECT paid >= '2026-01-01T12:00:05Z' AS a, paid = '2026-01-01T17:30:05+0530' AS b,"
                        + " paid > '2026-01-01T12:00:05Z' AS c, paid > '2025-12-01' AS d,"
                        + " paid BETWEEN '2026-01-01T12:00:05Z' AND '2026-01-01T12:00:06Z' AS e"
                        + " FROM (VALUES (TO_TIMESTAMP_LTZ(1767268805, 0))) AS t (paid)"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            INSERT INTO names SELECT payer, payee FROM payments | INSERT INTO `names` (`payer`, `payee`) SELECT
            INSERT INTO names SELECT payer, 'x' FROM payments | column payer would be written to the column payee
            INSERT INTO names SELECT * FROM payments | Only in the query: [geo]
            /* all */ INSERT INTO payments TABLE names | Only in payments: [geo]
            INSERT INTO names (payer, payee) SELECT * FROM names | column payee would be written to the column payer
            INSERT INTO names (payer, payor) VALUES ('a', 'b') | must name columns of names
            INSERT INTO places SELECT geo FROM payments | [x, y] in the query, but [x, z] in the target
            INSERT OVERWRITE names SELECT * FROM names | only be appended to
            SELECT * FROM payments UNION ALL SELECT * FROM archive | Name the columns instead of *
            SELECT geo FROM payments UNION ALL SELECT geo FROM archive | would get another name
            SELECT VAR_POP(CAST(geo.x AS DECIMAL(38, 18))) OVER () FROM payments | CAST its argument to DOUBLE
            CREATE TABLE t (payer STRING) WITH ('topic' = 'payments') | Write CREATE TABLE `payments`
            CREATE TABLE names (payer STRING) WITH ('scan.startup.mode' = 'latest-offset') | 'scan.startup.mode' has no
            CREATE TABLE names (payer STRING PRIMARY KEY NOT ENFORCED) | no effect on a topic
            SELECT * FROM names /*+ OPTIONS('topic' = 'payments') */ | The hint OPTIONS has no effect
            INSERT INTO names /*+ OPTIONS('format' = 'avro') */ TABLE names | The hint OPTIONS has no effect
            CREATE VIEW v AS SELECT /*+ STATE_TTL('names' = '1d') */ * FROM names | The hint STATE_TTL has no effect
            """)
    void shouldRefuseWhatWouldMisplaceAValueOrHaveNoEffect(String statement, String reason) {
        assertFails(statement, reason);
    }
}
