package io.barnabas.tools.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class StreamsResetterTest {
    @Test
    void shouldNotTakeAnEmptyListOfInternalTopicsForAll() {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        StreamsResetter command = new StreamsResetter(System.out, new PrintStream(said, true, StandardCharsets.UTF_8));

        int exitCode = command.run("--bootstrap-server=127.0.0.1:1", "--application-id=a", "--internal-topics=,");

        assertEquals(1, exitCode);
        assertEquals(
                "--internal-topics names no topic",
                said.toString(StandardCharsets.UTF_8).lines().findFirst().orElseThrow());
    }
}
