package io.barnabas.feature.tier.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link PlayedTier} has the notation. The log starts at offset 0, and its local segments at 60. */
class StartRepairTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            a lost file                          | 2@60 | 0@0 1@20-29; 1@30 2@50-59           | 0@0 1@20 2@50 |  0
            overlaps                             | 2@60 | 0@0 1@20-39; 1@30 2@50-69           | 0@0 1@20 2@50 |  0
            an epoch that begins with a segment  | 2@60 | 0@0-29; 1@30-59                     | 0@0 1@30      |  0
            an older history beside the log's    | 3@60 | 0@0-29; 1@30-59; 2@30-59; 1@30-69   | 0@0 2@30      |  0
            a newer history beside the log's     | 2@60 | 0@0-29; 1@30-59; 3@30-59            | 0@0 1@30      |  0
            an epoch that begins in a segment    | 2@60 | 0@0 1@30 2@60-69                    | 0@0 1@30      |  0
            a segment that reaches into the log  | 3@60 | 1@0 3@60-69; 2@0-59                 | 1@0           |  0
            a crash in the middle of an expiry   | 1@60 | 0@0-29 deleted; 1@30-59             | 1@30          | 30
            a crash after an expiry              | 1@60 | 0@0-29 deleted; 1@30-59 deleting    | ''            | 60
            the same beside the history of a lost disk | 5@30 | 5@0-29 deleted; 5@30-59; 0@0-29 | ''          | 30
            tiering that was switched on later   | 1@60 | ''                                  | ''            | 60
            only an unfinished copy              | 1@60 | 1@0-59 unfinished                   | ''            | 60
            """)
    void shouldRestoreEpochsAsFarAsSegmentsReach(
            String name, String epochs, String segments, String restored, long start) {
        assertEquals(
                Optional.of(new StartRepair(PlayedTier.epochs(restored), start)),
                StartRepair.of(PlayedTier.view(epochs, 0, 60, true, segments)),
                name);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            a complete tier                      | true  | 0@0-29; 0@30-59                    |
            deleted by the last leader           | true  | 0@0-19 deleted; 0@20-29 deleting; 0@30-59 | 30
            not past a segment that can be read  | true  | 0@0-29 deleted; 0@20-59            | 20
            not past the local start             | true  | 0@0-79 deleted                     | 60
            only as far as the proof reaches     | true  | 0@0-29 deleted                     | 30
            a deleted second copy                | true  | 0@0-29 deleted; 0@0-59             |
            a deleted foreign segment            | true  | 1@0-29 deleted; 0@30-59            |
            KAFKA-16105: lost metadata           | true  | ''                                 |
            a topic that was never tiered        | false | ''                                 | 60
            lost metadata with the setting off   | false | 0@30-59                            |
            """)
    void shouldRaiseTheStartOnlyOnProof(String name, boolean isEnabled, String segments, Long start) {
        assertEquals(
                Optional.ofNullable(start).map(offset -> new StartRepair(List.of(), offset)),
                StartRepair.of(PlayedTier.view("0@0", 0, 60, isEnabled, segments)),
                name);
    }

    @Test
    void shouldNotGuessTheHistoryOfALogWithoutAnyEpoch() {
        assertEquals(Optional.empty(), StartRepair.of(PlayedTier.view("", 0, 60, true, "0@0-59")));
    }

    @Test
    void shouldRestoreNoEpochBelowTheLogStart() {
        assertEquals(
                Optional.of(new StartRepair(PlayedTier.epochs("1@30"), 30)),
                StartRepair.of(PlayedTier.view("2@60", 30, 60, true, "0@0-29; 1@30-59")));
    }
}
