package io.barnabas.tools.topicbackup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Copies the records of many small objects into one. Each run adds an object to each busy partition, and each index
 * lists them all. Without merging, the work of a backup would grow with the number of runs, and that of pruning and
 * verifying with its square. Earlier runs keep the small objects until they are pruned.
 */
final class ChunkMerge {
    /** A partition with no more objects than these is left alone, because merging stores its records twice. */
    static final int MAX_UNMERGED = 100;

    /** A merged object is so many times as large as its largest part. So no record is copied more than a few times. */
    private static final int MIN_GROWTH = 16;

    private final BackupStore store;
    private final Supplier<ChunkWriter> writers;
    private final Transfer transfer;

    ChunkMerge(BackupStore store, Supplier<ChunkWriter> writers, Transfer transfer) {
        this.store = store;
        this.writers = writers;
        this.transfer = transfer;
    }

    /** Returns the topics with the same records in fewer objects. */
    List<SavedTopic> apply(List<SavedTopic> topics) throws IOException, InterruptedException {
        List<List<Chunk>> groups = topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.chunks().size() > MAX_UNMERGED)
                .flatMap(partition -> groups(partition.chunks()).stream())
                .toList();
        Map<Chunk, List<Chunk>> replacements = new ConcurrentHashMap<>();
        transfer.forEach("merges of small objects", groups, group -> {
            try (ChunkWriter writer = writers.get()) {
                store.read(group, batch -> {
                    transfer.count(batch.sizeInBytes());
                    writer.add(batch, batch.baseOffset(), batch.nextOffset());
                });
                List<Chunk> merged = writer.finish();
                group.forEach(part -> replacements.put(part, List.of()));
                replacements.put(group.get(0), merged);
            } catch (UnusableException expected) {
                // The parts stay, so that the damage costs only its own records. The store remembers it.
            }
        });
        return topics.stream()
                .map(topic -> topic.replacing(chunk -> replacements.getOrDefault(chunk, List.of(chunk))))
                .toList();
    }

    /** Returns the longest series of neighbors that are worth merging. */
    private static List<List<Chunk>> groups(List<Chunk> chunks) {
        List<List<Chunk>> groups = new ArrayList<>();
        for (int from = 0; from < chunks.size(); ) {
            int to = from;
            long total = 0;
            long largest = 0;
            for (int last = from; last < chunks.size() && total < ChunkWriter.CHUNK_BYTES; last++) {
                total += chunks.get(last).bytes();
                largest = Math.max(largest, chunks.get(last).bytes());
                to = total >= MIN_GROWTH * largest ? last + 1 : to;
            }
            if (to > from) {
                groups.add(chunks.subList(from, to));
            }
            from = Math.max(to, from + 1);
        }
        return groups;
    }
}
