package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.log.UnifiedLog;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/** Work that a log needs after it is loaded and before it is served. It runs on the thread that loads the log. */
public interface LoadHook {
    /** The hook that has no work for any log. */
    LoadHook NONE = new LoadHook() {
        @Override
        public boolean hasWork(TopicPartition partition) {
            return false;
        }

        @Override
        public void prepare(UnifiedLog log, BooleanSupplier cancelled) {}
    };

    /** Whether the partition's log needs work. */
    boolean hasWork(TopicPartition partition);

    /** Whether a log of this topic that was no replica for some time may have records that the replicas have erased. */
    default boolean mayHaveErasedRecords(String topic) {
        return false;
    }

    /** Whether the log is older than a finished erasure of its topic. Called before each role, and may write the log's mark. */
    default boolean isOutdated(UnifiedLog log) throws IOException {
        return false;
    }

    /** Does the work on a loaded log. If it throws, the log stays offline until a later attempt succeeds. */
    void prepare(UnifiedLog log, BooleanSupplier cancelled) throws IOException;
}
