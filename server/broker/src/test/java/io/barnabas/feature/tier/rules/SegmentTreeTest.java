package io.barnabas.feature.tier.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import java.util.ArrayList;
import java.util.Collections;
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

    /** All methods recurse, so a deep tree would overflow the stack. The scattered orders need double rotations. */
    @ParameterizedTest
    @ValueSource(strings = {"ascending", "descending", "from both ends", "scattered upwards", "scattered downwards"})
    void shouldStayShallowInAnyOrder(String order) {
        // Given
        SegmentTree tree = null;
        for (int i = 0; i < COUNT; i++) {
            int id =
                    switch (order) {
                        case "ascending" -> i;
                        case "descending" -> COUNT - 1 - i;
                        case "scattered upwards" -> i * 6 % COUNT;
                        case "scattered downwards" -> COUNT - 1 - i * 6 % COUNT;
                        default -> i % 2 == 0 ? i / 2 : COUNT - 1 - i / 2;
                    };
            tree = SegmentTree.put(tree, segment(id));
        }
        List<Integer> depths = new ArrayList<>();

        // When
        SegmentTree.collect(tree, COUNT, new ArrayList<>() {
            @Override
            public boolean add(RemoteSegment segment) {
                return depths.add(Thread.currentThread().getStackTrace().length);
            }
        });

        // Then: twice the height of a full tree
        assertEquals(COUNT, depths.size());
        assertTrue(Collections.max(depths) - Collections.min(depths) < 14, depths::toString);
        assertBalanced(depths);
    }

    /** Takes the depths of a subtree's nodes from left to right. No side may weigh more than three times the other. */
    private static void assertBalanced(List<Integer> depths) {
        if (!depths.isEmpty()) {
            int root = depths.indexOf(Collections.min(depths));
            int leftWeight = root + 1;
            int rightWeight = depths.size() - root;
            assertTrue(leftWeight <= 3 * rightWeight && rightWeight <= 3 * leftWeight, depths::toString);
            assertBalanced(depths.subList(0, root));
            assertBalanced(depths.subList(root + 1, depths.size()));
        }
    }
}
