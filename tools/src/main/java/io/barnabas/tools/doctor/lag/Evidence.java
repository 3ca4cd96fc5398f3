package io.barnabas.tools.doctor.lag;

import io.barnabas.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All that was observed.
 *
 * @param samples at least one
 * @param quotas the settings of the cluster; null if the client may not see them
 * @param throttleBlindness see {@link Throttles#blindness}
 * @param unreadable the topics on which the client lacks the permission Read
 * @param transactions the transactions that hold the group, as far as they are known
 */
record Evidence(
        List<Sample> samples,
        List<Quota> quotas,
        String throttleBlindness,
        Set<String> unreadable,
        Map<TopicPartition, OpenTransaction> transactions) {

    Sample last() {
        return samples.get(samples.size() - 1);
    }

    Evidence with(Map<TopicPartition, OpenTransaction> found) {
        return new Evidence(samples, quotas, throttleBlindness, unreadable, found);
    }
}
