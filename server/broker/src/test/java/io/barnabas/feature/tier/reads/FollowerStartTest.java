package io.barnabas.feature.tier.reads;

import static io.barnabas.common.record.ControlRecordType.COMMIT;
import static io.barnabas.feature.tier.reads.RemoteReadFixture.add;
import static io.barnabas.feature.tier.reads.RemoteReadFixture.assertError;
import static io.barnabas.feature.tier.reads.RemoteReadFixture.offsets;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.tier.rules.MetadataReplay;
import io.barnabas.feature.tier.store.TierMetrics;
import io.barnabas.storage.log.TierStart;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore.Index;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fixture's log is the leader's. */
class FollowerStartTest {
    @TempDir
    Path root;

    private final Metrics metrics = new Metrics();
    /** The error with which the leader answers each kind of request. */
    private Errors offsetsError = Errors.NONE;

    private Errors epochError = Errors.NONE;
    private RemoteReadFixture tier;
    private FollowerStart follower;

    @BeforeEach
    void setUp() throws IOException {
        tier = new RemoteReadFixture(root);
        follower = new FollowerStart(1, this::respond, tier.loop, tier, tier, new TierMetrics(metrics));
    }

    @AfterEach
    void tearDown() {
        tier.close();
    }

    @Test
    void shouldFindTheEpochsAndProducersAtTheLeadersLocalStartKafka14467() throws IOException {
        // Given
        tierTwoEpochs();

        // When
        TierStart start = find();

        // Then
        assertEquals(5, start.offset());
        assertEquals(List.of(new EpochEntry(0, 0), new EpochEntry(1, 3)), start.epochs());
        assertEquals(
                7, ProducerSnapshotFile.parse(start.producerSnapshot()).get(0).producerId());
    }

    @Test
    void shouldUseAnotherCopyIfOneIsDamaged() {
        // Given
        tierTwoEpochs();
        tier.copyAgain(1, 4);
        tier.damage(1, Index.PRODUCER_SNAPSHOT, add(20, 1));

        // When / Then
        assertEquals(5, find().offset());
        assertEquals(2, tier.readsOf(Index.PRODUCER_SNAPSHOT));
    }

    @Test
    void shouldNotStartBehindASegmentThatGoesOnInAnEpochWhichTheLeaderHasEnded() {
        // Given
        tierTwoEpochs();
        tier.copyAgain(1, 5);
        tier.caughtUp = new MetadataReplay();
        RemoteReadFixture.publish(tier.segments.get(2), tier.caughtUp);

        // When / Then
        assertError(Errors.UNKNOWN_SERVER_ERROR, this::find);
        assertEquals(List.of(), tier.reads);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "0\n2\n0 0\n", "0\n2\n0 0\n1 3", "0\n2\n0 0\n2 3\n", "0\n2\n1 0\n1 3\n", "0\n2\n0 x\n1 3\n"})
    void shouldRefuseDamagedEpochs(String text) {
        // Given
        tierTwoEpochs();
        tier.damage(1, Index.LEADER_EPOCH, bytes -> text.getBytes(StandardCharsets.UTF_8));

        // When / Then
        assertError(Errors.UNKNOWN_SERVER_ERROR, this::find);
    }

    @Test
    void shouldKeepAnEpochThatBeginsAtTheLastRemoteOffset() {
        tier.append(2).nextEpoch().append(1).tier();

        assertEquals(List.of(new EpochEntry(0, 0), new EpochEntry(1, 2)), find().epochs());
    }

    @Test
    void shouldRefuseAnEpochIndexOfMoreThanFourMebibytes() {
        // Given
        tierTwoEpochs();
        tier.damage(1, Index.LEADER_EPOCH, bytes -> Arrays.copyOf(bytes, (4 << 20) + 1));

        // When
        String message = assertThrows(ApiException.class, this::find).getMessage();

        // Then
        assertTrue(message.contains("has more than 4194304 bytes"), message);
    }

    @Test
    void shouldRefuseAProducerSnapshotThatTakesTooMuchOfTheHeap() {
        // Given
        tierTwoEpochs();
        int limit = (int) Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 64);
        tier.damage(1, Index.PRODUCER_SNAPSHOT, bytes -> new byte[limit + 1]);

        // When
        String message = assertThrows(ApiException.class, this::find).getMessage();

        // Then
        assertTrue(message.contains("has more than " + limit + " bytes"), message);
    }

    @Test
    void shouldIgnoreAnEpochInTheMetadataThatBeginsAfterItsSegment() {
        // Given
        tierTwoEpochs();
        RemoteSegment last = tier.segments.get(1);
        tier.caughtUp = new MetadataReplay();
        RemoteReadFixture.publish(
                new RemoteSegment(
                        last.topicId(),
                        last.partition(),
                        last.id(),
                        2,
                        4,
                        last.maxTimestampMs(),
                        0,
                        0,
                        List.of(new EpochEntry(0, 2), new EpochEntry(1, 3), new EpochEntry(2, 5)),
                        last.sizeBytes(),
                        null,
                        last.state(),
                        null),
                tier.caughtUp);

        // When / Then
        assertEquals(List.of(new EpochEntry(0, 0), new EpochEntry(1, 3)), find().epochs());
    }

    @Test
    void shouldNameTheOffsetThatNoSegmentHas() {
        tierTwoEpochs();
        tier.caughtUp = new MetadataReplay();

        String message = assertThrows(ApiException.class, this::find).getMessage();

        assertTrue(message.contains("No remote segment has offset 4 of orders-0"), message);
    }

    @Test
    void shouldPassOnAndCountTheErrorsOfTheLeader() {
        tierTwoEpochs();

        epochError = Errors.FENCED_LEADER_EPOCH;
        assertError(epochError, this::find);
        offsetsError = Errors.NOT_LEADER_OR_FOLLOWER;
        assertError(offsetsError, this::find);

        assertEquals(2, count("BuildRemoteLogAuxStateRequestsPerSec"));
        assertEquals(2, count("BuildRemoteLogAuxStateErrorsPerSec"));
    }

    @Test
    void shouldRunEightSearchesAtATimeAndDropOneThatHasTimedOutWhileItWaited() {
        // Given
        tierTwoEpochs();
        List<CompletableFuture<TierStart>> searches =
                Stream.generate(() -> follower.find(tier.log, 0, 2)).limit(9).toList();
        tier.pass(119_999);
        assertEquals(8, tier.calls.size());
        assertFalse(searches.stream().anyMatch(CompletableFuture::isDone));

        // When
        tier.pass(1);
        tier.settle();

        // Then
        assertTrue(searches.stream().allMatch(CompletableFuture::isCompletedExceptionally));
        assertEquals(8, tier.readsOf(Index.LEADER_EPOCH));
    }

    private long count(String meter) {
        return ((Meter) metrics.get(MetricName.of("kafka.server", "BrokerTopicMetrics", meter))).count();
    }

    /** A third epoch begins at the local start. */
    private void tierTwoEpochs() {
        tier.appendInTransaction(7)
                .end(7, COMMIT)
                .roll()
                .append(1)
                .nextEpoch()
                .append(2)
                .nextEpoch()
                .tier();
    }

    private TierStart find() {
        CompletableFuture<TierStart> found = follower.find(tier.log, 0, 2);
        tier.settle();
        try {
            return found.getNow(null);
        } catch (CompletionException e) {
            throw (RuntimeException) e.getCause();
        }
    }

    private CompletableFuture<ApiMessage> respond(int brokerId, ApiMessage request, short version) {
        if (request instanceof ListOffsetsRequestData offsets) {
            long wanted = offsets.topics().get(0).partitions().get(0).timestamp();
            var partition = new ListOffsetsResponseData.ListOffsetsPartitionResponse()
                    .setErrorCode(offsetsError.code())
                    .setOffset(tier.log.offsetForTimestamp(wanted).offset());
            var topic = new ListOffsetsResponseData.ListOffsetsTopicResponse().setPartitions(List.of(partition));
            return CompletableFuture.completedFuture(new ListOffsetsResponseData().setTopics(List.of(topic)));
        }
        var wanted = ((OffsetForLeaderEpochRequestData) request)
                .topics()
                .get(0)
                .partitions()
                .get(0);
        EpochEndOffset end = tier.log.endOffsetForEpoch(wanted.leaderEpoch());
        var partition = new OffsetForLeaderEpochResponseData.EpochEndOffset()
                .setErrorCode(epochError.code())
                .setLeaderEpoch(end.epoch())
                .setEndOffset(end.endOffset());
        var topic = new OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult().setPartitions(List.of(partition));
        return CompletableFuture.completedFuture(new OffsetForLeaderEpochResponseData().setTopics(List.of(topic)));
    }
}
