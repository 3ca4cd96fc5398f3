package io.barnabas.storage.encryption;

import io.barnabas.common.Time;
import io.barnabas.storage.encryption.MasterKey.Wrapped;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a broker's topics, in memory. The partitions of a topic share one, so the master key is needed once per topic and start.
 * Thread-safe. Methods that use the master key may block for seconds, and throw {@link KeyUnavailableException}.
 */
public final class Keyring {
    /** It can make and open no key. */
    public static final Keyring WITHOUT_MASTER_KEY = new Keyring(null, new Random(), Time.SYSTEM);

    /** The reason for that. */
    public static final String NO_MASTER_KEY =
            "This broker has no master key: set barnabas.encryption.key.file or barnabas.encryption.vault.url.";

    /** After a failure that took longer, calls fail at once for a while. Otherwise each partition would wait for a Vault that hangs. */
    private static final long SLOW_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(10);

    private final @Nullable MasterKey master;
    private final Random random;
    private final Time time;
    /** Mostly one key per topic; during a rotation it is there in two wrappings. */
    private final Map<String, List<TopicKey>> byTopic = new ConcurrentHashMap<>();

    /** By the kind of the master key, so that Vault does not hold up a key file. */
    private final Map<String, Failure> failures = new ConcurrentHashMap<>();

    private volatile String newest = "";

    private record Failure(KeyUnavailableException cause, long retryNs) {}

    /**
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

    /** The name of the master key's newest version at the last {@link #refresh}; empty before the first. */
    public String newest() {
        return newest;
    }

    /** Looks for the newest version of the master key, and returns its name. */
    public String refresh() {
        newest = call("", key -> key.wrap(KeyWrap.newKey(random))).masterKey();
        return newest;
    }

    /** Unwraps a stored key. */
    public TopicKey open(String topic, Wrapped wrapped) {
        return find(topic, known -> known.wrapped().equals(wrapped), () -> {
            byte[] key = call(wrapped.masterKey(), each -> each.unwrap(wrapped));
            return new TopicKey(key, wrapped, random);
        });
    }

    /** The key for a partition that has none. */
    public TopicKey forNewLog(String topic) {
        TopicKey found = find(topic, known -> true, () -> {
            byte[] key = KeyWrap.newKey(random);
            return new TopicKey(key, call("", each -> each.wrap(key)), random);
        });
        // A rotation leaves out a key that no log has, and its master key may be deleted by now.
        return newest.isEmpty() ? found : rewrap(topic, found);
    }

    /** The same key, wrapped by the newest master key. */
    public TopicKey rewrap(String topic, TopicKey key) {
        return find(
                topic,
                known -> known.isSameKey(key) && known.wrapped().masterKey().equals(newest),
                () -> {
                    TopicKey rewrapped = call("", key::wrappedBy);
                    newest = rewrapped.wrapped().masterKey();
                    return rewrapped;
                });
    }

    /** A topic of this name gets a new key from now on. */
    public void forget(String topic) {
        byTopic.remove(topic);
    }

    private TopicKey find(String topic, Predicate<TopicKey> fits, Supplier<TopicKey> otherwise) {
        return byTopic.getOrDefault(topic, List.of()).stream()
                .filter(fits)
                .findFirst()
                .orElseGet(() -> {
                    TopicKey made = otherwise.get();
                    byTopic.computeIfAbsent(topic, name -> new CopyOnWriteArrayList<>())
                            .add(0, made);
                    return made;
                });
    }

    /** @param name of the master key to unwrap with; empty to wrap */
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
                failures.put(kind, new Failure(e, time.nanoseconds() + PAUSE_NS));
            }
            throw e;
        }
    }
}
