package io.barnabas.feature.balancer;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.BalancerState.Factor;
import io.barnabas.balancer.BalancerState.Mode;
import io.barnabas.balancer.BalancerState.Orders;
import io.barnabas.balancer.BalancerState.Task;
import io.barnabas.balancer.Demotions;
import io.barnabas.balancer.Goal;
import io.barnabas.balancer.Move;
import io.barnabas.common.Failures;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerFactor;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.feature.balancer.DescribeBalancerMessages.Preview;
import io.barnabas.feature.balancer.rules.BalancePlan;
import io.barnabas.feature.balancer.rules.Planner;
import io.barnabas.feature.balancer.rules.Snapshot;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.LogRetentionConfigs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The balancer during one term. It decides when to plan, and when a task is finished. Whatever writes to the store is a job, and jobs
 * run one after the other. Without work and demotions, and outside the mode on, it has no timer.
 */
final class ActiveBalancer {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveBalancer.class);
    private static final long ROUND_MS = 1_000;
    /** The delay of the next round after a move has started or ended. It is short, because small moves take no time. */
    private static final long QUICK_ROUND_MS = 200;
    /** The backoff between plans after a failure, or while an obstacle holds up the task. */
    private static final long RETRY_MS = 5_000;

    private static final String PAUSED = "It is paused, and starts no move until kafka-balance.sh --resume.";
    private static final long PREVIEW_LIFE_MS = 5_000;
    private static final int MAX_JOBS = 16;
    /** The most dry runs at a time. Each one plans on the loop, which delays the rounds. */
    private static final int MAX_DRY_RUNS = 2;

    private final BalancerParts parts;
    private final Loop loop;
    private final StoredState stored;
    private final WriteRates rates;
    private final MoveRunner runner;
    private final HandoverRunner handovers;
    private final OperatorRates.Reader operatorRates;
    private final long intervalMs;
    /** How long a removed replica may take to free its space. Until then its volume looks as full as before. */
    private final long deletionMs;

    private CompletableFuture<?> lastJob = CompletableFuture.completedFuture(null);
    private int jobs;
    private int dryRuns;
    private final Loop.Timer timer;
    private boolean inRound;
    private boolean planning;
    private long nextPlanMs;
    /** Whether to measure again as soon as the moves have ended. */
    private boolean planned;
    /** Whether an earlier plan was not finished; see {@link Planner.Options#begun}. */
    private boolean begun;
    /** Counts the changes of the orders. Each makes a plan that is under way useless. */
    private int changes;

    private List<String> notes = List.of();
    private List<String> obstacles = List.of();
    private String problem = "";
    private long problemMs;
    private @Nullable CompletableFuture<Preview> preview;
    private volatile DescribeBalancerResponseData published;

    ActiveBalancer(BalancerParts parts, StoredState stored) {
        this.parts = parts;
        this.loop = parts.loop();
        this.stored = stored;
        this.intervalMs = parts.config().get(BarnabasConfigs.BALANCER_INTERVAL_MS);
        this.rates = new WriteRates(parts.calls(), loop, intervalMs);
        this.runner = new MoveRunner(parts, stored, rates);
        this.handovers = new HandoverRunner(parts, stored, runner);
        this.operatorRates = new OperatorRates.Reader(parts.configs(), stored::get, loop);
        this.deletionMs = 2 * parts.config().get(LogRetentionConfigs.LOG_SEGMENT_DELETE_DELAY_MS) + RETRY_MS;
        this.nextPlanMs = loop.nowMs();
        this.timer = loop.timer(this::round);
        this.begun = stored.orders().task() == Task.BALANCE;
        this.published = status(OperatorRates.NONE);
    }

    StoredState stored() {
        return stored;
    }

    /** The status after the last round, for the metrics: its times ignore the operator's rates. Any thread may call it. */
    DescribeBalancerResponseData published() {
        return published;
    }

    /** Starts a round soon, unless one is running. */
    void wake() {
        assert loop.inLoop();
        if (!inRound) {
            timer.set(0);
        }
    }

    private void round() {
        if (stored.term() == null) {
            return;
        }
        inRound = true;
        // Two jobs, so that a failure of one does not hold up the other.
        CompletableFuture<Boolean> handedOver = job(handovers::round);
        CompletableFuture<Boolean> moved = job(() -> runner.round(!planning && isWorking()));
        moved.thenCombine(handedOver, Boolean::logicalOr).whenComplete((changed, thrown) -> {
            inRound = false;
            if (thrown != null) {
                onProblem(thrown);
            }
            planIfDue();
            published = status(OperatorRates.NONE);
            boolean watching =
                    runner.isMoving() || !stored.get().throttledReplicas().isEmpty();
            if (watching || isWorking() || handovers.isActive()) {
                timer.set(thrown == null && changed ? QUICK_ROUND_MS : ROUND_MS);
            } else if (wantsPlans() && !planning) {
                timer.set(Math.max(QUICK_ROUND_MS, nextPlanMs - loop.nowMs()));
            }
        });
    }

    private boolean isWorking() {
        return !stored.orders().paused() && stored.orders().hasWork();
    }

    private boolean wantsPlans() {
        return isWorking() || (!stored.orders().paused() && stored.orders().mode() == Mode.ON);
    }

    private void planIfDue() {
        boolean finished = planned && runner.queued().isEmpty() && !runner.isMoving();
        // A new plan could not go on with the relief of a volume.
        boolean relieving =
                runner.hasRelievedVolume(deletionMs) && !runner.queued().isEmpty();
        if (planning || !wantsPlans() || !(finished || (loop.nowMs() >= nextPlanMs && !relieving))) {
            return;
        }
        planning = true;
        int changesBefore = changes;
        measure(stored.orders())
                .thenCompose(survey ->
                        job(() -> changes == changesBefore ? adopt(survey) : CompletableFuture.completedFuture(null)))
                .whenComplete((nothing, thrown) -> {
                    planning = false;
                    if (thrown != null) {
                        onProblem(thrown);
                    }
                    wake();
                });
    }

    private CompletableFuture<ClusterSurvey> measure(Orders orders) {
        return rates.measure().thenCompose(logDirs -> ClusterSurvey.take(parts, logDirs, rates, runner, orders));
    }

    /** Surveys the cluster without the wait for new write rates, which the check of a request does not need. */
    private CompletableFuture<ClusterSurvey> survey(Orders orders) {
        return parts.calls()
                .allLogDirs()
                .thenCompose(logDirs -> ClusterSurvey.take(parts, logDirs, rates, runner, orders));
    }

    private BalancePlan plan(ClusterSurvey survey, Set<Goal> goals) {
        if (runner.hasRelievedVolume(deletionMs)) {
            goals.remove(Goal.VOLUMES);
        }
        // The next plans would undo leader changes that follow a burst. In the mode suggest a human decides, and cannot
        // wait so long.
        if (stored.orders().mode() == Mode.ON && !rates.isSettled() && goals.remove(Goal.LEADERS)) {
            survey.addNote(
                    "Leaders are not evened out yet: the mode on first measures the write rates for five intervals.");
        }
        long minBytes = parts.config().get(BarnabasConfigs.BALANCER_MIN_BYTES);
        return Planner.plan(survey.snapshot(), new Planner.Options(goals, minBytes, isBegun()));
    }

    private static Set<Goal> goalsOf(Orders orders) {
        if (orders.task() == Task.DRAIN) {
            return EnumSet.of(Goal.DRAIN);
        }
        return balances(orders) ? EnumSet.allOf(Goal.class) : EnumSet.noneOf(Goal.class);
    }

    private static boolean balances(Orders orders) {
        return orders.task() == Task.BALANCE || orders.mode() == Mode.ON;
    }

    private boolean isBegun() {
        return begun || (stored.orders().task() == Task.BALANCE && runner.isPlanUnfinished());
    }

    /** Plans, and begins or ends the task. A task that misses a goal waits for as long as time may help. */
    private CompletableFuture<Void> adopt(ClusterSurvey survey) {
        Orders orders = stored.orders();
        Task task = orders.task();
        BalancePlan plan = plan(survey, goalsOf(orders));
        obstacles = survey.obstacles(balances(orders));
        begun = isBegun() && !obstacles.isEmpty();
        notes = DescribeBalancerMessages.notesOf(survey, plan);
        // kafka-balance.sh checks the result of a task with a plan, which must not be older than this one.
        preview = null;
        runner.enqueue(plan.moves(), survey);
        planned = !plan.moves().isEmpty() || runner.isMoving();
        // The mode on plans again anyway. Its task must not wait for brokers that have caught up, because a drain ends
        // with that task.
        boolean waits = task != Task.NONE
                && !plan.notes().isEmpty()
                && !survey.obstacles(task == Task.BALANCE && orders.mode() != Mode.ON)
                        .isEmpty();
        Set<String> moving = new HashSet<>(survey.movingTopics());
        plan.moves().forEach(move -> moving.add(move.partition().topic()));
        SortedMap<String, Factor> factors =
                survey.factors().unfinished(moving, !survey.obstacles(false).isEmpty());
        nextPlanMs = loop.nowMs()
                + ((waits || !factors.isEmpty()) && !planned ? Math.min(RETRY_MS, intervalMs) : intervalMs);
        boolean begins =
                task == Task.NONE && orders.mode() == Mode.ON && !plan.moves().isEmpty();
        Orders next = orders.withTask(begins ? Task.BALANCE : planned || waits ? task : Task.NONE)
                .withFactors(factors);
        if (!plan.moves().isEmpty()) {
            long bytes = plan.moves().stream().mapToLong(Move::bytes).sum();
            LOG.info(
                    "The balancer has planned {} moves of {} bytes",
                    plan.moves().size(),
                    bytes);
        } else if (orders.hasWork() && !next.hasWork()) {
            LOG.info("The balancer has finished. {}", String.join(" ", notes));
        }
        return stored.change(state -> state.withOrders(next));
    }

    /** Records a failure and clears the queue, which may be wrong by now. A new plan follows after a backoff. */
    private void onProblem(Throwable thrown) {
        Throwable cause = Futures.cause(thrown);
        String sentence = (cause instanceof Error ? Failures.triage(cause) : cause).getMessage() + ".";
        if (!sentence.equals(problem) && stored.term() != null) {
            boolean expected = cause instanceof ApiException
                    || cause instanceof TimeoutException
                    || cause instanceof CoordinationException
                    || cause instanceof MetadataStoreException;
            LOG.warn("The balancer tries again soon: {}", sentence, expected ? null : cause);
        }
        problem = sentence;
        problemMs = loop.nowMs();
        runner.clearQueue();
        planned = false;
        nextPlanMs = loop.nowMs() + Math.min(RETRY_MS, intervalMs);
    }

    private <T> CompletableFuture<T> job(Supplier<CompletableFuture<T>> work) {
        jobs++;
        CompletableFuture<T> job = lastJob.handle((result, thrown) -> null).thenCompose(nothing -> work.get());
        lastJob = job;
        return job.whenComplete((result, thrown) -> jobs--);
    }

    /**
     * Changes the orders. Completes when the change is stored, with sentences about the rates that replace the throttle. It fails with an
     * {@link ApiException} if the change is refused.
     */
    CompletableFuture<List<String>> alter(AlterBalancerRequestData request) {
        if (jobs >= MAX_JOBS) {
            throw new ApiException(Errors.REQUEST_TIMED_OUT, "Too many changes of the balancer are waiting.");
        }
        return job(() -> {
                    Orders next = ordersAfter(request);
                    Demotions demotions = OrderChanges.apply(
                            stored.demotions(), request, parts.calls().metadata());
                    return throwIfUndrainable(request.drain(), next)
                            .thenCompose(nothing -> request.topics().isEmpty()
                                    ? CompletableFuture.completedFuture(null)
                                    : survey(onlyFactors(next, request.topics()))
                                            .thenAccept(ActiveBalancer::throwIfNotResizable))
                            .thenCompose(nothing -> obey(next, demotions));
                })
                .thenCompose(nothing -> readOperatorRates())
                .thenApply(OperatorRates::sentences);
    }

    private Orders ordersAfter(AlterBalancerRequestData request) {
        Orders next = OrderChanges.apply(stored.orders(), request);
        return next.withFactors(
                OrderChanges.apply(next.factors(), request, parts.calls().metadata()));
    }

    /** The orders without any work but the new replication factors of these topics. */
    private static Orders onlyFactors(Orders orders, List<String> topics) {
        SortedMap<String, Factor> factors = new TreeMap<>(orders.factors());
        factors.keySet().retainAll(new HashSet<>(topics));
        return new Orders(Mode.SUGGEST, orders.paused(), Task.NONE, orders.throttle(), orders.drained(), factors);
    }

    private static void throwIfNotResizable(ClusterSurvey survey) {
        survey.factors()
                .refusal()
                .or(() -> Planner.whyNotResizable(survey.snapshot()).map(why -> why + absentBrokers(survey.snapshot())))
                .ifPresent(why -> {
                    throw OrderChanges.refusal(why);
                });
    }

    /** Sentences about the brokers whose room is unknown. A refused request may succeed when they are back. */
    private static String absentBrokers(Snapshot snapshot) {
        return snapshot.brokers().stream()
                .filter(each -> !each.alive() && !each.drained())
                .map(each -> " Broker " + each.id() + " is down or does not answer.")
                .collect(Collectors.joining());
    }

    private CompletableFuture<OperatorRates> readOperatorRates() {
        return operatorRates.read(parts.calls().metadata().brokers().keySet());
    }

    private CompletableFuture<Void> throwIfUndrainable(int broker, Orders next) {
        if (broker == OrderChanges.NO_BROKER) {
            return CompletableFuture.completedFuture(null);
        }
        return survey(next)
                .thenAccept(survey -> throwIfUndrainable(broker, survey.snapshot(), TopicPartition::toString));
    }

    private void throwIfUndrainable(int broker, Snapshot snapshot, Function<TopicPartition, String> subject) {
        if (!stored.orders().drained().contains(broker)
                && !parts.calls().metadata().brokers().containsKey(broker)
                && snapshot.partitions().stream()
                        .noneMatch(each -> each.replicas().contains(broker))) {
            throw OrderChanges.unknownBroker(broker);
        }
        Planner.whyUndrainable(snapshot, subject).ifPresent(why -> {
            throw OrderChanges.refusal("Broker " + broker + " cannot be drained. " + why + absentBrokers(snapshot));
        });
    }

    private CompletableFuture<Void> obey(Orders next, Demotions demotions) {
        Orders before = stored.orders();
        boolean demotionsChange = !demotions.equals(stored.demotions());
        return stored.change(state -> state.withOrders(next).withDemotions(demotions))
                .thenRun(() -> {
                    if (next.task() != before.task()
                            || !next.drained().equals(before.drained())
                            || !next.factors().equals(before.factors())
                            || demotionsChange) {
                        runner.clearQueue();
                        notes = List.of();
                    }
                    begun &= next.task() == Task.BALANCE;
                    changes++;
                    nextPlanMs = loop.nowMs();
                    obstacles = List.of();
                    preview = null;
                    published = status(OperatorRates.NONE);
                    wake();
                });
    }

    /** The status, and the plan if the request asks for it. Requests within a few seconds share one plan. */
    CompletableFuture<DescribeBalancerResponseData> describe(DescribeBalancerRequestData request) {
        if (request.plan() && request.dryRun()) {
            boolean ofDemotion =
                    request.demote() != OrderChanges.NO_BROKER || request.undemote() != OrderChanges.NO_BROKER;
            return ofDemotion ? dryRunOfDemotion(request) : dryRun(request);
        }
        if (!request.plan() || stored.orders().mode() == Mode.OFF) {
            return readOperatorRates().thenApply(this::status);
        }
        CompletableFuture<Preview> shared = preview;
        if (shared == null) {
            CompletableFuture<Preview> made = measure(stored.orders())
                    .thenApply(survey -> Preview.of(survey, plan(survey, EnumSet.allOf(Goal.class)), true));
            made.whenComplete((result, thrown) -> loop.schedule(
                    () -> preview = preview == made ? null : preview, thrown == null ? PREVIEW_LIFE_MS : 0));
            preview = made;
            shared = made;
        }
        return shared.thenCompose(made -> report(made, request.maxMoves()));
    }

    private CompletableFuture<DescribeBalancerResponseData> dryRunOfDemotion(DescribeBalancerRequestData request) {
        Demotions next = OrderChanges.apply(
                stored.demotions(),
                new AlterBalancerRequestData().setDemote(request.demote()).setUndemote(request.undemote()),
                parts.calls().metadata());
        return handovers.readController().thenApply(nothing -> status(OperatorRates.NONE)
                .setHandovers(handovers.describe(next)));
    }

    /** The moves that a change would start, and why they would wait. */
    private CompletableFuture<DescribeBalancerResponseData> dryRun(DescribeBalancerRequestData request) {
        Orders all = ordersAfter(new AlterBalancerRequestData()
                .setExecute(request.execute())
                .setResume(request.resume())
                .setDrain(request.drain())
                .setUndrain(request.undrain())
                .setTopics(request.topics())
                .setReplicationFactor(request.replicationFactor()));
        boolean ofFactor = !request.topics().isEmpty();
        Orders next = ofFactor ? onlyFactors(all, request.topics()) : all;
        CompletableFuture<DescribeBalancerResponseData> response;
        if (!ofFactor && !next.hasWork() && next.mode() != Mode.ON) {
            response = report(Preview.EMPTY, 0);
        } else if (dryRuns >= MAX_DRY_RUNS) {
            throw new ApiException(
                    Errors.REQUEST_TIMED_OUT,
                    "Other previews are waiting for the balancer. Try again in some seconds.");
        } else {
            CompletableFuture<ClusterSurvey> surveyed = measure(next);
            dryRuns++;
            response = surveyed.whenComplete((survey, thrown) -> dryRuns--).thenCompose(survey -> {
                if (request.drain() != OrderChanges.NO_BROKER) {
                    // The console shows the refusal to users who may not see every topic.
                    throwIfUndrainable(request.drain(), survey.snapshot(), name -> "A partition");
                }
                if (ofFactor) {
                    throwIfNotResizable(survey);
                }
                return report(Preview.of(survey, plan(survey, goalsOf(next)), balances(next)), request.maxMoves());
            });
        }
        return response.thenApply(report -> report.setWaiting(report.waiting().stream()
                .filter(reason -> next.paused() || !reason.equals(PAUSED))
                .toList()));
    }

    private CompletableFuture<DescribeBalancerResponseData> report(Preview made, int maxMoves) {
        return readOperatorRates().thenApply(overrides -> made.addTo(status(overrides), overrides, maxMoves));
    }

    private DescribeBalancerResponseData status(OperatorRates overrides) {
        Orders orders = stored.orders();
        DescribeBalancerResponseData status = new DescribeBalancerResponseData()
                .setBalancerId(parts.brokerId())
                .setMode(BalancerState.nameOf(orders.mode()))
                .setPaused(orders.paused())
                .setTask(task(orders))
                .setFactors(orders.factors().entrySet().stream()
                        .map(each -> new BalancerFactor()
                                .setTopic(each.getKey())
                                .setReplicationFactor(each.getValue().replicas()))
                        .toList())
                .setSupportsReplicationFactor(true)
                .setThrottle(orders.throttle())
                .setOverrides(overrides.sentences())
                .setDrained(List.copyOf(orders.drained()))
                .setDemoted(List.copyOf(stored.demotions().demoted()))
                .setHandovers(handovers.describe(stored.demotions()))
                .setWaiting(waiting())
                .setNotes(notes);
        return DescribeBalancerMessages.addProgress(status, runner, overrides, loop.nowMs());
    }

    private String task(Orders orders) {
        if (orders.task() == Task.NONE && orders.hasWork()) {
            return "replication-factor";
        }
        boolean endsMoves = orders.task() == Task.NONE && runner.isMoving();
        return BalancerState.nameOf(endsMoves ? Task.BALANCE : orders.task());
    }

    private List<String> waiting() {
        List<String> waiting = new ArrayList<>();
        if (stored.orders().paused()) {
            waiting.add(PAUSED);
        }
        if (!problem.isEmpty() && loop.nowMs() - problemMs < 3 * RETRY_MS) {
            waiting.add(problem);
        }
        if (wantsPlans()) {
            waiting.addAll(obstacles);
        }
        waiting.addAll(runner.fullVolumes());
        Set<Integer> live = parts.calls().metadata().brokers().keySet();
        runner.runningMoves().stream()
                .flatMap(run -> run.move.to().stream())
                .filter(id -> !live.contains(id))
                .distinct()
                .forEach(id -> waiting.add("Running moves cannot end until broker " + id + " is back or drained."));
        runner.runningMoves().stream()
                .flatMap(run -> Stream.ofNullable(parts.calls().metadata().partition(run.move.partition()))
                        .flatMap(partition -> partition.offlineReplicas().stream())
                        .filter(run.move.to()::contains))
                .filter(live::contains)
                .distinct()
                .forEach(id -> waiting.add("Running moves need a log directory of broker " + id
                        + " that has failed. Repair or drain that broker."));
        if (runner.runningMoves().stream().anyMatch(run -> Collections.disjoint(run.move.from(), live))) {
            waiting.add("Running moves cannot copy, because all old replicas of their partitions are down.");
        }
        return waiting;
    }
}
