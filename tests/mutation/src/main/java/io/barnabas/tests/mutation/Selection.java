package io.barnabas.tests.mutation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The code that gets one score.
 *
 * @param lines the numbers of the lines to mutate, for each file. An empty set means all
 * @param tests patterns for the test classes that run beside those in the packages of these files
 */
record Selection(String name, Map<Source, BitSet> lines, List<String> tests) {
    private static final Pattern HUNK = Pattern.compile("@@ -\\S+ \\+(\\d+)(?:,(\\d+))? @@.*");

    /**
     * Selects an area of {@code areas.properties}, or else packages and classes, separated by spaces. Subpackages do not count.
     *
     * @throws IllegalArgumentException if a name matches no source, or sources of several packages
     */
    static Selection named(String name, Properties areas, List<Source> sources) {
        Map<Source, BitSet> lines = new HashMap<>();
        for (String part : words(areas.getProperty(name, name))) {
            List<Source> found =
                    sources.stream().filter(source -> source.isNamed(part)).toList();
            if (found.isEmpty()) {
                throw new IllegalArgumentException("no area, package or class is named " + part + ".");
            }
            List<String> packages =
                    found.stream().map(Source::packageName).distinct().toList();
            if (packages.size() > 1) {
                throw new IllegalArgumentException(
                        "add more of the name, because " + part + " is in " + packages + ".");
            }
            found.forEach(source -> lines.put(source, new BitSet()));
        }
        return new Selection(name, lines, words(areas.getProperty(name + ".tests", "")));
    }

    /** Selects each area of {@code areas.properties}. */
    static List<Selection> areas(Properties areas, List<Source> sources) {
        return areas.stringPropertyNames().stream()
                .filter(name -> !name.endsWith(".tests"))
                .map(name -> named(name, areas, sources))
                .toList();
    }

    /** Selects the lines that a diff without context ({@code git diff -U0}) adds or changes. */
    static Selection changed(String name, List<String> diff, List<Source> sources) {
        Map<String, Source> byHeader = new HashMap<>();
        sources.forEach(source -> byHeader.put("+++ b/" + source.path(), source));
        Map<Source, BitSet> lines = new HashMap<>();
        Source source = null;
        for (String line : diff) {
            Matcher hunk = HUNK.matcher(line);
            if (line.startsWith("+++ ")) {
                source = byHeader.get(line);
            } else if (source != null && hunk.matches() && !"0".equals(hunk.group(2))) {
                int first = Integer.parseInt(hunk.group(1));
                int count = hunk.group(2) == null ? 1 : Integer.parseInt(hunk.group(2));
                lines.computeIfAbsent(source, key -> new BitSet()).set(first, first + count);
            }
        }
        return new Selection(name, lines, List.of());
    }

    /** Adds the tests of each area that has some of this code, so that a part of an area has no more survivors than the whole. */
    Selection withTestsOf(List<Selection> areas) {
        List<String> all = new ArrayList<>(tests);
        areas.stream()
                .filter(area -> !Collections.disjoint(area.lines.keySet(), lines.keySet()))
                .forEach(area -> all.addAll(area.tests));
        return new Selection(name, lines, all);
    }

    private static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
    }

    boolean contains(Source source, int line) {
        BitSet selected = lines.get(source);
        return selected != null && (selected.isEmpty() || selected.get(line));
    }

    List<String> modules() {
        return lines.keySet().stream().map(Source::module).distinct().sorted().toList();
    }

    List<Source> sourcesOf(String module) {
        return lines.keySet().stream()
                .filter(source -> source.module().equals(module))
                .toList();
    }

    /** Returns patterns for the test classes of a module that are nearest to the selected code. */
    List<String> testsOf(String module) {
        List<String> patterns = new ArrayList<>(tests);
        sourcesOf(module).forEach(source -> patterns.add(source.packageName() + ".*"));
        return patterns;
    }
}
