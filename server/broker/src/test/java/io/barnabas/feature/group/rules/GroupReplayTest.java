package io.barnabas.feature.group.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.GroupMetadataKey;
import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.message.GroupMetadataValue.MemberMetadata;
import io.barnabas.common.message.OffsetCommitKey;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.message.TransactionLogKey;
import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.ShardMemory;
import io.barnabas.feature.group.rules.classic.ClassicGroup;
import io.barnabas.feature.group.rules.classic.ClassicGroups;
import io.barnabas.feature.group.rules.common.StoredGroups;
import io.barnabas.feature.group.rules.offsets.OffsetAndMetadata;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replays the group records that each version of Kafka has written. */
class GroupReplayTest {
    private static final TopicPartition PARTITION = new TopicPartition("t1", 3);

    private final StoredGroups groups = new StoredGroups(new ShardMemory(new CoordinatorMemory(0), text -> {}));

    private ClassicGroup load() {
        ClassicGroups loaded = new ClassicGroups(groups);
        loaded.load();
        return loaded.find("g");
    }

    private void replayGroup(GroupMetadataValue value, int version) {
        groups.replay(
                0, new CoordinatorRecord(new GroupMetadataKey().setGroup("g"), (short) 2, value, (short) version));
    }

    private void replayOffset(int keyVersion, OffsetCommitValue value, int version) {
        OffsetCommitKey key = new OffsetCommitKey().setGroup("g").setTopic("t1").setPartition(3);
        groups.replay(
                0,
                value == null
                        ? CoordinatorRecord.tombstone(key, (short) keyVersion)
                        : new CoordinatorRecord(key, (short) keyVersion, value, (short) version));
    }

    private static GroupMetadataValue group(MemberMetadata... members) {
        return new GroupMetadataValue()
                .setProtocolType("consumer")
                .setGeneration(7)
                .setProtocol("range")
                .setLeader("a-1")
                .setCurrentStateTimestamp(-1)
                .setMembers(List.of(members));
    }

    private static MemberMetadata member() {
        return new MemberMetadata()
                .setMemberId("a-1")
                .setClientId("a")
                .setClientHost("/127.0.0.1")
                .setSessionTimeout(10_000)
                .setRebalanceTimeout(60_000)
                .setSubscription(Words.metadata("t1+t2"))
                .setAssignment("all".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void shouldBeStableWithMembersAndEmptyWithout() {
        replayGroup(group(member()), 3);
        ClassicGroup stable = load();
        assertEquals("Stable", stable.stateName());
        assertEquals(7, stable.generation());
        assertEquals(60_000, stable.rebalanceTimeoutMs());
        assertTrue(stable.mayBeSubscribedTo("t2"));
        assertFalse(stable.mayBeSubscribedTo("t3"));

        replayGroup(group().setProtocol(null).setLeader(null), 3);
        ClassicGroup empty = load();
        assertEquals("Empty", empty.stateName());
        assertEquals(-1, empty.stateTimestampMs());
    }

    @Test
    void shouldWaitForMembersOfVersion0AsLongAsTheirSessionsLast() {
        replayGroup(group(member().setRebalanceTimeout(-1)), 0);
        assertEquals(10_000, load().rebalanceTimeoutMs());
    }

    @Test
    void shouldTakeTheLastRecordOfAGroup() {
        replayGroup(group(member()), 3);
        groups.replay(0, CoordinatorRecord.tombstone(new GroupMetadataKey().setGroup("g"), (short) 2));
        assertTrue(groups.groups().isEmpty());
        replayGroup(group(member()).setGeneration(8), 3);
        assertEquals(8, load().generation());
    }

    @Test
    void shouldReadOffsetsUnderOldAndNewKeys() {
        OffsetCommitValue value = new OffsetCommitValue()
                .setOffset(5)
                .setMetadata("mine")
                .setCommitTimestamp(1_000)
                .setExpireTimestamp(2_000);
        replayOffset(0, value, 1);
        assertEquals(
                new OffsetAndMetadata(0, 5, -1, "mine", 1_000, 2_000),
                groups.offsets().of("g").get(PARTITION));
        replayOffset(1, null, 0);
        assertEquals(false, groups.offsets().has("g"));
        replayOffset(1, null, 0);
    }

    @Test
    void shouldRefuseARecordOfAnotherCoordinator() {
        CoordinatorRecord foreign = CoordinatorRecord.tombstone(new TransactionLogKey(), (short) 0);
        assertThrows(IllegalArgumentException.class, () -> groups.replay(0, foreign));
    }
}
