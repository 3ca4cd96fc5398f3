package io.barnabas.sql.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.utils.LogicalTypeParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclaredColumnsTest {
    private final SampleTopic topic = new SampleTopic();

    private void declare(String columns) {
        topic.declared = (RowType)
                LogicalTypeParser.parse("ROW<" + columns + ">", getClass().getClassLoader());
    }

    private byte[] add(String json) {
        byte[] value = SampleTopic.bytes(json);
        topic.values.add(value);
        return value;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            DECIMAL(38, 18) | 12345678901234567890.123456789012345678 | 12345678901234567890.123456789012345678
            DECIMAL(4, 2) | 10 | 10.00
            STRING | '😀' | '😀'
            STRING | 0.12345678901234567890 | '0.12345678901234567890'
            BIGINT | 9007199254740993.0 | 9007199254740993
            BIGINT | 0e999999999 | 0
            SMALLINT | -32768 | -32768
            TINYINT | 127 | 127
            DOUBLE | 0.1 | 0.1
            DOUBLE | '-Infinity' | '-Infinity'
            FLOAT | 'NaN' | 'NaN'
            TIMESTAMP(0) | '1969-12-31 23:59:59.000' | '1969-12-31T23:59:59'
            TIMESTAMP_LTZ(3) | 1767225600123 | '2026-01-01T00:00:00.123Z'
            TIMESTAMP_LTZ(3) | 1767225600.5 | '2026-01-01T00:00:00.500Z'
            """)
    void shouldReadAValueExactly(String type, String value, String shown) throws IOException {
        declare("v " + type);
        assertEquals("{'v':" + shown + "}", topic.json(add("{'v':" + value + "}")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            BIGINT | 10.5
            BIGINT | 9223372036854775808
            BIGINT | 1e999999999
            BIGINT | 1e-999999999
            BIGINT | '1'
            BIGINT NOT NULL | null
            INT | 2147483648
            SMALLINT | 32768
            TINYINT | 128
            DECIMAL(4, 2) | 100
            DECIMAL(4, 2) | 1.000000000000000000001
            FLOAT | 1e39
            DOUBLE | 1e309
            DOUBLE | '1'
            BOOLEAN | 1
            STRING | '\\ud800x'
            DATE | '2026-02-30'
            TIME(3) | '12:00:00.0001'
            TIMESTAMP(3) | '2026-01-01 00:00:00.0001'
            TIMESTAMP(3) | 1767225600000001
            TIMESTAMP(3) | 0
            ARRAY<ROW<n BIGINT>> | [{'n':0.5}]
            MAP<STRING, BIGINT> | {'k':0.5}
            """)
    void shouldRefuseAValueThatDoesNotFit(String type, String value) {
        // Given
        declare("v " + type);
        byte[] record = add("{'v':" + value + "}");

        // When
        String error = assertThrows(UnfitValueException.class, () -> topic.read(record))
                .getMessage();

        // Then
        assertTrue(error.contains("in the column v") && error.contains("CREATE TABLE"), error);
    }

    @Test
    void shouldKeepTheTimeOfEventsUnlessItIsDeclaredAsSomethingElse() throws IOException {
        // Given
        add("{'ts':1767225600000,'n':1}");

        // Then
        declare("n DOUBLE");
        assertEquals("ROW<n DOUBLE, ts TIMESTAMP_LTZ(3)>", topic.columns());
        declare("ts TIMESTAMP_LTZ(3), n DOUBLE");
        assertEquals("ROW<ts TIMESTAMP_LTZ(3), n DOUBLE>", topic.columns());
        assertEquals(TimeForm.MILLISECONDS, topic.format().time());
        declare("ts BIGINT");
        assertEquals("ROW<ts BIGINT>", topic.columns());
    }

    @Test
    void shouldWriteAvroOnlyWithTheColumnsOfItsSchema() throws Exception {
        // Given: a date beyond those of Flink
        byte[] value = topic.addAvro(
                topic.registerRecord(
                        "{'name':'n','type':'int'},{'name':'d','type':{'type':'int','logicalType':'date'}}"),
                "{'n':1,'d':2932897}");
        assertThrows(UnfitValueException.class, () -> topic.read(value));

        // Then
        declare("n SMALLINT NOT NULL, d DATE");
        assertTrue(RowWriter.canWrite(topic.format()));
        declare("d STRING");
        assertEquals("{'d':'+10000-01-01'}", topic.json(value));
        assertFalse(RowWriter.canWrite(topic.format()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"DECIMAL(10, 2) | 10.5", "DOUBLE | 10.5", "DECIMAL(10, 2) | 100", "DOUBLE | 100", "INT | 100"})
    void shouldWriteTheSameKeyForEachTypeOfNumber(String type, String number) throws IOException {
        // Given
        declare("v " + type);
        RowData row = topic.read(add("{'v':" + number + "}"));
        TopicFormat format = topic.format();

        // When
        byte[] key =
                new RowWriter(format, data -> SampleTopic.external(format, data), topic::byId).key(row, new int[] {0});

        // Then
        assertEquals("{\"v\":" + number + "}", new String(key, StandardCharsets.UTF_8));
    }
}
