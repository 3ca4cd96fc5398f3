package io.barnabas.feature.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SegmentCopierTest {
    @TempDir
    Path dir;

    private TierBroker broker;
    private PlayedStore store;

    @BeforeEach
    void setUp() throws IOException {
        broker = new TierBroker(
                dir,
                Map.of(
                        "remote.log.manager.copier.thread.pool.size",
                        "1",
                        "remote.log.manager.copy.quota.window.num",
                        "1"));
        store = broker.store;
        broker.elect(1, 0);
    }

    @AfterEach
    void tearDown() {
        broker.close();
    }

    private RemoteSegment ofAnotherBroker(long offset) {
        return new RemoteSegment(
                TierBroker.TOPIC_ID,
                new TopicPartition(TierBroker.TOPIC, 0),
                new Uuid(2, offset),
                offset,
                offset,
                0,
                2,
                0,
                List.of(new EpochEntry(0, offset)),
                100,
                null,
                State.COPY_STARTED,
                true);
    }

    @Test
    void shouldCopyABacklogInOneRoundAndShowIt() {
        // Given
        broker.append(0, 4);

        // When
        broker.cluster.run(200);

        // Then
        assertEquals(List.of(0L, 1L, 2L), store.offsets());
        assertEquals(
                new TierStatus.Partition(new TopicPartition("orders", 0), true, 0, 0, 3, 400, 300, 3, 0, 0, 0, 0, null),
                broker.status());
        assertEquals(
                List.of(300L, 3L, 0L, 300L, 3L, 0L),
                Stream.of(
                                "RemoteCopyBytesPerSec",
                                "RemoteCopyRequestsPerSec",
                                "RemoteCopyErrorsPerSec",
                                "RemoteLogSizeBytes",
                                "RemoteLogMetadataCount",
                                "RemoteCopyLagBytes")
                        .map(broker::metric)
                        .toList());
        assertTrue(broker.feature().mayHaveSegments(TierBroker.TOPIC_ID, 0));
        assertFalse(broker.feature().mayHaveSegments(new Uuid(3, 3), 0));
    }

    @Test
    void shouldSendNoRequestForAnIdlePartition() {
        // Given
        broker.setTopic("retention.bytes", "1000");
        broker.append(0, 3);
        broker.rounds(2);
        int requests = broker.cluster.requests;

        // When
        broker.rounds(5);

        // Then
        assertEquals(requests, broker.cluster.requests);
    }

    @Test
    void shouldTakeTurnsBetweenPartitions() {
        // Given
        broker.elect(1, 1);
        broker.append(0, 4);
        broker.append(1, 4);

        // When
        broker.rounds(1);

        // Then
        assertEquals(
                List.of(0L, 0L, 1L, 1L, 2L, 2L),
                store.attempts.stream().map(RemoteSegment::startOffset).toList());
    }

    /** KAFKA-20732 begins with a new leader that does not know what is copied. */
    @Test
    void shouldNotCopyBeforeItHasReadWhatTheLastLeaderCopied() {
        // Given
        broker.rounds(1);
        broker.write(ofAnotherBroker(0), State.COPY_STARTED, State.COPY_FINISHED);
        broker.cluster.lag = 2;
        broker.append(0, 3);
        broker.rounds(3);
        assertEquals(List.of(), store.attempts);

        // When
        broker.cluster.lag = 0;
        broker.rounds(2);

        // Then
        assertEquals(List.of(1L), store.offsets());
    }

    /** KAFKA-19425: the disk filled without a sign. */
    @Test
    void shouldReportAStallWhileTheMetadataIsAwayAndCopyWhenItIsBack() {
        // Given
        broker.cluster.elect(-1);
        broker.append(0, 2);
        broker.rounds(15);
        assertTrue(broker.status().stalledMs() > 0);
        assertTrue(
                broker.status().problem().contains("__remote_log_metadata"),
                broker.status().problem());

        // When
        broker.cluster.elect(1);
        broker.rounds(3);

        // Then
        assertEquals(List.of(0L), store.offsets());
        assertEquals(0, broker.status().stalledMs());
        assertNull(broker.status().problem());
    }

    @Test
    void shouldShareOneBackoffWhileTheStoreIsDown() {
        // Given
        int[] partitions = IntStream.range(0, 10).toArray();
        broker.elect(1, partitions);
        IntStream.of(partitions).forEach(partition -> broker.append(partition, 2));
        store.isDown = true;

        // When
        broker.rounds(100);

        // Then: one attempt for each partition, and one for all in each 30 s
        assertEquals(14, broker.cluster.log.size());
        assertEquals(0, broker.status().copiedEnd());
        assertEquals(
                "Could not copy a segment: Connection refused.", broker.status().problem());
        assertEquals(10, broker.metric("RemoteCopyLagSegments"));
        store.isDown = false;
        broker.rounds(31);
        assertEquals(10, store.objects.size());
    }

    /** KAFKA-17428. */
    @Test
    void shouldDeleteFailedCopiesAndTheirMetadata() {
        // Given
        store.losesResponses = true;
        broker.append(0, 2);
        broker.rounds(3);
        assertEquals(List.of(), store.offsets());
        assertTrue(broker.metric("RemoteLogMetadataCount") > 1);

        // When
        store.losesResponses = false;
        broker.rounds(25);

        // Then
        assertEquals(List.of(0L), store.offsets());
        assertEquals(1, broker.metric("RemoteLogMetadataCount"));
    }

    /** Issue 820 of Aiven's plugin. */
    @Test
    void shouldCopyAgainAfterAHangingUploadAndDeleteThatWhenItEnds() {
        // Given
        store.holdsCopies = true;
        broker.append(0, 2);
        broker.rounds(1);
        store.holdsCopies = false;
        store.held.element().result().completeExceptionally(new TimeoutException());
        broker.rounds(25);
        assertEquals(1, broker.metric("RemoteLogMetadataCount"));
        List<RemoteSegment> finished = List.copyOf(store.objects.values());

        // When
        store.held.remove().call().run();
        broker.rounds(1);

        // Then
        assertEquals(finished, List.copyOf(store.objects.values()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deposed", "truncated", "deleted by another broker"})
    void shouldNotFinishACopyThatIsOutdated(String event) {
        // Given
        store.holdsCopies = true;
        broker.append(0, 3);
        broker.rounds(1);

        // When
        store.held.remove().call().run();
        switch (event) {
            case "deposed" -> broker.elect(2, 0);
            case "truncated" -> broker.log().truncateTo(2);
            default ->
                broker.write(store.objects.values().iterator().next(), State.DELETE_STARTED, State.DELETE_FINISHED);
        }
        broker.rounds(2);

        // Then
        assertEquals(List.of(), store.offsets());
        assertEquals(0, broker.status().copiedEnd());
    }

    @Test
    void shouldDeleteTheCopyAndStopIfTheCustomMetadataIsTooLarge() {
        // Given
        store.customBytes = 129;
        broker.append(0, 3);

        // When
        broker.rounds(5);

        // Then
        assertEquals(1, store.attempts.size());
        assertEquals(List.of(), store.offsets());
        assertTrue(broker.status().problem().contains("remote.log.metadata.custom.metadata.max.bytes is 128"));
    }

    @Test
    void shouldKeepToTheQuotaAndFollowItsChange() {
        // Given: a segment takes ten seconds
        broker.setBroker("remote.log.manager.copy.max.bytes.per.second", "10");
        broker.append(0, 7);
        broker.rounds(25);
        assertEquals(3, store.objects.size());

        // When
        broker.setBroker("remote.log.manager.copy.max.bytes.per.second", "1000");
        broker.rounds(1);

        // Then
        assertEquals(6, store.objects.size());
    }

    @Test
    void shouldOnlyFollowTheFinishedCopiesOfTheLeaderAsAFollower() {
        // Given
        broker.append(0, 4);
        broker.elect(2, 0);
        broker.write(ofAnotherBroker(0), State.COPY_STARTED, State.COPY_FINISHED);
        broker.write(ofAnotherBroker(1), State.COPY_STARTED, State.DELETE_STARTED, State.COPY_FINISHED);
        broker.write(ofAnotherBroker(2), State.COPY_STARTED, State.COPY_FINISHED);

        // When
        broker.rounds(2);
        broker.deleteLocally();

        // Then
        assertEquals(1, broker.log().localStartOffset());
        assertEquals(List.of(), store.attempts);
    }

    @Test
    void shouldAcceptCustomMetadataUpToTheLimit() {
        store.customBytes = 128;
        broker.append(0, 2);

        broker.rounds(1);

        assertEquals(1, broker.status().copiedEnd());
        assertEquals(true, store.attempts.get(0).txnIndexEmpty());
    }

    @Test
    void shouldWaitWithASegmentThatIsNotCommitted() {
        broker.append(0, 3);
        broker.log().updateHighWatermark(1);

        broker.rounds(2);

        assertEquals(List.of(0L), store.offsets());
        assertEquals(0, broker.metric("RemoteCopyErrorsPerSec"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldUploadNothingIfItIsDeposedWhileItWaitsForTheQuotaOrTheMetadata(boolean hasQuota) {
        // Given
        broker.setBroker("remote.log.manager.copy.max.bytes.per.second", "1");
        broker.append(0, 3);
        broker.rounds(1);
        broker.cluster.lag = 1;
        broker.setBroker("remote.log.manager.copy.max.bytes.per.second", hasQuota ? "1000" : "1");
        broker.rounds(1);

        // When
        broker.elect(2, 0);
        broker.cluster.lag = 0;
        broker.setBroker("remote.log.manager.copy.max.bytes.per.second", "1000");
        broker.rounds(3);

        // Then
        assertEquals(1, store.attempts.size());
        assertEquals(hasQuota ? 3 : 2, broker.cluster.log.size());
        assertEquals(0, broker.metric("RemoteCopyErrorsPerSec"));
        assertEquals(0, broker.metric("RemoteLogSizeBytes"), "only the leader counts");
    }

    @Test
    void shouldAllowABurstOfAllQuotaWindows() throws IOException {
        // Given: 200 bytes, and then one segment on credit
        broker.close();
        broker.setBroker("remote.log.manager.copy.max.bytes.per.second", "10");
        broker.setBroker("remote.log.manager.copy.quota.window.num", "4");
        broker.setBroker("remote.log.manager.copy.quota.window.size.seconds", "5");
        broker.start();
        broker.elect(1, 0);
        broker.append(0, 6);

        // When
        broker.rounds(1);

        // Then
        assertEquals(List.of(0L, 1L, 2L), store.offsets());
    }

    @Test
    void shouldRetryADamagedSegmentLessAndLessOftenAndReportTheStall() throws IOException {
        // Given
        broker.append(0, 2);
        Path file = broker.log().directory().resolve("00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 2] ^= 1;
        Files.write(file, bytes);

        // When
        broker.rounds(10);

        // Then: after 0, 0.5, 1.5, 3.5 and 7.5 s
        assertEquals(5, broker.metric("RemoteCopyErrorsPerSec"));
        assertEquals(10, Math.round(broker.status().stalledMs() / 1000.0));
        assertEquals(List.of(), store.attempts);
    }

    @Test
    void shouldRetryToDeleteTheUploadsOfADeposedLeaderWithOneBackoff() throws IOException {
        // Given
        broker.close();
        broker.setBroker("remote.log.manager.copier.thread.pool.size", "2");
        broker.start();
        broker.elect(1, 0, 1);
        store.holdsCopies = true;
        broker.append(0, 2);
        broker.append(1, 2);
        broker.rounds(1);
        store.held.forEach(upload -> upload.call().run());

        // When
        broker.elect(2, 0, 1);
        store.isDown = true;
        broker.rounds(4);

        // Then: after 0, 0.5, 1.5 and 3.5 s
        assertEquals(4, broker.metric("RemoteDeleteErrorsPerSec"));
        assertEquals(List.of(0L, 0L), store.offsets());
        store.isDown = false;
        broker.rounds(4);
        assertEquals(List.of(), store.offsets());
        assertEquals(4, broker.metric("RemoteDeleteErrorsPerSec"));
        assertEquals(0, broker.metric("RemoteCopyErrorsPerSec"));
    }

    @Test
    void shouldWaitNoLongerThanTheQuotaRequires() {
        // Given: a burst of five segments, and then one in 250 ms
        broker.setBroker("remote.log.manager.copy.max.bytes.per.second", "400");
        broker.append(0, 8);
        broker.cluster.run(200);
        assertEquals(5, store.objects.size());

        // When
        broker.cluster.run(250);

        // Then
        assertEquals(6, store.objects.size());
    }

    @Test
    void shouldCountACopyAsFailedIfItsRecordsAreTruncatedWhileItsEndIsRecorded() {
        // Given
        store.holdsCopies = true;
        broker.append(0, 2);
        broker.rounds(1);
        broker.cluster.lag = 1;
        store.held.remove().call().run();
        broker.rounds(1);

        // When
        broker.log().truncateTo(0);
        broker.cluster.lag = 0;
        broker.rounds(1);

        // Then
        assertEquals(0, broker.metric("RemoteCopyBytesPerSec"));
        assertEquals(1, broker.metric("RemoteCopyErrorsPerSec"));
    }

    @Test
    void shouldMeasureAStallFromItsFirstFailure() {
        // Given
        broker.rounds(5);
        store.isDown = true;
        broker.append(0, 2);
        broker.rounds(1);
        long stalledMs = broker.status().stalledMs();

        // When
        broker.rounds(3);

        // Then
        assertTrue(stalledMs <= TierBroker.ROUND_MS, stalledMs + " ms");
        assertEquals(stalledMs + 3L * TierBroker.ROUND_MS, broker.status().stalledMs(), 1.0);
    }
}
