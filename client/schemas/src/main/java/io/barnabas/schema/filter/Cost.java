package io.barnabas.schema.filter;

import dev.cel.common.ast.CelExpr;
import dev.cel.common.navigation.CelNavigableExpr;
import dev.cel.common.values.CelByteString;
import dev.cel.runtime.CelEvaluationListener;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Limits the time and the memory of one evaluation. CEL limits only iterations, but a few of them can double a string or a list
 * until the heap is full. So each intermediate result costs its size. That is charged before a function gets it as an argument.
 */
final class Cost implements CelEvaluationListener {
    /** Of all macros together. */
    static final int MAX_ITERATIONS = 10_000;

    /** A unit is a character that is read or written. */
    private static final long MAX_UNITS = 10_000_000;

    private static final int STEP_UNITS = 50;
    private static final int ELEMENT_UNITS = 8;
    /** For work that units do not measure, such as the errors that {@code ||} ignores. */
    private static final long MAX_NS = TimeUnit.SECONDS.toNanos(2);
    /** The first steps can wait for classes and for the schema registry, which says nothing about the expression. */
    private static final int UNTIMED_STEPS = 200;

    /** The ids of the nodes whose results may be read with all that they contain. */
    private final Set<Long> readWhole;
    /** The ids of the arguments of {@code duration}. Its parser copies the rest of the text for each unit. */
    private final Set<Long> durations;

    private long units;
    private int steps;
    private long startNs;

    Cost(List<CelNavigableExpr> nodes) {
        readWhole = nodes.stream()
                .filter(Cost::isReadWhole)
                .map(CelNavigableExpr::id)
                .collect(Collectors.toSet());
        durations = nodes.stream()
                .map(node -> node.expr().callOrDefault())
                .filter(call -> call.function().equals("duration"))
                .map(call -> call.args().get(0).id())
                .collect(Collectors.toSet());
    }

    /** Otherwise each {@code value.id} would cost as much as the whole value. */
    private static boolean isReadWhole(CelNavigableExpr node) {
        CelExpr parent = node.parent().map(CelNavigableExpr::expr).orElse(null);
        // A macro appends to this variable. It has paid for the elements, and an expression cannot name it.
        if (parent == null || node.expr().identOrDefault().name().equals("@result")) {
            return false;
        }
        return switch (parent.getKind()) {
            case SELECT, COMPREHENSION -> false;
            case CALL ->
                switch (parent.call().function()) {
                    case "size", "_?_:_" -> false;
                    case "_[_]" -> parent.call().args().get(0).id() != node.id();
                    default -> true;
                };
            default -> true;
        };
    }

    /** Begins an evaluation. */
    void reset() {
        units = 0;
        steps = 0;
    }

    @Override
    public void callback(CelExpr node, Object result) {
        if (++steps == UNTIMED_STEPS) {
            startNs = System.nanoTime();
        }
        add(steps > UNTIMED_STEPS && System.nanoTime() - startNs > MAX_NS ? MAX_UNITS + 1 : STEP_UNITS);
        addSize(result, readWhole.contains(node.id()));
        if (result instanceof String text && durations.contains(node.id())) {
            add((long) text.length() * text.length());
        }
    }

    private void addSize(Object value, boolean isWhole) {
        if (value instanceof String text) {
            add(text.length());
        } else if (value instanceof CelByteString bytes) {
            add(bytes.size());
        } else if (value instanceof Map<?, ?> map) {
            addSize(map.keySet(), isWhole);
            addSize(map.values(), isWhole);
        } else if (value instanceof Collection<?> elements && isWhole) {
            add((long) ELEMENT_UNITS * elements.size());
            elements.forEach(element -> addSize(element, true));
        }
    }

    /** @throws IllegalStateException at the limit. CEL turns it into an error of the evaluation */
    void add(long more) {
        units += more;
        if (isExceeded()) {
            throw new IllegalStateException("The filter needs too much time or memory");
        }
    }

    boolean isExceeded() {
        return units > MAX_UNITS;
    }
}
