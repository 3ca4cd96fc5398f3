package io.barnabas.server.fetcher;

import static io.barnabas.server.fetcher.FetcherFixture.BACKOFF_MS;
import static io.barnabas.server.fetcher.FetcherFixture.data;
import static io.barnabas.server.fetcher.FetcherFixture.response;
import static io.barnabas.server.fetcher.LeaderFetchersTest.records;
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
        throttle.exceeded = true;
        broker.link().respond(response(data(0, 10, records(1, 0, "b"))));

        // Then
        assertNull(broker.link().request);
        throttle.exceeded = false;
        broker.loop.advance(BACKOFF_MS);
        assertEquals(List.of("orders-0@2"), broker.link().requested());
    }

    @Test
    void shouldThrottleOnlyReplicasOutsideTheIsrInANewLeaderEpoch() {
        // Given
        throttle.exceeded = true;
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
        throttle.exceeded = true;

        // When
        broker.fetchers.resize(2);
        broker.loop.run();

        // Then
        assertNotNull(broker.link().request);
    }

    private static final class Throttle implements FollowerThrottle {
        boolean exceeded;
        long bytes;

        @Override
        public boolean isThrottled(TopicPartition partition) {
            return true;
        }

        @Override
        public boolean isExceeded() {
            return exceeded;
        }

        @Override
        public void record(long more) {
            bytes += more;
        }
    }
}
