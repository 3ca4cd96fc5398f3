package io.barnabas.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.cli.TerminalOutput;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepeatedErrorTest {
    @ParameterizedTest
    @CsvSource({
        "true, true, Error: no: never, a.Refusal",
        "true, true, Error: a.Refusal: no: never, ''",
        "true, true, Error: something else, a.Refusal: no: never",
        "true, false, Error: no: never, a.Refusal: no: never",
        "false, true, Error: no: never, a.Refusal: no: never"
    })
    void shouldLeaveOutOnlyWhatAPersonHasJustRead(
            boolean outIsTerminal, boolean errIsTerminal, String line, String rest) {
        // Given
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();

        // When
        RepeatedError.print(stream(out, outIsTerminal), line, stream(err, errIsTerminal), "a.Refusal: no: never");

        // Then
        assertEquals(line, out.toString(UTF_8).strip());
        assertEquals(rest, err.toString(UTF_8).strip());
    }

    private static PrintStream stream(ByteArrayOutputStream bytes, boolean isTerminal) {
        PrintStream plain = new PrintStream(bytes, true, UTF_8);
        return isTerminal ? new TerminalOutput(plain, UTF_8, Map.of()) : plain;
    }
}
