package io.barnabas.clients.consumer;

import io.barnabas.common.TopicPartition;
import java.util.Map;

/**
 * Receives the result of an asynchronous commit. It is called inside a later call of the consumer, in the order of the
 * commits.
 */
@FunctionalInterface
public interface OffsetCommitCallback {
    /**
     * @param offsets the offsets of the commit
     * @param exception null after a success; {@link RetriableCommitFailedException} if a retry may help,
     *     {@link CommitFailedException} if the group has removed this member
     */
    void onComplete(Map<TopicPartition, OffsetAndMetadata> offsets, Exception exception);
}
