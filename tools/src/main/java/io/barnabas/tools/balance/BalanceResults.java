package io.barnabas.tools.balance;

import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerBroker;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerLoad;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerLogDir;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The balancer's status and plan as results, with their JSON. {@link BalanceReport} has their text. */
final class BalanceResults {
    private BalanceResults() {}

    record Status(DescribeBalancerResponseData state) implements Result {
        @Override
        public void printText(PrintStream out) {
            new BalanceReport(out).status(state);
        }

        @Override
        public JsonObject json() {
            return new JsonObject()
                    .with("mode", constant(state.mode()))
                    .with("paused", state.paused())
                    .with("brokerId", state.balancerId())
                    .with("throttleBytesPerSecond", state.throttle())
                    .with("drained", state.drained())
                    .with("demoted", state.demoted())
                    .with("task", constant(state.task()))
                    .with("replicationFactors", each(state.factors(), factor -> new JsonObject()
                            .with("topic", factor.topic())
                            .with("replicationFactor", factor.replicationFactor())))
                    .with("remaining", work(state.remainingMoves(), state.remainingBytes(), state.remainingMs()))
                    .with("running", each(state.running(), move -> move(move)
                            .with("copiedBytes", move.copiedBytes())
                            .with("stalledMs", move.stalledMs())))
                    .with("handovers", each(state.handovers(), one -> handover(one)
                            .with("brokerId", one.brokerId())))
                    .with("heldUp", BalanceReport.isHeldUp(state))
                    .with("overrides", state.overrides())
                    .with("waiting", state.waiting())
                    .with("notes", state.notes());
        }
    }

    record Plan(DescribeBalancerResponseData plan) implements Result {
        @Override
        public void printText(PrintStream out) {
            new BalanceReport(out).plan(plan);
        }

        @Override
        public JsonObject json() {
            return new JsonObject()
                    .with("brokers", each(plan.brokers(), this::broker))
                    .with("moves", each(plan.planned(), BalanceResults::move))
                    .with("total", work(plan.plannedMoves(), plan.plannedBytes(), plan.plannedMs()))
                    .with("runningMoveCount", plan.running().size())
                    .with("throttleBytesPerSecond", plan.throttle())
                    .with("overrides", plan.overrides())
                    .with("waiting", plan.waiting())
                    .with("notes", plan.notes());
        }

        private JsonObject broker(BalancerBroker broker) {
            return new JsonObject()
                    .with("brokerId", broker.brokerId())
                    .with("rack", broker.rack())
                    .with("state", constant(broker.state()))
                    .with("drained", plan.drained().contains(broker.brokerId()))
                    .with("demoted", plan.demoted().contains(broker.brokerId()))
                    .with("now", load(broker.now()))
                    .with("after", load(broker.after()))
                    .with("logDirs", each(broker.logDirs(), BalanceResults::logDir));
        }
    }

    static JsonObject handover(BalancerHandover handover) {
        return new JsonObject()
                .with("pendingCount", handover.pending())
                .with("blockedCount", handover.blocked())
                .with("blocked", each(handover.firstBlocked(), blocked -> new JsonObject()
                        .with("topic", blocked.topic())
                        .with("partition", blocked.partition())
                        .with("reason", blocked.reason())));
    }

    private static JsonObject work(int moves, long bytes, long ms) {
        return new JsonObject()
                .with("moveCount", moves)
                .with("sizeBytes", bytes)
                .with("durationMs", ms);
    }

    private static JsonObject move(BalancerMove move) {
        List<JsonObject> copies = IntStream.range(0, move.logDirs().size())
                .filter(i -> !move.logDirs().get(i).isEmpty())
                .mapToObj(i -> new JsonObject()
                        .with("brokerId", move.to().get(i))
                        .with("logDir", move.logDirs().get(i)))
                .toList();
        return new JsonObject()
                .with("topic", move.topic())
                .with("partition", move.partition())
                .with("replicas", move.from())
                .with("targetReplicas", move.to())
                .with("copies", copies)
                .with("sizeBytes", move.bytes())
                .with("durationMs", move.expectedMs())
                .with("reason", move.reason());
    }

    private static JsonObject load(BalancerLoad load) {
        return new JsonObject()
                .with("sizeBytes", load.bytes())
                .with("replicaCount", load.replicas())
                .with("leaderCount", load.leaders())
                .with("writeBytesPerSecond", load.writeRate());
    }

    private static JsonObject logDir(BalancerLogDir dir) {
        return new JsonObject()
                .with("logDir", dir.path())
                .with("sizeBytes", dir.bytes())
                .with("sizeAfterBytes", dir.bytesAfter())
                .with("totalBytes", dir.totalBytes() < 0 ? null : dir.totalBytes())
                .with("usableBytes", dir.usableBytes() < 0 ? null : dir.usableBytes());
    }

    private static String constant(String name) {
        return name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    static <T> List<JsonObject> each(List<T> things, Function<T, JsonObject> json) {
        return things.stream().map(json).toList();
    }
}
