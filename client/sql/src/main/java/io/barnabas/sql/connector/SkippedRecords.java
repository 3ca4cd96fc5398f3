package io.barnabas.sql.connector;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts what queries in this process could not read. A Flink cluster has the same numbers as metrics of the source. Thread-safe.
 */
public final class SkippedRecords {
    private static final ConcurrentHashMap<String, Skipped> TOPICS = new ConcurrentHashMap<>();

    /**
     * What could not be read of one topic.
     *
     * @param records the number of skipped records
     * @param misfits the number of fields that became null because their values did not fit the type of the column
     * @param columns the columns of those fields
     * @param first why the first record was skipped, or null
     */
    public record Skipped(long records, long misfits, Set<String> columns, String first) {
        private Skipped plus(Skipped other) {
            Set<String> both = new TreeSet<>(columns);
            both.addAll(other.columns);
            return new Skipped(
                    records + other.records, misfits + other.misfits, both, first == null ? other.first : first);
        }
    }

    private SkippedRecords() {}

    static void add(String topic, Skipped skipped) {
        TOPICS.merge(topic, skipped, Skipped::plus);
    }

    /** Returns the numbers by topic, and starts again with zero. */
    public static Map<String, Skipped> takeAll() {
        Map<String, Skipped> all = new ConcurrentHashMap<>();
        for (String topic : TOPICS.keySet()) {
            all.put(topic, TOPICS.remove(topic));
        }
        return all;
    }
}
