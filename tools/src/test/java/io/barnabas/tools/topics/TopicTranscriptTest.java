package io.barnabas.tools.topics;

import io.barnabas.tools.Transcripts;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** See {@link Transcripts}. */
class TopicTranscriptTest {
    static Stream<Transcripts.Case> cases() {
        return Transcripts.of("kafka-topics");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldPrintWhatApachesCommandPrints(Transcripts.Case expected) {
        Transcripts.check(expected, TopicCommand::new);
    }
}
