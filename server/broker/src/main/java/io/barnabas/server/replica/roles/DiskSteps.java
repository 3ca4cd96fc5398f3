package io.barnabas.server.replica.roles;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Failures;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.logs.PartitionLogs;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the steps of a controller's request that access disks, without waiting for a stalled one. The steps run in their order on one
 * worker thread, while the caller waits. A step of a partition whose disk is stalled is postponed. If a disk stalls during a step, the step
 * is left behind on its thread and is postponed too, and another worker continues.
 *
 * <p>At most one step of a partition runs at a time. A step that was left behind runs beside those of other partitions.
 */
public final class DiskSteps {
    private static final Logger LOG = LoggerFactory.getLogger("state.change.logger");
    /** How long a step may take while a disk is stalled. */
    private static final long TIMEOUT_MS = 500;
    /** The most steps that are left behind. Each keeps a thread. */
    private static final int MAX_LEFT_BEHIND = 64;

    /**
     * A step of one partition.
     *
     * @param partition null for a step that serves all directories, and skips stalled ones by itself
     * @param postponement notes that the work is still to be done. It must not block
     */
    public record Step(@Nullable TopicPartition partition, Supplier<Errors> work, Supplier<Errors> postponement) {}

    private final PartitionLogs logs;
    private final Set<Step> leftBehind = ConcurrentHashMap.newKeySet();
    private final Set<TopicPartition> busy = ConcurrentHashMap.newKeySet();
    private final Set<TopicPartition> postponed = ConcurrentHashMap.newKeySet();
    private volatile Executor workers = Runnable::run;
    private volatile Consumer<Step> lateListener = step -> {};

    DiskSteps(PartitionLogs logs) {
        this.logs = logs;
    }

    /**
     * Sets the threads. Until then, steps run on the caller's thread.
     *
     * @param threads start each task at once
     * @param onLateEnd receives a step that was left behind when it has ended, on its thread. {@link #release} must follow
     */
    public void useWorkers(Executor threads, Consumer<Step> onLateEnd) {
        workers = threads;
        lateListener = onLateEnd;
    }

    /** Runs or postpones the steps, and returns their results. One thread at a time may call it. */
    public List<Errors> run(List<Step> steps) {
        List<Errors> results = new ArrayList<>(steps.size());
        while (results.size() < steps.size()) {
            Worker worker = new Worker(steps, results);
            workers.execute(worker);
            worker.await();
        }
        return results;
    }

    /** Runs work that is repeated later anyway. Returns false if it has not run to its end. */
    public boolean tryRun(@Nullable TopicPartition partition, Runnable work) {
        Supplier<Errors> whole = () -> {
            work.run();
            return Errors.NONE;
        };
        return run(List.of(new Step(partition, whole, () -> Errors.KAFKA_STORAGE_ERROR)))
                        .get(0)
                == Errors.NONE;
    }

    /** Lets the partition of a step that was left behind have further steps. */
    public void release(Step late) {
        leftBehind.remove(late);
        if (late.partition() != null) {
            busy.remove(late.partition());
        }
    }

    /**
     * Takes the partitions with postponed steps that can run now. Until then all their steps are postponed, so that none overtakes
     * another.
     */
    public List<TopicPartition> takeReady() {
        List<TopicPartition> ready = postponed.stream()
                .filter(tp -> !busy.contains(tp) && !logs.diskState(tp).isStalled())
                .sorted()
                .toList();
        ready.forEach(postponed::remove);
        return ready;
    }

    boolean isPostponed(TopicPartition tp) {
        return postponed.contains(tp);
    }

    private boolean mustWait(@Nullable TopicPartition tp) {
        return tp != null && (postponed.contains(tp) || logs.diskState(tp).isStalled());
    }

    private Errors postpone(Step step) {
        if (step.partition() != null) {
            postponed.add(step.partition());
        }
        return step.postponement().get();
    }

    /** Runs the steps that have no result yet. */
    private final class Worker implements Runnable {
        private final List<Step> steps;

        @GuardedBy("this")
        private final List<Errors> results;

        @GuardedBy("this")
        private @Nullable Step current;

        @GuardedBy("this")
        private @Nullable RuntimeException failure;

        @GuardedBy("this")
        private boolean ended;

        Worker(List<Step> steps, List<Errors> results) {
            this.steps = steps;
            this.results = results;
        }

        @Override
        public void run() {
            Step step = null;
            try {
                for (step = next(); step != null; step = next()) {
                    if (!complete(step.work().get())) {
                        lateListener.accept(step);
                        return;
                    }
                }
            } catch (RuntimeException | Error thrown) {
                RuntimeException e = Failures.triage(thrown);
                if (!fail(e)) {
                    LOG.error("A state change failed after it had waited for its disk", e);
                    lateListener.accept(step);
                }
            }
        }

        /** Returns the next step that can run, and postpones those before it. Null at the end. */
        private synchronized @Nullable Step next() {
            while (results.size() < steps.size()) {
                Step step = steps.get(results.size());
                if (!mustWait(step.partition())) {
                    current = step;
                    return step;
                }
                results.add(postpone(step));
            }
            end();
            return null;
        }

        /** Returns false if the step was left behind. */
        private synchronized boolean complete(Errors result) {
            current = null;
            return !ended && results.add(result);
        }

        /** Returns false if the step was left behind. */
        private synchronized boolean fail(RuntimeException e) {
            if (ended) {
                return false;
            }
            failure = e;
            end();
            return true;
        }

        @GuardedBy("this")
        private void end() {
            ended = true;
            notifyAll();
        }

        /** Returns when all steps have results, or one was left behind. */
        synchronized void await() {
            assert ThreadRules.mayBlock();
            while (!ended) {
                int before = results.size();
                try {
                    wait(TIMEOUT_MS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IllegalStateException("Interrupted while waiting for a state change", e);
                }
                Step stuck = !ended && results.size() == before ? current : null;
                if (stuck != null && logs.isAnyDiskStalled() && leftBehind.size() < MAX_LEFT_BEHIND) {
                    leaveBehind(stuck);
                }
            }
            if (failure != null) {
                throw failure;
            }
        }

        @GuardedBy("this")
        private void leaveBehind(Step step) {
            ended = true;
            leftBehind.add(step);
            if (step.partition() != null) {
                busy.add(step.partition());
            }
            results.add(postpone(step));
        }
    }
}
