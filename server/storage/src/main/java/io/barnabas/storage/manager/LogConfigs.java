package io.barnabas.storage.manager;

import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.segment.LogFileNames;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The configuration of logs: the broker's defaults and the overrides of topics. Thread-safe. */
final class LogConfigs {
    private final List<Collection<UnifiedLog>> views;
    private volatile LogConfig defaults;
    private volatile Function<String, Map<String, String>> overrides = topic -> Map.of();

    /**
     * Creates the configuration without any overrides yet.
     *
     * @param views live views of the logs that follow changes
     */
    LogConfigs(LogConfig defaults, List<Collection<UnifiedLog>> views) {
        this.defaults = defaults;
        this.views = views;
    }

    /**
     * Sets the source of the topics' overrides.
     *
     * @param source the overrides of a topic, by its name
     */
    void useOverrides(Function<String, Map<String, String>> source) {
        overrides = source;
    }

    LogConfig defaults() {
        return defaults;
    }

    LogConfig of(String topic) {
        return defaults.withOverrides(overrides.apply(topic));
    }

    /** The configuration of the topic to which a deleted directory belonged. */
    LogConfig of(Path deletedDirectory) {
        return LogFileNames.partition(deletedDirectory.getFileName().toString())
                .map(tp -> of(tp.topic()))
                .orElse(defaults);
    }

    /** Gives a log that has just been added its current configuration. The lock keeps it from overwriting a later change. */
    synchronized void update(UnifiedLog log) {
        log.updateConfig(of(log.topicPartition().topic()));
    }

    synchronized void onTopic(String topic, Map<String, String> newOverrides) {
        for (UnifiedLog log : logs()) {
            if (log.topicPartition().topic().equals(topic)) {
                log.updateConfig(defaults.withOverrides(newOverrides));
            }
        }
    }

    synchronized void onDefaults(LogConfig newDefaults) {
        defaults = newDefaults;
        for (UnifiedLog log : logs()) {
            log.updateConfig(newDefaults.withOverrides(log.config().overrides()));
        }
    }

    private List<UnifiedLog> logs() {
        return views.stream().flatMap(Collection::stream).toList();
    }
}
