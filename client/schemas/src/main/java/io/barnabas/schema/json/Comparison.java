package io.barnabas.schema.json;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the pairs of parts that are compared, and the reasons against them. Schemas can contain themselves, so a pair counts
 * as compatible from the moment when it is queued.
 */
final class Comparison {
    private static final int MAX_REASONS = 20;
    /** Only attempts use the stack. */
    private static final int MAX_NESTED_ATTEMPTS = 200;

    private static final int MAX_REMEMBERED_PAIRS = 500_000;
    private static final int UNITS_PER_PAIR = 40;

    /** Compares one pair, and passes the pairs inside it to {@link #require} or {@link #attempt}. */
    interface Rules {
        void check(Part reader, Part writer, Location location);
    }

    /** @param errorType the name that Confluent's registry has for it */
    record Reason(Location location, String errorType, String explanation) {
        @Override
        public String toString() {
            return location + ": " + explanation + " (" + errorType + ")";
        }
    }

    private record Pair(Part reader, Part writer) {}

    private record Pending(Pair pair, Location location) {}

    private final Rules rules;
    private final Budget budget;
    private final Set<Pair> assumed = new HashSet<>();
    /** The same pairs in their order. A failed attempt takes its own back. */
    private final Deque<Pair> assumedInOrder = new ArrayDeque<>();

    private final Map<Pair, Reason> failedAttempts = new HashMap<>();
    private Deque<Pending> pending = new ArrayDeque<>();
    private List<Reason> reasons = new ArrayList<>();
    private int nestedAttempts;

    Comparison(Rules rules, Budget budget) {
        this.rules = rules;
        this.budget = budget;
    }

    /** The first reasons why the reader cannot read the writer's values. */
    List<Reason> run(Part reader, Part writer, Location location) {
        require(reader, writer, location);
        while (!pending.isEmpty() && reasons.size() < (nestedAttempts == 0 ? MAX_REASONS : 1)) {
            Pending next = pending.remove();
            rules.check(next.pair.reader, next.pair.writer, next.location);
        }
        return reasons;
    }

    /** Queues a pair that must be compatible. */
    void require(Part reader, Part writer, Location location) {
        budget.spend(UNITS_PER_PAIR);
        if (assumed.size() + failedAttempts.size() > MAX_REMEMBERED_PAIRS) {
            throw new UndecidableException("they have too many parts");
        }
        Pair pair = new Pair(reader, writer);
        if (failedAttempts.containsKey(pair)) {
            refuse(failedAttempts.get(pair));
        } else if (assumed.add(pair)) {
            assumedInOrder.push(pair);
            pending.add(new Pending(pair, location));
        }
    }

    /** Compares a pair that may be incompatible. Returns the first reason against it, or null. */
    Reason attempt(Part reader, Part writer, Location location) {
        if (++nestedAttempts > MAX_NESTED_ATTEMPTS) {
            throw new UndecidableException("more than " + MAX_NESTED_ATTEMPTS + " unions are nested");
        }
        Deque<Pending> outerPending = pending;
        List<Reason> outerReasons = reasons;
        int outerAssumed = assumed.size();
        pending = new ArrayDeque<>();
        reasons = new ArrayList<>();
        Reason reason = run(reader, writer, location).stream().findFirst().orElse(null);
        if (reason != null) {
            failedAttempts.put(new Pair(reader, writer), reason);
            while (assumed.size() > outerAssumed) {
                assumed.remove(assumedInOrder.pop());
            }
        }
        pending = outerPending;
        reasons = outerReasons;
        nestedAttempts--;
        return reason;
    }

    void refuse(Location location, String errorType, String explanation) {
        refuse(new Reason(location, errorType, explanation));
    }

    void refuse(Reason reason) {
        if (reasons.size() < MAX_REASONS) {
            reasons.add(reason);
        }
    }
}
