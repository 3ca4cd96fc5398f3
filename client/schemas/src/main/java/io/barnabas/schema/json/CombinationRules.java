package io.barnabas.schema.json;

import io.barnabas.schema.json.Comparison.Reason;
import io.barnabas.schema.json.Part.Kind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares two parts of which at least one is an {@code allOf}, {@code anyOf} or {@code oneOf}. Each member on the side with
 * fewer members needs a compatible partner of its own. Whether the members of a {@code oneOf} overlap is not checked.
 */
final class CombinationRules {
    private static final int UNITS_PER_MEMBER = 10;

    private final Comparison comparison;
    private final Part reader;
    private final Part writer;
    private final Location location;
    private final List<Part> readers;
    private final List<Part> writers;
    /** The index of each member's partner on the side with more members, and the reverse. */
    private final Map<Integer, Integer> partners = new HashMap<>();

    private final Map<Integer, Integer> takenBy = new HashMap<>();
    /** A reason against a partner of the same kind. It is most likely the change that the user made. */
    private Reason detail;

    CombinationRules(Comparison comparison, Part reader, Part writer, Location location, Budget budget) {
        this.comparison = comparison;
        this.reader = reader;
        this.writer = writer;
        this.location = location;
        readers = reader.members();
        writers = writer.members();
        budget.spend((long) UNITS_PER_MEMBER * (readers.size() + writers.size()));
    }

    void check() {
        boolean areBothCombined = reader.combination() != null && writer.combination() != null;
        if (areBothCombined && !mayReplaceCombination()) {
            refuse("COMBINED_TYPE_CHANGED", "the schemas are combined in another way");
        } else if (reader.combination() == Kind.ALL_OF && readers.size() > writers.size()) {
            refuse(
                    areBothCombined ? "PRODUCT_TYPE_EXTENDED" : "TYPE_CHANGED",
                    "values must meet a further condition, such as an enum, an if or a member of allOf");
        } else if (writer.combination() != Kind.ALL_OF && readers.size() < writers.size()) {
            refuse(areBothCombined ? "SUM_TYPE_NARROWED" : "TYPE_CHANGED", "records may have more types");
        } else if (!findPartners()) {
            refuse(
                    areBothCombined ? "COMBINED_TYPE_SUBSCHEMAS_CHANGED" : "TYPE_CHANGED",
                    "one of the combined schemas has no compatible counterpart");
        }
    }

    private void refuse(String errorType, String explanation) {
        if (!hasMemberForWholeWriter()) {
            comparison.refuse(location, errorType, explanation);
            if (detail != null) {
                comparison.refuse(detail);
            }
        }
    }

    /**
     * Whether the writer has become one of several alternatives, as when a type with an {@code enum} is made nullable.
     */
    private boolean hasMemberForWholeWriter() {
        return writer.combination() != null
                && (reader.combination() == Kind.ANY_OF || reader.combination() == Kind.ONE_OF)
                && readers.stream().anyMatch(member -> comparison.attempt(member, writer, location) == null);
    }

    /** With only one member, all combinations mean the same. */
    private boolean mayReplaceCombination() {
        return reader.combination() == writer.combination()
                || reader.combination() == Kind.ANY_OF
                || (writers.size() == 1 && reader.combination() == Kind.ONE_OF)
                || (readers.size() == 1 && (writers.size() == 1 || writer.combination() == Kind.ALL_OF));
    }

    private boolean findPartners() {
        for (int member = 0; member < Math.min(readers.size(), writers.size()); member++) {
            detail = null;
            if (!findPartner(member)) {
                return false;
            }
        }
        return true;
    }

    /** Searches an augmenting path of a bipartite matching: other members give up their partner if they find another one. */
    private boolean findPartner(int member) {
        int candidates = Math.max(readers.size(), writers.size());
        Map<Integer, Integer> wantedBy = new HashMap<>();
        Deque<Integer> searching = new ArrayDeque<>(List.of(member));
        while (!searching.isEmpty()) {
            int searcher = searching.remove();
            // Members mostly keep their order, so the first candidate usually fits.
            int first = partners.getOrDefault(searcher - 1, -1) + 1;
            for (int i = 0; i < candidates; i++) {
                int candidate = (first + i) % candidates;
                if (fits(searcher, candidate) && wantedBy.putIfAbsent(candidate, searcher) == null) {
                    if (!takenBy.containsKey(candidate)) {
                        for (Integer free = candidate; free != null; free = partners.put(wantedBy.get(free), free)) {
                            takenBy.put(free, wantedBy.get(free));
                        }
                        return true;
                    }
                    searching.add(takenBy.get(candidate));
                }
            }
        }
        return false;
    }

    private boolean fits(int member, int candidate) {
        boolean hasFewerWriters = writers.size() <= readers.size();
        int readerIndex = hasFewerWriters ? candidate : member;
        Part oneReader = readers.get(readerIndex);
        Part oneWriter = writers.get(hasFewerWriters ? member : candidate);
        Reason reason = comparison.attempt(oneReader, oneWriter, reader.locate(readerIndex, location));
        if (detail == null && oneReader.kind() == oneWriter.kind()) {
            detail = reason;
        }
        return reason == null;
    }
}
