package io.barnabas.feature.encryption;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeEncryptionResponseData.StrayKey;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.encryption.MasterKey.Wrapped;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.log.StrayDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import io.barnabas.storage.log.cleaner.LogRewrites;
import io.barnabas.storage.manager.LogManager;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rotates the keys of stray directories, and decrypts them after their topic. */
final class StrayKeys {
    private static final Logger LOG = LoggerFactory.getLogger(StrayKeys.class);
    private static final String UNKNOWN = "an unknown master key";

    private final LogRewrites rewrites;
    private final LogManager logs;
    private final Keyring ring;
    /** The directories that have been looked at, each with its key if it has one. */
    private final Map<Path, Optional<Wrapped>> keys = new ConcurrentHashMap<>();

    StrayKeys(LogRewrites rewrites, Keyring ring) {
        this.rewrites = rewrites;
        this.logs = rewrites.logs();
        this.ring = ring;
    }

    /**
     * Reads the key of each stray directory, and rotates or decrypts where that is due. It runs on the rewriter's thread.
     *
     * @param isPlain whether a log belongs to a living topic, and has given up its key
     */
    void check(Predicate<UnifiedLog> isPlain) {
        List<StrayDir> strays = logs.strays().all();
        keys.keySet().retainAll(strays.stream().map(StrayDir::path).collect(Collectors.toSet()));
        for (StrayDir stray : strays) {
            try {
                if (read(stray).isPresent()) {
                    update(stray, isPlain);
                    read(stray);
                }
            } catch (IOException | RuntimeException e) {
                LOG.debug("The key of {} is tried again", stray.path(), e);
            }
        }
    }

    private Optional<Wrapped> read(StrayDir stray) throws IOException {
        Optional<Wrapped> key = TopicKeyFile.read(stray.path()).map(TopicKeyFile::wrapped);
        keys.put(stray.path(), key);
        return key;
    }

    private Optional<Wrapped> keyOf(StrayDir stray) {
        return keys.getOrDefault(stray.path(), Optional.empty());
    }

    private boolean isRotationDue(StrayDir stray) {
        return keyOf(stray).filter(ring::isRotationDue).isPresent();
    }

    /** Whether a rotation has not reached all directories yet. It does not access the disk. */
    boolean isRotationDue() {
        return logs.strays().all().stream().anyMatch(this::isRotationDue);
    }

    /** The keys that the last {@link #check} has found. */
    Map<StrayDir, Wrapped> stored() {
        Map<StrayDir, Wrapped> stored = new LinkedHashMap<>();
        logs.strays().all().forEach(stray -> keyOf(stray).ifPresent(key -> stored.put(stray, key)));
        return stored;
    }

    private void update(StrayDir stray, Predicate<UnifiedLog> isPlain) throws IOException {
        if (isRotationDue(stray)) {
            logs.keys().renew(stray);
        }
        // The broker knows the settings only of topics that it has a log of. Missing ones are no request to decrypt.
        Optional<Uuid> topicId = new PartitionMetadataFile(stray.path()).read();
        if (topicId.isPresent()
                && logs.allLogs().stream().anyMatch(log -> log.topicId().equals(topicId) && isPlain.test(log))) {
            logs.copies().openAsPlain(stray, log -> {
                while (rewrites.rewriter().recode(log)) {
                    LOG.debug("Decrypted a segment of {}", stray.path());
                }
            });
        }
    }

    /** The directories that have a key, or have not been looked at yet. It does not access the disk. */
    List<StrayKey> describe(Predicate<String> topics) {
        return logs.strays().all().stream()
                .filter(stray ->
                        logs.keys().isMarked() && topics.test(stray.partition().topic()))
                .map(stray -> new StrayKey()
                        .setPath(stray.path().toString())
                        .setMasterKey(keyOf(stray)
                                .map(Wrapped::masterKey)
                                .orElse(keys.containsKey(stray.path()) ? "" : UNKNOWN)))
                .filter(key -> !key.masterKey().isEmpty())
                .toList();
    }
}
