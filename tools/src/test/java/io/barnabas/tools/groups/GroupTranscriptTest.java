package io.barnabas.tools.groups;

import io.barnabas.tools.Transcripts;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** See {@link Transcripts}. */
class GroupTranscriptTest {
    static Stream<Transcripts.Case> cases() {
        return Transcripts.of("kafka-consumer-groups");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldPrintWhatApachesCommandPrints(Transcripts.Case expected) {
        Transcripts.check(expected, ConsumerGroupCommand::new);
    }

    static Stream<Transcripts.Case> resets() {
        return Transcripts.of("kafka-streams-application-reset");
    }

    @ParameterizedTest
    @MethodSource("resets")
    void shouldPrintWhatApachesResetterPrints(Transcripts.Case expected) {
        Transcripts.check(expected, StreamsResetter::new);
    }
}
