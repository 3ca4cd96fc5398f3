package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.UnifiedLog;

/**
 * Notifies the log cleaner of events in the log manager. The methods do not wait for a running cleaning. A cleaning
 * that must not continue has already been aborted.
 */
public interface LogCleaning {
    /** There is no log cleaner. */
    LogCleaning NONE = new LogCleaning() {
        @Override
        public boolean isEnabled() {
            return false;
        }

        @Override
        public void onTruncated(UnifiedLog log) {}

        @Override
        public void forget(TopicPartition topicPartition, LogDir dir) {}

        @Override
        public void onMoved(UnifiedLog from, UnifiedLog to) {}
    };

    /** Whether the cleaner is enabled. It also applies the retention of compacted logs. */
    boolean isEnabled();

    /** A log became shorter at its end: what is appended next has not been compacted. Under the log's lock. */
    void onTruncated(UnifiedLog log);

    /** A log was deleted, or one of this name is about to be created. It must not inherit the old state. */
    void forget(TopicPartition topicPartition, LogDir dir);

    /** A log takes the place of another one, in another log directory. */
    void onMoved(UnifiedLog from, UnifiedLog to);
}
