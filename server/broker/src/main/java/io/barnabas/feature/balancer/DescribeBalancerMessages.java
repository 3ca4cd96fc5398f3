package io.barnabas.feature.balancer;

import static io.barnabas.metadata.ReplicationThrottles.FOLLOWER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.LEADER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.LOG_DIRS_RATE;
import static java.util.Objects.requireNonNull;

import io.barnabas.balancer.Move;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerBlockedPartition;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerBroker;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerLoad;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerLogDir;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.feature.balancer.rules.BalancePlan;
import io.barnabas.feature.balancer.rules.Handovers;
import io.barnabas.feature.balancer.rules.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Puts moves and loads into DescribeBalancer's terms. */
final class DescribeBalancerMessages {
    private static final int MAX_MOVES = 100_000;
    private static final int MAX_BLOCKED = 100;
    /** The expected time for the reassignment and the election of a move, even if nothing is copied. */
    private static final long MS_PER_MOVE = 1_000;

    private DescribeBalancerMessages() {}

    /** The bytes that count against one rate of one broker. */
    private record Copying(long bytes, long rate) {
        double seconds() {
            // An operator can set a rate of 0.
            return (double) bytes / Math.max(1, rate);
        }

        long expectedMs() {
            return MS_PER_MOVE + (long) (1000 * seconds());
        }
    }

    /** A plan for an operator to look at. It keeps nothing of the survey, which is large. */
    record Preview(List<Move> moves, List<String> notes, List<String> obstacles, List<BalancerBroker> brokers) {
        static final Preview EMPTY = new Preview(List.of(), List.of(), List.of(), List.of());

        static Preview of(ClusterSurvey survey, BalancePlan plan, boolean balances) {
            return new Preview(
                    plan.moves(),
                    notesOf(survey, plan),
                    survey.obstacles(balances),
                    survey.snapshot().brokers().stream()
                            .map(each -> broker(each, survey, plan))
                            .toList());
        }

        DescribeBalancerResponseData addTo(DescribeBalancerResponseData status, OperatorRates rates, int maxMoves) {
            Map<Move, Long> left = new HashMap<>();
            moves.forEach(move -> left.put(move, move.bytes()));
            Copying slowest = slowest(left, status.throttle(), rates);
            return status.setNotes(notes)
                    .setWaiting(Stream.concat(status.waiting().stream(), obstacles.stream())
                            .distinct()
                            .toList())
                    .setBrokers(brokers)
                    .setPlanned(moves.stream()
                            .limit(Math.max(0, Math.min(maxMoves, MAX_MOVES)))
                            .map(move -> move(move, 0, status.throttle(), rates))
                            .toList())
                    .setPlannedMoves(moves.size())
                    .setPlannedBytes(moves.stream().mapToLong(Move::bytes).sum())
                    .setPlannedMs(moves.isEmpty() ? 0 : slowest.expectedMs())
                    .setPlannedRate(slowest.rate());
        }
    }

    static List<String> notesOf(ClusterSurvey survey, BalancePlan plan) {
        return Stream.concat(survey.notes().stream(), plan.notes().stream()).toList();
    }

    /** Adds the running and the remaining moves to a status that has its throttle. */
    static DescribeBalancerResponseData addProgress(
            DescribeBalancerResponseData status, MoveRunner runner, OperatorRates rates, long nowMs) {
        Map<Move, Long> left = new HashMap<>();
        runner.queued().forEach(move -> left.put(move, move.bytes()));
        for (RunningMove run : runner.runningMoves()) {
            left.put(run.move, run.move.bytes() - run.copiedBytes());
            status.running()
                    .add(move(run.move, run.copiedBytes(), status.throttle(), rates)
                            .setStalledMs(run.stalledMs(nowMs)));
        }
        return status.setRemainingMoves(left.size())
                .setRemainingBytes(
                        left.values().stream().mapToLong(Long::longValue).sum())
                .setRemainingMs(
                        left.isEmpty()
                                ? 0
                                : slowest(left, status.throttle(), rates).expectedMs());
    }

    static BalancerHandover handover(int broker, Handovers.Progress progress) {
        return new BalancerHandover()
                .setBrokerId(broker)
                .setPending(progress.pending())
                .setBlocked(progress.blocked().size())
                .setFirstBlocked(progress.blocked().entrySet().stream()
                        .limit(MAX_BLOCKED)
                        .map(each -> new BalancerBlockedPartition()
                                .setTopic(each.getKey().topic())
                                .setPartition(each.getKey().partition())
                                .setReason(each.getValue()))
                        .toList());
    }

    private static BalancerMove move(Move move, long copiedBytes, long throttle, OperatorRates rates) {
        return new BalancerMove()
                .setTopic(move.partition().topic())
                .setPartition(move.partition().partition())
                .setFrom(move.from())
                .setTo(move.to())
                .setLogDirs(move.to().stream()
                        .map(id -> move.copies().getOrDefault(id, ""))
                        .toList())
                .setReason(move.reason())
                .setBytes(move.bytes())
                .setCopiedBytes(copiedBytes)
                .setExpectedMs(slowest(Map.of(move, move.bytes() - copiedBytes), throttle, rates)
                        .expectedMs());
    }

    /** The copying of the broker that needs longest to send, to fetch or to copy between its directories: each has its own rate. */
    private static Copying slowest(Map<Move, Long> bytesLeft, long throttle, OperatorRates rates) {
        Map<Integer, Long> sent = new TreeMap<>();
        Map<Integer, Long> fetched = new TreeMap<>();
        Map<Integer, Long> local = new TreeMap<>();
        bytesLeft.forEach((move, bytes) -> move.copies().keySet().forEach(broker -> {
            long share = bytes / move.copies().size();
            if (move.from().contains(broker)) {
                local.merge(broker, share, Long::sum);
            } else {
                fetched.merge(broker, share, Long::sum);
                sent.merge(move.from().get(0), share, Long::sum);
            }
        }));
        List<Copying> all = new ArrayList<>();
        sent.forEach((id, bytes) -> all.add(new Copying(bytes, rates.of(id, LEADER_RATE, throttle))));
        fetched.forEach((id, bytes) -> all.add(new Copying(bytes, rates.of(id, FOLLOWER_RATE, throttle))));
        local.forEach((id, bytes) -> all.add(new Copying(bytes, rates.of(id, LOG_DIRS_RATE, throttle))));
        return all.stream().max(Comparator.comparingDouble(Copying::seconds)).orElse(new Copying(0, throttle));
    }

    private static BalancerBroker broker(Snapshot.Broker broker, ClusterSurvey survey, BalancePlan plan) {
        LogDirs measured = survey.logDirs().get(broker.id());
        BalancePlan.Load after = requireNonNull(plan.after().get(broker.id()));
        BalancerBroker report = new BalancerBroker()
                .setBrokerId(broker.id())
                .setRack(broker.rack())
                .setState(survey.isRestarting(broker.id()) ? "restarting" : broker.alive() ? "up" : "down")
                .setNow(load(requireNonNull(plan.before().get(broker.id()))))
                .setAfter(load(after));
        if (measured != null) {
            measured.dirs().forEach((path, dir) -> report.logDirs()
                    .add(new BalancerLogDir()
                            .setPath(path)
                            .setTotalBytes(dir.totalBytes())
                            .setUsableBytes(dir.usableBytes())
                            .setBytes(dir.logBytes())
                            .setBytesAfter(
                                    after.bytesByDir().getOrDefault(path, 0L) + survey.strayBytes(broker.id(), path))));
            report.now()
                    .setBytes(report.logDirs().stream()
                            .mapToLong(BalancerLogDir::bytes)
                            .sum());
            report.after()
                    .setBytes(after.bytes()
                            + measured.dirs().keySet().stream()
                                    .mapToLong(path -> survey.strayBytes(broker.id(), path))
                                    .sum());
        }
        return report;
    }

    private static BalancerLoad load(BalancePlan.Load load) {
        return new BalancerLoad()
                .setBytes(load.bytes())
                .setReplicas(load.replicas())
                .setLeaders(load.leaders())
                .setWriteRate(load.writeRate());
    }
}
