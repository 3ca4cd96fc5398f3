package io.barnabas.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.search.Message.Field;
import io.barnabas.console.page.JsonText;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldTextTest {
    private static FieldText of(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return FieldText.of(new Field(bytes, bytes.length));
    }

    @Test
    void shouldShowShortTextOnOneLine() {
        assertEquals(new FieldText("größer", "", "", false), of("größer"));
        assertEquals(new FieldText("", "", "empty", false), of(""));
    }

    @Test
    void shouldShowLinesAndLongTextInFull() {
        assertEquals(new FieldText("a b", "a\nb", "", false), of("a\nb"));
        String longText = "x".repeat(1_000);
        assertEquals(new FieldText("x".repeat(160) + "...", longText, "", false), of(longText));
    }

    @Test
    void shouldFormatJson() {
        FieldText json = of("{\"id\":12345678901234567890,\"tags\":[],\"a\":{\"b\":[1.50,null]}}");
        assertEquals(
                """
                {
                  "id": 12345678901234567890,
                  "tags": [],
                  "a": {
                    "b": [
                      1.50,
                      null
                    ]
                  }
                }""",
                json.text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[INFO] started",
                "{a}",
                "{\"a\" 1}",
                "{\"a\":1",
                "[1 2]",
                "[01x]",
                "[\"a]",
                "[\"a\\",
                "[1],",
                "[1,]",
                "12",
                "\"text\"",
                ""
            })
    void shouldLeaveOtherTextAlone(String text) {
        assertNull(JsonText.format(text));
    }

    @Test
    void shouldChangeOnlyWhiteSpaceOutsideOfStrings() {
        assertEquals(
                "[\n  \"a\\\", [\\u202e: \\\\\",\n  {}\n]", JsonText.format(" [ \"a\\\", [\\u202e: \\\\\" ,\t{\n} ] "));
    }

    @Test
    void shouldNotTurnDeepJsonIntoVeryLongText() {
        String values = "1,".repeat(5_000) + "1";
        assertNull(JsonText.format("[".repeat(30) + values + "]".repeat(30)));
        assertNull(JsonText.format("[".repeat(10_000) + "]".repeat(10_000)));
    }

    @Test
    void shouldShowBinaryDataInHex() {
        byte[] bytes = {0, 0, 0, 42, 'a', 'b', -1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 7};
        FieldText text = FieldText.of(new Field(bytes, bytes.length));
        assertEquals("00 00 00 2a 61 62 ff 00 00 00 00 00 00 00 00 00 ...", text.line());
        assertEquals("binary, 17 B", text.note());
        assertTrue(
                text.text().startsWith("000000  00 00 00 2a 61 62 ff 00 00 00 00 00 00 00 00 00  ...*ab..........\n"),
                text.text());
    }

    @Test
    void shouldSayWhatIsMissing() {
        assertTrue(FieldText.of(new Field(new byte[0], -1)).isMissing());
        byte[] begin = Arrays.copyOf("ää".getBytes(UTF_8), 3);
        assertEquals(new FieldText("ä", "", "the first 3 B of 2 kB", false), FieldText.of(new Field(begin, 2_000)));
    }
}
