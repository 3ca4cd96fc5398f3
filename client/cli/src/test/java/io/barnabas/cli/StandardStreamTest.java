package io.barnabas.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandardStreamTest {
    @AfterEach
    void forgetTerminals() {
        System.clearProperty(StandardStream.TERMINALS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"012|[IN, OUT, ERR]", "01|[IN, OUT]", "02|[IN, ERR]", "12|[OUT, ERR]", "''|[]"})
    void shouldTellEachStreamApart(String descriptors, String expected) {
        // Given
        System.setProperty(StandardStream.TERMINALS, descriptors);

        // When
        List<StandardStream> terminals = Stream.of(StandardStream.values())
                .filter(StandardStream::isTerminal)
                .toList();

        // Then
        assertEquals(expected, terminals.toString());
    }

    @Test
    void shouldNotTakeStandardErrorForATerminalWithoutTheScript() {
        assertFalse(StandardStream.ERR.isTerminal());
    }
}
