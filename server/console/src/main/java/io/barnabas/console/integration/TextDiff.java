package io.barnabas.console.integration;

import java.util.ArrayList;
import java.util.List;

/** Compares two texts line by line, by their longest common subsequence. */
public final class TextDiff {
    /** Unchanged lines before and after a change. */
    private static final int CONTEXT = 3;
    /** The table takes 4 MB. Changed parts that need more are shown as replaced as a whole. */
    private static final long MAX_CELLS = 1 << 20;
    /** A longer difference is cut. */
    private static final int MAX_LINES = 5_000;

    private TextDiff() {}

    /** The role of a line. */
    public enum Kind {
        SAME,
        REMOVED,
        ADDED,
        /** It stands for lines that are left out. */
        GAP
    }

    /** A line of the difference. */
    public record Line(Kind kind, String text) {}

    /** The changed lines with their context. The result is empty if there are none. */
    public static List<Line> of(String before, String after) {
        List<Line> all = compare(before.lines().toList(), after.lines().toList());
        if (all.stream().allMatch(line -> line.kind() == Kind.SAME)) {
            return List.of();
        }
        List<Line> shown = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if (shown.size() == MAX_LINES) {
                shown.add(new Line(Kind.GAP, "The difference is too long. The rest is not shown."));
                break;
            } else if (all.subList(Math.max(0, i - CONTEXT), Math.min(all.size(), i + CONTEXT + 1)).stream()
                    .anyMatch(near -> near.kind() != Kind.SAME)) {
                shown.add(all.get(i));
            } else if (shown.isEmpty() || shown.get(shown.size() - 1).kind() != Kind.GAP) {
                shown.add(new Line(Kind.GAP, "..."));
            }
        }
        return shown;
    }

    private static List<Line> compare(List<String> before, List<String> after) {
        int shorter = Math.min(before.size(), after.size());
        int head = 0;
        while (head < shorter && before.get(head).equals(after.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < shorter
                && before.get(before.size() - 1 - tail).equals(after.get(after.size() - 1 - tail))) {
            tail++;
        }
        List<Line> lines = new ArrayList<>();
        add(Kind.SAME, before.subList(0, head), lines);
        align(before.subList(head, before.size() - tail), after.subList(head, after.size() - tail), lines);
        add(Kind.SAME, before.subList(before.size() - tail, before.size()), lines);
        return lines;
    }

    private static void align(List<String> before, List<String> after, List<Line> lines) {
        int b = 0;
        int a = 0;
        if ((before.size() + 1L) * (after.size() + 1L) <= MAX_CELLS) {
            // The number of common lines from these two indexes on.
            int[][] common = new int[before.size() + 1][after.size() + 1];
            for (int i = before.size() - 1; i >= 0; i--) {
                for (int j = after.size() - 1; j >= 0; j--) {
                    common[i][j] = before.get(i).equals(after.get(j))
                            ? common[i + 1][j + 1] + 1
                            : Math.max(common[i + 1][j], common[i][j + 1]);
                }
            }
            while (b < before.size() && a < after.size()) {
                if (before.get(b).equals(after.get(a))) {
                    lines.add(new Line(Kind.SAME, before.get(b++)));
                    a++;
                } else if (common[b + 1][a] >= common[b][a + 1]) {
                    lines.add(new Line(Kind.REMOVED, before.get(b++)));
                } else {
                    lines.add(new Line(Kind.ADDED, after.get(a++)));
                }
            }
        }
        add(Kind.REMOVED, before.subList(b, before.size()), lines);
        add(Kind.ADDED, after.subList(a, after.size()), lines);
    }

    private static void add(Kind kind, List<String> texts, List<Line> lines) {
        texts.forEach(text -> lines.add(new Line(kind, text)));
    }
}
