package io.barnabas.storage.log;

import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;

/**
 * Adds, rewraps and removes the key of an open log, for the one thread that follows the settings. A log that is created or loaded gets
 * its key before its first append. One whose setting changes writes plain records until this thread has got the key.
 */
public final class LogEncryption {
    private final LogState log;
    private final LocalLog local;
    private final LogKeys keys;
    private boolean hasUnusedKeyFile;

    LogEncryption(LogState log) {
        this.log = log;
        this.local = log.local;
        this.keys = log.logDir().keys();
    }

    /** The name of the master key that the log needs; empty if it has no key. Thread-safe. */
    public String masterKey() {
        TopicKey key = local.key();
        return key == null ? "" : key.wrapped().masterKey();
    }

    /**
     * Gives the log a key if it needs one, and wraps its key with the newest master key.
     *
     * @throws KeyUnavailableException if the master key cannot be used; nothing has changed
     */
    public void updateKey() throws IOException {
        TopicKey key = local.key();
        Keyring ring = keys.ring();
        String topic = log.topicPartition().topic();
        if (!local.config().encrypted() || (key != null && masterKey().equals(ring.newest()))) {
            return;
        }
        TopicKey next = key == null ? ring.forNewLog(topic) : ring.rewrap(topic, key);
        // Not the log's lock, for which appends would have to wait during the fsync.
        synchronized (local.directoryLock()) {
            if (!log.isClosed()) {
                keys.store(log.logDir(), local.directory(), next);
                local.useKey(next);
            }
        }
    }

    /** The first segment that is not in the form which new ones get; null if there is none. */
    public LogSegment firstOutdated() throws IOException {
        log.lock.lock();
        try {
            log.throwIfClosed();
            boolean encrypted = local.keyForNewSegments() != null;
            LogSegment active = local.segments().last();
            if (active.size() == 0 && active.isEncrypted() && !encrypted) {
                active.begin(null);
            }
            return local.segments().all().stream()
                    .filter(segment -> segment.isEncrypted() ? !encrypted : encrypted && segment.size() > 0)
                    .findFirst()
                    .orElse(null);
        } finally {
            log.lock.unlock();
        }
    }

    /** Deletes the key unless the log needs it. The caller holds the {@link SegmentReplacement}, so no other segment is being written. */
    public void dropUnusedKey() throws IOException {
        log.lock.lock();
        try {
            if (local.key() != null
                    && !local.config().encrypted()
                    && local.segments().all().stream().noneMatch(LogSegment::isEncrypted)) {
                local.useKey(null);
                hasUnusedKeyFile = true;
            }
        } finally {
            log.lock.unlock();
        }
        if (hasUnusedKeyFile && local.key() == null) {
            // No header may come back after a power failure.
            for (LogSegment segment : local.segments().between(local.recoveryPoint(), Long.MAX_VALUE)) {
                segment.flush();
            }
            synchronized (local.directoryLock()) {
                log.throwIfClosed();
                PlatformFiles.flushDirectory(local.directory());
                PlatformFiles.deleteIfExists(local.directory().resolve(TopicKeyFile.NAME));
                PlatformFiles.flushDirectory(local.directory());
            }
            hasUnusedKeyFile = false;
        }
    }
}
