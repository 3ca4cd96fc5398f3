package io.barnabas.tools.console;

import io.barnabas.tools.Transcripts;
import java.io.ByteArrayInputStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** See {@link Transcripts}. */
class ConsoleTranscriptTest {
    static Stream<Transcripts.Case> cases() {
        return Stream.of("kafka-console-producer", "kafka-console-consumer").flatMap(Transcripts::of);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldPrintWhatApachesCommandPrints(Transcripts.Case expected) {
        Transcripts.check(expected, (out, err) -> switch (expected.tool()) {
            case "kafka-console-producer" ->
                new ConsoleProducer(new ByteArrayInputStream(new byte[0]), false, out, err);
            default -> new ConsoleConsumer(out, out, err);
        });
    }
}
