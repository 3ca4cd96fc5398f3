package io.barnabas.tools.topicbackup;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.tools.JsonObject;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Searches objects with records for damage, which {@link BackupStore#damage} then names. */
final class Damage {
    /** The offsets that a damaged object has. Both ends are inclusive. */
    record Range(TopicPartition partition, long first, long last) {
        JsonObject json() {
            return JsonObject.ofPartition(partition).with("firstOffset", first).with("lastOffset", last);
        }

        @Override
        public String toString() {
            return partition + ", offsets " + first + " to " + last;
        }
    }

    private Damage() {}

    static void search(BackupStore store, List<Chunk> chunks, Transfer transfer)
            throws IOException, InterruptedException {
        transfer.forEach("objects", chunks, chunk -> {
            transfer.count(chunk.bytes());
            isDamaged(store, chunk);
        });
    }

    /**
     * Whether an object is known to be damaged. It reads only one that has a note, because it may have been repaired.
     *
     * @param listing the result of {@link BackupStore#listAround}
     */
    static boolean isKnown(BackupStore store, Chunk chunk, Map<String, ObjectStore.Entry> listing) throws IOException {
        ObjectStore.Entry object = listing.get(chunk.key());
        return object == null
                || object.sizeBytes() != chunk.storedBytes()
                || store.damage().containsKey(chunk.key())
                || (listing.containsKey(chunk.noteKey()) && isDamaged(store, chunk));
    }

    private static boolean isDamaged(BackupStore store, Chunk chunk) throws IOException {
        try {
            store.read(List.of(chunk), RecordBatch::ensureValid);
            return false;
        } catch (UnusableException e) {
            return true;
        }
    }

    /** Tells later commands of the damage in these objects, unless a listing shows it anyway. */
    static void note(BackupStore store, Collection<Chunk> damaged) throws IOException {
        Map<String, ObjectStore.Entry> listing = store.listAround(damaged);
        for (Chunk chunk : damaged) {
            if (listing.containsKey(chunk.key()) && !listing.containsKey(chunk.noteKey())) {
                store.put(chunk.noteKey(), new byte[0]);
            }
        }
    }

    /** Returns the chunks of a topic whose objects have been found damaged, each with its partition and offsets. */
    static Map<Chunk, Range> in(BackupStore store, SavedTopic topic) {
        Map<Chunk, Range> ranges = new LinkedHashMap<>();
        for (int index = 0; index < topic.partitions().size(); index++) {
            for (Chunk chunk : topic.partitions().get(index).chunks()) {
                if (store.damage().containsKey(chunk.key())) {
                    ranges.put(chunk, new Range(new TopicPartition(topic.name(), index), chunk.from(), chunk.to() - 1));
                }
            }
        }
        return ranges;
    }
}
