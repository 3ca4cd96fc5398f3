package io.barnabas.metadata;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds {@link BrokenLinks} for tests. */
public final class ReportedLinks {
    private ReportedLinks() {}

    /** Returns the reports of these brokers. "1>2" is a cut from 1 to 2, and "1?2" a link that is only silent. */
    public static BrokenLinks of(List<Integer> brokers, String reports) {
        BrokenLinks links = new BrokenLinks(new TreeMap<>(), new TreeMap<>());
        for (int from : brokers) {
            links.silent()
                    .put(
                            from,
                            brokers.stream()
                                    .filter(to -> reports.replace('?', '>').contains(from + ">" + to))
                                    .collect(Collectors.toSet()));
            links.cut()
                    .put(
                            from,
                            brokers.stream()
                                    .filter(to -> reports.contains(from + ">" + to))
                                    .collect(Collectors.toSet()));
        }
        return links;
    }
}
