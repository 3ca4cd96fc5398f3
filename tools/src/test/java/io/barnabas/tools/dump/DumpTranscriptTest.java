package io.barnabas.tools.dump;

import io.barnabas.tools.Transcripts;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** See {@link Transcripts}. */
class DumpTranscriptTest {
    static Stream<Transcripts.Case> cases() {
        return Transcripts.of("kafka-dump-log");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldPrintWhatApachesCommandPrints(Transcripts.Case expected) {
        Transcripts.check(expected, DumpLogSegments::new);
    }
}
