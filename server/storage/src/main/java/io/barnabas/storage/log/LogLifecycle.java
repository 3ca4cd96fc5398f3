package io.barnabas.storage.log;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes, renames and deletes one log. */
public final class LogLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");

    private final LogState log;
    private final LocalLog local;
    private final LogTopicId topicId;
    private final SegmentReplacements replacements;

    LogLifecycle(LogState log, LogTopicId topicId, SegmentReplacements replacements) {
        this.log = log;
        this.local = log.local;
        this.topicId = topicId;
        this.replacements = replacements;
    }

    /** Writes a producer snapshot, cuts the files to size and closes them. */
    void close() {
        log.lock.lock();
        try {
            log.close();
            replacements.abort();
            log.producers.snapshots().take(log.producers.manager(), true);
            local.close();
        } catch (IOException e) {
            throw log.failed("Error while closing log for " + log.topicPartition(), e);
        } finally {
            log.lock.unlock();
        }
    }

    /** Closes the files and leaves them as they are. */
    void closeHandlers() {
        log.lock.lock();
        try {
            log.close();
            replacements.abort();
            local.closeHandlers();
        } catch (IOException e) {
            LOG.warn("{} Error while closing files", local.logIdent(), e);
        } finally {
            log.lock.unlock();
        }
    }

    /**
     * Renames the partition's directory, within its log directory; nothing is appended any more.
     *
     * @throws io.barnabas.common.protocol.ApiException KAFKA_STORAGE_ERROR if the rename fails
     */
    public void renameDir(String newName) {
        log.lock.lock();
        try {
            log.close();
            replacements.abort();
            renameDirOfOpenLog(newName);
        } finally {
            log.lock.unlock();
        }
    }

    /**
     * Renames the partition's directory within its log directory. The log stays usable.
     *
     * @throws io.barnabas.common.protocol.ApiException KAFKA_STORAGE_ERROR if the rename fails
     */
    public void renameDirOfOpenLog(String newName) {
        log.lock.lock();
        try {
            local.renameDir(newName, this::closeUntilUse);
            replacements.onDirectoryRenamed(local.directory());
            log.epochs.updateParent(local.directory());
            topicId.updateParent(local.directory());
            log.producers.snapshots().updateDirectory(local.directory());
        } catch (IOException e) {
            throw log.failed("Error while renaming dir for " + log.topicPartition(), e);
        } finally {
            log.lock.unlock();
        }
    }

    /** Closes all files until their next use. The caller holds the lock. */
    void closeUntilUse() throws IOException {
        local.closeUntilUse();
        replacements.closeUntilUse();
    }

    /** Closes and deletes everything. */
    public void delete() throws IOException {
        log.lock.lock();
        try {
            log.close();
            replacements.abort();
            replacements.closeUntilUse();
            local.deleteDir();
        } finally {
            log.lock.unlock();
        }
    }
}
