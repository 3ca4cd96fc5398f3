package io.barnabas.coordination.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.store.MetadataStore.SessionStateListener;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a broker's copy of stored state up to date, such as its ACLs. It applies the changes that notifications name. It loads
 * the whole state if a change may have been missed: in a new session, after a long time without a connection, and after any
 * failure, until a load succeeds.
 *
 * <p>All reads run in one queue, so that none overwrites the result of a later one. A task must never wait for another task.
 */
public final class ChangeFollower {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.common.ZkNodeChangeNotificationListener");
    private static final Backoff BACKOFF = new Backoff(1_000, 30_000);

    /** An asynchronous step that does not block. */
    @FunctionalInterface
    public interface Task extends Supplier<CompletableFuture<Void>> {}

    /**
     * The state to follow.
     *
     * @param name the state's name in the log and the metric
     * @param paths znodes that are created before a load if they are missing, parents first
     * @param load reads and applies the whole state
     */
    public record State(String name, List<String> paths, List<NotificationFolder> folders, Task load) {}

    private final MetadataStore store;
    private final Time time;
    private final ScheduledExecutorService timer;
    private final Metrics metrics;
    private final State state;
    private final CompletableFuture<Void> firstUpdate = new CompletableFuture<>();

    @GuardedBy("this")
    private CompletableFuture<Void> lastTask = CompletableFuture.completedFuture(null);

    @GuardedBy("this")
    private boolean started;

    @GuardedBy("this")
    private boolean connected = true;
    /** Whether a read has failed since the last complete load. */
    @GuardedBy("this")
    private boolean failed;

    @GuardedBy("this")
    private boolean retryScheduled;

    @GuardedBy("this")
    private int retries;
    /** The load of the next update. */
    @GuardedBy("this")
    private @Nullable Task nextLoad;
    /** The monotonic time since which an update waits in the queue. At most one waits. */
    @GuardedBy("this")
    private @Nullable Long queuedNs;
    /** The monotonic time since which the copy may lack a change. */
    @GuardedBy("this")
    private @Nullable Long outdatedNs;

    public ChangeFollower(
            MetadataStore store, Time time, ScheduledExecutorService timer, Metrics metrics, State state) {
        this.store = store;
        this.time = time;
        this.timer = timer;
        this.metrics = metrics;
        this.state = state;
        store.addSessionStateListener(new Sessions());
    }

    /**
     * Begins to follow. Call once.
     *
     * @param firstLoad the state's load, or an empty task if the caller reads the state after this call
     * @return the outcome of the first attempt; a failed one is repeated nevertheless
     */
    public CompletableFuture<Void> start(Task firstLoad) {
        synchronized (this) {
            started = true;
        }
        metrics.gauge(MetricName.of("kafka.server", "StoredState", "AgeMs").with("state", state.name()), this::ageMs);
        requestUpdate(firstLoad);
        return firstUpdate;
    }

    /** How long the copy may have lacked a change. It is 0 while the store is connected and all its changes are applied. */
    private synchronized long ageMs() {
        return outdatedNs == null ? 0 : TimeUnit.NANOSECONDS.toMillis(time.nanoseconds() - outdatedNs);
    }

    /** Runs the task when all earlier ones have ended. */
    public void enqueue(Task task) {
        // Keeps the task from starting under the lock, and before it is the last one.
        CompletableFuture<Void> enqueued = new CompletableFuture<>();
        synchronized (this) {
            lastTask = CompletableFuture.allOf(lastTask, enqueued)
                    .thenCompose(nothing -> task.get())
                    .exceptionally(thrown -> null);
        }
        enqueued.complete(null);
    }

    /**
     * Queues an update, unless one is waiting already.
     *
     * @param load null if the notifications are enough
     */
    private void requestUpdate(@Nullable Task load) {
        synchronized (this) {
            if (!started) {
                return;
            }
            markOutdated();
            if (load != null) {
                nextLoad = load;
            }
            if (queuedNs != null) {
                return;
            }
            queuedNs = time.nanoseconds();
        }
        enqueue(() -> new Update(takeLoad()).run());
    }

    private synchronized void markOutdated() {
        if (outdatedNs == null) {
            outdatedNs = time.nanoseconds();
        }
    }

    private synchronized @Nullable Task takeLoad() {
        Task load = nextLoad;
        nextLoad = null;
        queuedNs = null;
        return load;
    }

    private synchronized void onUpdated(boolean loaded) {
        if (loaded) {
            failed = false;
            retries = 0;
        }
        if (connected && !failed && nextLoad == null) {
            outdatedNs = queuedNs;
        }
    }

    private synchronized void onFailed(Throwable failure) {
        failed = true;
        LOG.warn(
                "Could not update the {} from ZooKeeper. The last known ones stay in effect. Reading all of them again"
                        + " within {} ms",
                state.name(),
                BACKOFF.afterFailures(retries + 1),
                failure);
        if (!retryScheduled) {
            retryScheduled = true;
            timer.schedule(this::retry, BACKOFF.afterFailures(retries + 1), TimeUnit.MILLISECONDS);
        }
    }

    private void retry() {
        synchronized (this) {
            retryScheduled = false;
            if (!failed) {
                return;
            }
            retries++;
        }
        requestUpdate(state.load());
    }

    /** One pass over the folders. A step that fails does not stop the next ones, because these may revoke a permission. */
    private final class Update {
        private final @Nullable Task load;
        private final List<Task> changes = new ArrayList<>();
        private @Nullable Throwable failure;

        Update(@Nullable Task load) {
            this.load = load;
        }

        CompletableFuture<Void> run() {
            List<Task> steps = new ArrayList<>();
            if (load != null) {
                steps.add(
                        () -> StoreFutures.repeatIfUnanswered(() -> StoreFutures.createMissing(store, state.paths())));
            }
            // All at once, so that they precede a read that follows the start.
            steps.add(() -> Futures.all(state.folders().stream().map(this::list).toList()));
            if (load != null) {
                steps.add(load);
            }
            // A successful load includes the changes that were listed before it.
            steps.add(() -> runAll(load != null && failure == null ? List.of() : changes));
            return runAll(steps).thenRun(this::end);
        }

        private CompletableFuture<Void> list(NotificationFolder folder) {
            return folder.listNew(() -> requestUpdate(null))
                    .thenAccept(names -> names.forEach(name -> changes.add(() -> folder.apply(name))));
        }

        private CompletableFuture<Void> runAll(List<Task> steps) {
            CompletableFuture<Void> chain = CompletableFuture.completedFuture(null);
            for (Task step : steps) {
                chain = chain.thenCompose(nothing -> step.get()).exceptionally(thrown -> {
                    failure = failure == null ? Futures.cause(thrown) : failure;
                    return null;
                });
            }
            return chain;
        }

        private void end() {
            if (failure == null) {
                onUpdated(load != null);
                firstUpdate.complete(null);
            } else {
                firstUpdate.completeExceptionally(failure);
                onFailed(failure);
            }
        }
    }

    private final class Sessions implements SessionStateListener {
        @Override
        public void onSuspended() {
            synchronized (ChangeFollower.this) {
                connected = false;
                markOutdated();
            }
        }

        @Override
        public void onReconnected() {
            boolean missed;
            synchronized (ChangeFollower.this) {
                connected = true;
                missed = failed || ageMs() > NotificationFolder.LIFETIME_MS;
            }
            requestUpdate(missed ? state.load() : null);
        }

        @Override
        public void onLost() {
            onSuspended();
        }

        @Override
        public void onNewSession(long sessionId) {
            synchronized (ChangeFollower.this) {
                connected = true;
            }
            state.folders().forEach(NotificationFolder::forgetWatch);
            requestUpdate(state.load());
        }
    }
}
