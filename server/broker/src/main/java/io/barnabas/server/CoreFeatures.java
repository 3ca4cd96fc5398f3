package io.barnabas.server;

import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.StoredGroupConfigs;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.admin.DescribeProblemsHandler;
import io.barnabas.server.handler.admin.UpdateFeaturesHandler;
import io.barnabas.server.handler.config.ListConfigResourcesHandler;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.problems.BrokerProblems;
import io.barnabas.server.problems.UnreachablePeers;
import io.barnabas.server.replica.IsrView;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.StrayLogs;
import io.barnabas.server.replica.logs.PartitionLogs;
import io.barnabas.server.replica.roles.OtherReplicas;
import io.barnabas.storage.log.cleaner.TombstoneHolds;
import io.barnabas.storage.manager.LogManager;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The services of the core that start and stop among the features. */
public final class CoreFeatures {
    private CoreFeatures() {}

    /** The levels of {@code kafka-features.sh}. */
    public record Levels(ClusterFeatures levels, ClusterFeatures.Groups groups) implements Feature {
        @Override
        public String stateName() {
            return "the levels of the features";
        }

        @Override
        public List<RequestHandler<?>> handlers(ApiServices services) {
            return List.of(new UpdateFeaturesHandler(services::isController, levels));
        }

        @Override
        public List<String> offered(KafkaConfig config) {
            return ClusterFeature.offeredWith(config);
        }

        @Override
        public void start(ApiServices services) {
            levels.start(groups);
        }

        @Override
        public CompletableFuture<Void> loaded() {
            return levels.loaded();
        }
    }

    /** The settings of single groups. */
    public record GroupSettings(StoredGroupConfigs configs) implements Feature {
        @Override
        public String stateName() {
            return "the settings of the groups";
        }

        @Override
        public List<RequestHandler<?>> handlers(ApiServices services) {
            return List.of(new ListConfigResourcesHandler(services.metadataCache(), configs));
        }

        @Override
        public void start(ApiServices services) {
            configs.start();
        }

        @Override
        public CompletableFuture<Void> loaded() {
            return configs.loaded();
        }
    }

    /** The search for stray logs, the holds on tombstones, and the report of this broker's problems. */
    static final class ReplicaChecks implements Feature {
        private final FeatureContext context;
        private final BrokerClient leaders;
        private final StrayLogs strays;
        private final TombstoneHolds holds;
        private final BrokerProblems problems;

        ReplicaChecks(
                FeatureContext context,
                PartitionLogs logs,
                LogManager logManager,
                ClusterFeatures levels,
                Supplier<List<WatchedCertificate>> certificates) {
            ReplicaManager replicas = context.replicaManager();
            this.context = context;
            this.leaders = context.brokerClient(Permissions.BROKER_LIST_OFFSETS_ID);
            replicas.setOtherReplicas(new OtherReplicas(leaders));
            replicas.setStoredLeaders(context.coordination()::storedLeaderAndIsr);
            this.strays = new StrayLogs(
                    context.brokerId(),
                    logs,
                    context.metadataCache(),
                    replicas,
                    context.coordination()::storedPartitions,
                    leaders::send,
                    context.executors().stateChanges());
            this.holds = new TombstoneHolds(
                    new IsrView(
                            context.brokerId(),
                            replicas,
                            context.metadataCache(),
                            context.coordination()::storedLeaderAndIsr,
                            () -> context.config().get(BarnabasConfigs.LOG_CLEANER_HOLD_ENABLE)),
                    context.metrics());
            this.problems = new BrokerProblems(
                    replicas,
                    logManager,
                    holds::all,
                    new UnreachablePeers(context.brokerId(), context::brokenLinks, context.metrics()),
                    context.metadataCache(),
                    context.coordination()::connectionProblem,
                    context.time(),
                    context.coordination()::isRestored,
                    () -> Optional.ofNullable(levels.levels().transactionsObstacle()),
                    certificates,
                    context.metrics());
        }

        TombstoneHolds holds() {
            return holds;
        }

        @Override
        public List<RequestHandler<?>> handlers(ApiServices services) {
            return List.of(DescribeProblemsHandler.of(problems));
        }

        @Override
        public void start(ApiServices services) {
            strays.start(context.executors().logMover());
            problems.start(context.executors().scheduler());
        }

        @Override
        public void stop() {
            leaders.close();
        }
    }
}
