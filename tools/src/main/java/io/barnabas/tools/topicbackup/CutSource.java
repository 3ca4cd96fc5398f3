package io.barnabas.tools.topicbackup;

import io.barnabas.clients.admin.ProducerState;
import io.barnabas.clients.admin.TransactionState;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.RecordBatch;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/**
 * What a client sees of the transactions in a run's topics. No result is a snapshot, because each broker responds at
 * its own time. A topic for which a call fails is missing in all later results.
 */
interface CutSource {
    Map<TopicPartition, Long> starts() throws InterruptedException;

    Map<TopicPartition, Long> highWatermarks() throws InterruptedException;

    Map<TopicPartition, Long> lastStableOffsets() throws InterruptedException;

    Map<TopicPartition, List<ProducerState>> producers() throws InterruptedException;

    /** Returns the coordinators' state of these producers, as far as the user may describe their transactional ids. */
    Map<Long, TransactionState> states(Set<Long> producerIds) throws ExecutionException, InterruptedException;

    /** Returns the offsets of all groups, by partition and group. */
    Map<TopicPartition, Map<String, SavedPartition.Commit>> offsets() throws ExecutionException, InterruptedException;

    /** Returns the offsets of some groups, without those that a transaction is about to change. */
    Map<TopicPartition, Map<String, SavedPartition.Commit>> stableOffsets(Set<String> groups)
            throws ExecutionException, InterruptedException;

    /** Fetches once with {@code read_uncommitted}. Returns no batches if that fails. */
    Iterable<RecordBatch> fetch(TopicPartition partition, long offset) throws InterruptedException;

    /** The topics for which a call has failed, each with the reason. */
    Map<String, String> failures();
}
