package io.barnabas.server.fetcher;

import static io.barnabas.server.fetcher.FetcherFixture.BACKOFF_MS;
import static io.barnabas.server.fetcher.FetcherFixture.data;
import static io.barnabas.server.fetcher.FetcherFixture.response;
import static io.barnabas.server.fetcher.LeaderFetchersTest.records;
import static io.barnabas.server.fetcher.ThrottledPartitions.CHECK_INTERVAL_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which partitions a follower's throttle holds back, and for how long. */
class FollowerThrottleTest {
    private final Throttle throttle = new Throttle();
    private final FetcherFixture broker = new FetcherFixture(FetcherFixture.NEWEST, 1, throttle);

    @Test
    void shouldHoldThrottledPartitionsBackThatHaveFallenBehind() {
        // Given
        broker.follow(0, 2, 0);
        broker.link().respond(response(data(0, 10, records(0, 0, "a"))));
        assertTrue(throttle.bytes > 0);

        // When
        throttle.availableBytes = -1;
        broker.link().respond(response(data(0, 10, records(1, 0, "b"))));

        // Then
        assertNull(broker.link().request);
        throttle.availableBytes = 0;
        broker.loop.advance(BACKOFF_MS);
        assertEquals(List.of("orders-0@2"), broker.link().requested());
    }

    @Test
    void shouldThrottleOnlyReplicasOutsideTheIsrInANewLeaderEpoch() {
        // Given
        throttle.availableBytes = -1;
        broker.isr = List.of(2);
        broker.follow(0, 2, 0);
        broker.follow(1, 2, 0);
        assertNull(broker.link().request);

        // When
        broker.isr = List.of(1, 2);
        broker.follow(1, 2, 1);

        // Then
        assertEquals(List.of("orders-1@0"), broker.link().requested());
    }

    @Test
    void shouldNotThrottleAReplicaThatHasCaughtUpOnItsNextFetcher() {
        // Given
        broker.isr = List.of(2);
        broker.follow(0, 2, 0);
        broker.link().respond(response(data(0, 1, records(0, 0, "a"))));
        throttle.availableBytes = -1;

        // When
        broker.fetchers.resize(2);
        broker.loop.run();

        // Then
        assertNotNull(broker.link().request);
    }

    @Test
    void shouldResumeThrottledPartitionsInTurns() {
        // Given
        holdBack(3);
        throttle.availableBytes = 0;
        broker.loop.advance(CHECK_INTERVAL_MS);
        assertEquals(List.of("orders-0@0"), broker.link().requested());

        // When
        throttle.availableBytes = -1;
        broker.link().respond(response(data(0, 10, records(0, 0, "a"))));
        throttle.availableBytes = 0;
        broker.loop.advance(CHECK_INTERVAL_MS);

        // Then
        assertEquals(List.of("orders-1@0"), broker.link().requested());
        assertEquals(List.of("orders-0"), broker.link().forgotten());
    }

    @Test
    void shouldResumeAsManyPartitionsAsTheThrottleHasRoomFor() {
        // Given
        holdBack(3);

        // When
        throttle.availableBytes = 1_500_000;
        broker.loop.advance(CHECK_INTERVAL_MS);

        // Then
        assertEquals(List.of("orders-0@0", "orders-1@0"), broker.link().requested());
    }

    @Test
    void shouldResumeAllPartitionsThatAreNoLongerThrottled() {
        // Given
        holdBack(3);
        broker.fetchers.unfollow(FetcherFixture.orders(1));

        // When
        throttle.throttled = false;
        broker.loop.advance(CHECK_INTERVAL_MS);

        // Then
        assertEquals(List.of("orders-0@0", "orders-2@0"), broker.link().requested());
    }

    @Test
    void shouldKeepFetchesShortOnlyWhileAPartitionWaitsForTheThrottle() {
        // Given
        holdBack(1);
        broker.isr = List.of(1, 2);

        // When
        broker.follow(1, 2, 0);

        // Then
        assertEquals(CHECK_INTERVAL_MS, broker.link().fetch().maxWaitMs());
        throttle.availableBytes = 0;
        broker.loop.advance(CHECK_INTERVAL_MS);
        broker.link().respond(response());
        assertEquals(500, broker.link().fetch().maxWaitMs());
    }

    /** Follows partitions outside their ISR, while the throttle is exceeded for some time. */
    private void holdBack(int partitions) {
        throttle.availableBytes = -1;
        broker.isr = List.of(2);
        for (int i = 0; i < partitions; i++) {
            broker.follow(i, 2, 0);
        }
        for (int i = 0; i < 10; i++) {
            broker.loop.advance(CHECK_INTERVAL_MS);
        }
        assertNull(broker.link().request);
    }

    private static final class Throttle implements FollowerThrottle {
        long availableBytes;
        boolean throttled = true;
        long bytes;

        @Override
        public boolean isThrottled(TopicPartition partition) {
            return throttled;
        }

        @Override
        public long availableBytes() {
            return availableBytes;
        }

        @Override
        public void record(long more) {
            bytes += more;
        }
    }
}
