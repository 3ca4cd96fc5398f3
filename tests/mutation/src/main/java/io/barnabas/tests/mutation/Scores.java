package io.barnabas.tests.mutation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The mutants of one selection, and what the tests made of them. */
final class Scores {
    /**
     * A mutant that no test has noticed.
     *
     * @param change what PIT has changed, in its words
     * @param code the text of the line
     * @param covered whether a test has run with this mutant
     */
    record Survivor(String className, int line, String change, String code, boolean covered) {
        /** The form in {@code harmless.txt}. It has no line number, so that it outlasts other edits of the file. */
        String entry() {
            return className + " | " + change.replaceFirst(" for \\S+$", "").replaceAll("\\w+/", "") + " | "
                    + code.strip();
        }
    }

    private final String name;
    private final List<String> harmless;
    private final List<Survivor> survivors = new ArrayList<>();
    private int killed;

    /** @param harmless the lines of {@code harmless.txt} */
    Scores(String name, List<String> harmless) {
        this.name = name;
        this.harmless = harmless;
    }

    void addKilled() {
        killed++;
    }

    void add(Survivor survivor) {
        survivors.add(survivor);
    }

    /** Returns a line for each survivor that {@code harmless.txt} does not explain. */
    List<String> unexplained() {
        List<String> entries = survivors.stream().map(Survivor::entry).toList();
        // Two lines of a class can have the same text. One entry must not hide the mutants of both.
        return survivors.stream()
                .filter(survivor -> Collections.frequency(entries, survivor.entry())
                        > Collections.frequency(harmless, survivor.entry()))
                .sorted(Comparator.comparing(Survivor::className).thenComparing(Survivor::line))
                .map(survivor -> "%-8s line %3s: %s"
                        .formatted(survivor.covered() ? "survived" : "not run", survivor.line(), survivor.entry()))
                .toList();
    }

    /** Returns the score. Harmless survivors count against it, so that the list cannot raise it. */
    String summary() {
        int all = killed + survivors.size();
        if (all == 0) {
            return name + ": no mutants";
        }
        int open = unexplained().size();
        return "%s: %s %% (%s of %s mutants killed, %s harmless, %s unexplained)"
                .formatted(name, 100 * killed / all, killed, all, survivors.size() - open, open);
    }
}
