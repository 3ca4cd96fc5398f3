package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.RewritableLog;
import java.util.Map;

/**
 * Notifies the log cleaner of events in the log manager. The methods do not wait for a running cleaning. A cleaning
 * that must not continue has already been aborted.
 */
public interface LogCleaning {
    /** The implementation for a broker without a log cleaner. */
    LogCleaning NONE = new LogCleaning() {
        @Override
        public boolean isEnabled() {
            return false;
        }

        @Override
        public void onTruncated(RewritableLog log) {}

        @Override
        public void forget(TopicPartition topicPartition, LogDir dir) {}

        @Override
        public void onMoved(RewritableLog from, RewritableLog to) {}
    };

    /** Whether the cleaner is enabled. It also applies the retention of compacted logs. */
    boolean isEnabled();

    /** The partitions whose last cleaning has found no room for its copy, each with the reason. It does not access the disk. */
    default Map<TopicPartition, String> waitingForRoom() {
        return Map.of();
    }

    /** Reports that a log was truncated, so that what is appended next counts as dirty. It is called under the log's lock. */
    void onTruncated(RewritableLog log);

    /** Forgets a log that was deleted or is about to be created, so that a new log does not inherit the old state. */
    void forget(TopicPartition topicPartition, LogDir dir);

    /** Reports that a log takes the place of one in another log directory. */
    void onMoved(RewritableLog from, RewritableLog to);
}
