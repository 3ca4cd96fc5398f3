package io.barnabas.console.history;

import java.util.Map;

/** Makes a history for tests in other packages. */
public final class FakeHistory {
    private FakeHistory() {}

    /** A history with one sample. */
    public static History of(Map<Measure, Map<String, Double>> values) {
        History history = new History();
        history.add(0, values);
        return history;
    }
}
