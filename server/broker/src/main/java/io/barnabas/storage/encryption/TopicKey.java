package io.barnabas.storage.encryption;

import io.barnabas.storage.encryption.MasterKey.Wrapped;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** The key that wraps the keys of a topic's segments on one broker. Immutable. */
public final class TopicKey {
    private final byte[] key;
    private final Wrapped wrapped;
    private final Random random;

    TopicKey(byte[] key, Wrapped wrapped, Random random) {
        this.key = key;
        this.wrapped = wrapped;
        this.random = random;
    }

    /**
     * Unwraps the key in a partition's directory, for a tool that reads its segments.
     *
     * @return null if the directory has no key
     * @throws KeyUnavailableException if the master key cannot unwrap it
     */
    public static @Nullable TopicKey read(Path partitionDirectory, MasterKey master) throws IOException {
        return TopicKeyFile.read(partitionDirectory)
                .map(wrapped -> new TopicKey(master.unwrap(wrapped), wrapped, new SecureRandom()))
                .orElse(null);
    }

    public Wrapped wrapped() {
        return wrapped;
    }

    TopicKey wrappedBy(MasterKey master) {
        return new TopicKey(key, master.wrap(key), random);
    }

    boolean isSameKey(TopicKey other) {
        return Arrays.equals(key, other.key);
    }

    byte[] newSegmentKey() {
        return KeyWrap.newKey(random);
    }

    byte[] wrap(byte[] segmentKey) {
        return KeyWrap.wrap(key, segmentKey, random);
    }

    Optional<byte[]> unwrap(byte[] wrappedSegmentKey) {
        return KeyWrap.unwrap(key, wrappedSegmentKey);
    }
}
