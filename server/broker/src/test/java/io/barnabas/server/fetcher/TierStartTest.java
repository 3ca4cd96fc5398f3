package io.barnabas.server.fetcher;

import static io.barnabas.server.fetcher.FetcherFixture.data;
import static io.barnabas.server.fetcher.FetcherFixture.error;
import static io.barnabas.server.fetcher.FetcherFixture.response;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.partition.InMemoryLog;
import io.barnabas.server.fetcher.FetcherFixture.FakeLink;
import io.barnabas.storage.log.TierStart;
import io.barnabas.storage.log.epoch.EpochEntry;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower of two partitions, to which the leader responds that partition 0 continues in tiered storage. */
class TierStartTest {
    private static final TierStart START = new TierStart(40, List.of(new EpochEntry(0, 0)), ByteBuffer.allocate(0));

    private final FetcherFixture broker = new FetcherFixture();
    private final CompletableFuture<TierStart> tier = new CompletableFuture<>();
    private InMemoryLog log;
    private FakeLink leader;

    @BeforeEach
    void setUp() {
        log = (InMemoryLog) broker.follow(0, 2, 0).log;
        log.useTier(() -> tier);
        broker.follow(1, 2, 0);
        leader = broker.link();
        leader.respond(response());
        leader.respond(response(error(0, Errors.OFFSET_MOVED_TO_TIERED_STORAGE), data(1, 0, MemoryRecords.EMPTY)));
    }

    @Test
    void shouldFetchOtherPartitionsMeanwhileAndContinueAfterTheRemoteSegment() {
        // Given
        assertEquals(List.of("orders-0"), leader.forgotten());

        // When
        tier.complete(START);
        broker.loop.run();
        leader.respond(response());

        // Then
        assertEquals(List.of("orders-0@40"), leader.requested());
    }

    @Test
    void shouldAskTheLeaderAgainWhenTheStoreFails() {
        // When
        tier.completeExceptionally(Errors.KAFKA_STORAGE_ERROR.exception());
        broker.loop.run();
        broker.loop.advance(FetcherFixture.BACKOFF_MS);
        leader.respond(response());

        // Then
        assertEquals(List.of("orders-0@0"), leader.requested());
    }

    @Test
    void shouldLeaveTheLogAloneIfTheLeaderHasChangedMeanwhile() {
        // Given
        broker.follow(0, 3, 1);

        // When
        tier.complete(START);
        broker.loop.run();

        // Then
        assertEquals(0, log.logEndOffset());
    }
}
