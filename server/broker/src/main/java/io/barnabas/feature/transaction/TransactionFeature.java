package io.barnabas.feature.transaction;

import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.coordination.ProducerIdAllocator;
import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.transaction.coordinator.TransactionCoordinator;
import io.barnabas.feature.transaction.coordinator.TransactionMarkerSender;
import io.barnabas.feature.transaction.handler.AddOffsetsToTxnHandler;
import io.barnabas.feature.transaction.handler.AddPartitionsToTxnHandler;
import io.barnabas.feature.transaction.handler.DescribeProducersHandler;
import io.barnabas.feature.transaction.handler.DescribeTransactionVersionsHandler;
import io.barnabas.feature.transaction.handler.DescribeTransactionsHandler;
import io.barnabas.feature.transaction.handler.EndTxnHandler;
import io.barnabas.feature.transaction.handler.InitProducerIdHandler;
import io.barnabas.feature.transaction.handler.ListTransactionsHandler;
import io.barnabas.feature.transaction.handler.WriteTxnMarkersHandler;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.ServerConfigs;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.FeatureLevels;
import java.util.List;
import java.util.function.Supplier;

/** Transactions and producer ids. */
public final class TransactionFeature implements Feature {
    private final GroupCoordinator groups;
    private final Supplier<FeatureLevels> levels;
    private final ProducerIdAllocator producerIds;
    private final TransactionCoordinator coordinator;

    /** Creates and starts the coordinator. It follows its partitions at once, so that it misses no leadership. */
    public TransactionFeature(FeatureContext context, GroupCoordinator groups, Supplier<FeatureLevels> levels) {
        KafkaConfig config = context.config();
        InterBrokerProtocol protocol =
                InterBrokerProtocol.parse(config.interBrokerProtocolVersion().toString());
        this.groups = groups;
        this.levels = levels;
        this.producerIds = context.coordination().producerIdAllocator(context.brokerId());
        this.coordinator = new TransactionCoordinator(
                context.brokerId(),
                config,
                context.metadataCache(),
                context.shardThreads(context.executors().transactionLoader()),
                producerIds,
                new TransactionMarkerSender(
                        new TransactionMarkerSender.Settings(
                                context.brokerId(),
                                protocol.writeTxnMarkersVersion(),
                                config.get(ServerConfigs.REQUEST_TIMEOUT_MS)),
                        context.links(),
                        context.endPoints(),
                        context.metadataCache(),
                        context.executors().coordinatorTimers()),
                context.replicaManager().coordinatorMemory(),
                context.metrics());
        coordinator.start(context.replicaManager());
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return List.of(
                new InitProducerIdHandler(producerIds, coordinator, levels),
                new AddPartitionsToTxnHandler(coordinator, services.metadataCache()),
                new AddOffsetsToTxnHandler(coordinator, groups),
                new EndTxnHandler(coordinator),
                new DescribeTransactionsHandler(coordinator),
                new ListTransactionsHandler(coordinator),
                DescribeTransactionVersionsHandler.of(coordinator, services.metadataCache(), levels),
                new DescribeProducersHandler(services.replicaManager(), services.metadataCache()),
                new WriteTxnMarkersHandler(
                        services.replicaManager(), services.config().get(ServerConfigs.REQUEST_TIMEOUT_MS)));
    }

    @Override
    public void stop() {
        coordinator.shutdown();
    }

    public TransactionCoordinator coordinator() {
        return coordinator;
    }
}
