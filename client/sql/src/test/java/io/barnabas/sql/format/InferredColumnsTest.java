package io.barnabas.sql.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.apache.flink.table.types.logical.RowType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InferredColumnsTest {
    private final SampleTopic topic = new SampleTopic();

    private static byte[] record(String value) {
        return SampleTopic.bytes("{'v':" + value + "}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            10.5 | DECIMAL(38, 18) | 1234567890123456.78 | 1234567890123456.78
            10 10.5 | DECIMAL(38, 18) | 0.30000000000000004 | 0.30000000000000004
            1234567890123456.78 0.30000000000000004 | DECIMAL(38, 18) | 10 | 10.0
            0.5 1e-300 | DOUBLE | 6.02e23 | 6.02E23
            0.7234982374982374 | DOUBLE | 0.0033333333333333335 | 0.0033333333333333335
            1.5 NaN | DOUBLE | -Infinity | '-Infinity'
            'a' | STRING | NaN | 'NaN'
            0.1234567890123456789012 | STRING | 0.1234567890123456789012 | '0.1234567890123456789012'
            '2026-01-01T12:00:05+0000' | TIMESTAMP_LTZ(3) | '2026-01-01T12:00:05.5-0530' | '2026-01-01T17:30:05.500Z'
            """)
    void shouldReadALaterValueUnchanged(String sample, String type, String later, String shown) throws IOException {
        // Given
        List.of(sample.split(" ")).forEach(value -> topic.values.add(record(value)));

        // Then
        assertEquals("ROW<v " + type + ">", topic.columns());
        assertEquals("{'v':" + shown + "}", topic.json(record(later)));
        assertNull(topic.unknownField(record(later)));
    }

    @ParameterizedTest
    @CsvSource({"1234567890123456.78", "9007199254740993", "1e-400"})
    void shouldNotRoundInADoubleThatTheUserHasNotChosen(String later) {
        topic.values.add(record("[1e-300]"));

        assertThrows(UnfitValueException.class, () -> topic.unknownField(record("[" + later + "]")));
    }

    @Test
    void shouldNotChooseBetweenTwoFieldsWithOneName() {
        topic.values.add(record("1"));

        assertThrows(IOException.class, () -> topic.read(record("1,'v':2")));
    }

    @Test
    void shouldFindAnUnknownFieldOnlyInWhatIsCopied() throws IOException {
        // Given
        topic.values.add(record("[{'x':1}]"));
        RowType table = topic.format().row();
        JsonNode later = JsonReader.parse(record("[{'x':1},{'y':2}],'unset':null,'note':''"));

        // Then
        assertNull(new Losses(false, Set.of()).unknownField(table, later));
        assertEquals("note", new Losses(true, Set.of()).unknownField(table, later));
        assertEquals("v.y", new Losses(false, Set.of(List.of("x"))).unknownField(table, later));
    }

    @Test
    void shouldFindAFieldOfALaterAvroSchema() throws Exception {
        // Given
        topic.addAvro(topic.registerRecord("{'name':'a','type':'int'}"), "{'a':1}");
        byte[] later = topic.addAvro(
                topic.registerRecord("{'name':'a','type':'int'},{'name':'b','type':'int'}"), "{'a':1,'b':2}");
        topic.values.remove(1);

        // Then
        assertEquals("b", topic.unknownField(later));
    }
}
