package io.barnabas.feature.tier.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link PlayedTier} has the notation. */
class InventoryTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            a history through the log start         | 5@30     |  30 | 1@0-19; 1@20-39                            | ''  | 0 1
            a copy beyond the end of an empty log   | 0@100    | 100 | 0@0-49; 0@50-100                           | 0   | 1
            an own segment with a compacted border  | 0@0 2@57 |  52 | 0@0-19; 0@20 2@50-79                       | 0   | ''
            a mark                                  | 0@40     |  40 | 0@0-9; 0@10-29 retained; 0@30-39           | 2   | 0 1
            a mark, and a later deletion            | 0@40     |  40 | 0@0-9; 0@10-29 retained; 0@30-39 deleted   | 0 1 | ''
            a mark, and the deletion of its double  | 0@40     |  40 | 0@0-9; 0@10-29 retained; 0@20-29 deleted   | ''  | 0 1
            """)
    void shouldTellObsoleteSegmentsFromThoseThatMayBeALastCopy(
            String name, String epochs, long start, String segments, String obsolete, String foreign) {
        Inventory inventory = Inventory.of(PlayedTier.view(epochs, start, start, true, segments));

        assertEquals(obsolete, PlayedTier.positions(inventory.obsolete()), name);
        assertEquals(foreign, PlayedTier.positions(inventory.foreign()), name);
    }

    @ParameterizedTest
    @CsvSource({
        "false, 0@0-9; 0@10-29; 0@20-30,            1",
        "false, 0@0-9; 0@10-29 unfinished,          0",
        "false, 0@0-9; 0@10-29 retained,            ''",
        "true,  0@0-9; 0@10-29,                     ''"
    })
    void shouldMarkTheLastSegmentBelowTheStartOnceWhileTieringIsOff(boolean isEnabled, String segments, String marked) {
        TierView view = PlayedTier.view("0@30", 30, 30, isEnabled, segments);

        assertEquals(
                marked, PlayedTier.positions(Inventory.toRetain(view).stream().toList()));
    }

    @Test
    void shouldTakeNoSegmentForObsoleteWhileTieringIsOff() {
        assertEquals(
                List.of(),
                Inventory.of(PlayedTier.view("1@30", 30, 30, false, "1@0-29")).obsolete());
    }

    @Test
    void shouldAddUpTheSizesOfSegments() {
        assertEquals(
                40,
                Inventory.bytes(PlayedTier.view("0@0", 0, 60, true, "0@0-9; 0@10-39")
                        .segments()
                        .all()));
    }
}
