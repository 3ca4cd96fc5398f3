package io.barnabas.server.handler;

import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.TransactionConfigs;
import io.barnabas.server.levels.FeatureLevels;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.metadata.MetadataWaits;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.append.TransactionVerifier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The parts of a broker that the handlers of several features share. A feature passes its own services to its handlers
 * directly, so it adds nothing here.
 *
 * @param replicaManager this broker's partitions
 * @param metadataCache the metadata of the cluster
 * @param metadataWaits requests waiting for the cluster to change
 * @param topicAdmin creates and deletes topics
 * @param autoCreation creates the missing topics that requests need
 * @param configStore overrides of topics and brokers
 * @param brokerClients creates a client for other brokers, with this client id
 * @param controller this broker's part in the controllership; null while it is starting
 * @param brokerConfigs the configuration in force
 * @param transactionVerifier asks coordinators about transactions
 * @param levels the levels of the cluster's features
 */
public record ApiServices(
        ReplicaManager replicaManager,
        MetadataCache metadataCache,
        MetadataWaits metadataWaits,
        TopicAdmin topicAdmin,
        AutoTopicCreation autoCreation,
        ConfigStore configStore,
        Function<String, BrokerClient> brokerClients,
        Supplier<Controller> controller,
        Supplier<BrokerConfigs> brokerConfigs,
        TransactionVerifier transactionVerifier,
        Supplier<FeatureLevels> levels) {
    /** Whether this broker is the active controller now. */
    public boolean isController() {
        Controller current = controller.get();
        return current != null && current.isActive();
    }

    public KafkaConfig config() {
        return brokerConfigs.get().effective();
    }

    /**
     * Whether transactions of version 1 are verified. They always are once {@code transaction.version} has been set. A Java producer can
     * leave version 2 in the middle of a transaction, and only the verification then adds its last partitions.
     */
    public boolean verifiesTransactions() {
        return config().get(TransactionConfigs.TRANSACTION_PARTITION_VERIFICATION_ENABLE)
                || levels.get().transactionsEpoch() != 0;
    }
}
