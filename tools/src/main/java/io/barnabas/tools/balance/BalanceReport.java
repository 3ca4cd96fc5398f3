package io.barnabas.tools.balance;

import static io.barnabas.common.Quantities.bytes;
import static io.barnabas.common.Quantities.count;
import static io.barnabas.common.Quantities.duration;

import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerBlockedPartition;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerBroker;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerLoad;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerLogDir;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.tools.Report;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints the state and the plan of the balancer. */
final class BalanceReport extends Report {
    static final int SHOWN_MOVES = 50;

    /** The time without progress after which a move is shown as stalled. A throttled copy normally pauses for some seconds. */
    private static final long STALLED_MS = 30_000;

    private record LogDir(int broker, BalancerLogDir load) {}

    BalanceReport(PrintStream out) {
        super(out);
    }

    /** The name of a mode with its meaning. */
    static String mode(String mode) {
        return switch (mode) {
            case "off" -> "off (it plans and moves nothing)";
            case "suggest" -> "suggest (it moves only for --execute and --drain)";
            case "on" -> "on (it balances without a command)";
            default -> mode;
        };
    }

    /** The amount of some work: {@code 12 moves, 340 MB to copy, about 17 s}. */
    static String work(int moves, long bytes, long ms) {
        return count(moves, "move") + (bytes == 0 ? "" : ", " + bytes(bytes) + " to copy, about " + time(ms));
    }

    static String throttle(long throttle, List<String> overrides) {
        return bytes(throttle) + "/s per broker" + (overrides.isEmpty() ? "" : ", except for the overrides below");
    }

    void overrides(List<String> overrides) {
        sentences("Overrides (kafka-configs.sh removes them)", overrides);
    }

    private static String time(long ms) {
        return duration(Math.max(1000, ms));
    }

    void status(DescribeBalancerResponseData state) {
        out.println("Mode:      " + mode(state.mode()));
        out.println("Paused:    " + (state.paused() ? "yes" : "no"));
        out.println("Runs on:   broker " + state.balancerId());
        out.println("Throttle:  " + throttle(state.throttle(), state.overrides()));
        out.println("Drained:   " + (state.drained().isEmpty() ? "none" : ids(state.drained())));
        out.println("Demoted:   " + (state.demoted().isEmpty() ? "none" : ids(state.demoted())));
        out.println("Task:      " + state.task());
        Map<Integer, List<String>> factors = new TreeMap<>();
        state.factors().forEach(each -> factors.computeIfAbsent(each.replicationFactor(), same -> new ArrayList<>())
                .add(each.topic()));
        factors.forEach(
                (factor, topics) -> out.println("Changing:  " + some(topics) + " to the replication factor " + factor));
        if (state.remainingMoves() > 0) {
            out.println("Remaining: " + work(state.remainingMoves(), state.remainingBytes(), state.remainingMs()));
        }
        moves(state.running(), state.running().size(), new Column<>("COPIED", BalanceReport::copied));
        for (BalancerHandover handover : state.handovers()) {
            if (handover.pending() + handover.blocked() > 0) {
                out.println();
                handover(handover, state.demoted().contains(handover.brokerId()));
            }
        }
        overrides(state.overrides());
        sentences("Waiting", state.waiting());
        sentences("Notes", state.notes());
    }

    /** Whether the status shows work that cannot go on. A pause does not count, although it is one of the reasons for waiting. */
    static boolean isHeldUp(DescribeBalancerResponseData state) {
        return state.waiting().size() > (state.paused() ? 1 : 0)
                || state.running().stream().anyMatch(move -> move.stalledMs() >= STALLED_MS)
                || state.handovers().stream().anyMatch(handover -> handover.blocked() > 0);
    }

    /** The broker's handover in a state, or an empty one. */
    static BalancerHandover handoverOf(int broker, DescribeBalancerResponseData state) {
        return state.handovers().stream()
                .filter(each -> each.brokerId() == broker)
                .findFirst()
                .orElseGet(BalancerHandover::new);
    }

    void handover(BalancerHandover handover, boolean demoted) {
        String broker = "Broker " + handover.brokerId();
        if (handover.pending() > 0) {
            out.println(broker + (demoted ? " is handing over " : " is getting back ")
                    + count(handover.pending(), "partition") + ".");
        }
        if (handover.blocked() > 0) {
            out.println(broker + (demoted ? " still leads " : " cannot get back ")
                    + count(handover.blocked(), "partition") + ", for as long as these reasons hold:");
            table(
                    handover.firstBlocked(),
                    List.of(
                            new Column<>("PARTITION", each -> each.topic() + "-" + each.partition()),
                            new Column<>("REASON", BalancerBlockedPartition::reason)));
        }
        if (handover.firstBlocked().size() < handover.blocked()) {
            out.println("... and "
                    + count(handover.blocked() - handover.firstBlocked().size()) + " more");
        }
    }

    private static String copied(BalancerMove move) {
        return (move.bytes() == 0 ? "-" : Math.min(100, 100 * move.copiedBytes() / move.bytes()) + "%")
                + (move.stalledMs() < STALLED_MS ? "" : ", stalled for " + duration(move.stalledMs()));
    }

    void plan(DescribeBalancerResponseData plan) {
        out.println("The load now -> after the plan:");
        table(
                plan.brokers(),
                List.of(
                        new Column<>("BROKER", broker -> String.valueOf(broker.brokerId())),
                        new Column<>("RACK", broker -> Objects.requireNonNullElse(broker.rack(), "-")),
                        new Column<>(
                                "STATE",
                                broker -> broker.state()
                                        + (plan.drained().contains(broker.brokerId()) ? ", drained" : "")
                                        + (plan.demoted().contains(broker.brokerId()) ? ", demoted" : "")),
                        load("SIZE", load -> bytes(load.bytes())),
                        load("REPLICAS", load -> count(load.replicas())),
                        load("LEADERS", load -> count(load.leaders())),
                        load("WRITES", load -> bytes(load.writeRate()) + "/s")));
        logDirs(plan.brokers());
        moves(
                plan.planned(),
                plan.plannedMoves(),
                new Column<>("TIME", move -> move.bytes() == 0 ? "-" : time(move.expectedMs())));
        overrides(plan.overrides());
        sentences("Waiting", plan.waiting());
        sentences("Notes", plan.notes());
        out.println();
        if (!plan.running().isEmpty()) {
            out.println("The plan follows " + count(plan.running().size(), "running move") + ": see --status.");
        }
        if (plan.plannedMoves() == 0) {
            out.println("There is nothing to move.");
        } else {
            String rate = plan.overrides().isEmpty()
                    ? bytes(plan.throttle()) + "/s per broker"
                    : bytes(plan.plannedRate()) + "/s on the broker that takes longest";
            out.println("Total: " + work(plan.plannedMoves(), plan.plannedBytes(), plan.plannedMs())
                    + (plan.plannedBytes() == 0 ? "." : " at " + rate + "."));
        }
    }

    private static Column<BalancerBroker> load(String title, Function<BalancerLoad, String> value) {
        return new Column<>(title, broker -> change(value.apply(broker.now()), value.apply(broker.after())));
    }

    private static String change(String now, String after) {
        return now.equals(after) ? now : now + " -> " + after;
    }

    private void logDirs(List<BalancerBroker> brokers) {
        List<LogDir> dirs = new ArrayList<>();
        brokers.forEach(broker -> broker.logDirs().forEach(dir -> dirs.add(new LogDir(broker.brokerId(), dir))));
        table(
                dirs,
                List.of(
                        new Column<>("BROKER", dir -> String.valueOf(dir.broker())),
                        new Column<>("LOG-DIR", dir -> dir.load().path()),
                        new Column<>(
                                "SIZE",
                                dir -> change(
                                        bytes(dir.load().bytes()),
                                        bytes(dir.load().bytesAfter()))),
                        new Column<>("VOLUME", dir -> volume(dir.load()))));
    }

    private static String volume(BalancerLogDir dir) {
        return dir.totalBytes() <= 0
                ? "-"
                : 100 * (dir.totalBytes() - dir.usableBytes()) / dir.totalBytes() + "% of " + bytes(dir.totalBytes())
                        + " used";
    }

    private void moves(List<BalancerMove> moves, int total, Column<BalancerMove> progress) {
        List<BalancerMove> shown = moves.subList(0, Math.min(moves.size(), SHOWN_MOVES));
        table(
                shown,
                List.of(
                        new Column<>("PARTITION", move -> move.topic() + "-" + move.partition()),
                        new Column<>("REPLICAS", move -> change(ids(move.from()), ids(move.to()))),
                        new Column<>("SIZE", move -> move.bytes() == 0 ? "-" : bytes(move.bytes())),
                        progress,
                        new Column<>("REASON", move -> move.reason() + newLogDirs(move))));
        if (shown.size() < total) {
            out.println("... and " + count(total - shown.size()) + " more");
        }
    }

    /** Names the target of a move inside a broker, because its replicas do not show it. */
    private static String newLogDirs(BalancerMove move) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < move.logDirs().size(); i++) {
            if (!move.logDirs().get(i).isEmpty()
                    && move.from().contains(move.to().get(i))) {
                text.append(" (to " + move.logDirs().get(i) + " on broker "
                        + move.to().get(i) + ")");
            }
        }
        return text.toString();
    }

    private static String ids(List<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
