package io.barnabas.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminalOutputTest {
    private static final Map<String, String> XTERM = Map.of("TERM", "xterm");

    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();

    private PrintStream terminal(Charset charset, Map<String, String> environment) {
        return new TerminalOutput(new PrintStream(screen, true, charset), charset, environment);
    }

    @Test
    void shouldShowControlCharactersAsCodes() {
        terminal(UTF_8, XTERM).print("a\033[2J\007\b\177\u009b\rb");

        assertEquals("a\\u001b[2J\\u0007\\u0008\\u007f\\u009b\\u000db", screen.toString(UTF_8));
    }

    @Test
    void shouldKeepLettersTabsAndLineBreaks() {
        // The last byte of each of these letters is the code of a control character.
        String text = "Û›😛 § \t\n\r\n";

        terminal(UTF_8, XTERM).print(text);

        assertEquals(text, screen.toString(UTF_8));
    }

    @Test
    void shouldFindACharacterThatIsWrittenByteByByte() {
        PrintStream terminal = terminal(UTF_8, XTERM);

        for (byte octet : "\u009b§".getBytes(UTF_8)) {
            terminal.write(octet);
        }

        assertEquals("\\u009b§", screen.toString(UTF_8));
    }

    @Test
    void shouldKnowTheControlCharactersOfLatin1() {
        terminal(ISO_8859_1, XTERM).print("\u009bÂ");

        assertEquals("\\u009bÂ", screen.toString(ISO_8859_1));
    }

    @Test
    void shouldColourANameWithoutObeyingItsMarkupOrSequences() {
        Color.BAD.print(terminal(UTF_8, XTERM), "@|bold x|@ \033[0m");

        assertEquals("\033[31m@|bold x|@ \\u001b[0m\033[0m", screen.toString(UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"xterm, 1", "dumb, ''"})
    void shouldNotColourIfTheEnvironmentSaysSo(String type, String noColor) {
        Color.BAD.print(terminal(UTF_8, Map.of("TERM", type, "NO_COLOR", noColor)), "FAIL");

        assertEquals("FAIL", screen.toString(UTF_8));
    }

    @Test
    void shouldLeaveTheTextForAFileAsItIs() {
        Color.BAD.print(new PrintStream(screen, true, UTF_8), "a\033");

        assertEquals("a\033", screen.toString(UTF_8));
    }
}
