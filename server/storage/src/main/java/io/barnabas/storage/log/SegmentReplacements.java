package io.barnabas.storage.log;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Lets the log cleaner replace segments. A truncation, a closed log and a change of the cleanup policy do not wait for
 * a running cleaning but abort it. Thread-safe.
 */
public final class SegmentReplacements {
    private final LogLock lock;
    private final LocalLog local;
    private final LogOffsets offsets;
    private final SegmentDeleter deleter;
    private final LogAppender appender;
    private volatile @Nullable SegmentReplacement current;
    private volatile Runnable truncationListener = () -> {};

    SegmentReplacements(
            LogLock lock, LocalLog local, LogOffsets offsets, SegmentDeleter deleter, LogAppender appender) {
        this.appender = appender;
        this.lock = lock;
        this.local = local;
        this.offsets = offsets;
        this.deleter = deleter;
    }

    /**
     * Begins a cleaning; to be closed. There is one at a time.
     *
     * @throws ReplacementAbortedException the log is closed, or another one runs
     */
    public SegmentReplacement begin() {
        return begin(() -> {});
    }

    /**
     * Begins a cleaning with a hook for tests.
     *
     * @param afterStep runs after each step that changes the directory, so that a test can crash there
     */
    SegmentReplacement begin(Runnable afterStep) {
        lock.lock();
        try {
            if (local.isClosed()) {
                throw new ReplacementAbortedException("The log for partition " + local.topicPartition() + " is closed");
            }
            if (current != null) {
                throw new ReplacementAbortedException(
                        "The segments of " + local.topicPartition() + " are being rewritten already");
            }
            current = new SegmentReplacement(lock, local, offsets, deleter, appender, this::end, afterStep);
            return current;
        } finally {
            lock.unlock();
        }
    }

    /** Aborts the running cleaning, if there is one. It makes no further changes to the log. */
    public void abort() {
        SegmentReplacement running = current;
        if (running != null) {
            running.abort();
        }
    }

    /** Sets the listener for truncations. It is called on the truncating thread. */
    public void setTruncationListener(Runnable listener) {
        truncationListener = listener;
    }

    void onTruncated() {
        abort();
        truncationListener.run();
    }

    /** Closes the files that are outside of the log until their next use. */
    void closeUntilUse() throws IOException {
        deleter.closeUntilUse();
        SegmentReplacement running = current;
        if (running != null) {
            running.closeUntilUse();
        }
    }

    void onDirectoryRenamed(Path directory) {
        SegmentReplacement running = current;
        if (running != null) {
            running.updateParentDir(directory);
        }
    }

    private void end() {
        current = null;
    }
}
