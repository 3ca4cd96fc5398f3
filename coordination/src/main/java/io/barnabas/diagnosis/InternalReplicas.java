package io.barnabas.diagnosis;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Quantities;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The rules for the replication factors of internal topics. Each returns the problem and its cure, if there is one. */
public final class InternalReplicas {
    public static final String OFFSETS_FACTOR = "offsets.topic.replication.factor";

    private InternalReplicas() {}

    /**
     * A problem.
     *
     * @param title what is wrong, without a full stop
     * @param advice whole sentences
     */
    public record Shortage(String title, String advice) {}

    /** Checks whether the offsets topic, which does not exist yet, can be created on the running brokers. */
    public static Optional<Shortage> ofNewOffsetsTopic(int factor, int brokers) {
        return brokers >= factor
                ? Optional.empty()
                : Optional.of(new Shortage(
                        OFFSETS_FACTOR + " is " + factor + ", but the cluster has "
                                + Quantities.count(brokers, "running broker"),
                        "So " + InternalTopics.GROUP_METADATA
                                + " cannot be created. Start more brokers, or lower that setting in"
                                + " server.properties and restart the brokers."));
    }

    /**
     * Checks the metadata topic of tiered storage.
     *
     * @param replicas the number of replicas of each of its partitions
     */
    public static Optional<Shortage> ofTierMetadata(String topic, IntStream replicas, int brokers) {
        int wanted = Redundancy.advisedFactor(brokers);
        int fewest = replicas.min().orElse(wanted);
        return fewest >= wanted
                ? Optional.empty()
                : Optional.of(new Shortage(
                        topic + " has only " + Quantities.count(fewest, "replica")
                                + ", and a remote segment cannot be found without its record",
                        "Add replicas with kafka-balance.sh " + Redundancy.moreReplicas(List.of(topic), brokers)
                                + ". It shows the plan, and --execute starts it."));
    }
}
