package io.barnabas.simulation.disk;

import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.LeaderAppend;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.log.TierStart;
import io.barnabas.storage.log.UnifiedLog;
import java.util.List;
import java.util.concurrent.Executor;

/** A real log with its files for the checker. It adds the faults that are not those of a file: errors and slow threads. */
public final class WatchedLog extends ForwardingLog {
    private final UnifiedLog real;
    private final LogFiles files;
    private final SimDisk disk;
    private final SimDiskThreads threads;
    private final String recoveryDefect;
    private int truncations;

    WatchedLog(UnifiedLog real, LogFiles files, SimDisk disk, SimDiskThreads threads) {
        super(real);
        this.real = real;
        this.files = files;
        this.disk = disk;
        this.threads = threads;
        this.recoveryDefect = files.onOpened(real);
    }

    public UnifiedLog real() {
        return real;
    }

    public LogFiles files() {
        return files;
    }

    /** Describes what was wrong with the log when the broker got it. Null if nothing was. */
    public String recoveryDefect() {
        return recoveryDefect;
    }

    /** Counts truncations. Readers that have cached records must read again. */
    public int truncations() {
        return truncations;
    }

    @Override
    public LogAppendInfo appendAsLeader(MemoryRecords records, int leaderEpoch, AppendContext context) {
        disk.throwIfAppendFails(real.topicPartition(), records);
        return real.appendAsLeader(records, leaderEpoch, context);
    }

    @Override
    public void appendAsLeader(List<LeaderAppend> appends, int leaderEpoch) {
        if (disk.breaksAppends()) {
            // One by one, so that each can fail.
            super.appendAsLeader(appends, leaderEpoch);
        } else {
            real.appendAsLeader(appends, leaderEpoch);
        }
    }

    @Override
    public LogAppendInfo appendAsFollower(MemoryRecords records, long leaderHighWatermark) {
        disk.throwIfAppendFails(real.topicPartition(), records);
        files.onCopy(records);
        return real.appendAsFollower(records, leaderHighWatermark);
    }

    @Override
    public void setAsideFrom(long offset) {
        long end = real.logEndOffset();
        real.setAsideFrom(offset);
        truncations += real.logEndOffset() < end ? 1 : 0;
    }

    @Override
    public void truncateTo(long offset) {
        truncations += offset < real.logEndOffset() ? 1 : 0;
        real.truncateTo(offset);
    }

    @Override
    public void truncateFullyAndStartAt(long offset) {
        truncations++;
        real.truncateFullyAndStartAt(offset);
    }

    @Override
    public void startFromTier(long logStartOffset, TierStart start) {
        truncations++;
        real.startFromTier(logStartOffset, start);
    }

    /** Only the first directory is ever slow, so that the same broker also has partitions that are not. */
    @Override
    public boolean appendsMayBlock() {
        return threads.isSlow() && real.logDir().path().equals(disk.paths().get(0))
                || threads.isFrozen(real.logDir())
                || real.appendsMayBlock();
    }

    @Override
    public Executor diskThreads() {
        return threads.of(real.logDir());
    }
}
