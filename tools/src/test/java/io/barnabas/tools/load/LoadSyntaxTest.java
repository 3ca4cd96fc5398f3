package io.barnabas.tools.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Command lines that Apache's commands read differently from Picocli's defaults. They lack a topic, so nothing runs. */
class LoadSyntaxTest {
    private final PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());

    @Test
    void shouldUseTheLastProducerPropsUpToAnAbbreviatedOption() {
        ProducerPerformance command = new ProducerPerformance(ignored, ignored);

        command.run("--producer-props", "a=1", "--producer-props", "b=2", "c=3", "--num", "5");

        assertEquals(List.of("b=2", "c=3"), command.properties);
        assertEquals(5, command.records);
    }

    @ParameterizedTest
    @CsvSource({"--timeout 7, 7", "--timeout x, 10000", "--timeout, 10000"})
    void shouldAcceptATimeoutWithoutANumber(String words, long expectedMs) {
        ConsumerPerformance command = new ConsumerPerformance(ignored, ignored, ProgressLine.none());
        command.options.timeoutMs = -1;

        command.run((words + " --messages 5").split(" "));

        assertEquals(expectedMs, command.options.timeoutMs);
        assertEquals(5, command.options.messages);
    }
}
