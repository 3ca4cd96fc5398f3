package io.barnabas.tools.reassign;

import io.barnabas.tools.Transcripts;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** See {@link Transcripts}. */
class ReassignTranscriptTest {
    static Stream<Transcripts.Case> cases() {
        return Transcripts.of("kafka-reassign-partitions");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldPrintWhatApachesCommandPrints(Transcripts.Case expected) {
        Transcripts.check(expected, ReassignPartitionsCommand::new);
    }
}
