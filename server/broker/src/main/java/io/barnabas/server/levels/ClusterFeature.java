package io.barnabas.server.levels;

import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.GroupConfigs;
import io.barnabas.server.config.keys.MetadataVersion;
import io.barnabas.server.config.keys.ShareGroupConfigs;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A feature that has a level in {@code kafka-features.sh}. Level 0 is off. */
public enum ClusterFeature {
    /** The consumer protocol of KIP-848. */
    CONSUMER_GROUPS("group.version", 1, "consumer"),
    /** Share groups (KIP-932). Level 2 adds dead letters (KIP-1191). */
    SHARE_GROUPS("share.version", 2, "share"),
    /**
     * Transactions with a new producer epoch each (KIP-890). The level only tells clients which requests to send, and they need level 2.
     * Level 1 changes nothing: Kafka 4 then writes all transaction states in the new format, which we use only where it is needed.
     */
    TRANSACTIONS("transaction.version", 2, "");

    private final String featureName;
    private final short maxLevel;
    private final String groupType;

    ClusterFeature(String featureName, int maxLevel, String groupType) {
        this.featureName = featureName;
        this.maxLevel = (short) maxLevel;
        this.groupType = groupType;
    }

    /** The name in Kafka 4, such as {@code group.version}. */
    public String featureName() {
        return featureName;
    }

    public short maxLevel() {
        return maxLevel;
    }

    /** The type of its groups in ListGroups; empty if it has none. */
    public String groupType() {
        return groupType;
    }

    /**
     * Whether it comes on without an operator in an existing cluster. Transactions do not, because producers would use them without being
     * asked to, and fail after a rollback. Only a {@linkplain FeatureLevels#ofNewCluster new cluster} starts with them.
     */
    boolean isAutomatic() {
        return this != TRANSACTIONS;
    }

    public static Optional<ClusterFeature> named(String name) {
        return Stream.of(values()).filter(each -> each.featureName.equals(name)).findFirst();
    }

    /**
     * Whether a broker with these settings serves it. Below protocol 3.5, the cluster may go back to a release of Apache Kafka
     * that loses the committed offsets or the transactions of a whole partition when it finds one of the new records.
     */
    public boolean isOfferedWith(KafkaConfig config) {
        boolean wanted =
                switch (this) {
                    case CONSUMER_GROUPS ->
                        config.get(GroupConfigs.GROUP_COORDINATOR_REBALANCE_PROTOCOLS)
                                .contains(groupType);
                    case SHARE_GROUPS -> config.get(ShareGroupConfigs.GROUP_SHARE_ENABLE);
                    case TRANSACTIONS -> true;
                };
        return wanted && config.interBrokerProtocolVersion().isAtLeast(MetadataVersion.IBP_3_5_IV0);
    }

    /** The names of the features that a broker with these settings serves. */
    public static List<String> offeredWith(KafkaConfig config) {
        return Stream.of(values())
                .filter(feature -> feature.isOfferedWith(config))
                .map(ClusterFeature::featureName)
                .toList();
    }
}
