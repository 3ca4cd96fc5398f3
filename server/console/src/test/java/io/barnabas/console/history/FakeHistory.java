package io.barnabas.console.history;

import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.page.Measure;
import java.util.Map;

/** Makes a history for tests in other packages. */
public final class FakeHistory {
    private FakeHistory() {}

    /** A history with one sample. */
    public static History of(Map<Measure, Map<String, Double>> values) {
        return of(values, Map.of());
    }

    /** The same without the traffic of some brokers. */
    public static History of(Map<Measure, Map<String, Double>> values, Map<Integer, String> missing) {
        History history = new History();
        history.add(1, values, missing);
        return history;
    }

    /** A history with one sample of the cluster's lags. */
    public static History ofLags(FakeCluster cluster) {
        History history = new History();
        history.add(1, Map.of(), Map.of(), new GroupLags(cluster.groups, cluster.offsets).update(1));
        return history;
    }
}
