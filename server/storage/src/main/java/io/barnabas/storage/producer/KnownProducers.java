package io.barnabas.storage.producer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The known producers of a partition, sorted by id. A map would add 60 bytes to each entry, so they are in lists. Each list is short,
 * because clients choose the order of their ids, and an insertion moves the rest of its list.
 */
final class KnownProducers {
    static final int MAX_RUN_SIZE = 512;

    /** Sorted lists by the lowest id that they may have. Every id belongs to one. */
    private final TreeMap<Long, List<ProducerStateEntry>> runs = new TreeMap<>();

    private int size;
    private int batches;

    KnownProducers() {
        reset(List.of());
    }

    /** Returns the producer's entry, or null. Only {@link #update} may change its batches. */
    @Nullable
    ProducerStateEntry get(long producerId) {
        List<ProducerStateEntry> run = runOf(producerId);
        int index = indexOf(run, producerId);
        return index < 0 ? null : run.get(index);
    }

    /** Changes the producer's entry, which is created if necessary, and returns it. */
    ProducerStateEntry update(long producerId, Consumer<ProducerStateEntry> change) {
        ProducerStateEntry entry = get(producerId);
        if (entry == null) {
            entry = new ProducerStateEntry(producerId);
            put(entry);
        }
        int before = entry.countedBatches();
        change.accept(entry);
        batches += entry.countedBatches() - before;
        return entry;
    }

    /** Replaces all entries. Of several with one id, the last stays. */
    void reset(Collection<ProducerStateEntry> entries) {
        runs.clear();
        runs.put(Long.MIN_VALUE, new ArrayList<>());
        size = 0;
        batches = 0;
        entries.forEach(this::put);
    }

    private void put(ProducerStateEntry entry) {
        List<ProducerStateEntry> run = runOf(entry.producerId());
        int index = indexOf(run, entry.producerId());
        batches += entry.countedBatches();
        if (index >= 0) {
            batches -= run.set(index, entry).countedBatches();
            return;
        }
        run.add(-index - 1, entry);
        size++;
        if (run.size() > MAX_RUN_SIZE) {
            // Both halves are copies, so that neither keeps unused room.
            int half = run.size() / 2;
            runs.put(runs.floorKey(entry.producerId()), new ArrayList<>(run.subList(0, half)));
            runs.put(run.get(half).producerId(), new ArrayList<>(run.subList(half, run.size())));
        }
    }

    private List<ProducerStateEntry> runOf(long producerId) {
        return runs.floorEntry(producerId).getValue();
    }

    /** Searches as {@link Collections#binarySearch} does. */
    private static int indexOf(List<ProducerStateEntry> run, long producerId) {
        int low = 0;
        int high = run.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long id = run.get(middle).producerId();
            if (id == producerId) {
                return middle;
            } else if (id < producerId) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    /** A new list of the entries. */
    List<ProducerStateEntry> all() {
        List<ProducerStateEntry> all = new ArrayList<>(size);
        runs.values().forEach(all::addAll);
        return all;
    }

    int size() {
        return size;
    }

    /** The heap of all entries. */
    long bytes() {
        return (long) size * ProducerStateEntry.EMPTY_BYTES + (long) batches * ProducerStateEntry.BATCH_BYTES;
    }
}
