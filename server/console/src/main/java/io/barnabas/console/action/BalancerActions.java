package io.barnabas.console.action;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.AlterBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.User;
import io.barnabas.console.balance.BalancePage;
import io.barnabas.console.cluster.BalancerClient;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.http.Request;
import io.barnabas.server.handler.Auditor.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Controls the balancer, with the requests of {@code kafka-balance.sh}. The previews are the balancer's own dry runs. */
final class BalancerActions {
    private static final List<String> COLUMNS = List.of("Partition", "From brokers", "To brokers", "To copy", "Reason");

    private final BalancerClient balancer;

    BalancerActions(BalancerClient balancer) {
        this.balancer = balancer;
    }

    ActionPlan planExecution(Request request, User user) {
        AlterBalancerRequestData change = new AlterBalancerRequestData().setExecute(true);
        DescribeBalancerResponseData plan = dryRun(change, user);
        if (plan.plannedMoves() == 0) {
            throw new ActionException(String.join(" ", outcome(plan, "The balancer plans no moves.")));
        }
        return plan("Start balancing the cluster", null, List.of(), change, plan, user);
    }

    ActionPlan planDrain(Request request, User user) {
        int broker = broker(request);
        AlterBalancerRequestData change = new AlterBalancerRequestData().setDrain(broker);
        DescribeBalancerResponseData plan = dryRun(change, user);
        List<String> notes = new ArrayList<>(List.of(
                "Broker " + broker + " gives its replicas to the others, and gets no new ones until it is undrained."
                        + " Do not stop it before the page Balance says that it has no replicas left."));
        long arriving = plan.running().stream()
                .filter(move -> copiesTo(move).anyMatch(i -> move.to().get(i) == broker))
                .count();
        if (arriving > 0) {
            notes.add("The balancer cancels " + Format.count(arriving, "running move")
                    + " to this broker, unless a partition already needs its new replica.");
        }
        long staying = plan.brokers().stream()
                .filter(each -> each.brokerId() == broker)
                .mapToLong(each -> each.after().replicas())
                .sum();
        String warning = staying == 0
                ? null
                : "This plan leaves " + Format.count(staying, "replica") + " on broker " + broker + " for now.";
        return plan("Start draining broker " + broker, warning, notes, change, plan, user);
    }

    ActionPlan planUndrain(Request request, User user) {
        int broker = broker(request);
        AlterBalancerRequestData change = new AlterBalancerRequestData().setUndrain(broker);
        DescribeBalancerResponseData plan = dryRun(change, user);
        if (!plan.drained().contains(broker)) {
            throw new ActionException("Broker " + broker + " is not drained.");
        }
        List<String> notes = List.of("Broker " + broker
                + " may get replicas again. Those that have left it return only when the cluster is balanced again.");
        return plan("Undrain broker " + broker, null, notes, change, plan, user);
    }

    ActionPlan planDemotion(Request request, User user) {
        int broker = broker(request);
        AlterBalancerRequestData change = new AlterBalancerRequestData().setDemote(broker);
        DescribeBalancerResponseData plan = dryRun(change, user);
        if (plan.demoted().contains(broker)) {
            throw new ActionException("Broker " + broker + " is demoted already.");
        }
        BalancerHandover handover = handoverOf(broker, plan);
        List<String> notes = List.of(
                "Broker " + broker + " hands over the leadership of " + Format.count(handover.pending(), "partition")
                        + ". It keeps its replicas, and no data is copied.",
                "Until it is undemoted, it leads only where no other replica can, also after a restart.");
        String warning = handover.blocked() == 0
                ? null
                : "Broker " + broker + " keeps leading " + Format.count(handover.blocked(), "partition") + " for now.";
        return planHandover("Demote broker " + broker, warning, notes, change, handover, user);
    }

    ActionPlan planUndemotion(Request request, User user) {
        int broker = broker(request);
        AlterBalancerRequestData change = new AlterBalancerRequestData().setUndemote(broker);
        DescribeBalancerResponseData plan = dryRun(change, user);
        if (!plan.demoted().contains(broker)) {
            throw new ActionException("Broker " + broker + " is not demoted.");
        }
        BalancerHandover handover = handoverOf(broker, plan);
        List<String> notes = List.of("Broker " + broker + " may lead again, and gets back the leadership of "
                + Format.count(handover.pending(), "partition") + ".");
        String warning = handover.blocked() == 0
                ? null
                : "It cannot get back " + Format.count(handover.blocked(), "partition") + " for now.";
        return planHandover("Undemote broker " + broker, warning, notes, change, handover, user);
    }

    private static BalancerHandover handoverOf(int broker, DescribeBalancerResponseData plan) {
        return plan.handovers().stream()
                .filter(each -> each.brokerId() == broker)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Plans a handover of leaderships. It copies nothing and can be undone at once, so it stays valid if the cluster changes after the
     * preview.
     */
    private ActionPlan planHandover(
            String title,
            String warning,
            List<String> notes,
            AlterBalancerRequestData change,
            BalancerHandover handover,
            User user) {
        List<List<String>> rows = handover.firstBlocked().stream()
                .filter(each -> user.maySeeTopic(each.topic()))
                .map(each -> List.of(each.topic() + "-" + each.partition(), each.reason()))
                .toList();
        List<String> columns = List.of("Partition", "Why its leader stays");
        Subject subject = Subject.ofCluster(ApiKeys.ALTER_BALANCER);
        return new ActionPlan(subject, title, warning, notes, columns, rows, Section.BALANCE.path(), confirming -> {
            requirePermission(confirming);
            return alter(change);
        });
    }

    ActionPlan planResumption(Request request, User user) {
        AlterBalancerRequestData change = new AlterBalancerRequestData().setResume(true);
        DescribeBalancerResponseData plan = dryRun(change, user);
        if (!plan.paused()) {
            throw new ActionException("The balancer is not paused.");
        }
        return plan("Resume the balancer", null, List.of("The balancer may start moves again."), change, plan, user);
    }

    /** Plans a pause. It may be urgent, so it needs no dry run, and stays valid if the cluster changes after the preview. */
    ActionPlan planPause(Request request, User user) {
        requirePermission(user);
        DescribeBalancerResponseData status = checked(balancer.status());
        if (status.paused()) {
            throw new ActionException("The balancer is paused already.");
        }
        List<String> notes =
                new ArrayList<>(List.of("The balancer starts no move until it is resumed, also not for a drain."));
        int queued = status.remainingMoves() - status.running().size();
        if (queued > 0) {
            notes.add("This holds back " + Format.count(queued, "planned move") + ".");
        }
        long bytes = status.running().stream()
                .mapToLong(move -> move.bytes() - move.copiedBytes())
                .sum();
        notes.add(
                status.running().isEmpty()
                        ? "No move is running."
                        : "It still finishes " + Format.count(status.running().size(), "running move") + ", with "
                                + Format.bytes(bytes) + " left to copy.");
        List<List<String>> rows = rows(status.running(), status.running().size(), notes, user);
        return new ActionPlan(
                Subject.ofCluster(ApiKeys.ALTER_BALANCER),
                "Pause the balancer",
                notes,
                COLUMNS,
                rows,
                Section.BALANCE.path(),
                confirming -> {
                    requirePermission(confirming);
                    return alter(new AlterBalancerRequestData().setPause(true));
                });
    }

    private DescribeBalancerResponseData dryRun(AlterBalancerRequestData change, User user) {
        requirePermission(user);
        return checked(balancer.dryRun(change, Slice.ROWS));
    }

    private ActionPlan plan(
            String title,
            String warning,
            List<String> introduction,
            AlterBalancerRequestData change,
            DescribeBalancerResponseData plan,
            User user) {
        List<String> notes = new ArrayList<>(introduction);
        if (!plan.running().isEmpty()) {
            notes.add("The balancer has " + Format.count(plan.running().size(), "running move") + " already.");
        }
        notes.addAll(outcome(
                plan, plan.plannedMoves() == 0 ? "No move starts now." : "The plan has " + BalancePage.total(plan)));
        if (plan.plannedMoves() > 0) {
            notes.addAll(plan.overrides());
            notes.add(
                    "The balancer plans again when it starts and while it works, so its moves can differ from these.");
        }
        List<List<String>> rows = rows(plan.planned(), plan.plannedMoves(), notes, user);
        List<Object> seen = premises(plan);
        return new ActionPlan(
                Subject.ofCluster(ApiKeys.ALTER_BALANCER),
                title,
                warning,
                notes,
                COLUMNS,
                rows,
                Section.BALANCE.path(),
                confirming -> {
                    requirePermission(confirming);
                    if (!premises(checked(balancer.status())).equals(seen)) {
                        throw new ActionException(
                                "The state of the balancer is no longer that of the preview. Nothing has changed."
                                        + " Start again to see what would happen now.");
                    }
                    return alter(change);
                });
    }

    private static List<String> outcome(DescribeBalancerResponseData plan, String summary) {
        return Stream.of(List.of(summary), plan.waiting(), plan.notes())
                .flatMap(List::stream)
                .toList();
    }

    /** The state that a preview depends on. In the mode on, tasks begin and end by themselves and make no difference. */
    private static List<Object> premises(DescribeBalancerResponseData state) {
        String task = state.mode().equals("on") ? "" : state.task();
        return List.of(state.mode(), task, state.paused(), state.drained(), state.throttle(), state.overrides());
    }

    /** Adds a note if the rows do not have all moves. */
    private static List<List<String>> rows(List<BalancerMove> moves, int total, List<String> notes, User user) {
        List<List<String>> rows = moves.stream()
                .filter(move -> user.maySeeTopic(move.topic()))
                .limit(Slice.ROWS)
                .map(move -> List.of(
                        move.topic() + "-" + move.partition(),
                        ids(move.from()),
                        ids(move.to()) + newLogDirs(move),
                        move.bytes() == 0 ? "nothing" : Format.bytes(move.bytes() - move.copiedBytes()),
                        move.reason()))
                .toList();
        if (rows.size() < total) {
            notes.add("Not shown: " + Format.count(total - rows.size(), "move") + ". The list has at most " + Slice.ROWS
                    + ", and only topics that you may describe.");
        }
        return rows;
    }

    private static String ids(List<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** Names the target of a move inside a broker, because its replicas do not show it. */
    private static String newLogDirs(BalancerMove move) {
        return copiesTo(move)
                .filter(i -> move.from().contains(move.to().get(i)))
                .map(i ->
                        " (" + move.logDirs().get(i) + " on broker " + move.to().get(i) + ")")
                .collect(Collectors.joining());
    }

    /** The indexes of the replicas that get a copy. */
    private static Stream<Integer> copiesTo(BalancerMove move) {
        return IntStream.range(0, move.logDirs().size())
                .filter(i -> !move.logDirs().get(i).isEmpty())
                .boxed();
    }

    private List<String> alter(AlterBalancerRequestData change) {
        AlterBalancerResponseData response = Checks.await("The balancer", balancer.alter(change));
        Checks.noError(response.errorCode(), response.errorMessage());
        return List.of();
    }

    private static DescribeBalancerResponseData checked(DescribeBalancerResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            throw new ActionException(response.errorMessage());
        }
        return response;
    }

    private static int broker(Request request) {
        return (int) Checks.number(request.parameter("broker"), "broker id", Integer.MAX_VALUE);
    }

    private static void requirePermission(User user) {
        Checks.permission(
                user, ApiKeys.ALTER_BALANCER, AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }
}
