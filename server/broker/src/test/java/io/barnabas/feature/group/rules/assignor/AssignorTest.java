package io.barnabas.feature.group.rules.assignor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.coordinator.common.PartitionId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AssignorTest {
    private static final Uuid A = new Uuid(0, 1);
    private static final Uuid B = new Uuid(0, 2);

    private static List<Subscriber> members(
            int count, SortedMap<Uuid, Integer> topics, List<NavigableSet<PartitionId>> current) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Subscriber("m" + i, topics, i < current.size() ? current.get(i) : new TreeSet<>()))
                .toList();
    }

    private static void assertEachPartitionOnce(List<Subscriber> members, List<NavigableSet<PartitionId>> result) {
        Set<PartitionId> wanted = new TreeSet<>();
        List<PartitionId> given = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            members.get(i).topics().forEach((id, count) -> IntStream.range(0, count)
                    .forEach(p -> wanted.add(new PartitionId(id, p))));
            assertTrue(result.get(i).stream().allMatch(members.get(i)::mayHave));
            given.addAll(result.get(i));
        }
        assertEquals(List.copyOf(wanted), given.stream().sorted().toList());
    }

    @Test
    void shouldBalanceAndMoveOnlyWhatItMust() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            // Given any distribution
            SortedMap<Uuid, Integer> topics =
                    new TreeMap<>(Map.of(A, 1 + random.nextInt(20), B, 1 + random.nextInt(20)));
            int count = 1 + random.nextInt(8);
            List<NavigableSet<PartitionId>> before = Stream.<NavigableSet<PartitionId>>generate(TreeSet::new)
                    .limit(count)
                    .toList();
            topics.forEach((id, partitions) -> IntStream.range(0, partitions)
                    .filter(p -> random.nextInt(5) > 0)
                    .forEach(p -> before.get(random.nextInt(1 + random.nextInt(count)))
                            .add(new PartitionId(id, p))));
            List<Subscriber> members = members(count, topics, before);

            // When
            List<NavigableSet<PartitionId>> after = Assignor.UNIFORM.assign(members);

            // Then
            assertEachPartitionOnce(members, after);
            int total = topics.get(A) + topics.get(B);
            assertTrue(after.stream().allMatch(set -> set.size() == total / count || set.size() == total / count + 1));
            List<Integer> sizes = before.stream()
                    .map(Set::size)
                    .sorted(Comparator.reverseOrder())
                    .toList();
            int fewest = IntStream.range(0, count)
                    .map(i -> Math.max(0, sizes.get(i) - total / count - (i < total % count ? 1 : 0)))
                    .sum();
            long moved = IntStream.range(0, count)
                    .mapToLong(i -> before.get(i).stream()
                            .filter(p -> !after.get(i).contains(p))
                            .count())
                    .sum();
            assertEquals(fewest, moved, () -> before + " became " + after);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"UNIFORM", "RANGE"})
    void shouldServeDifferentSubscriptionsAndRepairTargetsThatOverlap(Assignor assignor) {
        Random random = new Random(2);
        for (int round = 0; round < 500; round++) {
            // Given
            List<Subscriber> members = new ArrayList<>();
            for (int i = random.nextInt(7); i >= 0; i--) {
                SortedMap<Uuid, Integer> topics = new TreeMap<>();
                random.ints(random.nextInt(4), 1, 6).forEach(topic -> topics.put(new Uuid(0, topic), 2 * topic));
                NavigableSet<PartitionId> current = new TreeSet<>();
                random.ints(5, 0, 12).forEach(p -> current.add(new PartitionId(new Uuid(0, 1 + random.nextInt(5)), p)));
                members.add(new Subscriber("m" + i, topics, current));
            }

            // Then
            assertEachPartitionOnce(members, assignor.assign(members));
        }
    }

    @Test
    void shouldSharePartitionsEvenlyWhenThereAreMoreMembers() {
        List<NavigableSet<PartitionId>> before = List.of();
        for (int count : new int[] {1, 2, 7, 8, 20, 19, 5, 3}) {
            // When
            List<Subscriber> members = members(count, new TreeMap<>(Map.of(A, 2, B, 1)), before);
            List<NavigableSet<PartitionId>> after = Assignor.SIMPLE.assign(members);

            // Then
            Map<PartitionId, Long> sharers = after.stream()
                    .flatMap(Set::stream)
                    .collect(Collectors.groupingBy(each -> each, Collectors.counting()));
            assertEquals(3, sharers.size());
            assertTrue(after.stream().noneMatch(Set::isEmpty));
            assertTrue(Collections.max(sharers.values()) <= (count + 2) / 3, sharers::toString);
            assertEquals(
                    after, Assignor.SIMPLE.assign(members(count, members.get(0).topics(), after)));
            before = after;
        }
    }

    @Test
    void shouldGiveAMemberTheSamePartitionsOfAllItsTopics() {
        // When
        List<NavigableSet<PartitionId>> result =
                Assignor.RANGE.assign(members(2, new TreeMap<>(Map.of(A, 3, B, 3)), List.of()));

        // Then
        assertEquals(Set.of(new PartitionId(A, 2), new PartitionId(B, 2)), result.get(1));
    }

    @Test
    void shouldGiveOutRangesInTheOrderOfTheNames() {
        // Given
        SortedMap<Uuid, Integer> topics = new TreeMap<>(Map.of(A, 2));
        List<Subscriber> members =
                List.of(new Subscriber("b", topics, new TreeSet<>()), new Subscriber("a", topics, new TreeSet<>()));

        // When
        List<NavigableSet<PartitionId>> result = Assignor.RANGE.assign(members);

        // Then
        assertEquals(List.of(Set.of(new PartitionId(A, 1)), Set.of(new PartitionId(A, 0))), result);
    }
}
