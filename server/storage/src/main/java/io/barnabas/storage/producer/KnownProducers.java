package io.barnabas.storage.producer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The known producers of a partition, sorted by id. A hash map would add 60 bytes to each entry. Ids are handed out in ascending order,
 * so a new one is inserted near the end.
 */
final class KnownProducers {
    private final ArrayList<ProducerStateEntry> sorted = new ArrayList<>();
    private int batches;

    /** Returns the producer's entry, or null. Only {@link #update} may change its batches. */
    ProducerStateEntry get(long producerId) {
        int index = indexOf(producerId);
        return index < 0 ? null : sorted.get(index);
    }

    /** Changes the producer's entry, which is created if necessary, and returns it. */
    ProducerStateEntry update(long producerId, Consumer<ProducerStateEntry> change) {
        int index = indexOf(producerId);
        if (index < 0) {
            index = -index - 1;
            sorted.add(index, new ProducerStateEntry(producerId));
        }
        ProducerStateEntry entry = sorted.get(index);
        int before = entry.batchCount();
        change.accept(entry);
        batches += entry.batchCount() - before;
        return entry;
    }

    /** Searches as {@link Collections#binarySearch} does. */
    private int indexOf(long producerId) {
        int low = 0;
        int high = sorted.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long id = sorted.get(middle).producerId();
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

    /** Replaces all entries. */
    void reset(Collection<ProducerStateEntry> entries) {
        sorted.clear();
        sorted.addAll(entries);
        sorted.sort(Comparator.comparingLong(ProducerStateEntry::producerId));
        recount();
    }

    void removeIf(Predicate<ProducerStateEntry> condition) {
        if (sorted.removeIf(condition)) {
            recount();
        }
    }

    private void recount() {
        sorted.trimToSize();
        batches = sorted.stream().mapToInt(ProducerStateEntry::batchCount).sum();
    }

    /** A live view of the entries. */
    List<ProducerStateEntry> all() {
        return Collections.unmodifiableList(sorted);
    }

    int size() {
        return sorted.size();
    }

    /** The heap of all entries. */
    long bytes() {
        return (long) size() * ProducerStateEntry.EMPTY_BYTES + (long) batches * ProducerStateEntry.BATCH_BYTES;
    }
}
