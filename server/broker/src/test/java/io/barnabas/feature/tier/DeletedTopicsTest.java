package io.barnabas.feature.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.Samples;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeletedTopicsTest {
    @TempDir
    Path dir;

    private TierBroker broker;
    private PlayedStore store;

    @BeforeEach
    void setUp() throws IOException {
        broker = new TierBroker(dir, Map.of());
        store = broker.store;
        broker.elect(1, 0);
        broker.append(0, 3);
        broker.rounds(1);
        assertEquals(2, store.objects.size());
    }

    @AfterEach
    void tearDown() {
        broker.close();
    }

    private long markers() throws IOException {
        try (Stream<Path> files = Files.list(dir)) {
            return files.filter(file -> file.toString().endsWith(".tier-deletion"))
                    .count();
        }
    }

    /** Broker 2 deletes nothing, like an Apache broker. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldDeleteTheSegmentsAndMetricsWhoeverLeadsTheMetadata(int leader) throws IOException {
        // Given
        broker.cluster.elect(leader);

        // When
        broker.deleteTopic();
        broker.rounds(6);

        // Then
        assertEquals(List.of(), store.offsets());
        assertEquals(
                new TierStatus(List.of(), List.of(), List.of()),
                broker.feature().status());
        assertFalse(broker.feature().mayHaveSegments(TierBroker.TOPIC_ID, 0));
        assertNull(broker.metric("RemoteCopyBytesPerSec"));
        assertNull(broker.metric("RemoteLogSizeBytes"));
        assertEquals(0, markers());
    }

    /** The first round records the deletion. */
    @ParameterizedTest
    @CsvSource({"1, 2, 2", "2, 2, 4", "2, 0, 5"})
    void shouldTakeOverFromTheLeaderOfTheMetadataInTheOrderOfBrokerIds(int leader, int otherBroker, int rounds)
            throws IOException {
        // Given
        broker.cluster.elect(leader);
        broker.deleteTopic();
        var live = new UpdateMetadataRequestData().setControllerId(1);
        live.liveBrokers().add(new UpdateMetadataBroker().setId(1));
        live.liveBrokers().add(new UpdateMetadataBroker().setId(otherBroker));
        broker.cluster.cache.update(live);

        // When / Then
        broker.rounds(rounds - 1);
        assertEquals(List.of(0L, 1L), store.offsets());
        assertEquals(0, markers());
        broker.rounds(1);
        assertEquals(List.of(), store.offsets());
    }

    @Test
    void shouldRecordNothingForATopicWithoutSegments() throws IOException {
        // Given
        replayWithoutSegments();

        // When
        broker.deleteTopic();
        broker.rounds(2);

        // Then
        assertEquals(List.of(), broker.cluster.log);
        assertEquals(0, markers());
    }

    @Test
    void shouldRecordTheDeletionOfATopicWhoseSegmentsHaveAllExpired() {
        // Given
        broker.elect(2, 0);
        store.attempts.forEach(
                each -> broker.write(each, RemoteSegment.State.DELETE_STARTED, RemoteSegment.State.DELETE_FINISHED));
        broker.rounds(1);
        int records = broker.cluster.log.size();

        // When
        broker.deleteTopic();
        broker.rounds(4);

        // Then
        assertEquals(records + 1, broker.cluster.log.size());
    }

    @Test
    void shouldForgetADeletionThatWasCancelled() throws IOException {
        // Given
        broker.announce(LeaderAndIsr.LEADER_DURING_DELETE, 0);
        broker.rounds(2);
        assertEquals(1, markers());

        // When
        broker.announce(1, 0);
        broker.rounds(2);

        // Then
        assertEquals(0, markers());
        assertEquals(4, broker.cluster.log.size());
    }

    @Test
    void shouldAddUpThePartitionsOfAnUnknownTopicButNotReportOneThatIsBeingDeleted() {
        // Given
        Uuid unknown = new Uuid(3, 3);
        for (int partition = 0; partition < 2; partition++) {
            var segment = new RemoteSegment(
                    unknown,
                    new TopicPartition("gone", partition),
                    new Uuid(4, partition),
                    0,
                    0,
                    0,
                    2,
                    0,
                    List.of(new EpochEntry(0, 0)),
                    30,
                    null,
                    RemoteSegment.State.COPY_STARTED,
                    true);
            broker.write(segment, RemoteSegment.State.COPY_STARTED, RemoteSegment.State.COPY_FINISHED);
        }

        // When
        broker.announce(LeaderAndIsr.LEADER_DURING_DELETE, 0);
        broker.rounds(2);

        // Then
        assertEquals(
                List.of(new TierStatus.UnknownTopic(unknown, "gone", 2, 60)),
                broker.feature().status().unknownTopics());
    }

    @Test
    void shouldRememberADeletionThatItCouldNotRecordBeforeARestart() throws IOException {
        // Given
        broker.cluster.elect(-1);
        broker.deleteTopic();
        broker.rounds(1);
        broker.close();

        // When
        broker.start();
        broker.cluster.elect(1);
        broker.rounds(4);

        // Then
        assertEquals(List.of(), store.offsets());
        assertEquals(0, markers());
    }

    @Test
    void shouldMarkADeletionAsTheSampleDoes() throws IOException {
        // Given
        Path sample = Samples.FIRST.path("log-dir/elOYN42kRlS61dH51BLlOg-1.tier-deletion");
        broker.topicId = Uuid.fromString("elOYN42kRlS61dH51BLlOg");
        broker.elect(1, 0);
        broker.cluster.elect(-1);

        // When
        broker.deleteTopic();
        broker.rounds(1);

        // Then
        assertEquals(Files.readString(sample), Files.readString(dir.resolve(sample.getFileName())));
    }

    @Test
    void shouldRememberADeletionThatItCouldNotRecordBeforeAPowerCut() throws IOException {
        // Given
        SimVolume volume = new SimVolume(Time.SYSTEM);
        dir = new SimFileSystem(volume).getPath("/logs");
        broker.close();
        broker = new TierBroker(dir, Map.of("log.index.size.max.bytes", "120"));
        broker.elect(1, 0);
        broker.cluster.elect(-1);
        volume.flushAll();

        // When
        broker.deleteTopic();
        broker.rounds(1);
        volume.loseAllUnflushed();

        // Then
        assertEquals(1, markers());
    }

    @Test
    void shouldDeleteACopyThatAKilledLeaderHasLeftOnlyWhenItCannotArriveAnyMore() {
        // Given
        store.holdsCopies = true;
        broker.append(0, 1);
        broker.rounds(1);
        broker.deleteTopic();
        broker.rounds(5);
        RemoteSegment first = store.attempts.get(0);
        Uuid late = new Uuid(9, first.id().leastSignificantBits() + 2);

        // When
        store.objects.put(late, first);
        broker.rounds(20);

        // Then
        assertEquals(List.of(), store.offsets());
    }

    @Test
    void shouldDeleteAFirstCopyThatIsRecordedAfterTheDeletionOfItsTopic() {
        // Given
        List<MemoryRecords> late = replayWithoutSegments();
        broker.deleteTopic();
        broker.rounds(3);

        // When
        late.forEach(this::append);
        broker.rounds(6);

        // Then
        assertEquals(List.of(), store.offsets());
        assertEquals(List.of(), broker.feature().status().unknownTopics());
    }

    /** Takes all records out of the metadata, and returns them. */
    private List<MemoryRecords> replayWithoutSegments() {
        List<MemoryRecords> records = List.copyOf(broker.cluster.log);
        broker.elect(2, 0);
        broker.cluster.create(1);
        broker.rounds(1);
        return records;
    }

    private void append(MemoryRecords records) {
        ByteBuffer value = records.firstBatch().iterator().next().value();
        byte[] bytes = new byte[value.remaining()];
        value.get(bytes);
        broker.cluster.append(bytes);
    }

    @Test
    void shouldKeepTheSegmentsWhileZooKeeperHasTheTopic() {
        // When
        broker.announce(LeaderAndIsr.LEADER_DURING_DELETE, 0);
        broker.rounds(6);

        // Then
        assertEquals(2, store.objects.size());
        assertEquals(4, broker.cluster.log.size());
    }

    @Test
    void shouldKeepTheSegmentsOfADeletedTopicThatABackupHasBroughtBack() {
        // Given
        var backup = Map.copyOf(broker.stored);
        store.isDown = true;
        broker.deleteTopic();
        broker.rounds(4);
        assertEquals(
                List.of("Could not delete the remote segments of the deleted topic with the id " + TierBroker.TOPIC_ID
                        + ": Connection refused."),
                broker.feature().status().problems());

        // When
        broker.stored.putAll(backup);
        store.isDown = false;
        broker.rounds(4);

        // Then
        assertEquals(2, store.objects.size());
    }

    @Test
    void shouldOnlyReportATopicThatIsMerelyMissing() {
        // Given
        broker.setTopic("retention.ms", "1");
        broker.stored.clear();
        var withoutTopics = new UpdateMetadataRequestData().setType((byte) 2);
        withoutTopics.liveBrokers().add(new UpdateMetadataBroker().setId(1));
        withoutTopics
                .topicStates()
                .add(new UpdateMetadataRequestData.UpdateMetadataTopicState().setTopicName("__remote_log_metadata"));

        // When
        broker.cluster.cache.update(withoutTopics);
        broker.rounds(6);

        // Then
        assertEquals(2, store.objects.size());
        assertEquals(
                List.of(new TierStatus.UnknownTopic(TierBroker.TOPIC_ID, "orders", 2, 200)),
                broker.feature().status().unknownTopics());
    }
}
