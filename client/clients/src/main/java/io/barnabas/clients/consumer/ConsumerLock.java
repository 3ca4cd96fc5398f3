package io.barnabas.clients.consumer;

import java.util.ConcurrentModificationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Guards the consumer against concurrent use. A second application thread gets an exception. A lock keeps the heartbeat thread out during a
 * call, except while the call runs the application's code.
 */
final class ConsumerLock {
    private static final long NOBODY = -1;

    private final AtomicLong owner = new AtomicLong(NOBODY);
    private final ReentrantLock lock = new ReentrantLock();
    private int depth;
    private boolean closed;

    ReentrantLock lock() {
        return lock;
    }

    /**
     * Begins a call.
     *
     * @throws ConcurrentModificationException when a call of another thread runs
     * @throws IllegalStateException when the consumer is closed
     */
    void enter() {
        acquire();
        if (closed) {
            exit();
            throw new IllegalStateException("This consumer has already been closed.");
        }
    }

    /** Begins the closing call, which {@link #exitClosed} ends. Returns false if the consumer is already closed. */
    boolean enterToClose() {
        acquire();
        if (closed) {
            exit();
            return false;
        }
        return true;
    }

    /** Ends the closing call. All later calls are refused. */
    void exitClosed() {
        closed = true;
        exit();
    }

    private void acquire() {
        long thread = Thread.currentThread().getId();
        if (owner.get() != thread && !owner.compareAndSet(NOBODY, thread)) {
            throw new ConcurrentModificationException("The consumer is not safe for multi-threaded access. "
                    + "currentThread(name: " + Thread.currentThread().getName() + ", id: " + thread
                    + ") otherThread(id: " + owner.get() + ")");
        }
        depth++;
        lock.lock();
    }

    void exit() {
        lock.unlock();
        if (--depth == 0) {
            owner.set(NOBODY);
        }
    }

    /** Runs the application's code inside a call. Heartbeats continue meanwhile, and the code may call the consumer. */
    void runUnlocked(Runnable code) {
        int holds = lock.getHoldCount();
        for (int i = 0; i < holds; i++) {
            lock.unlock();
        }
        try {
            code.run();
        } finally {
            for (int i = 0; i < holds; i++) {
                lock.lock();
            }
        }
    }
}
