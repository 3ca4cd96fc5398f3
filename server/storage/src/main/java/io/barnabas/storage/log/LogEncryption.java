package io.barnabas.storage.log;

import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.encryption.MasterKey.Wrapped;
import io.barnabas.storage.encryption.SegmentKey;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds, renews and removes the key of an open log, for the one thread that follows the settings. A log that is created or loaded gets
 * its key before its first append. One whose setting changes refuses appends until this thread has got the key.
 */
public final class LogEncryption {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    private final LogLock lock;
    private final LocalLog local;
    private final KeyFiles keys;
    private boolean hasUnusedKeyFile;

    LogEncryption(LogLock lock, LocalLog local) {
        this.lock = lock;
        this.local = local;
        this.keys = local.logDir().keys();
    }

    /** The name of the master key that the log needs; empty if it has no key. Thread-safe. */
    public String masterKey() {
        TopicKey key = local.key();
        return key == null ? "" : key.wrapped().masterKey();
    }

    /** The log's key as it is stored; empty if it has none. Thread-safe. */
    public Optional<Wrapped> wrappedKey() {
        return Optional.ofNullable(local.key()).map(TopicKey::wrapped);
    }

    /** Whether a rotation has not reached the log yet. Thread-safe. */
    public boolean isRotationDue() {
        TopicKey key = local.key();
        return key != null && keys.ring().isRotationDue(key.wrapped());
    }

    /**
     * Gives the log a key if it needs one, or the next one after a rotation.
     *
     * @throws KeyUnavailableException if the master key cannot be used; nothing has changed
     */
    public void updateKey() throws IOException {
        TopicKey key = local.key();
        Keyring ring = keys.ring();
        String topic = local.topicPartition().topic();
        if (key == null ? local.config().encrypted() : ring.isRotationDue(key.wrapped())) {
            replace(key, key == null ? ring.forNewLog(topic) : ring.renew(topic, key));
        }
    }

    /** Replaces the log's key, unless that has changed meanwhile. The next key is on the device before its first use. */
    private void replace(@Nullable TopicKey key, TopicKey next) throws IOException {
        // Not the log's lock, for which appends would have to wait during the fsync.
        synchronized (local.directoryLock()) {
            if (next != key && local.key() == key && !local.isClosed()) {
                keys.store(local.logDir(), local.directory(), next);
                local.useKey(next);
            }
        }
    }

    /** Writes the key file again if it differs from the key in memory. Returns the stored key; empty if there is none. */
    public Optional<Wrapped> checkKeyFile() throws IOException {
        synchronized (local.directoryLock()) {
            TopicKey key = local.key();
            if (key == null || local.isClosed()) {
                return Optional.empty();
            }
            // The file of a rotation that has failed halfway is better than the key in memory.
            if (!isRotationDue() && isChanged(key.file())) {
                LOG.warn("{} Writing {} again, because it was changed", local.logIdent(), TopicKeyFile.NAME);
                keys.store(local.logDir(), local.directory(), key);
            }
            return Optional.of(key.wrapped());
        }
    }

    /**
     * Whether the key file is damaged or differs from the expected one. A missing file is left to the repair of the log, because its
     * directory may be missing too.
     */
    private boolean isChanged(TopicKeyFile expected) throws IOException {
        try {
            return !TopicKeyFile.read(local.directory()).orElse(expected).equals(expected);
        } catch (KeyUnavailableException e) {
            return true;
        }
    }

    /** The first segment that is not in the form which new ones get; null if there is none. */
    public @Nullable LogSegment firstOutdated() throws IOException {
        lock.lock();
        try {
            local.throwIfClosed();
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
            lock.unlock();
        }
    }

    /** Deletes the keys that the log does not need. The caller holds the {@link SegmentReplacement}, so no other segment is being written. */
    public void dropUnusedKey() throws IOException {
        dropOlderKeys();
        lock.lock();
        try {
            if (local.key() != null
                    && !local.config().encrypted()
                    && local.segments().all().stream().noneMatch(LogSegment::isEncrypted)) {
                local.useKey(null);
                hasUnusedKeyFile = true;
            }
        } finally {
            lock.unlock();
        }
        if (hasUnusedKeyFile && local.key() == null) {
            flushHeaders();
            synchronized (local.directoryLock()) {
                local.throwIfClosed();
                PlatformFiles.deleteIfExists(local.directory().resolve(TopicKeyFile.NAME));
                PlatformFiles.flushDirectory(local.directory());
            }
            hasUnusedKeyFile = false;
        }
    }

    private void dropOlderKeys() throws IOException {
        TopicKey key = local.key();
        if (key == null || key.file().olderKeys().isEmpty()) {
            return;
        }
        List<SegmentKey> inUse;
        // An append that began before the rotation may still give a segment the older key.
        lock.lock();
        try {
            inUse = local.segments().all().stream()
                    .map(LogSegment::key)
                    .filter(Objects::nonNull)
                    .toList();
        } finally {
            lock.unlock();
        }
        TopicKey smaller = SegmentKey.neededOf(key, inUse);
        if (smaller != key) {
            flushHeaders();
            replace(key, smaller);
        }
    }

    /**
     * Flushes the unflushed segments and the directory, so that no removed header and no deleted segment comes back after a power failure.
     */
    private void flushHeaders() throws IOException {
        for (LogSegment segment : local.segments().between(local.recoveryPoint(), Long.MAX_VALUE)) {
            segment.flush();
        }
        synchronized (local.directoryLock()) {
            local.throwIfClosed();
            PlatformFiles.flushDirectory(local.directory());
        }
    }
}
