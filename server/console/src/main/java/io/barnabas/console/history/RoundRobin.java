package io.barnabas.console.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/** Selects names round-robin, up to a total size. The next selection starts after the last selected name. */
final class RoundRobin {
    private final int limit;
    private String last = "";

    /** @param limit the size of everything that is read at a time */
    RoundRobin(int limit) {
        this.limit = limit;
    }

    /** The names to read now: all of them if they are within the limit, and always one. */
    List<String> next(Collection<String> names, ToIntFunction<String> sizeOf) {
        NavigableSet<String> sorted = new TreeSet<>(names);
        List<String> order = new ArrayList<>(sorted.tailSet(last, false));
        order.addAll(sorted.headSet(last, true));
        int chosen = 0;
        int size = 0;
        while (chosen < order.size()) {
            size += sizeOf.applyAsInt(order.get(chosen));
            if (size > limit && chosen > 0) {
                break;
            }
            chosen++;
        }
        if (chosen > 0) {
            last = order.get(chosen - 1);
        }
        return order.subList(0, chosen);
    }
}
