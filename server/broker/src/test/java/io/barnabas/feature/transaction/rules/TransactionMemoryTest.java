package io.barnabas.feature.transaction.rules;

import static io.barnabas.feature.transaction.rules.TransactionWorld.producer;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.coordinator.common.ShardMemory;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TransactionMemoryTest {
    private static final String REFUSED = "COORDINATOR_NOT_AVAILABLE";

    /** It alone exceeds the limit. */
    private static final String LONG_ID = "x".repeat(5_000);

    private final CoordinatorMemory memory = new CoordinatorMemory(10_000);
    private final TransactionWorld shard = new TransactionWorld(memory);
    private final TransactionWorld otherShard = new TransactionWorld(memory);

    @Test
    void shouldRefuseOnlyNewIdsUntilOthersExpire() {
        // Given
        otherShard.init("known");
        shard.init(LONG_ID);

        // When, then
        assertEquals(REFUSED, otherShard.init("new"));
        assertEquals("100/1", otherShard.init("known"));
        assertEquals("NONE", otherShard.add("known", producer(100, 1), "t-0"));

        shard.waitMs(TransactionWorld.EXPIRATION_MS + 1);
        shard.expire();
        assertEquals("103/0", otherShard.init("new"));
    }

    @Test
    void shouldCountAShardFromItsLoadToItsUnload() {
        shard.init(LONG_ID);

        shard.resign();
        assertEquals("100/0", otherShard.init("first"));

        shard.lead();
        assertEquals(REFUSED, otherShard.init("second"));
    }

    @Test
    void shouldAddNoPartitionsUntilLargeTransactionsEnd() {
        // Given
        shard.init("large");
        shard.init("small");
        String[] many = IntStream.range(0, 2_200).mapToObj(i -> "t-" + i).toArray(String[]::new);
        assertEquals("NONE", shard.add("large", producer(100, 0), many));

        // When, then
        assertEquals(REFUSED, shard.add("small", producer(101, 0), "t-0"));

        assertEquals("NONE", shard.end("large", producer(100, 0), true));
        shard.writeAll();
        assertEquals("NONE", shard.add("small", producer(101, 0), "t-0"));
    }

    @Test
    void shouldLimitTheOpenTransactionsOfAllShardsTogether() {
        // Given
        shard.init("known");
        ShardMemory others = new ShardMemory(memory, text -> {});
        others.setActive(true);
        others.addOpen((4 << 20) - 120);

        // When, then
        assertEquals("NONE", shard.add("known", producer(100, 0), "t-0"));
        assertEquals(REFUSED, shard.add("known", producer(100, 0), "t-1"));

        others.setActive(false);
        shard.init(LONG_ID);
        assertEquals("NONE", shard.add("known", producer(100, 0), "t-1"));
    }

    @Test
    void shouldCountTheLengthsOfIdsAndTopicNames() {
        shard.init("abc");
        assertEquals(400 + 2 * 3, memory.bytes());

        shard.add("abc", producer(100, 0), "topic-0", "topic-1");
        assertEquals(400 + 2 * 3 + 2 * (120 + 5), memory.bytes());
    }
}
