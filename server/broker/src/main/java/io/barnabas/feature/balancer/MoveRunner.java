package io.barnabas.feature.balancer;

import static java.util.Objects.requireNonNull;

import io.barnabas.balancer.BalancerState.Factor;
import io.barnabas.balancer.BalancerState.Mode;
import io.barnabas.balancer.Demotions;
import io.barnabas.balancer.Goal;
import io.barnabas.balancer.Move;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.balancer.RunningMove.Phase;
import io.barnabas.feature.balancer.SharedVolumes.Location;
import io.barnabas.feature.balancer.rules.Racks;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.config.keys.BarnabasConfigs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries moves out, in rounds. A round looks at the partitions, stores the moves that run or are about to, sets their throttles, and
 * only then sends requests. So a successor finds all that it has to finish or to clean up. No request is repeated: a move that does
 * not show is dropped, and the next plan has it again if it is still needed.
 */
final class MoveRunner implements ClusterSurvey.Own {
    private static final Logger LOG = LoggerFactory.getLogger(MoveRunner.class);
    /** The time for the brokers to learn of new throttles before the copying starts. */
    private static final long THROTTLE_LEAD_MS = 200;

    private static final long AFTER_REFUSAL_MS = 60_000;

    private final BalancerParts parts;
    private final StoredState stored;
    private final ClusterCalls calls;
    private final Loop loop;
    private final Restarts restarts;
    private final BalancerMetrics metrics;
    private final WriteRates rates;
    private final ThrottleKeeper throttles;
    private final long afterUndoMs;
    private final MoveQueue queue = new MoveQueue();
    private final Map<TopicPartition, RunningMove> running = new TreeMap<>();
    private final Set<TopicPartition> cancelled = new HashSet<>();
    private final Map<TopicPartition, Long> avoidedUntilMs = new HashMap<>();
    /** The log directories that had no room for a copy. */
    private final Map<String, Long> fullUntilMs = new TreeMap<>();

    private SharedVolumes volumes = SharedVolumes.NONE;
    private boolean dropped;
    private @Nullable Long relievedMs;

    MoveRunner(BalancerParts parts, StoredState stored, WriteRates rates) {
        this.parts = parts;
        this.stored = stored;
        this.calls = parts.calls();
        this.loop = parts.loop();
        this.restarts = parts.restarts();
        this.metrics = parts.metrics();
        this.rates = rates;
        this.throttles = new ThrottleKeeper(stored, parts.configs(), loop);
        this.afterUndoMs = parts.config().get(BarnabasConfigs.BALANCER_RESTART_GRACE_MS);
        stored.get().moves().forEach(move -> running.put(move.partition(), new RunningMove(move, loop.nowMs())));
    }

    /** Replaces the moves that have not started. */
    void enqueue(List<Move> moves, ClusterSurvey survey) {
        queue.replace(moves, survey.operatorsCopies());
        volumes = survey.volumes();
        dropped = false;
    }

    /** Drops the moves that have not started. */
    void clearQueue() {
        dropped |= !queue.moves().isEmpty();
        queue.replace(List.of(), Map.of());
    }

    Collection<Move> queued() {
        return queue.moves();
    }

    Collection<RunningMove> runningMoves() {
        return running.values();
    }

    @Override
    public @Nullable Move running(TopicPartition partition) {
        RunningMove run = running.get(partition);
        return run == null ? null : run.move;
    }

    @Override
    public boolean avoids(TopicPartition partition) {
        Long untilMs = avoidedUntilMs.get(partition);
        return untilMs != null && untilMs > loop.nowMs();
    }

    @Override
    public Demotions demotions() {
        return stored.demotions();
    }

    /** A sentence for each volume that has lately had no room for a copy. */
    List<String> fullVolumes() {
        fullUntilMs.values().removeIf(untilMs -> untilMs <= loop.nowMs());
        return fullUntilMs.keySet().stream()
                .map(dir -> "The volume of " + dir + " is too full. Copies to it wait or are cancelled.")
                .toList();
    }

    /** Whether some moves of the last plan have not started, or have not been completed. */
    boolean isPlanUnfinished() {
        return dropped || !queue.moves().isEmpty();
    }

    /** Whether it has taken a replica from a full volume within this time. */
    boolean hasRelievedVolume(long withinMs) {
        return relievedMs != null && loop.nowMs() - relievedMs < withinMs;
    }

    /** Whether moves run, or their rates are still set. */
    boolean isMoving() {
        return !running.isEmpty()
                || !stored.get().moves().isEmpty()
                || !stored.get().throttleRates().isEmpty();
    }

    /** Runs one round, and returns whether a move has started or ended. Only one round may run at a time. */
    CompletableFuture<Boolean> round(boolean mayStart) {
        assert loop.inLoop();
        avoidedUntilMs.values().removeIf(untilMs -> untilMs <= loop.nowMs());
        List<Move> candidates = mayStart ? queue.next(moves()) : List.of();
        Set<TopicPartition> partitions = new TreeSet<>();
        Set<Integer> brokers = new TreeSet<>();
        Stream.concat(moves().stream(), candidates.stream()).forEach(move -> {
            partitions.add(move.partition());
            brokers.addAll(move.from());
            brokers.addAll(move.to());
        });
        stored.get().throttledReplicas().forEach(replica -> partitions.add(replica.partition()));
        if (partitions.isEmpty() && !isMoving()) {
            return CompletableFuture.completedFuture(false);
        }
        brokers.retainAll(calls.metadata().brokers().keySet());
        return calls.logDirs(brokers, partitions).thenCompose(logDirs -> stored.read(partitions)
                .thenCompose(states -> new Round(states, logDirs).run(candidates)));
    }

    private List<Move> moves() {
        return running.values().stream().map(run -> run.move).toList();
    }

    private long writeRate(Move move) {
        long observed = requireNonNull(running.get(move.partition())).writeRate();
        return Math.max(observed, rates.of(move.partition()));
    }

    private void end(RunningMove run, @Nullable String failure, long avoidMs) {
        Move move = run.move;
        if (!running.remove(move.partition(), run)) {
            return;
        }
        cancelled.remove(move.partition());
        metrics.onMoveEnded(run.copiedBytes(), failure == null);
        if (failure == null) {
            LOG.info("Moved {} from {} to {}", move.partition(), move.from(), move.to());
            relievedMs = move.goal() == Goal.VOLUMES ? Long.valueOf(loop.nowMs()) : relievedMs;
        } else {
            LOG.info("The move of {} from {} to {} has ended: {}", move.partition(), move.from(), move.to(), failure);
            drop(move, avoidMs);
        }
    }

    private void drop(Move move, long avoidMs) {
        dropped = true;
        avoidedUntilMs.merge(move.partition(), loop.nowMs() + avoidMs, Math::max);
    }

    /** Whether a planned move may still start. The plan may be a minute old, and was made from metadata that lags behind the store. */
    private boolean isSafe(Move move, @Nullable PartitionImage state, IntPredicate hasCaughtUp) {
        Set<Integer> live = calls.metadata().brokers().keySet();
        Set<Integer> drained = stored.orders().drained();
        if (state == null
                || state.assignment().isBeingReassigned()
                || !state.replicas().equals(move.from())
                || !ClusterSurvey.isHealthy(state, live, drained)
                || !move.keepsOnly(state.isr())
                || !live.containsAll(move.to())
                || !(move.changesFactor() ? isOrdered(move) : Racks.isAsSafe(racks(move.from()), racks(move.to())))
                || !Collections.disjoint(move.copies().keySet(), drained)) {
            return false;
        }
        Set<Integer> changed = new HashSet<>(move.copies().keySet());
        move.from().stream().filter(id -> !move.to().contains(id)).forEach(changed::add);
        if (!move.from().get(0).equals(move.to().get(0))) {
            changed.addAll(List.of(move.from().get(0), move.to().get(0)));
        }
        boolean requested = move.goal() == Goal.DRAIN || move.changesFactor();
        return changed.stream()
                .allMatch(id -> drained.contains(id)
                        || (live.contains(id)
                                ? restarts.remainingMs(id) == 0 || (requested && hasCaughtUp.test(id))
                                : move.lowersFactor() && restarts.isDown(id)));
    }

    /** Whether the replication factor after a move is still the one that is ordered for its topic. */
    private boolean isOrdered(Move move) {
        String topic = move.partition().topic();
        Factor factor = stored.orders().factors().get(topic);
        return factor != null
                && factor.replicas() == move.to().size()
                && factor.isFor(calls.metadata().topic(topic));
    }

    /** The racks of live brokers. The plan does not know that of a broker that has returned since. */
    private List<Optional<String>> racks(List<Integer> replicas) {
        return replicas.stream()
                .map(calls.metadata().brokers()::get)
                .filter(Objects::nonNull)
                .map(BrokerRegistration::rack)
                .toList();
    }

    /**
     * Whether a move's reassignment may be cancelled. Cancelling removes the new replicas, so it must not take in-sync replicas that the
     * partition needs.
     */
    private static boolean mayCancel(RunningMove run, @Nullable PartitionImage state) {
        return state != null
                && run.isOurs(state.assignment())
                && (state.isr().containsAll(run.move.from()) || Collections.disjoint(state.isr(), run.move.added()));
    }

    /** One look at the partitions, and what follows from it. */
    private final class Round {
        private final Map<TopicPartition, PartitionImage> states;
        private final Map<Integer, LogDirs> logDirs;
        private final CopyBudget budget;
        private final List<RunningMove> starts = new ArrayList<>();
        private final List<RunningMove> cancels = new ArrayList<>();
        private final Set<TopicPartition> elections = new TreeSet<>();
        /** It takes a look at all partitions, so it is only found out if a move involves a broker that has restarted. */
        private @Nullable Set<Integer> lagging;

        Round(Map<TopicPartition, PartitionImage> states, Map<Integer, LogDirs> logDirs) {
            this.states = states;
            this.logDirs = logDirs;
            this.budget = new CopyBudget(logDirs, volumes);
        }

        CompletableFuture<Boolean> run(List<Move> candidates) {
            int before = running.size();
            List.copyOf(running.values()).forEach(this::follow);
            boolean ended = running.size() < before;
            candidates.stream().filter(queue::remove).forEach(this::admit);
            Set<TopicPartition> reassigned = new HashSet<>(states.keySet());
            reassigned.removeIf(
                    name -> !requireNonNull(states.get(name)).assignment().isBeingReassigned());
            return stored.change(state -> state.withMoves(moves()))
                    .thenCompose(nothing -> throttles.reconcile(MoveRunner.this::writeRate, reassigned))
                    .thenCompose(changed -> loop.delay(changed && !starts.isEmpty() ? THROTTLE_LEAD_MS : 0))
                    .thenCompose(nothing -> moveBetweenDirs())
                    .thenCompose(nothing -> keepMinIsr())
                    .thenCompose(nothing -> reassign())
                    .thenCompose(nothing -> calls.electPreferred(elections))
                    .thenApply(nothing -> ended || !candidates.isEmpty() || !elections.isEmpty());
        }

        private boolean hasCaughtUp(int broker) {
            if (lagging == null) {
                lagging = ClusterSurvey.lagging(calls.metadata(), MoveRunner.this);
            }
            return !lagging.contains(broker);
        }

        private void follow(RunningMove run) {
            TopicPartition name = run.move.partition();
            PartitionImage state = states.get(name);
            Phase phase = run.follow(state, calls.metadata().partition(name), logDirs, restarts::isDown, loop.nowMs());
            if (phase == Phase.COMPLETED) {
                end(run, null, 0);
            } else if (phase == Phase.LOST) {
                end(run, "it has not started, or its topic was deleted", 0);
            } else if (phase == Phase.UNDONE && cancelled.contains(name)) {
                end(run, "the balancer has cancelled it", 0);
            } else if (phase == Phase.UNDONE) {
                end(run, "somebody has cancelled or replaced it", afterUndoMs);
            } else if (phase == Phase.SETTLING && run.needsElection(requireNonNull(state))) {
                // Apache's controller would elect a demoted broker.
                if (!demotions().demoted().contains(run.move.to().get(0))) {
                    elections.add(name);
                }
            } else if (phase == Phase.COPYING
                    && (isUnwanted(run.move)
                            || lacksRoom(run.move, budget.tooFullToFinish(run.move))
                            || run.withoutDrained(state, stored.orders().drained(), MoveRunner.this::racks)
                                    .isPresent())) {
                cancels.add(run);
                cancelled.add(name);
            }
        }

        private boolean isUnwanted(Move move) {
            return stored.orders().mode() == Mode.OFF
                    || !Collections.disjoint(
                            move.copies().keySet(), stored.orders().drained())
                    || move.to().stream().anyMatch(restarts::isDown)
                    || move.from().stream().allMatch(restarts::isDown);
        }

        private void admit(Move move) {
            TopicPartition name = move.partition();
            if (running.containsKey(name)
                    || !isSafe(move, states.get(name), this::hasCaughtUp)
                    || !areTargetsUp(move)
                    || logDirs.values().stream().anyMatch(dirs -> dirs.futures().containsKey(name))) {
                drop(move, 0);
            } else if (!lacksRoom(move, budget.tooFullToStart(move, moves()))) {
                RunningMove run = new RunningMove(move, loop.nowMs());
                LOG.info(
                        "Moving {} from {} to {}, {} bytes, because {}",
                        name,
                        move.from(),
                        move.to(),
                        move.bytes(),
                        move.reason());
                running.put(name, run);
                starts.add(run);
            }
        }

        /** Whether the target brokers of a move have responded, and its target directories work. */
        private boolean areTargetsUp(Move move) {
            return logDirs.keySet().containsAll(move.to())
                    && move.copies().entrySet().stream().allMatch(copy -> requireNonNull(logDirs.get(copy.getKey()))
                            .dirs()
                            .containsKey(copy.getValue()));
        }

        /** Returns whether a full directory was found. If so, it drops the move and keeps the directory for the status. */
        private boolean lacksRoom(Move move, Optional<Location> full) {
            full.ifPresent(dir -> {
                if (!avoids(move.partition())) {
                    LOG.warn("{} cannot move for now, because the volume of {} is too full", move.partition(), dir);
                }
                fullUntilMs.put(dir.toString(), loop.nowMs() + AFTER_REFUSAL_MS);
                drop(move, AFTER_REFUSAL_MS);
            });
            return full.isPresent();
        }

        /**
         * Starts and cancels moves between log directories, and chooses the directories of new replicas. A move between directories is
         * cancelled by a move to the old one.
         */
        private CompletableFuture<Void> moveBetweenDirs() {
            Map<Integer, Map<String, Set<TopicPartition>>> wanted = new TreeMap<>();
            starts.forEach(run -> run.move.copies().forEach((broker, dir) -> {
                if (requireNonNull(logDirs.get(broker)).dirs().size() > 1) {
                    add(wanted, broker, dir, run.move.partition());
                }
            }));
            cancels.forEach(run -> run.move.betweenDirs().forEach(broker -> {
                LogDirs dirs = logDirs.get(broker);
                LogDirs.Log log = dirs == null ? null : dirs.logs().get(run.move.partition());
                if (log != null
                        && requireNonNull(dirs)
                                .destination(run.move.partition())
                                .equals(run.move.copies().get(broker))) {
                    add(wanted, broker, log.dir(), run.move.partition());
                }
            }));
            List<CompletableFuture<Void>> answers = new ArrayList<>();
            wanted.forEach((broker, byDir) -> byDir.forEach((dir, partitions) ->
                    answers.add(calls.moveToDir(broker, dir, partitions).thenAccept(this::onRefusals))));
            return Futures.all(answers);
        }

        private static void add(
                Map<Integer, Map<String, Set<TopicPartition>>> wanted,
                int broker,
                String dir,
                TopicPartition partition) {
            wanted.computeIfAbsent(broker, id -> new TreeMap<>())
                    .computeIfAbsent(dir, path -> new TreeSet<>())
                    .add(partition);
        }

        /**
         * Ends the moves that would leave fewer replicas than min.insync.replicas, which may have risen since the plan. Counting replicas
         * is enough: Apache's controller and ours remove a replica only at a moment when all that stay are in sync.
         */
        private CompletableFuture<Void> keepMinIsr() {
            List<RunningMove> lowering =
                    starts.stream().filter(run -> run.move.lowersFactor()).toList();
            Set<String> topics = new TreeSet<>();
            lowering.forEach(run -> topics.add(run.move.partition().topic()));
            return MinIsrLimits.find(parts, topics).thenAccept(minIsrs -> {
                for (RunningMove run : lowering) {
                    if (!minIsrs.allow(
                            run.move.partition().topic(), run.move.to().size())) {
                        starts.remove(run);
                        end(run, "min.insync.replicas is too high or unknown", 0);
                    }
                }
            });
        }

        /**
         * Starts and cancels reassignments. Kafka's protocol replaces a reassignment unconditionally. So this reads the partitions again
         * just before the request, which leaves an operator's request only one round trip to collide. The read also fails if another broker
         * has been elected.
         */
        private CompletableFuture<Void> reassign() {
            Set<TopicPartition> partitions = new TreeSet<>();
            starts.removeIf(run -> run.move.to().equals(run.move.from()));
            Stream.concat(starts.stream(), cancels.stream()).forEach(run -> partitions.add(run.move.partition()));
            if (partitions.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            return stored.read(partitions).thenCompose(latest -> {
                Map<TopicPartition, List<Integer>> targets = new TreeMap<>();
                for (RunningMove run : starts) {
                    if (isSafe(run.move, latest.get(run.move.partition()), this::hasCaughtUp)) {
                        targets.put(run.move.partition(), run.move.to());
                    } else {
                        end(run, "the partition or its brokers have changed", 0);
                    }
                }
                for (RunningMove run : cancels) {
                    PartitionImage state = latest.get(run.move.partition());
                    run.withoutDrained(state, stored.orders().drained(), MoveRunner.this::racks)
                            .or(() -> mayCancel(run, state) ? Optional.of(List.of()) : Optional.empty())
                            .ifPresent(target -> targets.put(run.move.partition(), target));
                }
                return calls.reassign(targets).thenAccept(refusals -> {
                    onRefusals(refusals);
                    starts.forEach(RunningMove::onAccepted);
                });
            });
        }

        private void onRefusals(Map<TopicPartition, Errors> refusals) {
            for (RunningMove run : List.copyOf(starts)) {
                Errors error = refusals.get(run.move.partition());
                if (error != null && error != Errors.REQUEST_TIMED_OUT) {
                    starts.remove(run);
                    end(run, "it was refused with " + error.name(), AFTER_REFUSAL_MS);
                }
            }
        }
    }
}
