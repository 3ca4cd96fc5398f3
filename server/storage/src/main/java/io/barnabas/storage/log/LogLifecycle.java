package io.barnabas.storage.log;

import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes, renames and deletes one log. */
public final class LogLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");

    private final LogLock lock;
    private final LocalLog local;
    private final LeaderEpochFileCache epochs;
    private final ProducerState producers;
    private final SegmentReplacements replacements;

    LogLifecycle(
            LogLock lock,
            LocalLog local,
            LeaderEpochFileCache epochs,
            ProducerState producers,
            SegmentReplacements replacements) {
        this.lock = lock;
        this.local = local;
        this.epochs = epochs;
        this.producers = producers;
        this.replacements = replacements;
    }

    /** Writes a producer snapshot, cuts the files to size and closes them. */
    void close() {
        lock.lock();
        try {
            local.markClosed();
            replacements.abort();
            producers.snapshots().take(producers.manager(), true);
            local.close();
        } catch (IOException e) {
            throw local.failed("Error while closing log for " + local.topicPartition(), e);
        } finally {
            lock.unlock();
        }
    }

    /** Closes the files and leaves them as they are. */
    public void closeHandlers() {
        lock.lock();
        try {
            local.markClosed();
            replacements.abort();
            local.closeHandlers();
        } catch (IOException e) {
            LOG.warn("{} Error while closing files", local.logIdent(), e);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Renames the partition's directory, within its log directory; nothing is appended any more.
     *
     * @throws io.barnabas.common.protocol.ApiException KAFKA_STORAGE_ERROR if the rename fails
     */
    public void renameDir(String newName) {
        lock.lock();
        try {
            local.markClosed();
            replacements.abort();
            renameDirOfOpenLog(newName);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Renames the partition's directory within its log directory. The log stays usable.
     *
     * @throws io.barnabas.common.protocol.ApiException KAFKA_STORAGE_ERROR if the rename fails
     */
    public void renameDirOfOpenLog(String newName) {
        lock.lock();
        try {
            local.renameDir(newName, this::closeUntilUse);
            replacements.onDirectoryRenamed(local.directory());
            epochs.updateParent(local.directory());
            local.topicId().updateParent(local.directory());
            producers.snapshots().updateDirectory(local.directory());
        } catch (IOException e) {
            throw local.failed("Error while renaming dir for " + local.topicPartition(), e);
        } finally {
            lock.unlock();
        }
    }

    /** Closes all files until their next use. */
    void closeUntilUse() throws IOException {
        local.closeUntilUse();
        replacements.closeUntilUse();
    }

    /** Closes and deletes everything. */
    public void delete() throws IOException {
        lock.lock();
        try {
            local.markClosed();
            replacements.abort();
            replacements.closeUntilUse();
            local.deleteDir();
        } finally {
            lock.unlock();
        }
    }
}
