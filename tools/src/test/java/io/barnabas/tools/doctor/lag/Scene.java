package io.barnabas.tools.doctor.lag;

import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.GroupType;
import io.barnabas.clients.admin.MemberAssignment;
import io.barnabas.clients.admin.MemberDescription;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.doctor.lag.Position.Content;
import io.barnabas.tools.doctor.lag.Sample.Throttle;
import io.barnabas.tools.doctor.lag.Sample.Unseen;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A group that reads the topic orders. Its members and offsets are functions of the time in seconds. */
final class Scene {
    private final List<LongFunction<Position>> partitions = new ArrayList<>();

    /** The members' names, each followed by its partitions: {@code a01 b2}. A question mark at the start means a rebalance. */
    LongFunction<String> members;

    /** Null for a classic group. */
    LongUnaryOperator epoch;

    LongFunction<Map<String, Throttle>> throttles = second -> Map.of();
    List<Quota> quotas = List.of();
    String throttleBlindness;
    Set<String> unreadable = Set.of();
    Map<TopicPartition, OpenTransaction> transactions = Map.of();

    Scene(String members) {
        this.members = second -> members;
    }

    /** Adds a partition. A null position means that it has no leader. */
    Scene partition(LongFunction<Position> position) {
        partitions.add(position);
        return this;
    }

    Scene partition(LongUnaryOperator committed, LongUnaryOperator end) {
        return partition(t ->
                new Position(committed.applyAsLong(t), 0, end.applyAsLong(t), end.applyAsLong(t), Content.RECORDS));
    }

    /** Adds a partition whose consumer commits at this interval what it had read a second before. */
    Scene healthy(int intervalSeconds, int phase) {
        return partition(t -> 1000 + 10 * (t - (t + phase) % intervalSeconds - 1), t -> 1000 + 10 * t);
    }

    /** Adds a partition with a backlog, and a commit every 5 s. */
    Scene behind(int consumedPerSec, int producedPerSec) {
        return partition(t -> consumedPerSec * (t - t % 5), t -> 6000 + producedPerSec * t);
    }

    /** Observes as the command does by default. */
    LagReport observe() {
        for (int seconds = 0; ; seconds++) {
            LagReport report = observe(seconds);
            if (report.isCertain() || seconds == LagCheck.DEFAULT_SECONDS) {
                return report;
            }
        }
    }

    LagReport observe(int seconds) {
        List<Sample> samples =
                LongStream.rangeClosed(0, seconds).mapToObj(this::sample).toList();
        return LagRules.diagnose(
                new Evidence(samples, quotas, throttleBlindness, unreadable, transactions), "--bootstrap-server b:1");
    }

    private Sample sample(long second) {
        Sample sample =
                new Sample(1000 * second, group(second), new TreeMap<>(), new TreeMap<>(), throttles.apply(second));
        for (int i = 0; i < partitions.size(); i++) {
            Position position = partitions.get(i).apply(second);
            if (position == null) {
                sample.unseen().put(new TopicPartition("orders", i), Unseen.NO_LEADER);
            } else {
                sample.positions().put(new TopicPartition("orders", i), position);
            }
        }
        return sample;
    }

    private ConsumerGroupDescription group(long second) {
        String text = members.apply(second);
        List<MemberDescription> all = Stream.of(text.split("[ ?]"))
                .filter(word -> !word.isEmpty())
                .map(Scene::member)
                .toList();
        ConsumerGroupState settled = all.isEmpty() ? ConsumerGroupState.EMPTY : ConsumerGroupState.STABLE;
        Optional<Integer> groupEpoch = Optional.ofNullable(epoch).map(each -> (int) each.applyAsLong(second));
        return new ConsumerGroupDescription(
                "my group",
                false,
                all,
                "range",
                epoch == null ? GroupType.CLASSIC : GroupType.CONSUMER,
                text.startsWith("?") ? ConsumerGroupState.PREPARING_REBALANCE : settled,
                new Node(1, "b", 1),
                Set.of(),
                groupEpoch,
                groupEpoch);
    }

    private static MemberDescription member(String word) {
        String name = word.substring(0, 1);
        Set<TopicPartition> partitions = word.chars()
                .skip(1)
                .mapToObj(digit -> new TopicPartition("orders", digit - '0'))
                .collect(Collectors.toSet());
        return new MemberDescription(
                name,
                Optional.empty(),
                name,
                "/10.0.0.1",
                new MemberAssignment(partitions),
                Optional.empty(),
                Optional.empty(),
                true);
    }
}
