package io.barnabas.sql.connector;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts what queries in this process could not read. A Flink cluster has the same numbers as metrics of the source. Thread-safe.
 */
public final class SkippedRecords {
    private static final ConcurrentHashMap<String, Skipped> COUNTS = new ConcurrentHashMap<>();

    /**
     * What could not be read of one topic.
     *
     * @param records the number of skipped records
     * @param first why the first record was skipped
     */
    public record Skipped(long records, String first) {
        private Skipped plus(Skipped other) {
            return new Skipped(records + other.records, first);
        }
    }

    private SkippedRecords() {}

    /** @param what the beginning of a report, such as "Skipped records of orders" */
    static void add(String what, Skipped skipped) {
        COUNTS.merge(what, skipped, Skipped::plus);
    }

    /** Returns the numbers by the beginning of their report, and starts again with zero. */
    public static Map<String, Skipped> takeAll() {
        Map<String, Skipped> all = new ConcurrentHashMap<>();
        for (String what : COUNTS.keySet()) {
            all.put(what, COUNTS.remove(what));
        }
        return all;
    }
}
