package io.barnabas.tools.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PayloadsTest {
    private final PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void shouldReadAFileFromWindows(String encoding, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("lines"), "\ufeffMüller\r\n", Charset.forName(encoding));

        Payloads payloads =
                Payloads.fromFile(file.toString(), new ProducerPerformance(ignored, ignored).delimiter, ignored);

        assertEquals("Müller", new String(payloads.next(0), UTF_8));
    }
}
