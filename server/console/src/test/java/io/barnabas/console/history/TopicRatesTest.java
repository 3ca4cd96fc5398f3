package io.barnabas.console.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.ManualTime;
import io.barnabas.common.TopicPartition;
import io.barnabas.console.cluster.FakeMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TopicRatesTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);

    private final FakeMetadata metadata = new FakeMetadata(1, 1)
            .with("orders", 0, 1, List.of(1), List.of(1))
            .with("orders", 1, 1, List.of(1), List.of(1));
    private final Map<TopicPartition, Long> ends = new HashMap<>(Map.of(FIRST, 100L, SECOND, 0L));
    private final ManualTime time = new ManualTime();
    private final TopicRates rates = new TopicRates(metadata::image, partitions -> Map.copyOf(ends), time);

    private Map<String, Double> afterAMinute() {
        time.pass(1, TimeUnit.MINUTES);
        return rates.update();
    }

    @Test
    void shouldCountNewMessagesOfAllPartitions() {
        assertEquals(Map.of(), rates.update());
        ends.put(FIRST, 160L);
        ends.put(SECOND, 60L);
        assertEquals(Map.of("orders", 2.0), afterAMinute());
    }

    @Test
    void shouldNotCountOldMessagesOfPartitionsThatAnswerAgain() {
        ends.remove(FIRST);
        rates.update();
        ends.put(FIRST, 100L);
        assertEquals(Map.of("orders", 0.0), afterAMinute());
        ends.remove(FIRST);
        ends.put(SECOND, 60L);
        assertEquals(Map.of("orders", 1.0), afterAMinute());
        ends.put(FIRST, 160L);
        assertEquals(Map.of("orders", 1.0), afterAMinute());
    }

    @Test
    void shouldNotKnowTheRateWithoutAnswers() {
        rates.update();
        ends.clear();
        assertEquals(Map.of(), afterAMinute());
    }

    @Test
    void shouldIgnoreLostMessages() {
        rates.update();
        ends.put(FIRST, 0L);
        ends.put(SECOND, 60L);
        assertEquals(Map.of("orders", 1.0), afterAMinute());
    }
}
