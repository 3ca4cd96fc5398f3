package io.barnabas.feature.group.rules.common;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.barnabas.common.message.OffsetCommitKey;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.ShardMemory;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class StoredGroupsTest {
    private static final short VERSION = 1;

    private final StoredGroups stored = new StoredGroups(new ShardMemory(new CoordinatorMemory(1 << 20), text -> {}));

    /** Each key has its own copy of the topic's name. A literal would never be collected. */
    private static OffsetCommitKey key(String groupId) {
        return new OffsetCommitKey().setGroup(groupId).setTopic("short-lived".repeat(2));
    }

    private String topicOf(String groupId) {
        return stored.offsets().of(groupId).keySet().iterator().next().topic();
    }

    @Test
    void shouldShareTheNameOfATopicUntilItsLastOffsetIsDeleted() {
        // Given
        stored.replay(0, new CoordinatorRecord(key("a"), VERSION, new OffsetCommitValue(), VERSION));
        stored.replay(1, new CoordinatorRecord(key("b"), VERSION, new OffsetCommitValue(), VERSION));
        assertSame(topicOf("a"), topicOf("b"));
        WeakReference<String> name = new WeakReference<>(topicOf("a"));

        // When
        stored.replay(2, CoordinatorRecord.tombstone(key("a"), VERSION));
        stored.replay(3, CoordinatorRecord.tombstone(key("b"), VERSION));
        System.gc();

        // Then
        assertNull(name.get());
    }
}
