package io.barnabas.coordination;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.metadata.ConfigEntity;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps encrypted topics away from <em>unfit</em> brokers: Apache's, and ours without a master key. Replication sends plain
 * records, so Apache's broker would store them readable. A broker that is down is judged by its last registration.
 */
public interface EncryptionRules {
    /** The name of the encryption setting, for topics and for the default of all brokers. */
    String SETTING = "barnabas.encryption";

    /** The feature that a broker with a master key lists in its {@link io.barnabas.metadata.BrokerStart}. */
    String FEATURE = "encryption";

    /**
     * The topics that some brokers must not get.
     *
     * @param topics the encrypted ones
     * @param brokers the unfit ones, each with a clause that names it and the reason
     */
    record Limits(Set<String> topics, Map<Integer, String> brokers) {
        public static final Limits NONE = new Limits(Set.of(), Map.of());

        /** The brokers that must not get a replica of the topic. */
        public Map<Integer, String> barred(String topic) {
            return topics.contains(topic) ? brokers : Map.of();
        }
    }

    /** Finds the limits among these topics and brokers. It is {@link Limits#NONE} if none of the topics is or would be encrypted. */
    CompletableFuture<Limits> limits(Collection<String> topics, Collection<Integer> brokers);

    /**
     * Checks a change of the overrides of a topic or of the default of all brokers. It may read the assignments of all topics.
     *
     * @return fails with INVALID_CONFIG if the change turns encryption on while an unfit broker is registered or has a replica, or
     *     if it makes a topic both encrypted and tiered
     */
    CompletableFuture<Void> checkChange(ConfigEntity entity, Map<String, String> before, Map<String, String> after);

    /** Returns INVALID_REPLICA_ASSIGNMENT for each target that adds an unfit broker to an encrypted partition. */
    CompletableFuture<Map<TopicPartition, ApiException>> checkReassignments(Map<TopicPartition, List<Integer>> targets);

    /**
     * Identifies a master key without any secret.
     *
     * @param ciphertext an encrypted key that protects nothing. It tells a master key from another one of the same name
     */
    record KeySample(String masterKey, String ciphertext) {}

    /**
     * The master keys of the cluster.
     *
     * @param inUse the one that a broker has taken into use last
     * @param retired the names of those that rotations have replaced, the latest last
     */
    record ClusterKeys(KeySample inUse, List<String> retired) {}

    /** Reads the cluster's master keys. A broker needs them if it has no stored keys, or only those of retired master keys. */
    CompletableFuture<Optional<ClusterKeys>> masterKey();

    /**
     * Records the master key that a broker uses. It may fail if another broker does so at the same time.
     *
     * @param isChange whether a rotation has changed the broker's key to this one. Otherwise a retired key is not recorded
     * @param replaced the names of the keys that it retires
     */
    CompletableFuture<?> recordMasterKey(KeySample sample, boolean isChange, Collection<String> replaced);
}
