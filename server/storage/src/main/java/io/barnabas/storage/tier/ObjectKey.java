package io.barnabas.storage.tier;

import io.barnabas.common.Uuid;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The place of a segment in the {@link BuiltInStore}: {@code CLUSTER/TOPIC-ID/PARTITION/OFFSET-ID}, followed by {@code .log} or {@code
 * .indexes}.
 */
public record ObjectKey(String clusterId, Uuid topicId, int partition, long startOffset, Uuid segmentId) {
    private static final Pattern KEY =
            Pattern.compile("([^/]+)/([\\w-]{22})/(\\d{1,9})/(\\d{20})-([\\w-]{22})\\.(log|indexes)("
                    + Pattern.quote(FolderStore.UNFINISHED) + ")?");

    public static ObjectKey of(String clusterId, RemoteSegment segment) {
        return new ObjectKey(
                clusterId, segment.topicId(), segment.partition().partition(), segment.startOffset(), segment.id());
    }

    /** Reads the key of either object of a segment, or of an unfinished file of one. Empty for any other key. */
    public static Optional<ObjectKey> parse(String key) {
        Matcher parts = KEY.matcher(key);
        try {
            return parts.matches()
                    ? Optional.of(new ObjectKey(
                                    parts.group(1),
                                    Uuid.fromString(parts.group(2)),
                                    Integer.parseInt(parts.group(3)),
                                    Long.parseLong(parts.group(4)),
                                    Uuid.fromString(parts.group(5))))
                            .filter(parsed -> key.startsWith(parsed.toString()))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The key of the records, which are an exact copy of the segment's {@code .log} file. */
    public String log() {
        return this + ".log";
    }

    /** The key of the {@link Manifest} and the indexes. This object is written last, and deleted first. */
    public String indexes() {
        return this + ".indexes";
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%s/%s/%d/%020d-%s", clusterId, topicId, partition, startOffset, segmentId);
    }
}
