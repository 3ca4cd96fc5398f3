package io.barnabas.storage.log;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.encryption.MasterKey.Wrapped;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key files of a broker's logs, and the mark that keeps Apache Kafka out of its log directories. All directories are marked before
 * the first key file is written, and until the last one is deleted. Thread-safe.
 */
public final class KeyFiles {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    private final Collection<LogDir> dirs;
    private final Set<LogDir> marked = ConcurrentHashMap.newKeySet();
    private final Map<TopicPartition, String> refused = new ConcurrentHashMap<>();
    private final AtomicInteger storing = new AtomicInteger();
    private volatile Keyring ring = Keyring.WITHOUT_MASTER_KEY;

    public KeyFiles(Collection<LogDir> dirs) {
        this.dirs = dirs;
    }

    public void use(Keyring keyring) {
        ring = keyring;
    }

    public Keyring ring() {
        return ring;
    }

    /** Whether any directory has the mark. */
    public boolean isMarked() {
        return !marked.isEmpty();
    }

    /** The logs that were not created for lack of a key, with the reasons. */
    public Map<TopicPartition, String> refused() {
        return Collections.unmodifiableMap(refused);
    }

    /** Forgets the logs that were not created for lack of a key. Returns whether there were any. */
    public boolean forgetRefused() {
        return refused.keySet().removeIf(tp -> true);
    }

    /**
     * Whether this directory has the mark. Only then may its segments have headers, so other brokers do not have to open each of them at
     * their start.
     */
    boolean isMarked(LogDir dir) {
        return marked.contains(dir);
    }

    public void readMark(LogDir dir) throws IOException {
        if (new BrokerMetadataCheckpoint(dir.path()).isMarked()) {
            marked.add(dir);
        }
    }

    /**
     * Passes the stored keys to the keyring, which continues with the master key that most of them need, whatever the key file has now.
     * Call before any log is loaded.
     */
    public void resume() {
        if (ring.hasMasterKey()) {
            ring.resume(dirs.stream()
                    .filter(dir -> !dir.isOffline())
                    .flatMap(dir -> storedIn(dir).stream())
                    .toList());
        }
    }

    /** Returns the stored keys of the directory's logs, without those that cannot be read. The loading of the logs reports these. */
    private static List<Wrapped> storedIn(LogDir dir) {
        List<Wrapped> keys = new ArrayList<>();
        try {
            for (String name : new TreeSet<>(LogFileNames.list(dir.path()))) {
                if (LogFileNames.partition(name).isPresent()
                        && !LogFileNames.isMarked(name, LogFileNames.DELETE_DIR)
                        && !LogFileNames.isMarked(name, LogFileNames.FUTURE_DIR)) {
                    storedIn(dir.path().resolve(name)).ifPresent(file -> keys.add(file.wrapped()));
                }
            }
        } catch (IOException e) {
            LOG.debug("Could not list the keys in {}", dir, e);
        }
        return keys;
    }

    /** Reads the key file of a partition. Returns empty if it is missing or cannot be read. */
    public static Optional<TopicKeyFile> storedIn(Path partitionDirectory) {
        try {
            return TopicKeyFile.read(partitionDirectory);
        } catch (IOException | KeyUnavailableException e) {
            return Optional.empty();
        }
    }

    /**
     * Gets the key for a new log, before its directory is created.
     *
     * @throws ApiException KAFKA_STORAGE_ERROR if the key is unavailable, which makes the replica offline
     */
    public void prepare(TopicPartition tp, LogConfig config) {
        try {
            if (config.encrypted()) {
                ring.forNewLog(tp.topic());
            }
            refused.remove(tp);
        } catch (KeyUnavailableException e) {
            refused.put(tp, e.getMessage());
            throw new ApiException(
                    Errors.KAFKA_STORAGE_ERROR, "The encrypted log of " + tp + " cannot be created. " + e.getMessage());
        }
    }

    /** Unwraps the key in a partition's directory, which may have been copied from another log directory. Null if there is none. */
    @Nullable
    TopicKey open(LogDir dir, String topic, Path directory) throws IOException {
        TopicKeyFile file = TopicKeyFile.read(directory).orElse(null);
        if (file == null) {
            return null;
        }
        mark(dir);
        TopicKey key = ring.open(topic, file);
        // A stray directory may be from an earlier topic of this name.
        if (!LogFileNames.isMarked(directory.getFileName().toString(), LogFileNames.STRAY_DIR)) {
            ring.share(topic, key);
        }
        return key;
    }

    /**
     * Replaces the key in a directory that is no open log, if it has one.
     *
     * @throws KeyUnavailableException if the old key cannot be unwrapped, or no new one can be made
     */
    public void renew(LogDir dir, String topic, Path directory) throws IOException {
        TopicKey key = open(dir, topic, directory);
        if (key != null) {
            store(dir, directory, ring.renew(topic, key));
        }
    }

    /** Writes a key file. It does not hold the monitor meanwhile, because the disk may hang. */
    void store(LogDir dir, Path directory, TopicKey key) throws IOException {
        storing.incrementAndGet();
        try {
            mark(dir);
            key.file().write(directory);
        } finally {
            storing.decrementAndGet();
        }
    }

    private synchronized void mark(LogDir needed) throws IOException {
        for (LogDir dir : dirs) {
            try {
                boolean responds = !dir.isOffline() && !dir.watch().state().isStalled();
                if (!marked.contains(dir) && (dir == needed || responds)) {
                    new BrokerMetadataCheckpoint(dir.path()).mark(true);
                    marked.add(dir);
                    LOG.info("Log directory {} is marked for encrypted logs. Apache Kafka cannot use it any more", dir);
                }
            } catch (IOException e) {
                // Another directory gets its mark before its own first key.
                if (dir == needed) {
                    throw e;
                }
            }
        }
    }

    /** Removes the marks if no directory has a key any more. Call only while all logs are open: others may have lost their key file. */
    public synchronized void unmarkIfUnused() throws IOException {
        if (storing.get() > 0) {
            return;
        }
        List<LogDir> online = dirs.stream().filter(dir -> !dir.isOffline()).toList();
        for (LogDir dir : online) {
            for (String name : LogFileNames.list(dir.path())) {
                if (Files.exists(dir.path().resolve(name).resolve(TopicKeyFile.NAME))) {
                    return;
                }
            }
        }
        for (LogDir dir : online) {
            if (marked.contains(dir)) {
                // Deleted directories with encrypted logs must not come back.
                PlatformFiles.flushDirectory(dir.path());
                new BrokerMetadataCheckpoint(dir.path()).mark(false);
                marked.remove(dir);
                LOG.info("Log directory {} has no encrypted logs any more. Apache Kafka can use it again", dir);
            }
        }
    }
}
