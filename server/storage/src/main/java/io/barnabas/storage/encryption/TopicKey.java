package io.barnabas.storage.encryption;

import io.barnabas.storage.encryption.MasterKey.Wrapped;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The key that wraps the keys of a topic's new segments on one broker, together with the older keys that the segments of one log may
 * need. Immutable.
 */
public final class TopicKey {
    private final byte[] key;
    private final List<byte[]> olderKeys;
    private final TopicKeyFile file;
    private final Random random;

    /**
     * Creates the key, and unwraps the older keys of its file.
     *
     * @throws KeyUnavailableException if an older key in the file is damaged
     */
    TopicKey(byte[] key, TopicKeyFile file, Random random) {
        this.key = key;
        this.file = file;
        this.random = random;
        this.olderKeys = file.olderKeys().stream()
                .map(line -> KeyWrap.unwrap(key, line)
                        .orElseThrow(() ->
                                new KeyUnavailableException("An older key in " + TopicKeyFile.NAME + " is damaged.")))
                .toList();
    }

    /**
     * Unwraps the key in a partition's directory, for a tool that reads its segments.
     *
     * @return null if the directory has no key
     * @throws KeyUnavailableException if the master key cannot unwrap it
     */
    public static @Nullable TopicKey read(Path partitionDirectory, MasterKey master) throws IOException {
        return TopicKeyFile.read(partitionDirectory)
                .map(file -> new TopicKey(master.unwrap(file.wrapped()), file, new SecureRandom()))
                .orElse(null);
    }

    /** The form in which it is stored. */
    public TopicKeyFile file() {
        return file;
    }

    public Wrapped wrapped() {
        return file.wrapped();
    }

    /** This key with only some of its older keys. Returns this object if all are needed. */
    TopicKey retaining(Predicate<byte[]> isNeeded) {
        List<byte[]> needed = olderKeys.stream().filter(isNeeded).toList();
        return needed.size() == olderKeys.size() ? this : with(needed);
    }

    /** This key, which also opens all segments that the other one opens. */
    TopicKey succeeding(TopicKey previous) {
        return with(previous.all().stream()
                .filter(each -> !Arrays.equals(each, key))
                .toList());
    }

    private TopicKey with(List<byte[]> older) {
        List<String> lines = older.stream()
                .map(each -> Base64.getEncoder().encodeToString(wrap(each)))
                .toList();
        return new TopicKey(key, new TopicKeyFile(wrapped(), lines), random);
    }

    private List<byte[]> all() {
        List<byte[]> all = new ArrayList<>(olderKeys);
        all.add(0, key);
        return all;
    }

    /** The key for new segments. */
    byte[] present() {
        return key;
    }

    /** The present or older key that has wrapped a segment's key. */
    Optional<byte[]> wrapperOf(byte[] wrappedSegmentKey) {
        return all().stream()
                .filter(each -> KeyWrap.unwrap(each, wrappedSegmentKey).isPresent())
                .findFirst();
    }

    byte[] newSegmentKey() {
        return KeyWrap.newKey(random);
    }

    byte[] wrap(byte[] segmentKey) {
        return KeyWrap.wrap(key, segmentKey, random);
    }
}
