package io.barnabas.common.concurrent;

import java.util.concurrent.ThreadFactory;

/**
 * A thread that serves all partitions and cannot be replaced, such as a timer. It hands a partition's work to other threads, because the
 * partition's disk may hang.
 */
public interface SharedThread {
    /** Whether the calling thread is one. */
    static boolean isCurrent() {
        return Thread.currentThread() instanceof SharedThread;
    }

    /** Creates daemon threads of this kind. */
    static ThreadFactory named(String name) {
        final class Marked extends Thread implements SharedThread {
            Marked(Runnable task) {
                super(task, name);
                setDaemon(true);
            }
        }
        return Marked::new;
    }
}
