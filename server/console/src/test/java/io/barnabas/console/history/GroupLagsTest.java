package io.barnabas.console.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.console.groups.GroupOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupLagsTest {
    private static final long END = 100;

    private final Map<String, List<GroupOffset>> committed = new HashMap<>();
    private final GroupLags lags = new GroupLags(() -> List.of("billing", "shipping"), ids -> Map.copyOf(committed));

    private static GroupOffset offset(int partition, long committed) {
        return new GroupOffset(new TopicPartition("orders", partition), committed, GroupOffset.UNKNOWN);
    }

    /** Partition 9 does not answer. */
    private static long end(TopicPartition partition) {
        return partition.partition() == 9 ? -1 : END;
    }

    @Test
    void shouldSumTheLagOfPartitions() {
        committed.put("billing", List.of(offset(0, 90), offset(1, 95), offset(2, 101), offset(9, 1)));
        committed.put("shipping", List.of(offset(9, 1)));
        assertEquals(Map.of("billing", 15.0), lags.update(GroupLagsTest::end));
    }

    @Test
    void shouldForgetTheLagOfGroupsThatAreNotAvailable() {
        committed.put("billing", List.of(offset(0, 90)));
        lags.update(GroupLagsTest::end);
        committed.clear();
        assertEquals(Map.of(), lags.update(GroupLagsTest::end));
    }

    @Test
    void shouldNotCountWhatAShareGroupHasFinished() {
        committed.put("billing", List.of(new GroupOffset(new TopicPartition("orders", 0), 10, 3, true)));
        assertEquals(Map.of("billing", 3.0), lags.update(GroupLagsTest::end));
    }
}
