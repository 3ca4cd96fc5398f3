package io.barnabas.storage.log;

import java.util.concurrent.locks.ReentrantLock;

/**
 * The lock of a log. Appends and all other changes of its files hold it. So each wait for it and each use of it counts as an operation of
 * the {@link DiskWatch}.
 */
final class LogLock extends ReentrantLock {
    private static final long serialVersionUID = 1L;

    private final transient DiskWatch watch;

    LogLock(DiskWatch watch) {
        this.watch = watch;
    }

    @Override
    public void lock() {
        watch.begin();
        super.lock();
    }

    @Override
    public void unlock() {
        super.unlock();
        watch.end();
    }

    /** Takes the lock without the watch. No client waits for a log that is being loaded, and a long recovery is no hanging disk. */
    void lockForLoading() {
        super.lock();
    }

    void unlockAfterLoading() {
        super.unlock();
    }
}
