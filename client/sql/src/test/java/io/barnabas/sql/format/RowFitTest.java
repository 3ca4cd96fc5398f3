package io.barnabas.sql.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.utils.LogicalTypeParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowFitTest {
    private static RowType row(String columns) {
        return (RowType) LogicalTypeParser.parse("ROW<" + columns + ">", RowFitTest.class.getClassLoader());
    }

    private static TopicFormat inferred(String sample) throws IOException {
        SampleTopic topic = new SampleTopic();
        topic.values.add(SampleTopic.bytes(sample));
        return topic.format();
    }

    private static String write(String columns, String json, TopicFormat target, boolean isInferred)
            throws IOException {
        RowData row = JsonToRow.row(row(columns), JsonReader.parse(SampleTopic.bytes(json)));
        RowFit fit = new RowFit(row(columns), target, isInferred, ZoneOffset.ofHours(2));
        RowWriter writer = new RowWriter(fit.format(), data -> SampleTopic.external(fit.format(), data), id -> null);
        return new String(writer.write(fit.apply(row)), StandardCharsets.UTF_8).replace('"', '\'');
    }

    private static String write(String from, String value, String to) throws IOException {
        return write("v " + from, "{'v':" + value + "}", TopicFormat.declared(row("v " + to)), false);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            BIGINT | 7 | INT | 7
            DECIMAL(38, 18) | 10.5 | DECIMAL(4, 2) | 10.50
            DECIMAL(38, 18) | 0.1 | DOUBLE | 0.1
            DOUBLE | 0.1 | FLOAT | 0.1
            DOUBLE | 3.0 | BIGINT | 3
            STRING | 'abcd' | VARCHAR(2) | 'abcd'
            TIMESTAMP(9) | '2026-01-01T02:00:00.5' | TIMESTAMP_LTZ(3) | '2026-01-01T00:00:00.500Z'
            ARRAY<ROW<a INT, b INT>> | [{'a':1,'b':2},null] | ARRAY<ROW<b BIGINT, a INT>> | [{'b':2,'a':1},null]
            MAP<STRING, ROW<a INT, b INT>> | {'k':{'a':1,'b':2}} | MAP<STRING, ROW<b INT, a INT>> | {'k':{'b':2,'a':1}}
            ROW<`EXPR$0` INT, `EXPR$1` INT> | {'EXPR$0':1,'EXPR$1':2} | ROW<b INT, a INT> | {'b':1,'a':2}
            """)
    void shouldWriteAValueUnchanged(String from, String value, String to, String written) throws IOException {
        assertEquals("{'v':" + written + "}", write(from, value, to));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            BIGINT | 3000000000 | INT
            BIGINT | 9007199254740993 | DOUBLE
            BIGINT | null | BIGINT NOT NULL
            DECIMAL(38, 18) | 10.555 | DECIMAL(4, 2)
            DECIMAL(38, 18) | 100 | DECIMAL(4, 2)
            DOUBLE | 'NaN' | DECIMAL(4, 2)
            DOUBLE | 0.123456789012 | FLOAT
            TIMESTAMP(6) | '2026-01-01T00:00:00.000001' | TIMESTAMP(3)
            ARRAY<ROW<a DOUBLE>> | [{'a':0.5}] | ARRAY<ROW<a INT>>
            """)
    void shouldRefuseAValueThatWouldChange(String from, String value, String to) {
        assertThrows(UnfitValueException.class, () -> write(from, value, to));
    }

    @Test
    void shouldNotLimitValuesToTheSampleOfATarget() throws IOException {
        // Given
        TopicFormat target = inferred("{'n':1,'x':0.5,'unset':null,'at':'2026-01-01T00:00:00Z'}");
        String json = "{'n':1.5,'x':1.0E-300,'unset':7,'at':'2026-01-01T00:00:00.000001Z'}";

        // Then
        assertEquals(json, write("`at` TIMESTAMP_LTZ(6), `unset` INT, x DOUBLE, n DECIMAL(2, 1)", json, target, true));
        assertThrows(IllegalArgumentException.class, () -> write("n STRING", "{}", target, true));
    }

    @Test
    void shouldNotCutTheTimeOfAnEventToTheUnitOfTheTarget() throws IOException {
        // Given
        TopicFormat target = inferred("{'ts':1767225600}");

        // Then
        assertEquals("{'ts':1767225601}", write("ts TIMESTAMP_LTZ(3)", "{'ts':1767225601000}", target, true));
        assertThrows(
                UnfitValueException.class, () -> write("ts TIMESTAMP_LTZ(3)", "{'ts':1767225601500}", target, true));
    }

    @Test
    void shouldOrderAKeyLikeTheTarget() {
        RowFit fit = new RowFit(
                row("c INT, a INT"), TopicFormat.declared(row("a INT, b INT, c INT")), false, ZoneOffset.UTC);

        assertArrayEquals(new int[] {0, 2}, fit.positions(new int[] {0, 1}));
    }
}
