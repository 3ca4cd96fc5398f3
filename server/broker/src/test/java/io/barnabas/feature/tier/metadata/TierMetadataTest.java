package io.barnabas.feature.tier.metadata;

import static io.barnabas.storage.tier.RemoteSegment.State.COPY_FINISHED;
import static io.barnabas.storage.tier.RemoteSegment.State.COPY_STARTED;
import static io.barnabas.storage.tier.RemoteSegment.State.DELETE_FINISHED;
import static io.barnabas.storage.tier.RemoteSegment.State.DELETE_STARTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.feature.tier.rules.PartitionSegments;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TierMetadataTest {
    private static final String PARTITIONS = "rlmm.config.remote.log.metadata.topic.num.partitions";
    private static final Uuid TOPIC_ID = new Uuid(1, 1);
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    private MetadataCluster cluster = new MetadataCluster(Map.of(PARTITIONS, "1"));
    private TierMetadata metadata;

    @BeforeEach
    void createTopic() {
        cluster.create(1);
        cluster.topicSettings.putAll(Map.of("retention.ms", "-1", "min.insync.replicas", "2"));
    }

    private static RemoteSegment segment(int offset, State state) {
        return new RemoteSegment(
                TOPIC_ID,
                PARTITION,
                new Uuid(2, offset),
                offset,
                offset,
                0,
                1,
                0,
                List.of(new EpochEntry(0, offset)),
                100,
                null,
                state,
                false);
    }

    private void start() {
        metadata = cluster.start(Long.MAX_VALUE);
    }

    private void append(int offset, State... states) {
        for (State state : states) {
            cluster.append(MetadataRecords.encode(MetadataRecord.of(segment(offset, state))));
        }
    }

    private List<Long> offsets() {
        return metadata.segments(TOPIC_ID, 0).all().stream()
                .map(RemoteSegment::startOffset)
                .toList();
    }

    private Errors outcomeOf(CompletableFuture<?> future) {
        for (int i = 0; i < 3_000 && !future.isDone(); i++) {
            cluster.run(10);
        }
        return future.handle((result, failure) -> failure == null ? Errors.NONE : Errors.forException(failure))
                .getNow(null);
    }

    private void assertProblem(String part) {
        String problem = metadata.problem().orElse("none");
        assertTrue(problem.contains(part), problem);
    }

    @Test
    void shouldCreateTheTopicOnceEnoughBrokersRun() {
        // Given
        cluster = new MetadataCluster(Map.of());
        cluster.creationError = Errors.INVALID_REPLICATION_FACTOR;
        start();
        cluster.run(20_000);
        assertProblem("until 3 brokers run");
        assertNull(metadata.segments(TOPIC_ID, 0));

        // When
        cluster.creationError = Errors.NONE;
        cluster.run(6_000);

        // Then
        NewTopic topic = cluster.creations.get(0);
        assertEquals(List.of(50, 3), List.of(topic.numPartitions(), (int) topic.replicationFactor()));
        assertEquals(
                Map.of(
                        "cleanup.policy",
                        "delete",
                        "flush.messages",
                        "1",
                        "min.insync.replicas",
                        "2",
                        "remote.storage.enable",
                        "false",
                        "retention.bytes",
                        "-1",
                        "retention.ms",
                        "-1",
                        "unclean.leader.election.enable",
                        "false"),
                topic.configs());
        assertNotNull(metadata.segments(new Uuid(1, 1), 0));
        assertEquals(Optional.empty(), metadata.problem());
    }

    @Test
    void shouldTakeTheSettingsBelowTheConfiguredPrefix() {
        // Given
        cluster = new MetadataCluster(Map.of(
                "remote.log.metadata.manager.impl.prefix",
                "m.",
                PARTITIONS,
                "9",
                "m.remote.log.metadata.topic.num.partitions",
                "4",
                "m.remote.log.metadata.topic.replication.factor",
                "1",
                "m.remote.log.metadata.topic.retention.ms",
                "5",
                "min.insync.replicas",
                "2"));

        // When
        start();

        // Then
        NewTopic topic = cluster.creations.get(0);
        assertEquals(List.of(4, 1), List.of(topic.numPartitions(), (int) topic.replicationFactor()));
        assertEquals("5", topic.configs().get("retention.ms"));
        assertEquals("1", topic.configs().get("min.insync.replicas"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "many", "4294967297"})
    void shouldRefuseAnInvalidPartitionCount(String value) {
        assertThrows(ConfigException.class, () -> new MetadataCluster(Map.of(PARTITIONS, value)).start(1));
    }

    @Test
    void shouldNeitherReadNorWriteATopicWithAnotherPartitionCount() {
        // Given
        cluster.create(2);
        start();

        // When
        assertEquals(Errors.REPLICA_NOT_AVAILABLE, outcomeOf(metadata.write(segment(0, COPY_STARTED))));
        assertEquals(Errors.REPLICA_NOT_AVAILABLE, outcomeOf(metadata.catchUp(TOPIC_ID, 0)));

        // Then
        assertEquals(0, cluster.requests);
        assertFalse(metadata.leadsMetadataOf(TOPIC_ID, 0));
        assertProblem("has 2 partitions, but " + PARTITIONS + " is 1");
    }

    @Test
    void shouldReportRecordsThatWereWrittenWithAnotherPartitionCount() {
        // Given
        int count = IntStream.range(2, 50)
                .filter(each -> MetadataRecords.partitionFor(TOPIC_ID, 0, each) != 0)
                .findFirst()
                .orElseThrow();
        cluster = new MetadataCluster(Map.of(PARTITIONS, Integer.toString(count)));
        cluster.create(count);
        append(0, COPY_STARTED, COPY_FINISHED);

        // When
        start();

        // Then
        assertEquals(List.of(), metadata.all());
        assertProblem("belongs into another partition");
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms,1000,finite",
        "retention.bytes,1000,finite",
        "cleanup.policy,compact,compacted",
        "min.insync.replicas,1,only one broker",
        "unclean.leader.election.enable,true,unclean"
    })
    void shouldWarnOfDangerousSettings(String name, String value, String text) {
        // Given
        start();
        assertEquals(Optional.empty(), metadata.problem());

        // When
        cluster.topicSettings.put(name, value);
        cluster.run(31_000);

        // Then
        assertProblem(text);
    }

    @Test
    void shouldWarnOfASingleReplicaThatIsNotFlushed() {
        // Given
        start();
        cluster.replicas = List.of(1);
        cluster.elect(1);
        cluster.run(31_000);
        assertProblem("flush.messages=1");

        // When
        cluster.topicSettings.put("flush.messages", "1");
        cluster.run(31_000);

        // Then
        assertEquals(Optional.empty(), metadata.problem());
    }

    @Test
    void shouldCompleteAWriteOnlyWhenItIsReplayed() {
        // Given
        start();
        cluster.fetchError = Errors.NOT_LEADER_OR_FOLLOWER;
        CompletableFuture<Void> written = metadata.write(segment(0, COPY_STARTED));
        cluster.run(2_000);
        assertEquals(1, cluster.log.size());
        assertFalse(written.isDone());

        // When
        cluster.fetchError = Errors.NONE;

        // Then
        assertEquals(Errors.NONE, outcomeOf(written));
        assertEquals(List.of(0L), offsets());
    }

    @Test
    void shouldWriteThroughLostResponsesAndAChangeOfLeader() {
        // Given
        start();
        cluster.lostResponses = 2;
        cluster.elect(-1);
        CompletableFuture<Void> written = metadata.write(segment(0, COPY_STARTED));
        cluster.run(1_000);
        assertProblem("-0 has no leader");

        // When
        cluster.elect(2);

        // Then
        assertEquals(Errors.NONE, outcomeOf(written));
        assertEquals(3, cluster.log.size());
        assertEquals(List.of(0L), offsets());
        assertFalse(metadata.leadsMetadataOf(TOPIC_ID, 0));
        assertEquals(Optional.empty(), metadata.problem());
    }

    @Test
    void shouldFailALateCopyOfASegmentThatAnotherBrokerDeletes() {
        // Given
        start();
        append(0, COPY_STARTED, DELETE_STARTED);
        append(1, COPY_STARTED, DELETE_STARTED, DELETE_FINISHED);

        // Then
        assertEquals(Errors.INVALID_REQUEST, outcomeOf(metadata.write(segment(0, COPY_FINISHED))));
        assertEquals(Errors.INVALID_REQUEST, outcomeOf(metadata.write(segment(1, COPY_FINISHED))));
        assertEquals(Errors.NONE, outcomeOf(metadata.write(segment(1, DELETE_STARTED))));
        assertEquals(Errors.NONE, outcomeOf(metadata.write(segment(0, DELETE_FINISHED))));
    }

    @Test
    void shouldNotFillItsHeapWithDeletedTopics() {
        // Given
        for (int id = 0; id < 200; id++) {
            cluster.append(
                    MetadataRecords.encode(new MetadataRecord.PartitionDeletion(new Uuid(3, id), PARTITION, 1, 0)));
        }

        // When
        metadata = cluster.start(100_000);

        // Then
        assertEquals(Errors.NONE, outcomeOf(metadata.write(segment(0, COPY_STARTED))));
    }

    @Test
    void shouldRecordTheDeletionOfATopic() {
        // Given
        start();

        // When
        assertEquals(Errors.NONE, outcomeOf(metadata.markDeleted(TOPIC_ID, PARTITION)));

        // Then
        assertTrue(metadata.segments(TOPIC_ID, 0).isDeleted());
    }

    /** KAFKA-16105: a replica that takes half of the metadata for all of it tells consumers that their offset is gone. */
    @Test
    void shouldNotCountAsLoadedWhileANewLeadersHighWatermarkLags() {
        // Given
        append(0, COPY_STARTED, COPY_FINISHED);
        append(1, COPY_STARTED, COPY_FINISHED);
        cluster.lag = 2;
        start();
        assertEquals(Errors.REPLICA_NOT_AVAILABLE, outcomeOf(metadata.catchUp(TOPIC_ID, 0)));
        assertNull(metadata.segments(TOPIC_ID, 0));
        assertEquals(List.of(), metadata.all());

        // When
        cluster.lag = 0;
        cluster.run(2_000);

        // Then
        assertEquals(List.of(0L, 1L), offsets());
    }

    /** KAFKA-19425: Apache's broker gives up after two minutes, and its disk then fills. */
    @Test
    void shouldReportAndOutlastALongFailure() {
        // Given
        append(0, COPY_STARTED, COPY_FINISHED);
        cluster.fetchError = Errors.TOPIC_AUTHORIZATION_FAILED;
        start();
        cluster.run(300_000);
        assertProblem("needs Read and Write");
        assertTrue(cluster.requests < 400, cluster.requests + " requests");

        // When
        cluster.fetchError = Errors.NONE;
        cluster.run(2_000);

        // Then
        assertEquals(List.of(0L), offsets());
        assertEquals(Optional.empty(), metadata.problem());
    }

    @Test
    void shouldShareRequestsBetweenCallersAndSendNoneWhileIdle() {
        // Given
        start();
        append(0, COPY_STARTED);
        cluster.requests = 0;

        // When
        List<CompletableFuture<PartitionSegments>> calls = IntStream.range(0, 1_000)
                .mapToObj(i -> metadata.catchUp(TOPIC_ID, 0))
                .toList();
        cluster.run(60_000);

        // Then
        assertTrue(calls.stream().allMatch(call -> call.getNow(null).all().size() == 1));
        assertEquals(3, cluster.requests);
    }

    @Test
    void shouldSkipAndReportWhatItCannotRead() {
        // Given
        append(0, COPY_STARTED);
        cluster.append(new byte[] {1, 9, 0});
        cluster.append(null);
        append(1, COPY_STARTED, COPY_FINISHED);
        ByteBuffer damaged = cluster.log.get(4).buffer();
        damaged.put(damaged.limit() - 5, (byte) 77);
        append(2, COPY_STARTED, COPY_FINISHED);

        // When
        start();

        // Then
        assertEquals(List.of(2L), offsets());
        assertProblem("unreadable record at offset 1");
    }

    @Test
    void shouldBeginAtTheLogStartAndReportIt() {
        // Given
        append(0, COPY_STARTED, COPY_FINISHED);
        append(1, COPY_STARTED, COPY_FINISHED);
        cluster.logStart = 1;

        // When
        start();
        cluster.run(1_000);

        // Then
        assertEquals(List.of(1L), offsets());
        assertProblem("begins at offset 1");
    }

    @Test
    void shouldStartOverAfterAnUncleanElection() {
        // Given
        append(0, COPY_STARTED, COPY_FINISHED);
        append(1, COPY_STARTED, COPY_FINISHED);
        start();

        // When
        cluster.log.subList(2, 4).clear();
        cluster.elect(2);
        append(2, COPY_STARTED, COPY_FINISHED);
        append(3, COPY_STARTED);
        cluster.run(2_000);

        // Then
        assertEquals(List.of(0L, 2L, 3L), offsets());
        assertProblem("has lost committed records");
    }

    @Test
    void shouldStartOverWhenTheTopicIsRebuilt() {
        // Given
        append(0, COPY_STARTED, COPY_FINISHED, DELETE_STARTED);
        start();

        // When
        cluster.create(1);
        append(1, COPY_STARTED, COPY_FINISHED);
        cluster.links.loop.run();
        assertNull(metadata.segments(TOPIC_ID, 0));
        cluster.run(1_000);

        // Then
        assertEquals(List.of(1L), offsets());
        assertEquals(Map.of(), metadata.segments(TOPIC_ID, 0).expired());
        assertEquals(Optional.empty(), metadata.problem());
    }

    @Test
    void shouldStopCopiesBeforeDeletionsWhenItsHeapFills() {
        // Given
        metadata = cluster.start(20_000);
        int copied = 0;
        while (copied < 1_000 && outcomeOf(metadata.write(segment(copied, COPY_STARTED))) == Errors.NONE) {
            copied++;
        }
        assertProblem("no further segments are copied");

        // When
        assertEquals(Errors.NONE, outcomeOf(metadata.write(segment(0, DELETE_STARTED))));
        assertEquals(Errors.NONE, outcomeOf(metadata.write(segment(0, DELETE_FINISHED))));

        // Then
        assertEquals(Errors.NONE, outcomeOf(metadata.write(segment(copied, COPY_STARTED))));
    }

    @Test
    void shouldStopReadingRatherThanExhaustTheHeap() {
        // Given
        metadata = cluster.start(20_000);

        // When
        IntStream.range(0, 200).forEach(offset -> append(offset, COPY_STARTED));
        cluster.run(1_000);

        // Then
        assertNull(metadata.segments(TOPIC_ID, 0));
        assertProblem("larger heap");
    }
}
