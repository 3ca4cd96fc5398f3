package io.barnabas.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TextFiles.InvalidTextException;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {
    private static final String TEXT = "M\u00FCller \uD83D\uDE00\r\nb\n";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldReadTextAfterAMark(String encoding) throws IOException {
        byte[] content = ("\uFEFF" + TEXT).getBytes(encoding);

        assertEquals(TEXT, TextFiles.read(file(content), UTF_8));
        assertArrayEquals(TEXT.getBytes(UTF_8), streamed(content));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void shouldSkipTheMarksOfConcatenatedFiles(String encoding) throws IOException {
        Path file = file("\uFEFFa=1\r\n\uFEFFb=2\n".getBytes(encoding));

        assertEquals(Map.of("a", "1", "b", "2"), TextFiles.properties(file, ISO_8859_1));
        assertEquals("a=1\r\nb=2\n", TextFiles.read(file, UTF_8));
    }

    @Test
    void shouldKeepTheEncodingOfTheKindAfterAUtf8Mark() throws IOException {
        assertEquals("\u00C3\u00BC", TextFiles.read(file("\uFEFF\u00FC".getBytes(UTF_8)), ISO_8859_1));
    }

    @Test
    void shouldNameTheLineWithInvalidBytes() throws IOException {
        Path file = file("a\r\nM\u00FCller".getBytes(ISO_8859_1));

        assertRefused(file + ": line 2 is not valid UTF-8", () -> TextFiles.read(file, UTF_8));
    }

    @Test
    void shouldRefuseSettingsThatWereAppendedInUtf16() throws IOException {
        Path file = file(("a=1\n" + new String("b=2\n".getBytes(UTF_16LE), ISO_8859_1)).getBytes(ISO_8859_1));

        assertRefused(file + ": line 2 has a zero byte", () -> TextFiles.properties(file, ISO_8859_1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void shouldRefuseAMarkBeforeASettingOfAServer(String encoding) throws IOException {
        Path first = file("\uFEFFa=1\n".getBytes(encoding));
        Path third = file("\uFEFF# one\r\na=1\r\n\uFEFF b=2\r\n".getBytes(encoding));

        assertRefused(first + ": line 1 has an invisible byte order mark", () -> TextFiles.serverProperties(first));
        assertRefused(third + ": line 3 has an invisible byte order mark", () -> TextFiles.serverProperties(third));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16BE"})
    void shouldLetAServerSkipAMarkBeforeACommentOrAnEmptyLine(String encoding) throws IOException {
        Path file = file("\uFEFF# one\na=1\n\uFEFF \r\n\uFEFF ! two\nb=2\n\uFEFF".getBytes(encoding));

        assertEquals(Map.of("a", "1", "b", "2"), TextFiles.serverProperties(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "4dfc6c", "ff", "efbb", "efbbbe00", "610aefbbbf62"})
    void shouldStreamOtherBytesUnchanged(String hex) throws IOException {
        assertEquals(hex, HexFormat.of().formatHex(streamed(HexFormat.of().parseHex(hex))));
    }

    @Test
    void shouldRefuseToStreamHalfACharacterOfUtf16() {
        assertThrows(
                CharacterCodingException.class, () -> streamed(HexFormat.of().parseHex("fffe610062")));
    }

    @ParameterizedTest
    @CsvSource({"0a, 0a", "610a, 610a", "fc0a, fc0a", "fc610a, fc610a", "efbbbf0a, 0a", "fffefc000a00, c3bc0a"})
    void shouldStreamAShortFirstLineWithoutWaitingForMore(String typed, String expected) throws IOException {
        try (PipedOutputStream keyboard = new PipedOutputStream();
                InputStream in = new PipedInputStream(keyboard)) {
            keyboard.write(HexFormat.of().parseHex(typed));

            String line = new BufferedReader(new InputStreamReader(TextFiles.withoutMark(in), ISO_8859_1)).readLine();

            assertEquals(expected, HexFormat.of().formatHex((line + "\n").getBytes(ISO_8859_1)));
        }
    }

    private static void assertRefused(String start, Executable reading) {
        String message = assertThrows(InvalidTextException.class, reading).getMessage();
        assertTrue(message.startsWith(start), message);
    }

    private static byte[] streamed(byte[] content) throws IOException {
        return TextFiles.withoutMark(new ByteArrayInputStream(content)).readAllBytes();
    }

    private Path file(byte[] content) throws IOException {
        return Files.write(Files.createTempFile(folder, "text", ""), content);
    }
}
