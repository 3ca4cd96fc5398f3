package io.barnabas.acl;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The prefixed patterns of one resource type in alphabetical order. Each one knows the longest other prefix with which it
 * starts. So one search finds all prefixes of a name: they are the nearest entry before the name or ancestors of it.
 */
final class PrefixTable {
    static final PrefixTable EMPTY = new PrefixTable(List.of());

    private static final int NONE = -1;

    private final PatternAcls[] patterns;
    private final int[] parents;

    /**
     * Builds the table and links each prefix to its parent.
     *
     * @param sorted the patterns, sorted by name
     */
    private PrefixTable(List<PatternAcls> sorted) {
        patterns = sorted.toArray(PatternAcls[]::new);
        parents = new int[patterns.length];
        for (int i = 0; i < patterns.length; i++) {
            parents[i] = ancestor(i - 1, prefix(i));
        }
    }

    /** A copy with these patterns. A null value removes the prefix. */
    PrefixTable with(Map<String, PatternAcls> changes) {
        if (changes.isEmpty()) {
            return this;
        }
        List<PatternAcls> merged = new ArrayList<>(patterns.length + changes.size());
        int next = 0;
        for (Map.Entry<String, PatternAcls> change : new TreeMap<>(changes).entrySet()) {
            int end = lastUpTo(change.getKey()) + 1;
            merged.addAll(Arrays.asList(patterns).subList(next, end));
            if (end > next && prefix(end - 1).equals(change.getKey())) {
                merged.remove(merged.size() - 1);
            }
            if (change.getValue() != null) {
                merged.add(change.getValue());
            }
            next = end;
        }
        merged.addAll(Arrays.asList(patterns).subList(next, patterns.length));
        return new PrefixTable(merged);
    }

    /** The pattern with exactly this prefix, or null. */
    PatternAcls get(String prefix) {
        int index = lastUpTo(prefix);
        return index != NONE && prefix(index).equals(prefix) ? patterns[index] : null;
    }

    void forEach(Consumer<PatternAcls> action) {
        for (PatternAcls pattern : patterns) {
            action.accept(pattern);
        }
    }

    /** Visits all patterns that apply to the name, the longest prefix first. */
    void forEachPrefixOf(String name, Consumer<PatternAcls> action) {
        for (int i = ancestor(lastUpTo(name), name); i != NONE; i = parents[i]) {
            action.accept(patterns[i]);
        }
    }

    /** The entry itself, or the nearest of its ancestors, that is a prefix of the name. */
    private int ancestor(int start, String name) {
        int index = start;
        while (index != NONE && !name.startsWith(prefix(index))) {
            index = parents[index];
        }
        return index;
    }

    /** The index of the last entry that is not after the name. */
    private int lastUpTo(String name) {
        int low = 0;
        int high = patterns.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (prefix(middle).compareTo(name) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    private String prefix(int index) {
        return patterns[index].pattern().name();
    }
}
