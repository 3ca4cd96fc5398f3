package io.barnabas.common.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldFormatTest {
    @ParameterizedTest
    @CsvSource({
        "text, ä, c3a4",
        "json, 1.50, 312e3530",
        "int16, -2, fffe",
        "int32, 258, 00000102",
        "int64, 9007199254740993, 0020000000000001",
        "double, -1.5, bff8000000000000",
        "double, NaN, 7ff8000000000000",
        "uuid, 00112233-4455-6677-8899-aabbccddeeff, 00112233445566778899aabbccddeeff",
        "hex, 00ff, 00ff"
    })
    void shouldWriteWhatItShows(String format, String text, String hex) {
        assertEquals(hex, HexFormat.of().formatHex(FieldFormat.of(format).encode(text)));
        assertEquals(text, FieldFormat.of(format).decode(HexFormat.of().parseHex(hex)));
    }

    @ParameterizedTest
    @CsvSource({
        "json, {a}",
        "json, 1 2",
        "json, ''",
        "int16, 32768",
        "int64, 1.5",
        "double, 1e999",
        "uuid, 1-2-3-4-56",
        "hex, f",
        "xml, a"
    })
    void shouldRefuseTextThatDoesNotFit(String format, String text) {
        assertThrows(
                IllegalArgumentException.class, () -> FieldFormat.of(format).encode(text));
    }

    @ParameterizedTest
    @CsvSource({"int32, 0000000001", "int64, 01", "uuid, ''", "json, 7b", "registry, 61"})
    void shouldNotDecodeBytesThatDoNotFit(String format, String hex) {
        assertNull(FieldFormat.of(format).decode(HexFormat.of().parseHex(hex)));
    }
}
