package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.share.delivery.DeliveryMetrics;
import io.barnabas.feature.share.delivery.ShareSession;
import io.barnabas.feature.share.delivery.ShareSessions;
import io.barnabas.feature.share.delivery.ShareSessions.Member;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The part of a broker's share sessions that one connection can take. */
class ShareSessionsTest {
    private final ShareSessions sessions = new ShareSessions(20, new DeliveryMetrics(new Metrics()));

    private ShareSession open(long connection, String member, int partitions) {
        FakeContext context = new FakeContext(ApiKeys.SHARE_FETCH, 2);
        context.connectionNumber = connection;
        return sessions.open(new Member("g", member), partitions(0, partitions), context);
    }

    private static Set<PartitionId> partitions(int from, int to) {
        Uuid topicId = new Uuid(1, 1);
        return IntStream.range(from, to)
                .mapToObj(index -> new PartitionId(topicId, index))
                .collect(Collectors.toSet());
    }

    private ShareSession next(String member, Set<PartitionId> added) {
        return sessions.next(new Member("g", member), 1, added, Set.of());
    }

    @Test
    void shouldEndTheOldestSessionsOfAConnectionThatOpensMany() {
        open(1, "early", 1);

        for (int i = 0; i < 30; i++) {
            open(2, "m" + i, 1);
        }

        assertNotNull(open(3, "late", 1));
        assertNotNull(next("early", Set.of()));
        assertNotNull(next("m29", Set.of()));
        assertEquals(
                Errors.SHARE_SESSION_NOT_FOUND,
                assertThrows(ApiException.class, () -> next("m0", Set.of())).error());
    }

    @Test
    void shouldLimitThePartitionsOfAConnection() {
        open(2, "a", 50_000);

        assertThrows(ApiException.class, () -> open(2, "b", 1));
        assertThrows(ApiException.class, () -> next("a", partitions(50_000, 50_001)));
        assertNotNull(next("a", partitions(0, 1)));
        open(1, "b", 1);
        assertThrows(ApiException.class, () -> open(2, "b", 1));
    }
}
