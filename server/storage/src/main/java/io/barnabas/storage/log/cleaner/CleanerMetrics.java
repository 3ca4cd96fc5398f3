package io.barnabas.storage.log.cleaner;

import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.RewritableLog;
import java.util.Collection;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Publishes the results of the last cleanings, and which logs wait or cannot be cleaned. */
final class CleanerMetrics {
    private static final int PERCENT = 100;
    private static final long MS_PER_SECOND = 1_000;

    private final Metrics metrics;
    private final CleanerManager manager;
    private final Collection<CleanerThread> threads;

    /**
     * Creates the metrics without registering them.
     *
     * @param threads the threads as they are now
     */
    CleanerMetrics(Metrics metrics, CleanerManager manager, Collection<CleanerThread> threads) {
        this.metrics = metrics;
        this.manager = manager;
        this.threads = threads;
    }

    void register(Collection<LogDir> dirs) {
        ofCleaner("max-buffer-utilization-percent", () -> (int) max(result -> PERCENT * result.mapUtilization()));
        ofCleaner("max-clean-time-secs", () -> (int) max(result -> (double) result.totalMs() / MS_PER_SECOND));
        ofCleaner("cleaner-recopy-percent", this::recopyPercent);
        ofCleaner("max-compaction-delay-secs", () -> (int) (manager.maxCompactionDelayMs() / MS_PER_SECOND));
        ofCleaner("DeadThreadCount", () ->
                (int) threads.stream().filter(CleanerThread::isDead).count());
        ofManager("max-dirty-percent", () -> (int) (PERCENT * manager.dirtiestRatio()));
        ofManager("time-since-last-run-ms", manager::msSinceLastRun);
        for (LogDir dir : dirs) {
            ofDirectory("uncleanable-partitions-count", dir, () ->
                    (int) uncleanable(dir).count());
            ofDirectory("uncleanable-bytes", dir, () -> uncleanable(dir)
                    .mapToLong(RewritableLog::size)
                    .sum());
        }
    }

    private void ofCleaner(String name, Gauge gauge) {
        metrics.gauge(MetricName.of("kafka.log", "LogCleaner", name), gauge);
    }

    private void ofManager(String name, Gauge gauge) {
        metrics.gauge(MetricName.of("kafka.log", "LogCleanerManager", name), gauge);
    }

    private void ofDirectory(String name, LogDir dir, Gauge gauge) {
        metrics.gauge(
                MetricName.of("kafka.log", "LogCleanerManager", name)
                        .with("logDirectory", dir.path().toString()),
                gauge);
    }

    private Stream<RewritableLog> uncleanable(LogDir dir) {
        return manager.uncleanable().stream().filter(log -> log.logDir() == dir);
    }

    private List<Cleaning.Result> lastResults() {
        return threads.stream()
                .map(CleanerThread::lastResult)
                .filter(result -> result != null)
                .toList();
    }

    private double max(ToDoubleFunction<Cleaning.Result> value) {
        return lastResults().stream().mapToDouble(value).max().orElse(0);
    }

    /** The percentage of the read bytes that the last cleanings had to write again. */
    private int recopyPercent() {
        List<Cleaning.Result> results = lastResults();
        long read =
                results.stream().mapToLong(result -> result.stats().bytesRead()).sum();
        long written = results.stream()
                .mapToLong(result -> result.stats().bytesWritten())
                .sum();
        return (int) (PERCENT * written / Math.max(read, 1));
    }
}
