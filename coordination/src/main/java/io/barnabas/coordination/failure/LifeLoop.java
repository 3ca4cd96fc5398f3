package io.barnabas.coordination.failure;

import io.barnabas.common.Failures;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A loop whose tasks belong to one registration of this broker. Tasks and callbacks of an earlier registration are
 * dropped. {@link #newLife}, {@link #later} and the wrappers are called on the loop only.
 */
final class LifeLoop {
    private static final Logger LOG = LoggerFactory.getLogger(FailureDetector.class);

    private final ScheduledExecutorService loop;
    private int life;

    LifeLoop(ScheduledExecutorService loop) {
        this.loop = loop;
    }

    /** Drops everything that was begun before. */
    void newLife() {
        life++;
    }

    /** Runs on the loop; from any thread. */
    void execute(Runnable work) {
        try {
            loop.execute(guarded(work));
        } catch (RejectedExecutionException e) {
            LOG.debug("The loop has ended", e);
        }
    }

    /** Runs the task after that many milliseconds if the registration is still the same. */
    void later(long delayMs, Runnable work) {
        int begun = life;
        Runnable inLife = () -> {
            if (life == begun) {
                work.run();
            }
        };
        try {
            loop.schedule(guarded(inLife), delayMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("The loop has ended", e);
        }
    }

    /** Handles a future's result on the loop if the registration is still the same. */
    <T> BiConsumer<T, Throwable> inLife(BiConsumer<T, Throwable> then) {
        int begun = life;
        return (value, thrown) -> execute(() -> {
            if (life == begun) {
                then.accept(value, thrown);
            }
        });
    }

    /** Handles a watch on the loop if the registration is still the same. */
    Runnable inLife(Runnable work) {
        int begun = life;
        return () -> execute(() -> {
            if (life == begun) {
                work.run();
            }
        });
    }

    private static Runnable guarded(Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                LOG.error("Error in the failure detector. Continuing with the next event", Failures.triage(e));
            }
        };
    }
}
