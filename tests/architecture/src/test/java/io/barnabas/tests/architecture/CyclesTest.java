package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the files that depend on each other in a circle. Their number may only fall. */
@Tag("slow")
class CyclesTest {
    /** Lower it when the test reports fewer. */
    private static final int FILES_IN_CYCLES = 128;

    @Test
    void shouldHaveNoMoreFilesInCycles() {
        List<Set<String>> cycles = new Components(dependencies()).withSeveralFiles();
        int files = cycles.stream().mapToInt(Set::size).sum();
        assertTrue(
                files <= FILES_IN_CYCLES,
                () -> files + " files depend on each other in circles, at most " + FILES_IN_CYCLES + " are allowed:\n"
                        + cycles);
        assertTrue(files == FILES_IN_CYCLES, () -> "Only " + files + " files are in cycles: lower FILES_IN_CYCLES");
    }

    /** The files on which each file depends, by the name of their top-level class. */
    private static Map<String, Set<String>> dependencies() {
        Map<String, Set<String>> dependencies = new TreeMap<>();
        for (JavaClass each : ProductClasses.ALL) {
            if (each.getPackageName().startsWith("io.barnabas.common.message")) {
                continue;
            }
            Set<String> targets = dependencies.computeIfAbsent(fileOf(each), name -> new TreeSet<>());
            each.getDirectDependenciesFromSelf()
                    .forEach(dependency -> targets.add(fileOf(dependency.getTargetClass())));
        }
        dependencies.values().forEach(targets -> targets.retainAll(dependencies.keySet()));
        return dependencies;
    }

    private static String fileOf(JavaClass type) {
        String name = type.getBaseComponentType().getName();
        int nested = name.indexOf('$');
        return nested < 0 ? name : name.substring(0, nested);
    }

    /** Finds strongly connected components with Tarjan's algorithm. */
    private static final class Components {
        private final Map<String, Set<String>> edges;
        private final Map<String, Integer> indexes = new HashMap<>();
        private final Map<String, Integer> lowLinks = new HashMap<>();
        private final Deque<String> stack = new ArrayDeque<>();
        private final List<Set<String>> found = new ArrayList<>();

        Components(Map<String, Set<String>> edges) {
            this.edges = edges;
            edges.keySet().stream().filter(file -> !indexes.containsKey(file)).forEach(this::visit);
        }

        List<Set<String>> withSeveralFiles() {
            return found.stream().filter(component -> component.size() > 1).toList();
        }

        private void visit(String file) {
            int index = indexes.size();
            indexes.put(file, index);
            lowLinks.put(file, index);
            stack.push(file);
            for (String target : edges.get(file)) {
                if (!indexes.containsKey(target)) {
                    visit(target);
                    lowLinks.merge(file, lowLinks.get(target), Math::min);
                } else if (stack.contains(target)) {
                    lowLinks.merge(file, indexes.get(target), Math::min);
                }
            }
            if (lowLinks.get(file) == index) {
                Set<String> component = new TreeSet<>();
                String member;
                do {
                    member = stack.pop();
                    component.add(member);
                } while (!member.equals(file));
                found.add(component);
            }
        }
    }
}
