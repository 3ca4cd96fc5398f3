package io.barnabas.feature.tier.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SegmentTreeTest {
    private static final int COUNT = 127;

    /** Each segment begins at its id, and includes the offset {@link #COUNT}. */
    private static RemoteSegment segment(int id) {
        return MetadataReplayTest.segment(id, id, COUNT, List.of(new EpochEntry(0, id)));
    }

    @Test
    void shouldKeepTheEarlierSegmentWhenTheLastIsRemoved() {
        SegmentTree both = SegmentTree.put(SegmentTree.put(null, segment(1)), segment(0));

        assertEquals(segment(0), SegmentTree.get(SegmentTree.remove(both, segment(1)), 0));
    }

    /** All methods recurse, so a deep tree would overflow the stack. */
    @ParameterizedTest
    @ValueSource(strings = {"ascending", "descending", "from both ends"})
    void shouldStayShallowInAnyOrder(String order) {
        // Given
        SegmentTree tree = null;
        for (int i = 0; i < COUNT; i++) {
            int id =
                    switch (order) {
                        case "ascending" -> i;
                        case "descending" -> COUNT - 1 - i;
                        default -> i % 2 == 0 ? i / 2 : COUNT - 1 - i / 2;
                    };
            tree = SegmentTree.put(tree, segment(id));
        }
        IntSummaryStatistics depths = new IntSummaryStatistics();

        // When
        SegmentTree.collect(tree, COUNT, new ArrayList<>() {
            @Override
            public boolean add(RemoteSegment segment) {
                depths.accept(Thread.currentThread().getStackTrace().length);
                return true;
            }
        });

        // Then: twice the height of a full tree
        assertEquals(COUNT, depths.getCount());
        assertTrue(depths.getMax() - depths.getMin() < 14, depths::toString);
    }
}
