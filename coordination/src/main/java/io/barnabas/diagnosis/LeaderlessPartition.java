package io.barnabas.diagnosis;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.EligibleReplicas;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A partition without a leader, as the metadata of a broker describes it.
 *
 * @param online the replicas on live brokers and working disks, in assignment order
 * @param controllerId -1 if there is none
 */
public record LeaderlessPartition(
        TopicPartition name,
        int leaderEpoch,
        List<Integer> replicas,
        List<Integer> isr,
        List<Integer> online,
        int controllerId) {

    /**
     * The facts about its election that only ZooKeeper has.
     *
     * @param eligible null if the partition has none, or if they belong to an older state
     * @param ours the ones among its {@link #brokers} that are not Apache's
     */
    public record Stored(@Nullable EligibleReplicas eligible, Set<Integer> ours) {}

    /** The replicas and the controller. */
    public List<Integer> brokers() {
        List<Integer> brokers = new ArrayList<>(replicas);
        if (controllerId >= 0 && !replicas.contains(controllerId)) {
            brokers.add(controllerId);
        }
        return brokers;
    }
}
