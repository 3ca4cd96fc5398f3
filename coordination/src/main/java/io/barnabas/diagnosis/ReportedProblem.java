package io.barnabas.diagnosis;

import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.common.message.DescribeProblemsResponseData.DescribedProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One kind of problem from the DescribeProblems responses of all brokers. The console and the doctor show it.
 *
 * @param byBroker not empty
 */
public record ReportedProblem(SortedMap<Integer, DescribedProblem> byBroker) {
    private static final int MAX_EXAMPLES = 5;

    /** Merges the responses, which are by broker id, into one problem for each kind, also for kinds that only a newer broker knows. */
    public static List<ReportedProblem> of(SortedMap<Integer, DescribeProblemsResponseData> responses) {
        Map<String, ReportedProblem> kinds = new LinkedHashMap<>();
        responses.forEach((id, answer) -> answer.problems()
                .forEach(problem -> kinds.computeIfAbsent(problem.kind(), kind -> new ReportedProblem(new TreeMap<>()))
                        .byBroker()
                        .put(id, problem)));
        return List.copyOf(kinds.values());
    }

    public boolean is(ProblemKind kind) {
        return kind.matches(first());
    }

    /** The kind and its brokers. */
    public String title() {
        int count = byBroker.values().stream().mapToInt(DescribedProblem::count).sum();
        if (is(ProblemKind.BROKEN_LINKS)) {
            // The brokers that report a link are often the healthy ones.
            return first().title() + " between brokers: " + count;
        }
        return first().title() + " on " + brokers(byBroker.keySet()) + (count > byBroker.size() ? ": " + count : "");
    }

    /** Whether a leader refuses reads or writes because of it. */
    public boolean isOutage() {
        return byBroker.values().stream().anyMatch(DescribedProblem::outage);
    }

    /**
     * Returns the first examples, and then the advice.
     *
     * @param isVisible whether the user may see a topic
     */
    public List<String> lines(Predicate<String> isVisible) {
        Map<String, List<Integer>> examples = new LinkedHashMap<>();
        byBroker.forEach((id, problem) -> problem.examples().stream()
                .filter(example -> example.topic().isEmpty() || isVisible.test(example.topic()))
                .forEach(example -> examples.computeIfAbsent(example.text(), first -> new ArrayList<>())
                        .add(id)));
        List<String> lines = new ArrayList<>();
        examples.entrySet().stream()
                .limit(MAX_EXAMPLES)
                .forEach(example -> lines.add(
                        is(ProblemKind.BROKEN_LINKS)
                                ? example.getKey()
                                : "On " + brokers(example.getValue()) + ": " + example.getKey()));
        lines.add(first().advice());
        return lines;
    }

    /**
     * Returns the commands that the advice recommends.
     *
     * @param connection follows {@code --bootstrap-server}
     */
    public List<String> commands(String connection) {
        return first().commands().stream()
                .map(command -> command.replace("HOST:PORT", connection))
                .toList();
    }

    private DescribedProblem first() {
        return byBroker.values().iterator().next();
    }

    /** Names brokers in a sentence. */
    public static String brokers(Collection<Integer> ids) {
        return (ids.size() == 1 ? "broker " : "brokers ")
                + ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
