package io.barnabas.tests.contract;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.feature.tier.rules.MetadataReplay;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.log.remote.metadata.storage.RemoteLogMetadataTopicPartitioner;
import org.apache.kafka.server.log.remote.metadata.storage.RemoteLogSegmentMetadataSnapshot;
import org.apache.kafka.server.log.remote.metadata.storage.RemotePartitionMetadataStore;
import org.apache.kafka.server.log.remote.metadata.storage.serialization.RemoteLogMetadataSerde;
import org.apache.kafka.server.log.remote.storage.RemoteLogMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentId;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata.CustomMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadataUpdate;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentState;
import org.apache.kafka.server.log.remote.storage.RemotePartitionDeleteMetadata;
import org.apache.kafka.server.log.remote.storage.RemotePartitionDeleteState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the records of {@code __remote_log_metadata}, their partitions and their replay with Apache Kafka's. */
class RemoteLogMetadataTest {
    private static final int ROUNDS = 300;

    private final Random random = new Random(Long.getLong("seed", 1));
    private final RemoteLogMetadataSerde serde = new RemoteLogMetadataSerde();

    private Uuid uuid() {
        return new Uuid(random.nextLong(), random.nextLong());
    }

    private RemoteSegment segment(State state, Boolean txnIndexEmpty) {
        long start = random.nextLong(1L << 50);
        List<EpochEntry> epochs = new ArrayList<>();
        for (int i = random.nextInt(10) == 0 ? 200 : 1 + random.nextInt(3); i > 0; i--) {
            epochs.add(new EpochEntry(3 * epochs.size(), start + epochs.size()));
        }
        byte[] custom = new byte[random.nextInt(3) * 100];
        random.nextBytes(custom);
        return new RemoteSegment(
                uuid(),
                new TopicPartition("t".repeat(1 + random.nextInt(249)), random.nextInt(10_000)),
                uuid(),
                start,
                start + 200 + random.nextInt(1_000),
                random.nextLong(),
                random.nextInt(),
                random.nextLong(),
                epochs,
                random.nextInt(Integer.MAX_VALUE),
                random.nextBoolean() ? null : ByteBuffer.wrap(custom),
                state,
                txnIndexEmpty);
    }

    private static org.apache.kafka.common.Uuid theirs(Uuid id) {
        return new org.apache.kafka.common.Uuid(id.mostSignificantBits(), id.leastSignificantBits());
    }

    private static TopicIdPartition partitionOf(RemoteSegment segment) {
        return new TopicIdPartition(
                theirs(segment.topicId()),
                segment.partition().partition(),
                segment.partition().topic());
    }

    /** Returns Apache's record for the segment's state. */
    static RemoteLogMetadata theirs(RemoteSegment segment) {
        RemoteLogSegmentId id = new RemoteLogSegmentId(partitionOf(segment), theirs(segment.id()));
        Optional<CustomMetadata> custom =
                Optional.ofNullable(segment.customMetadata()).map(bytes -> new CustomMetadata(Utils.toArray(bytes)));
        RemoteLogSegmentState state =
                RemoteLogSegmentState.forId((byte) segment.state().ordinal());
        return segment.state() == State.COPY_STARTED
                ? new RemoteLogSegmentMetadata(
                        id,
                        segment.startOffset(),
                        segment.endOffset(),
                        segment.maxTimestampMs(),
                        segment.brokerId(),
                        segment.eventTimestampMs(),
                        segment.sizeBytes(),
                        custom,
                        state,
                        segment.epochs().stream().collect(Collectors.toMap(EpochEntry::epoch, EpochEntry::startOffset)))
                : new RemoteLogSegmentMetadataUpdate(id, segment.eventTimestampMs(), custom, state, segment.brokerId());
    }

    private static MetadataRecord decode(byte[] value) {
        return MetadataRecords.decode(ByteBuffer.wrap(value));
    }

    @Test
    void shouldWriteAndReadTheSameBytesForSegmentsAndUpdates() {
        for (int round = 0; round < ROUNDS; round++) {
            // Given
            RemoteSegment segment = segment(State.values()[round % 4], null);
            byte[] expected = serde.serialize(theirs(segment));

            // Then
            assertArrayEquals(expected, MetadataRecords.encode(MetadataRecord.of(segment)));
            assertEquals(MetadataRecord.of(segment), decode(expected));
        }
    }

    @Test
    void shouldReadEachStepOfAPartitionsDeletionAndWriteTheFirst() {
        // Given
        RemoteSegment segment = segment(State.COPY_STARTED, null);
        MetadataRecord ours = new MetadataRecord.PartitionDeletion(segment.topicId(), segment.partition(), 3, 77);

        for (RemotePartitionDeleteState state : RemotePartitionDeleteState.values()) {
            // When
            byte[] theirs = serde.serialize(new RemotePartitionDeleteMetadata(partitionOf(segment), state, 77, 3));

            // Then
            assertEquals(ours, decode(theirs));
            assertEquals(
                    state == RemotePartitionDeleteState.DELETE_PARTITION_MARKED,
                    Arrays.equals(theirs, MetadataRecords.encode(ours)));
        }
    }

    @Test
    void shouldRefuseASnapshotAsApachesReaderDoes() {
        // Given
        byte[] value = serde.serialize(RemoteLogSegmentMetadataSnapshot.create(
                (RemoteLogSegmentMetadata) theirs(segment(State.COPY_STARTED, null))));

        // Then
        assertThrows(UnsupportedOperationException.class, () -> serde.deserialize(value)
                .topicIdPartition());
        assertEquals(
                "The record has the unknown type 3",
                assertThrows(SchemaException.class, () -> decode(value)).getMessage());
    }

    @ParameterizedTest
    @ValueSource(bytes = {0, 1})
    void shouldAddTheTagOfKafka4InAWayThatApacheIgnores(byte flag) {
        // Given
        RemoteSegment segment = segment(State.COPY_STARTED, flag == 1);

        // When
        byte[] value = MetadataRecords.encode(MetadataRecord.of(segment));

        // Then: one tagged field, tag 0, one byte, the flag
        assertArrayEquals(new byte[] {1, 0, 1, flag}, Arrays.copyOfRange(value, value.length - 4, value.length));
        assertEquals(theirs(segment), serde.deserialize(value));
        assertEquals(MetadataRecord.of(segment), decode(value));
    }

    @Test
    void shouldChooseTheSamePartition() {
        for (int round = 0; round < ROUNDS; round++) {
            RemoteSegment segment = segment(State.COPY_STARTED, null);
            int count = 1 + random.nextInt(100);
            assertEquals(
                    new RemoteLogMetadataTopicPartitioner(count).metadataPartition(partitionOf(segment)),
                    MetadataRecords.partitionFor(
                            segment.topicId(), segment.partition().partition(), count));
        }
    }

    @Test
    void shouldNotWriteWhatWouldEndApachesReader() {
        // Given
        RemoteSegment good = segment(State.COPY_STARTED, null);
        List<MetadataRecord> bad = List.of(
                new MetadataRecord.Segment(segment(State.COPY_FINISHED, null)),
                new MetadataRecord.Update(good.topicId(), good.partition(), good.id(), 1, 0, null, State.COPY_STARTED),
                MetadataRecord.of(range(good, -1, 5, good.epochs())),
                MetadataRecord.of(range(good, 6, 5, good.epochs())),
                MetadataRecord.of(range(good, 0, 5, List.of())));

        // Then
        bad.forEach(record -> assertThrows(SchemaException.class, () -> MetadataRecords.encode(record)));
    }

    private RemoteSegment range(RemoteSegment like, long start, long end, List<EpochEntry> epochs) {
        return new RemoteSegment(
                like.topicId(),
                like.partition(),
                uuid(),
                start,
                end,
                0,
                1,
                0,
                epochs,
                1,
                null,
                State.COPY_STARTED,
                false);
    }

    @Test
    void shouldThrowOnlyTheDeclaredExceptionForDamagedBytes() {
        int refused = 0;
        for (int round = 0; round < 10 * ROUNDS; round++) {
            // Given
            byte[] value = MetadataRecords.encode(MetadataRecord.of(segment(State.values()[round % 2], true)));
            value[random.nextInt(value.length)] = (byte) random.nextInt();

            // When
            try {
                decode(random.nextBoolean() ? value : Arrays.copyOf(value, random.nextInt(value.length + 9)));
            } catch (SchemaException e) {
                refused++;
            }
        }

        // Then
        assertTrue(refused > ROUNDS);
    }

    /** Our retries repeat records, also late. Neither they nor the mark of a deleted topic may make Apache's reader throw. */
    @Test
    void shouldReplayAnyOrderOfOurRecordsAsApacheDoes() throws Exception {
        for (int round = 0; round < 40; round++) {
            // Given
            RemoteSegment like = segment(State.COPY_STARTED, null);
            List<RemoteSegment> segments = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                segments.add(range(like, i / 2 * 10L, 19, List.of(new EpochEntry(0, i / 2 * 10L))));
            }
            RemotePartitionMetadataStore theirs = new RemotePartitionMetadataStore();
            theirs.maybeLoadPartition(partitionOf(like));
            theirs.markInitialized(partitionOf(like));
            MetadataReplay ours = new MetadataReplay();

            for (int step = 0; step < 20; step++) {
                // When
                RemoteSegment next =
                        segments.get(random.nextInt(3)).with(State.values()[random.nextInt(4)], null, 1, 0);
                // Apache's replay brings a deleted segment back.
                boolean revives =
                        next.state() == State.COPY_STARTED && ours.stateOf(next.id()) == State.DELETE_FINISHED;
                byte[] value = MetadataRecords.encode(
                        revives || step == 10
                                ? new MetadataRecord.PartitionDeletion(like.topicId(), like.partition(), 1, 0)
                                : MetadataRecord.of(next));
                theirs.handleRemoteLogMetadata(serde.deserialize(value));
                ours.apply(decode(value));

                // Then
                Map<Object, Integer> expected = new HashMap<>();
                theirs.listRemoteLogSegments(partitionOf(like))
                        .forEachRemaining(
                                each -> expected.put(each.remoteLogSegmentId().id(), (int)
                                        each.state().id()));
                assertEquals(
                        expected,
                        ours.segments(like.topicId(), like.partition().partition()).all().stream()
                                .collect(Collectors.toMap(each -> theirs(each.id()), each -> each.state()
                                        .ordinal())));
            }
        }
    }
}
