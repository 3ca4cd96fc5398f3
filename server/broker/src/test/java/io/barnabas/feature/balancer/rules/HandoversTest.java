package io.barnabas.feature.balancer.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.balancer.Demotions;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.feature.balancer.rules.Handovers.Progress;
import io.barnabas.feature.balancer.rules.Handovers.Step;
import io.barnabas.server.metadata.MetadataCache;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** Brokers 1 to 3 run. Each digit of a list is a broker. */
class HandoversTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);

    private final MetadataCache metadata = new MetadataCache();
    private final SortedMap<TopicPartition, Integer> displaced = new TreeMap<>();
    private Set<TopicPartition> damaged = Set.of();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            # reorders | demoted | returning | displaced | replicas | leader | ISR | step | order | progress of broker 1
            false | 1   |   |   | 123 | 1 | 12  | NONE     | 123 | pending
            false | 1   |   |   | 123 | 2 | 123 | NONE     | 123 | done
            false | 1   |   |   | 1   | 1 | 1   | NONE     | 1   | it has no other replica
            false | 12  |   |   | 123 | 1 | 12  | NONE     | 123 | its other replicas are out of sync or demoted
            false |     | 1 |   | 123 | 2 | 12  | ELECT    | 123 | pending
            false |     | 1 |   | 123 | 2 | 23  | WAIT     | 123 | pending
            false |     | 1 |   | 213 | 3 | 123 | NONE     | 213 | done
            false |     |   | 1 | 231 | 2 | 123 | REORDER  | 123 | pending
            true  | 1   |   |   | 123 | 1 | 123 | REMEMBER | 231 | pending
            true  | 1   |   |   | 123 | 2 | 123 | REMEMBER | 231 | pending
            true  | 1   |   | 1 | 123 | 1 | 123 | REORDER  | 231 | pending
            true  | 1   |   | 1 | 231 | 1 | 123 | ELECT    | 231 | pending
            true  | 1   |   | 1 | 231 | 2 | 123 | NONE     | 231 | done
            true  | 1   |   |   | 213 | 1 | 12  | ELECT    | 213 | pending
            true  | 1   |   |   | 123 | 1 | 12  | WAIT     | 231 | its replicas can be reordered only when all are in sync
            true  | 12  |   | 1 | 231 | 2 | 123 | REORDER  | 312 | done
            true  | 123 |   |   | 123 | 1 | 123 | NONE     | 123 | its other replicas are out of sync or demoted
            true  |     |   | 1 | 241 | 2 | 12  | WAIT     | 124 | its replicas can be reordered only when all are in sync
            true  |     |   | 1 | 123 | 2 | 123 | ELECT    | 123 | pending
            true  |     |   | 1 | 123 | 1 | 123 | FORGET   | 123 | done
            true  |     |   | 1 | 23  | 2 | 23  | FORGET   | 23  | done
            """)
    void shouldFindTheNextStep(ArgumentsAccessor row) {
        // Given
        ids(row.getString(3)).forEach(broker -> displaced.put(T0, broker));
        setPartition(row.getString(4), row.getInteger(5), row.getString(6));

        // When
        Handovers handovers = handovers(row.getBoolean(0), row.getString(1), row.getString(2));

        // Then
        assertEquals(row.get(7, Step.class), handovers.next(T0, metadata.image().partition(T0)));
        assertEquals(ids(row.getString(8)), handovers.order(T0, metadata.image().partition(T0)));
        Progress progress = handovers.progress(1);
        assertEquals(
                row.getString(9),
                progress.pending() > 0 ? "pending" : progress.blocked().getOrDefault(T0, "done"));
    }

    @Test
    void shouldNotWaitForAnUndemotedBrokerThatIsDead() {
        setPartition("41", 1, "1");

        Progress progress = handovers(false, "", "4").progress(4);

        assertEquals(new Progress(0, new TreeMap<>(Map.of(T0, "broker 4 cannot serve its replica"))), progress);
    }

    @Test
    void shouldNotWaitForAPreferredLeaderThatIsDamaged() {
        setPartition("12", 2, "12");
        damaged = Set.of(T0);

        Handovers handovers = handovers(false, "", "1");

        assertEquals(Map.of(), handovers.steps());
        assertEquals(0, handovers.progress(1).pending());
    }

    @Test
    void shouldForgetTheOrderOfADeletedPartition() {
        displaced.put(T0, 1);

        assertEquals(Step.FORGET, handovers(true, "1", "").next(T0, null));
        assertEquals(Map.of(T0, Step.FORGET), handovers(true, "1", "").steps());
    }

    @Test
    void shouldBeReusableUntilTheDemotionsTheControllerOrTheMetadataChange() {
        setPartition("123", 1, "12");
        Demotions demotions = new Demotions(new TreeSet<>(ids("1")), new TreeSet<>(), displaced);

        Handovers handovers = handovers(true, "1", "");

        assertEquals(Map.of(), handovers.steps());
        assertSame(handovers.progress(1), handovers.progress(1));
        assertTrue(handovers.isFor(demotions, metadata.image(), true, damaged));
        assertFalse(handovers.isFor(Demotions.NONE, metadata.image(), true, damaged));
        assertFalse(handovers.isFor(demotions, metadata.image(), false, damaged));
        assertFalse(handovers.isFor(demotions, metadata.image(), true, Set.of(T0)));
        setPartition("123", 1, "123");
        assertFalse(handovers.isFor(demotions, metadata.image(), true, damaged));
    }

    @Test
    void shouldReorderNothingWhoseOrderDoesNotFitIntoTheZnode() {
        for (int i = 0; i < 1_500; i++) {
            displaced.put(new TopicPartition("x".repeat(240) + i, 0), 1);
        }
        setPartition("123", 1, "123");

        assertEquals(
                Map.of(T0, "the balancer cannot store the order of further replicas"),
                handovers(true, "1", "").progress(1).blocked());
    }

    private Handovers handovers(boolean reorders, String demoted, String returning) {
        Demotions demotions = new Demotions(new TreeSet<>(ids(demoted)), new TreeSet<>(ids(returning)), displaced);
        return new Handovers(demotions, metadata.image(), reorders, damaged);
    }

    private void setPartition(String replicas, int leader, String isr) {
        metadata.update(new UpdateMetadataRequestData()
                .setLiveBrokers(Stream.of(1, 2, 3)
                        .map(id -> new UpdateMetadataBroker().setId(id))
                        .toList())
                .setTopicStates(List.of(new UpdateMetadataTopicState()
                        .setTopicName(T0.topic())
                        .setPartitionStates(List.of(new UpdateMetadataPartitionState()
                                .setReplicas(ids(replicas))
                                .setLeader(leader)
                                .setIsr(ids(isr)))))));
    }

    private static List<Integer> ids(String digits) {
        return digits == null
                ? List.of()
                : digits.chars().mapToObj(digit -> digit - '0').toList();
    }
}
