package io.barnabas.console.balance;

import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.BalancerClient;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.metadata.MetadataImage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The state of the balancer, and with {@code plan=true} its plan. A plan takes seconds, so the browser shows the state first, and
 * renews it more often.
 */
public final class BalancePage implements Page {
    private final BalancerClient balancer;
    private final Supplier<MetadataImage> metadata;
    private final Supplier<Commands> commands;
    private final boolean actions;
    private final int brokerId;
    private final Templates templates;

    /**
     * The content of the page.
     *
     * @param plan null if the balancer was not asked for one
     * @param running the first running moves that the user may see. The lists of the responses have all topics
     * @param planned the same for the planned moves
     * @param replicas the number of replicas that each drained broker still has
     * @param actions whether the page has buttons instead of commands
     */
    public record Balance(
            DescribeBalancerResponseData status,
            DescribeBalancerResponseData plan,
            List<BalancerMove> running,
            List<BalancerMove> planned,
            Map<Integer, Integer> replicas,
            Commands commands,
            boolean actions) {
        /** The command of the balancer with these arguments. */
        public String command(String arguments) {
            return commands.of("kafka-balance", arguments);
        }
    }

    /** @param actions whether this broker allows actions */
    public BalancePage(
            BalancerClient balancer,
            Supplier<MetadataImage> metadata,
            Supplier<Commands> commands,
            boolean actions,
            int brokerId,
            Templates templates) {
        this.balancer = balancer;
        this.metadata = metadata;
        this.commands = commands;
        this.actions = actions;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /** A sentence about the planned moves: their number, bytes and time, and the rate that applies. */
    public static String total(DescribeBalancerResponseData plan) {
        String moves = Format.count(plan.plannedMoves(), "move");
        if (plan.plannedBytes() == 0) {
            return moves + " with nothing to copy.";
        }
        return moves + " with " + Format.bytes(plan.plannedBytes()) + " to copy, in about "
                + Format.duration(plan.plannedMs())
                + (plan.overrides().isEmpty()
                        ? ". Each broker copies at " + Format.bytes(plan.throttle())
                        : ". The broker that takes longest copies at " + Format.bytes(plan.plannedRate()))
                + "/s.";
    }

    @Override
    public Response show(Request request, User user) {
        DescribeBalancerResponseData plan = request.isTrue("plan") ? balancer.plan(Slice.ROWS) : null;
        DescribeBalancerResponseData status = balancer.status();
        Stream<BalancerMove> stalledFirst =
                status.running().stream().sorted(Comparator.comparing(move -> !BalancerClient.isStalled(move)));
        Response page = templates.render(
                "balance",
                new Frame("Balance", Section.BALANCE, user, brokerId),
                new Balance(
                        status,
                        plan,
                        visible(stalledFirst, user),
                        plan == null ? List.of() : visible(plan.planned().stream(), user),
                        replicas(status.drained()),
                        commands.get(),
                        actions && user.isAdministrator()));
        // The browser sends the task that it shows. After a task, its plan would offer moves that have been made.
        Map<String, String> headers = new HashMap<>(page.headers());
        if (!request.parameter("task").isEmpty() && !request.parameter("task").equals(status.task())) {
            headers.put("HX-Trigger", "task-changed");
        }
        return page.withHeaders(headers);
    }

    /** Counts in the metadata, because a plan counts running moves as finished. */
    private Map<Integer, Integer> replicas(List<Integer> brokers) {
        Map<Integer, PartitionSurvey.Load> loads = brokers.isEmpty()
                ? Map.of()
                : PartitionSurvey.of(metadata.get()).loads();
        Map<Integer, Integer> replicas = new HashMap<>();
        brokers.forEach(
                id -> replicas.put(id, loads.containsKey(id) ? loads.get(id).replicas() : 0));
        return replicas;
    }

    private static List<BalancerMove> visible(Stream<BalancerMove> moves, User user) {
        return moves.filter(move -> user.maySeeTopic(move.topic()))
                .limit(Slice.ROWS)
                .toList();
    }
}
