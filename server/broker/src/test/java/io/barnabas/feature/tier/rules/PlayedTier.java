package io.barnabas.feature.tier.rules;

import static io.barnabas.feature.tier.rules.MetadataReplayTest.TOPIC_ID;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds views from text. An epoch is {@code EPOCH@OFFSET}. A segment is its epochs, a minus and its end offset, such as {@code 0@0 1@5-9}.
 * It is finished and has one byte for each offset. Its newest record is from time 0, or from time 100 with the mark {@code new}. Other marks
 * are {@code retained}, {@code unfinished}, {@code deleting} and {@code deleted}. Semicolons separate segments.
 */
final class PlayedTier {
    private PlayedTier() {}

    static List<EpochEntry> epochs(String text) {
        return Arrays.stream(text.split(" ", -1))
                .filter(entry -> entry.contains("@"))
                .map(entry -> entry.split("[@-]", -1))
                .map(parts -> new EpochEntry(Integer.parseInt(parts[0]), Long.parseLong(parts[1])))
                .toList();
    }

    /** The log ends at offset 100. */
    static TierView view(String epochs, long start, long localStart, boolean isEnabled, String segments) {
        MetadataReplay replay = new MetadataReplay();
        String[] texts = segments.isEmpty() ? new String[0] : segments.split(";", -1);
        for (int id = 0; id < texts.length; id++) {
            RemoteSegment segment = segment(id, texts[id]);
            for (int state = 0; state <= segment.state().ordinal(); state++) {
                replay.apply(MetadataRecord.of(
                        segment.with(State.values()[state], null, segment.brokerId(), segment.maxTimestampMs())));
            }
        }
        return new TierView(
                new Lineage(epochs(epochs), start, 100), localStart, isEnabled, false, 0, replay.segments(TOPIC_ID, 0));
    }

    private static RemoteSegment segment(int id, String text) {
        List<EpochEntry> epochs = epochs(text);
        long start = epochs.get(0).startOffset();
        long end = Long.parseLong(text.replaceAll(".*-(\\d+).*", "$1"));
        State state = State.COPY_FINISHED;
        state = text.contains("unfinished") ? State.COPY_STARTED : state;
        state = text.contains("deleting") ? State.DELETE_STARTED : state;
        state = text.contains("deleted") ? State.DELETE_FINISHED : state;
        long timeMs = text.contains("new") ? 100 : 0;
        return new RemoteSegment(
                TOPIC_ID,
                new TopicPartition("orders", 0),
                new Uuid(2, id),
                start,
                end,
                timeMs,
                text.contains("retained") ? Inventory.RETAINED : 1,
                timeMs,
                epochs,
                (int) (end - start + 1),
                null,
                state,
                true);
    }

    /** Returns the positions that segments have in their text. */
    static String positions(List<RemoteSegment> segments) {
        return segments.stream()
                .map(segment -> "" + segment.id().leastSignificantBits())
                .collect(Collectors.joining(" "));
    }
}
