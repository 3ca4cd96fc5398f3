package io.barnabas.feature.encryption;

import io.barnabas.common.NewerFormatException;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.coordination.EncryptionRules.KeySample;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.encryption.MasterKey.Wrapped;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.cleaner.LogRewrites;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proves that the next start can unwrap all stored keys. Otherwise a lost master key or an expired token would show only then, when the
 * keys in memory are gone.
 */
final class KeyCheck {
    private static final Logger LOG = LoggerFactory.getLogger(KeyCheck.class);
    private static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(5);

    private final LogRewrites rewrites;
    private final Keyring ring;
    private final StrayKeys strays;
    private final AtomicBoolean requested = new AtomicBoolean(true);
    /** The keys that need no further call of the master key before the interval ends. */
    private final Set<Wrapped> proven = new HashSet<>();

    /** The master keys that rotations have taken into use, until ZooKeeper has them. */
    private final Set<String> changedTo = ConcurrentHashMap.newKeySet();
    /** The master keys that rotations have retired, until ZooKeeper has them. */
    private final Set<String> replaced = ConcurrentHashMap.newKeySet();

    private volatile @Nullable String problem;
    private volatile @Nullable EncryptionRules cluster;
    private volatile boolean recorded;
    /** The new key that the last check has wrapped; null if the master key has failed that check. */
    private @Nullable Wrapped sample;

    private long beganNs;

    KeyCheck(LogRewrites rewrites, Keyring ring, StrayKeys strays) {
        this.rewrites = rewrites;
        this.ring = ring;
        this.strays = strays;
    }

    /** Reads the cluster's master key, and keeps that record up to date from now on. */
    CompletableFuture<Void> join(EncryptionRules rules) {
        cluster = rules;
        return rules.masterKey()
                .thenAccept(known -> known.ifPresent(keys -> ring.join(
                        new Wrapped(keys.inUse().masterKey(), keys.inUse().ciphertext()), keys.retired())));
    }

    /** Why the last check has failed; null if it has not. Thread-safe. */
    @Nullable
    String problem() {
        return problem;
    }

    /** Whether the last check could make a new key. */
    boolean masterKeyWorks() {
        return sample != null;
    }

    /**
     * Makes a full check due, as at the start. Thread-safe.
     *
     * @param isChange whether another master key was in use before
     * @param older the names of the master keys to retire
     */
    void onRotation(String masterKey, boolean isChange, Collection<String> older) {
        replaced.addAll(older);
        replaced.remove(masterKey);
        if (isChange) {
            changedTo.add(masterKey);
        }
        requested.set(true);
    }

    boolean isRequested() {
        return requested.get();
    }

    /**
     * Whether the last check has failed, or a master key is unusable now. Thread-safe. It may wait for the key file and for Vault.
     *
     * <p>Somebody waits for the result, so it reads no log directory, and unwraps only one stored key of each master key. A failure makes a
     * full check due, which then reports the cause.
     */
    boolean failsNow() {
        Map<String, Runnable> proofs = new TreeMap<>();
        BiConsumer<TopicPartition, Wrapped> add =
                (partition, key) -> proofs.put(key.masterKey(), () -> ring.prove(partition.topic(), key));
        for (UnifiedLog log : rewrites.logs().allLogs()) {
            log.encryption().wrappedKey().ifPresent(key -> add.accept(log.topicPartition(), key));
        }
        strays.stored().forEach((stray, key) -> add.accept(stray.partition(), key));
        try {
            ring.proveMasterKey();
            proofs.values().forEach(Runnable::run);
            return problem != null;
        } catch (KeyUnavailableException e) {
            LOG.debug("A requested check of the keys has failed", e);
            requested.set(true);
            return true;
        }
    }

    /** Checks every five minutes, and at each call after a failure. It may wait for the disk and for Vault. */
    void runIfDue() {
        long nowNs = rewrites.time().nanoseconds();
        boolean isRequested = requested.getAndSet(false);
        boolean isFull = isRequested || nowNs - beganNs >= INTERVAL_NS;
        if (isFull) {
            beganNs = nowNs;
            proven.clear();
        }
        if (isFull || problem != null || !rewrites.logs().keys().refused().isEmpty()) {
            run();
        }
        if (isRequested) {
            recorded = false;
        }
        if (sample != null && !recorded) {
            record(new KeySample(sample.masterKey(), sample.ciphertext()));
        }
    }

    /**
     * Records the master key in ZooKeeper. It does so once after each start and rotation, so the record also returns after a restore of
     * ZooKeeper.
     */
    private void record(KeySample key) {
        EncryptionRules rules = cluster;
        if (rules != null) {
            recorded = true;
            LOG.info("The master key in use is {}", key.masterKey());
            boolean isChange = changedTo.contains(key.masterKey());
            // The sample may be from before the last rotation.
            List<String> older = replaced.stream()
                    .filter(name -> !name.equals(key.masterKey()))
                    .sorted()
                    .toList();
            var unused = rules.recordMasterKey(key, isChange, older).whenComplete((nothing, thrown) -> {
                if (thrown != null) {
                    LOG.debug("Could not record the master key in ZooKeeper", thrown);
                    // It is tried again, unless the record belongs to a newer release.
                    if (!(Futures.cause(thrown) instanceof NewerFormatException)) {
                        recorded = false;
                    }
                    return;
                }
                replaced.removeAll(older);
                if (isChange) {
                    changedTo.remove(key.masterKey());
                }
            });
        }
    }

    private void run() {
        try {
            check();
            if (problem != null) {
                LOG.info("The master key {} works again, and all stored keys can be unwrapped", ring.inUse());
            }
            problem = null;
        } catch (KeyUnavailableException e) {
            String sentence = String.valueOf(e.getMessage());
            if (!sentence.equals(problem)) {
                LOG.warn(
                        "The check of the keys has failed, and is repeated. {} Restore the master key. Until then, do"
                                + " not restart this broker: only its memory may have the keys of its open logs. If the"
                                + " key is lost, see \"A missing or wrong key\" in docs/secure/encryption.md",
                        sentence);
            }
            problem = sentence;
        }
    }

    private void check() {
        sample = null;
        sample = ring.proveMasterKey();
        for (UnifiedLog log : rewrites.logs().allLogs().stream()
                .sorted(Comparator.comparing(UnifiedLog::topicPartition))
                .toList()) {
            try {
                log.encryption()
                        .checkKeyFile()
                        .ifPresent(key -> prove(log.topicPartition().topic(), key));
            } catch (IOException e) {
                LOG.warn("Could not check the key file of {}: {}", log.topicPartition(), e.toString());
            }
        }
        strays.stored().forEach((stray, key) -> prove(stray.partition().topic(), key));
    }

    /**
     * Checks that a stored key can be unwrapped. The message names no topic, because the console shows it to users who may not see all of
     * them.
     */
    private void prove(String topic, Wrapped key) {
        try {
            if (!proven.contains(key)) {
                ring.prove(topic, key);
                proven.add(key);
            }
        } catch (KeyUnavailableException e) {
            throw new KeyUnavailableException("A stored key cannot be unwrapped. " + e.getMessage(), e);
        }
    }
}
