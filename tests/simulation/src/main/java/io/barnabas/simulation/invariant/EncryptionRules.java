package io.barnabas.simulation.invariant;

import io.barnabas.common.files.Inode;
import io.barnabas.common.files.SimVolume;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.disk.SegmentBytes;
import io.barnabas.simulation.disk.SimMasterKey;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.storage.encryption.SegmentKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Sees every write of every volume. It remembers the keys of the whole cluster across restarts and power failures. */
public final class EncryptionRules {
    /** Parts of the values that clients and coordinators write. */
    private static final List<String> MARKS = List.of("producer-", "transfers-", "processor", "orders", "readers");

    private final Histories histories;
    private final EventQueue queue;
    private final Predicate<String> isAlwaysEncrypted;
    private final Map<ByteBuffer, Use> byHeader = new HashMap<>();
    private final Set<ByteBuffer> keys = new HashSet<>();
    private final Set<Inode> marked = new HashSet<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    /** @param end the end of everything that was ever written behind a header */
    private record Use(Inode file, long end) {}

    /** @param isAlwaysEncrypted selects the topics that are encrypted from their creation to the end */
    public EncryptionRules(Histories histories, EventQueue queue, Predicate<String> isAlwaysEncrypted) {
        this.histories = histories;
        this.queue = queue;
        this.isAlwaysEncrypted = isAlwaysEncrypted;
        for (SimBroker broker : histories.brokers()) {
            for (SimVolume volume : broker.disk().volumes()) {
                volume.setListener(new SimVolume.Listener() {
                    @Override
                    public void onWritten(Inode file, long position, byte[] bytes) {
                        checkWrite(broker, file, position, bytes);
                    }

                    @Override
                    public void onTruncated(Inode file) {
                        if (SegmentBytes.isEncrypted(file)) {
                            count("truncations of encrypted files");
                        }
                    }

                    @Override
                    public void onPowerLoss() {
                        if (check(broker)) {
                            count("power failures with encrypted files");
                        }
                    }
                });
            }
        }
    }

    /** How often each case has occurred. */
    public Map<String, Integer> counts() {
        return counts;
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    // Not thrown, because the broker would catch it.
    private void fail(String rule, SimBroker broker, Inode file, String what) {
        queue.fail(new InvariantViolation(rule, file + " of broker " + broker.id() + " " + what));
    }

    private void checkWrite(SimBroker broker, Inode file, long position, byte[] bytes) {
        if (file.name().startsWith(TopicKeyFile.NAME)) {
            checkKeyFile(broker, file);
        }
        boolean isSegment = SegmentBytes.isSegment(file);
        boolean encrypted = isSegment && SegmentBytes.isEncrypted(file);
        boolean secret = isAlwaysEncrypted.test(Directories.topic(file.parent()));
        if (secret && isSegment && !encrypted && !SegmentBytes.isPartOfHeader(file)) {
            fail("NoPlaintext", broker, file, "is written without a header at " + position);
        }
        if ((secret || encrypted)
                && MARKS.stream().anyMatch(new String(bytes, StandardCharsets.ISO_8859_1)::contains)) {
            fail("NoPlaintext", broker, file, "gets a readable record at " + position);
        }
        if (!encrypted) {
            return;
        }
        ByteBuffer header = ByteBuffer.wrap(Arrays.copyOf(file.content().array(), SegmentKey.HEADER_BYTES));
        Use before = byHeader.put(header, new Use(file, position + bytes.length));
        if (before == null) {
            checkHeader(broker, file);
        } else if (before.file() != file) {
            fail("KeystreamsAreUsedOnce", broker, file, "has the header of " + before.file());
        } else if (position < before.end()) {
            fail("KeystreamsAreUsedOnce", broker, file, "is written at " + position + " again under one key");
        }
    }

    /** The file is written under a temporary name, so its directory still has the one before. */
    private void checkKeyFile(SimBroker broker, Inode file) {
        String text = SegmentBytes.text(file);
        List<String> lines = text.lines().toList();
        if (lines.size() < 3 || !text.endsWith("\n")) {
            return;
        }
        List<String> before = SegmentBytes.keyFile(file.parent());
        if (!SimMasterKey.isOperators(lines.get(2))) {
            fail("OperatorHasTheKeys", broker, file, "needs a master key that the operator does not have");
        } else if (before.size() >= 3 && SimMasterKey.version(lines.get(1)) < SimMasterKey.version(before.get(1))) {
            fail("OperatorHasTheKeys", broker, file, "goes back to the old master key " + lines.get(1));
        }
        if (lines.size() > 3) {
            count("key files with older keys");
        }
        if (lines.size() < before.size() && lines.get(2).equals(before.get(2))) {
            count("dropped older keys");
        }
    }

    private void checkHeader(SimBroker broker, Inode file) {
        count(file.name().endsWith(".log") ? "encrypted segments" : "encrypted copies of segments");
        if (file.parent().name().endsWith("-future")) {
            count("encrypted moves between directories");
        }

        checkProtected(broker, file);
        if (!SegmentBytes.key(file).map(key -> keys.add(ByteBuffer.wrap(key))).orElse(true)) {
            fail("KeystreamsAreUsedOnce", broker, file, "has a key that was used before");
        }
    }

    private void checkProtected(SimBroker broker, Inode file) {
        if (!isMarked(file.parent().parent())) {
            fail("EncryptedMeansMarked", broker, file, "is encrypted, but Apache Kafka would open its directory");
        }
        boolean inUse = !file.parent().name().endsWith("-delete")
                && (file.name().endsWith(".log") || file.name().endsWith(".swap"));
        if (inUse && SegmentBytes.key(file).isEmpty()) {
            fail("SegmentsKeepTheirKeys", broker, file, "cannot be decrypted with the key file of its directory");
        }
    }

    private static boolean isMarked(Inode directory) {
        return SegmentBytes.text(directory.children().get("meta.properties")).contains("version=100");
    }

    /** Checks the marks and keys of all files, also of brokers that are down. */
    public void check() {
        histories.brokers().forEach(this::check);
    }

    /** Returns whether the broker has an encrypted file. */
    private boolean check(SimBroker broker) {
        boolean any = false;
        for (Inode directory : broker.disk().directories()) {
            for (Inode file : Directories.segments(directory)) {
                if (SegmentBytes.isEncrypted(file)) {
                    any = true;
                    checkProtected(broker, file);
                }
            }
            if (isMarked(directory)) {
                marked.add(directory);
            } else if (marked.remove(directory)) {
                count("removed marks");
            }
        }
        return any;
    }

    /** Whether a log of the broker needs another master key. */
    public static boolean needsOtherThan(SimBroker broker, String masterKey) {
        return broker.disk().directories().stream()
                .flatMap(directory -> Directories.logs(directory).stream())
                .filter(log -> log.name().matches(".*-\\d+"))
                .map(SegmentBytes::keyFile)
                .anyMatch(lines -> lines.size() > 1 && !lines.get(1).equals(masterKey));
    }

    /** Describes the files of a broker that do not match the settings and the newest master key yet. */
    public List<String> unsettled(SimBroker broker, Predicate<String> isEncrypted, String masterKey) {
        List<String> left = new ArrayList<>();
        boolean hasKey = false;
        for (Inode directory : broker.disk().directories()) {
            for (Inode log : Directories.logs(directory)) {
                String topic = Directories.topic(log);
                List<String> keyFile = SegmentBytes.keyFile(log);
                hasKey |= !keyFile.isEmpty();
                // Also skips deleted logs and interrupted moves.
                if (!histories.topics().containsKey(topic) || !log.name().matches(".*-\\d+")) {
                    continue;
                }
                boolean wanted = isEncrypted.test(topic);
                if (!(keyFile.isEmpty() ? "" : keyFile.get(1)).equals(wanted ? masterKey : "")) {
                    left.add(log + " of broker " + broker.id() + " has the key file " + keyFile);
                }
                log.children().values().stream()
                        .filter(file -> SegmentBytes.isSegment(file) && SegmentBytes.isEncrypted(file) != wanted)
                        .filter(file -> !SegmentBytes.batches(file, 0).isEmpty())
                        .forEach(file -> left.add(file + " of broker " + broker.id() + " is not rewritten"));
            }
        }
        if (!hasKey && broker.disk().directories().stream().anyMatch(EncryptionRules::isMarked)) {
            left.add("broker " + broker.id() + " has a mark, but no key");
        }
        return left;
    }
}
