package io.barnabas.server.network;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Failures;
import io.barnabas.server.plugin.PluginException;
import io.barnabas.server.plugin.PluginPool;
import io.barnabas.server.plugin.PluginTask;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the steps of one request that call plugins on a {@link PluginPool}, one step at a time. It is also the request's executor:
 * tasks for the event loop wait until the step has ended. So a handler is alone with its request, as it is on the event loop.
 *
 * <p>If a plugin fails, the connection is closed at once. The request ends only when its step does, which may still use its bytes.
 */
final class PluginRequest implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.network.Processor");

    /** The request. Each method is called on any thread. */
    interface Owner {
        /** Reports that a step has thrown, for another reason than a plugin. */
        void onStepFailure(Throwable failure);

        /** Reports the time that the plugins of an ended step have taken. */
        void onPluginTime(String className, long durationNs);

        /** Whether it still makes sense to execute it. */
        boolean isWanted();

        /** Closes the connection. The request must not be executed. */
        void abort(String reason);

        /** Ends the request after {@link #abort}, unless it has ended. */
        void abandon();
    }

    private final Executor eventLoop;
    private final Owner owner;

    /** The pool of the latest step. */
    private volatile @Nullable PluginPool pool;

    /** The tasks that wait for the end of the current step; null between steps. */
    @GuardedBy("this")
    private @Nullable List<Runnable> deferred;

    /** Whether a plugin's failure has aborted the request. */
    @GuardedBy("this")
    private boolean aborted;

    PluginRequest(Executor eventLoop, Owner owner) {
        this.eventLoop = eventLoop;
        this.owner = owner;
    }

    /** Runs this and later steps on these threads. */
    void submit(PluginPool threads, Runnable work) {
        pool = threads;
        submit(work);
    }

    /** Runs a step after the current one, never on the calling thread: that may be working for a partition. */
    void submit(Runnable work) {
        synchronized (this) {
            if (deferred != null) {
                deferred.add(() -> submit(work));
                return;
            }
            if (aborted) {
                return;
            }
            deferred = new ArrayList<>(4);
        }
        requireNonNull(pool).execute(new Step(work));
    }

    @Override
    public synchronized void execute(Runnable task) {
        if (deferred == null) {
            eventLoop.execute(task);
        } else {
            deferred.add(task);
        }
    }

    private synchronized void abort(PluginException cause) {
        if (!aborted) {
            aborted = true;
            owner.abort(String.valueOf(cause.getMessage()));
        }
    }

    private synchronized void endStep() {
        List<Runnable> tasks = requireNonNull(deferred);
        deferred = null;
        try {
            tasks.forEach(eventLoop::execute);
        } catch (RejectedExecutionException e) {
            LOG.debug("A request is dropped, because the socket server is shut down");
        }
    }

    private final class Step extends PluginTask {
        private final Runnable work;

        Step(Runnable work) {
            this.work = work;
        }

        @Override
        protected void run() {
            try {
                work.run();
            } catch (PluginException e) {
                throw e;
            } catch (RuntimeException | Error e) {
                if (failure() == null) {
                    owner.onStepFailure(e);
                    Failures.triage(e);
                }
            }
        }

        @Override
        protected boolean isWanted() {
            return owner.isWanted();
        }

        @Override
        protected void onFailure(PluginException cause) {
            abort(cause);
        }

        @Override
        protected void onEnd() {
            owner.onPluginTime(slowestPlugin(), pluginNs());
            if (failure() != null) {
                // Before the request ends: the connection's next request must not overtake it.
                abort(failure());
                owner.abandon();
            }
            endStep();
        }
    }
}
