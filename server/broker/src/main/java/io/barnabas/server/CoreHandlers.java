package io.barnabas.server;

import io.barnabas.common.Time;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.server.config.BrokerSecrets;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.fetch.FetchSessions;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.admin.AlterReplicaLogDirsHandler;
import io.barnabas.server.handler.admin.ControllerRequestHandler;
import io.barnabas.server.handler.admin.CreatePartitionsHandler;
import io.barnabas.server.handler.admin.CreateTopicsHandler;
import io.barnabas.server.handler.admin.DeleteTopicsHandler;
import io.barnabas.server.handler.admin.DescribeLogDirsHandler;
import io.barnabas.server.handler.admin.ElectLeadersHandler;
import io.barnabas.server.handler.config.AlterClientQuotasHandler;
import io.barnabas.server.handler.config.AlterConfigsHandler;
import io.barnabas.server.handler.config.ConfigAlteration;
import io.barnabas.server.handler.config.DescribeClientQuotasHandler;
import io.barnabas.server.handler.config.DescribeConfigsHandler;
import io.barnabas.server.handler.config.IncrementalAlterConfigsHandler;
import io.barnabas.server.handler.discovery.DescribeClusterHandler;
import io.barnabas.server.handler.discovery.MetadataHandler;
import io.barnabas.server.handler.records.DeleteRecordsHandler;
import io.barnabas.server.handler.records.FetchHandler;
import io.barnabas.server.handler.records.ListOffsetsHandler;
import io.barnabas.server.handler.records.OffsetForLeaderEpochHandler;
import io.barnabas.server.handler.records.ProduceHandler;
import io.barnabas.server.handler.security.AlterUserScramCredentialsHandler;
import io.barnabas.server.handler.security.CreateAclsHandler;
import io.barnabas.server.handler.security.DeleteAclsHandler;
import io.barnabas.server.handler.security.DescribeAclsHandler;
import io.barnabas.server.handler.security.DescribeUserScramCredentialsHandler;
import io.barnabas.server.handler.security.SaslAuthenticateHandler;
import io.barnabas.server.handler.security.SaslHandshakeHandler;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.metadata.MetadataWaits;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.append.DecompressionQueue;
import io.barnabas.server.replica.append.ValidationPool;
import io.barnabas.server.threads.BrokerExecutors;
import io.barnabas.storage.validation.SchemaIds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** The handlers of the APIs that need no service of a feature. */
public final class CoreHandlers {
    private CoreHandlers() {}

    /**
     * Creates the handlers, except those of ApiVersions and of the controller's orders.
     *
     * @param configChecks may veto changes of settings
     * @param sessions the fetch sessions
     * @param schemaIds the ids that a schema registry knows
     * @param decompression see {@link #decompression}
     */
    public static List<RequestHandler<?>> of(
            int brokerId,
            String clusterId,
            ApiServices services,
            BrokerExecutors executors,
            ConfigAlteration.Checks configChecks,
            FetchSessions sessions,
            SchemaIds schemaIds,
            ProduceHandler.Decompression decompression) {
        List<RequestHandler<?>> handlers =
                new ArrayList<>(partitions(services, executors, sessions, schemaIds, decompression));
        handlers.addAll(cluster(clusterId, services));
        handlers.addAll(configs(brokerId, services, executors.slowWork(), configChecks));
        handlers.addAll(security(services));
        handlers.addAll(ControllerRequestHandler.all(services.controller()));
        handlers.addAll(ControllerRequestHandler.reassignments(services.controller()));
        return handlers;
    }

    /** Creates the queues for the work of codecs. */
    public static ProduceHandler.Decompression decompression(
            BrokerExecutors executors, ReplicaManager replicas, Time time) {
        BrokerExecutors.Validators validators = executors.validators();
        return new ProduceHandler.Decompression(
                new ValidationPool(
                        validators.threads(), validators.count(), validators.minCostNs(), replicas::logOrNull),
                new DecompressionQueue(executors.decompressors(), 1),
                time);
    }

    private static List<RequestHandler<?>> partitions(
            ApiServices services,
            BrokerExecutors executors,
            FetchSessions sessions,
            SchemaIds schemaIds,
            ProduceHandler.Decompression decompression) {
        ReplicaManager replicas = services.replicaManager();
        KafkaConfig config = services.config();
        return List.of(
                new ProduceHandler(
                        replicas,
                        services.transactionVerifier(),
                        services::verifiesTransactions,
                        schemaIds,
                        BrokerFeatures.producers(config),
                        decompression),
                new FetchHandler(replicas, sessions, config.fetch().fetchMaxBytes(), executors.conversions()),
                new ListOffsetsHandler(replicas, decompression.beyondBudget()),
                new DeleteRecordsHandler(replicas),
                new OffsetForLeaderEpochHandler(replicas),
                new DescribeLogDirsHandler(replicas),
                new AlterReplicaLogDirsHandler(replicas));
    }

    private static List<RequestHandler<?>> cluster(String clusterId, ApiServices services) {
        MetadataCache metadata = services.metadataCache();
        MetadataWaits waits = services.metadataWaits();
        TopicAdmin topics = services.topicAdmin();
        boolean deleteEnable = services.config().topicDefaults().deleteEnable();
        return List.of(
                new MetadataHandler(metadata, waits, clusterId, services.autoCreation()),
                new CreateTopicsHandler(topics, waits, services::isController, services.brokerConfigs()),
                new DeleteTopicsHandler(topics, metadata, waits, services::isController, deleteEnable),
                new CreatePartitionsHandler(topics, waits, services::isController),
                new DescribeClusterHandler(metadata, clusterId),
                new ElectLeadersHandler(services.controller(), metadata, waits));
    }

    private static List<RequestHandler<?>> configs(
            int brokerId, ApiServices services, Function<String, Executor> slowWork, ConfigAlteration.Checks checks) {
        ConfigStore store = services.configStore();
        MetadataCache metadata = services.metadataCache();
        ConfigAlteration alteration = new ConfigAlteration(
                brokerId, store, metadata, new BrokerSecrets(services.config()), slowWork.apply("configs"), checks);
        return List.of(
                new DescribeConfigsHandler(store, metadata, services.brokerConfigs(), brokerId),
                new AlterConfigsHandler(alteration, services.brokerConfigs()),
                new IncrementalAlterConfigsHandler(alteration, services.brokerConfigs()),
                new DescribeClientQuotasHandler(store),
                new AlterClientQuotasHandler(store, slowWork.apply("host-lookup")));
    }

    private static List<RequestHandler<?>> security(ApiServices services) {
        return List.of(
                new SaslHandshakeHandler(),
                new SaslAuthenticateHandler(),
                new DescribeUserScramCredentialsHandler(services.configStore()),
                new AlterUserScramCredentialsHandler(services.configStore(), services::isController),
                new DescribeAclsHandler(),
                new CreateAclsHandler(),
                new DeleteAclsHandler());
    }
}
