package io.barnabas.storage.encryption;

import io.barnabas.common.Time;
import io.barnabas.storage.encryption.MasterKey.Wrapped;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys of a broker's topics, in memory. The partitions of a topic share one, so the master key is needed once per topic and start.
 *
 * <p>One master key is <em>in use</em>: it wraps all new keys, and only {@link #rotate} changes it. So a wrong key file cannot make the
 * broker need a key that its operator does not have. A new key is handed out only after it was unwrapped again.
 *
 * <p>Thread-safe. Methods that use the master key may block for seconds, and throw {@link KeyUnavailableException}.
 */
public final class Keyring {
    /** The keyring of a broker without a master key. It can make and open no key. */
    public static final Keyring WITHOUT_MASTER_KEY = new Keyring(null, new Random(), Time.SYSTEM);

    /** The error message of a broker without a master key. */
    public static final String NO_MASTER_KEY =
            "This broker has no master key: set barnabas.encryption.key.file or barnabas.encryption.vault.url.";

    private static final Logger LOG = LoggerFactory.getLogger(Keyring.class);

    /**
     * The duration from which a failed call starts a backoff, during which calls fail at once. Otherwise each partition would wait for a
     * Vault that hangs.
     */
    private static final long SLOW_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long BACKOFF_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * The most wrapped keys that are kept to recognise the master key. It is more than one, so that a damaged file does not count as a
     * wrong master key.
     */
    private static final int MAX_SAMPLES = 3;

    private final @Nullable MasterKey master;
    private final Random random;
    private final Time time;
    /** All keys that were made or unwrapped, by topic. If their master key is lost, this is the last copy. */
    private final Map<String, Map<Wrapped, byte[]>> unwrapped = new ConcurrentHashMap<>();

    /** The last slow failure for each kind of master key, so that Vault does not hold up a key file. */
    private final Map<String, Failure> failures = new ConcurrentHashMap<>();

    private volatile @Nullable InUse inUse;

    /** The names of the master keys that rotations before the start have replaced. */
    private volatile Set<String> retired = Set.of();

    private record Failure(KeyUnavailableException cause, long retryNs) {}

    /** The master key in use, from a start or a rotation to the next one. */
    private static final class InUse {
        final String name;
        /** Keys that it has wrapped. A key in Vault that was deleted and made again has the same name, but unwraps none of them. */
        final List<Wrapped> samples;

        final boolean byRotation;
        /** The keys that a rotation has made, or has found to be in order. */
        final Set<Wrapped> current = ConcurrentHashMap.newKeySet();

        final Map<String, TopicKey> forNewLogs = new ConcurrentHashMap<>();

        InUse(List<Wrapped> samples, boolean byRotation) {
            this.name = samples.get(0).masterKey();
            this.samples = samples;
            this.byRotation = byRotation;
        }
    }

    /**
     * Creates a keyring that has no keys yet.
     *
     * @param master null if the broker has none
     * @param random a {@link java.security.SecureRandom}, except in tests
     */
    public Keyring(@Nullable MasterKey master, Random random, Time time) {
        this.master = master;
        this.random = random;
        this.time = time;
    }

    public boolean hasMasterKey() {
        return master != null;
    }

    /** The name of the master key in use; empty if there is none yet. It does not block. */
    public String inUse() {
        InUse now = inUse;
        return now == null ? "" : now.name;
    }

    /**
     * Continues with the cluster's master key. A ring without any takes the newest one. A further call changes the master key in use only
     * if a rotation has retired it since.
     *
     * @param sample a key that it has wrapped
     * @param retiredKeys the names of the master keys that rotations have replaced
     */
    public synchronized void join(Wrapped sample, Collection<String> retiredKeys) {
        if (inUse == null || (retiredKeys.contains(inUse()) && !retired.contains(inUse()))) {
            inUse = new InUse(List.of(sample), false);
        }
        retired = Set.copyOf(retiredKeys);
    }

    /**
     * Continues with the master key that most stored keys need. It wins over that of {@link #join}, because ZooKeeper may have been
     * restored. A retired one does not count, because its logs have been restored or have missed the rotation.
     */
    public synchronized void resume(List<Wrapped> stored) {
        stored.stream()
                .filter(key -> !retired.contains(key.masterKey()))
                .collect(Collectors.groupingBy(Wrapped::masterKey, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size))
                .ifPresent(most -> inUse =
                        new InUse(most.stream().distinct().limit(MAX_SAMPLES).toList(), false));
    }

    /**
     * Takes the newest master key into use, and returns its name. All older topic keys are {@linkplain #isRotationDue due} then.
     *
     * @throws KeyUnavailableException if it cannot wrap and unwrap; nothing has changed
     */
    public synchronized String rotate() {
        String before = inUse();
        inUse = newest(true);
        LOG.info("A rotation takes the master key {} into use. It was {}", inUse(), before.isEmpty() ? "none" : before);
        return inUse();
    }

    private InUse choose() {
        InUse now = inUse;
        return now == null ? chooseFirst() : now;
    }

    private synchronized InUse chooseFirst() {
        InUse now = inUse;
        if (now == null) {
            now = newest(false);
            inUse = now;
        }
        return now;
    }

    private InUse newest(boolean byRotation) {
        byte[] key = KeyWrap.newKey(random);
        return new InUse(List.of(proven(key, call("", each -> each.wrap(key)))), byRotation);
    }

    /**
     * Proves that the master key in use is still the same one, and that it wraps and unwraps. Returns a key that protects nothing.
     *
     * @throws KeyUnavailableException if the proof fails
     */
    public Wrapped proveMasterKey() {
        return make(choose()).wrapped();
    }

    /**
     * Proves that the next start can unwrap a stored key.
     *
     * @throws KeyUnavailableException if the master key cannot unwrap it
     */
    public void prove(String topic, Wrapped stored) {
        remember(topic, stored, unwrap(stored));
    }

    /**
     * Unwraps a stored key, unless it is in memory.
     *
     * @throws KeyUnavailableException if the master key cannot unwrap it, or an older key in the file is damaged
     */
    public TopicKey open(String topic, TopicKeyFile file) {
        byte[] key = unwrapped.getOrDefault(topic, Map.of()).get(file.wrapped());
        if (key == null) {
            key = unwrap(file.wrapped());
            remember(topic, file.wrapped(), key);
        }
        return new TopicKey(key, file, random);
    }

    /**
     * Returns the topic's key for a partition that has none, and makes it if necessary.
     *
     * @throws KeyUnavailableException if a key must be made and the master key cannot be used
     */
    public TopicKey forNewLog(String topic) {
        InUse now = choose();
        TopicKey known = now.forNewLogs.get(topic);
        if (known != null) {
            return known;
        }
        TopicKey made = make(now);
        remember(topic, made.wrapped(), made.present());
        now.current.add(made.wrapped());
        now.forNewLogs.put(topic, made);
        return made;
    }

    /** Lets the topic's new logs have the key of an open log, so that they need no master key. */
    public void share(String topic, TopicKey key) {
        InUse now = inUse;
        if (now != null && !now.byRotation && key.file().masterKey().equals(now.name)) {
            now.forNewLogs.putIfAbsent(topic, key.retaining(older -> false));
        }
    }

    /** Whether a rotation waits for {@link #renew} of this key, also one from before the start. It does not block. */
    public boolean isRotationDue(Wrapped stored) {
        InUse now = inUse;
        return now != null && (now.byRotation ? !now.current.contains(stored) : retired.contains(stored.masterKey()));
    }

    /**
     * Returns the key that a log has after a rotation. That is a new one, so that the old master key opens no later segment. A key stays if
     * the master key in use unwraps it, so a repeated rotation changes nothing.
     *
     * @throws KeyUnavailableException if a key must be made and the master key cannot be used
     */
    public TopicKey renew(String topic, TopicKey key) {
        InUse now = choose();
        if (key.file().masterKey().equals(now.name)) {
            try {
                proven(key.present(), key.wrapped());
                now.current.add(key.wrapped());
                now.forNewLogs.putIfAbsent(topic, key.retaining(older -> false));
                return key;
            } catch (KeyUnavailableException e) {
                LOG.warn("The stored key of {} is replaced from memory. {}", topic, e.getMessage());
            }
        }
        return forNewLog(topic).succeeding(key);
    }

    /**
     * Makes a topic of this name get a new key from now on.
     *
     * @param isStored whether the broker keeps files of the topic. Then its keys stay in memory
     */
    public void forget(String topic, boolean isStored) {
        InUse now = inUse;
        if (now != null) {
            now.forNewLogs.remove(topic);
        }
        if (!isStored) {
            Map<Wrapped, byte[]> keys = unwrapped.remove(topic);
            if (now != null && keys != null) {
                now.current.removeAll(keys.keySet());
            }
        }
    }

    private void remember(String topic, Wrapped wrapped, byte[] key) {
        unwrapped.computeIfAbsent(topic, name -> new ConcurrentHashMap<>()).put(wrapped, key);
    }

    private TopicKey make(InUse now) {
        byte[] key = KeyWrap.newKey(random);
        Wrapped wrapped = proven(key, call(now.name, each -> each.wrap(key, now.name)));
        // After the wrap, so that the master key cannot have been replaced in between.
        unwrapAny(now.samples);
        return new TopicKey(key, new TopicKeyFile(wrapped, List.of()), random);
    }

    private void unwrapAny(List<Wrapped> samples) {
        try {
            unwrap(samples.get(0));
        } catch (KeyUnavailableException e) {
            if (samples.size() == 1) {
                throw new KeyUnavailableException(
                        "The master key in use does not unwrap what it has wrapped before. It may have been made again. "
                                + e.getMessage(),
                        e);
            }
            unwrapAny(samples.subList(1, samples.size()));
        }
    }

    private Wrapped proven(byte[] key, Wrapped wrapped) {
        if (!Arrays.equals(key, unwrap(wrapped))) {
            throw new KeyUnavailableException(
                    "The master key " + wrapped.masterKey() + " unwraps another key than it has wrapped.");
        }
        return wrapped;
    }

    private byte[] unwrap(Wrapped wrapped) {
        return call(wrapped.masterKey(), each -> each.unwrap(wrapped));
    }

    /**
     * Calls the master key, or fails at once during the backoff after a slow failure.
     *
     * @param name the name of the master key; empty for the newest
     */
    private <T> T call(String name, Function<MasterKey, T> call) {
        String need = name.isEmpty() ? "" : "It needs the master key " + name + ". ";
        String kind = name.split(":", 2)[0];
        if (master == null) {
            throw new KeyUnavailableException(need + NO_MASTER_KEY);
        }
        Failure last = failures.get(kind);
        long startNs = time.nanoseconds();
        if (last != null && startNs - last.retryNs() < 0) {
            throw new KeyUnavailableException(need + last.cause().getMessage(), last.cause());
        }
        try {
            return call.apply(master);
        } catch (KeyUnavailableException e) {
            if (time.nanoseconds() - startNs > SLOW_NS) {
                failures.put(kind, new Failure(e, time.nanoseconds() + BACKOFF_NS));
            }
            throw e;
        }
    }
}
