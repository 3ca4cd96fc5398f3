package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.log.UnifiedLog;
import java.io.IOException;

/** Tells which logs may have erased records, and so must not be served as they are. */
public interface LoadHook {
    /** The hook of a broker without erasures. */
    LoadHook NONE = new LoadHook() {};

    /** Called on the thread that has loaded the partition's log, before anybody else can use that log. */
    default void onLoaded(TopicPartition partition) {}

    /** Whether the log was loaded during an erasure, and has not been rewritten for it yet. Called before each role. */
    default boolean mustErase(TopicPartition partition) {
        return false;
    }

    /** Whether a log of this topic that was no replica for some time may have records that the replicas have erased. */
    default boolean mayHaveErasedRecords(String topic) {
        return false;
    }

    /** Whether the log is older than a finished erasure of its topic. Called before each role, and may write the log's mark. */
    default boolean isOutdated(UnifiedLog log) throws IOException {
        return false;
    }
}
