package io.barnabas.server;

import io.barnabas.common.Failures;
import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.StorageContext;
import io.barnabas.feature.audit.AuditFeature;
import io.barnabas.feature.balancer.BalancerFeature;
import io.barnabas.feature.clients.ClientsFeature;
import io.barnabas.feature.encryption.EncryptionFeature;
import io.barnabas.feature.erasure.ErasureFeature;
import io.barnabas.feature.group.GroupFeature;
import io.barnabas.feature.restart.RestartFeature;
import io.barnabas.feature.share.ShareDeliveryFeature;
import io.barnabas.feature.share.ShareGroupFeature;
import io.barnabas.feature.share.ShareStateFeature;
import io.barnabas.feature.share.deadletter.DeadLetterSources;
import io.barnabas.feature.tier.BuiltInStoreFeature;
import io.barnabas.feature.tier.TierFeature;
import io.barnabas.feature.token.TokenFeature;
import io.barnabas.feature.transaction.TransactionFeature;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.StoredGroupConfigs;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.discovery.FindCoordinatorHandler;
import io.barnabas.server.handler.records.ProduceHandler.BrokerProducer;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.security.Authorizer;
import io.barnabas.storage.tier.MetadataRecords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The list of a broker's features, in the order of their start. They stop in reverse order. A feature gets the features that it needs as
 * arguments of its constructor.
 */
public final class BrokerFeatures {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.KafkaServer");

    private final List<Feature> all;

    BrokerFeatures(List<Feature> all) {
        this.all = List.copyOf(all);
    }

    /** Creates the features that take part in the loading of logs. */
    public static BrokerFeatures ofLogs(StorageContext context) {
        return new BrokerFeatures(List.of(new EncryptionFeature(context), new ErasureFeature(context)));
    }

    /** Creates the other features, and appends {@link BrokerPorts.Storage#logFeatures}. */
    public static BrokerFeatures of(
            FeatureContext context,
            BrokerPorts.Storage storage,
            Authorizer authorizer,
            PluginHost plugins,
            Auditor auditor,
            Supplier<List<WatchedCertificate>> certificates) {
        var levels = new ClusterFeatures(
                context.config(),
                context.coordination(),
                context.metadataCache(),
                context.executors().scheduler(),
                context.time());
        var groupConfigs =
                new StoredGroupConfigs(context.config(), context.coordination().configStore());
        var shareStates = new ShareStateFeature(context);
        var shareDelivery = new ShareDeliveryFeature(
                context, levels, groupConfigs, shareStates.store(), new DeadLetterSources(authorizer, plugins));
        var groups = new GroupFeature(context, levels, groupConfigs, shareStates.store());
        var shareGroups = new ShareGroupFeature(context, levels, groups.coordinator(), shareStates.store());
        var transactions = new TransactionFeature(context, groups.coordinator(), levels::levels);
        List<Feature> all = new ArrayList<>(List.of(
                new CoreFeatures.Levels(
                        levels, (level, ids) -> groups.coordinator().groupIds(level.groupType(), ids)),
                new CoreFeatures.GroupSettings(groupConfigs),
                shareStates,
                shareDelivery,
                groups,
                shareGroups,
                transactions,
                services -> List.of(new FindCoordinatorHandler(
                        services.metadataCache(),
                        services.metadataWaits(),
                        services.autoCreation(),
                        services.config(),
                        groups.coordinator()::partitionFor,
                        transactions.coordinator()::partitionFor)),
                new TokenFeature(context),
                new AuditFeature(auditor),
                new ClientsFeature(context),
                new CoreFeatures.ReplicaChecks(context, storage.logs(), storage.logManager(), levels, certificates),
                new RestartFeature(
                        context,
                        storage.logManager(),
                        storage.logFeatures().get(EncryptionFeature.class)::keyCheckFails),
                new BalancerFeature(context)));
        if (storage.store() != null) {
            all.add(new TierFeature(context, storage.store(), storage.logManager()));
        }
        if (context.config().builtInStore().isPresent()) {
            all.add(new BuiltInStoreFeature(context.coordination().tierRegistry()));
        }
        all.addAll(storage.logFeatures().all);
        return new BrokerFeatures(all);
    }

    /** The producers of the features. They count even if their feature is off here, because this broker may lead their partitions. */
    static List<BrokerProducer> producers(KafkaConfig config) {
        String deadLetterPrefix = config.get(DeadLetterConfigs.TOPIC_NAME_PREFIX);
        return List.of(
                new BrokerProducer(Permissions.BROKER_PRODUCE_ID, topic -> topic.startsWith(deadLetterPrefix)),
                new BrokerProducer(Permissions.BROKER_METADATA_ID, MetadataRecords.TOPIC::equals));
    }

    public List<Feature> all() {
        return all;
    }

    /** The features in the order in which they read their state before the logs load, and in which they stop. */
    public List<Feature> reversed() {
        List<Feature> reversed = new ArrayList<>(all);
        Collections.reverse(reversed);
        return reversed;
    }

    /**
     * Returns the feature of this class.
     *
     * @throws java.util.NoSuchElementException if the list has no feature of this class
     */
    public <F extends Feature> F get(Class<F> type) {
        return all.stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
    }

    /** Joins a list of each feature, such as its handlers. */
    public <T> List<T> collect(Function<Feature, List<T>> part) {
        return all.stream().flatMap(feature -> part.apply(feature).stream()).toList();
    }

    /** Stops all features. If one fails, the others still stop. */
    public void stop() {
        for (Feature feature : reversed()) {
            try {
                feature.stop();
            } catch (RuntimeException | Error e) {
                LOG.error("Error while closing the {}", feature.getClass().getSimpleName(), Failures.triage(e));
            }
        }
    }
}
