package io.barnabas.server;

import io.barnabas.common.Time;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AccessControlEntryFilter;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.AclStore;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.acl.StoreAclStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.znode.AclZNode;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.coordination.zookeeper.ZooKeeperConnector;
import io.barnabas.server.config.AuthorizerConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.security.AclAuthorizer;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.AuthorizerLogger;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the broker's authorizer from the configuration. This class is loaded only if an authorizer is configured. */
final class BrokerAuthorizer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.KafkaServer");

    private final Authorizer authorizer;
    private final AuthorizerLogger log;
    /** The session of authorizer.zookeeper.*; null if the ACLs are in the cluster's own ZooKeeper path. */
    private final MetadataStore ownStore;

    private BrokerAuthorizer(Authorizer authorizer, AuthorizerLogger log, MetadataStore ownStore) {
        this.authorizer = authorizer;
        this.log = log;
        this.ownStore = ownStore;
    }

    /**
     * Loads all ACLs. Blocks: see {@link BrokerCoordination#awaitAll}.
     *
     * @throws io.barnabas.coordination.CoordinationException if there is no connection to authorizer.zookeeper.url
     */
    static BrokerAuthorizer start(
            KafkaConfig config, ClusterCoordination coordination, ScheduledExecutorService scheduler, Metrics metrics) {
        AuthorizerConfig settings = AuthorizerConfig.of(config);
        // Clients wait for request.timeout.ms, too. They should get an answer before they give up.
        int changeTimeoutMs = config.requestTimeoutMs() / 2;
        Optional<ZooKeeperConfig> separate = AuthorizerConfig.separateZooKeeper(config);
        MetadataStore ownStore = separate.map(ZooKeeperConnector::connect).orElse(null);
        AclStore acls = ownStore == null
                ? coordination.aclStore(changeTimeoutMs)
                : new StoreAclStore(ownStore, Time.SYSTEM, scheduler, metrics, changeTimeoutMs);
        long intervalMs = settings.denialLogIntervalMs();
        AuthorizerLogger log = new AuthorizerLogger(intervalMs > 0);
        BrokerAuthorizer started = new BrokerAuthorizer(new AclAuthorizer(settings, acls, log), log, ownStore);
        try {
            ZooKeeperConfig zooKeeper = separate.orElseGet(config::zooKeeper);
            int limitMs = zooKeeper.connectionTimeoutMs();
            BrokerCoordination.awaitAll(
                    "the ACLs at " + zooKeeper.connect(),
                    acls.start(),
                    limitMs,
                    ownStore == null ? coordination::connectionProblem : ownStore::connectionProblem);
            if (ownStore != null) {
                // This ZooKeeper has no cluster id by which to recognise it.
                String folder = AclZNode.folders().get(0);
                ownStore.anchor(folder, BrokerCoordination.await(folder, ownStore.get(folder), limitMs));
            }
        } catch (StartupException e) {
            started.close();
            throw e;
        }
        if (intervalMs > 0) {
            scheduler.scheduleWithFixedDelay(log::report, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
        }
        warnIfBrokersAreRefused(config, settings, acls);
        return started;
    }

    /**
     * Logs a warning if other brokers may not replicate from this one. On a listener without logins, they are anonymous and need a
     * permission.
     */
    private static void warnIfBrokersAreRefused(KafkaConfig config, AuthorizerConfig settings, AclStore acls) {
        String anonymous = KafkaPrincipal.ANONYMOUS.toString();
        if (config.listeners().interBrokerSecurityProtocol() != SecurityProtocol.PLAINTEXT
                || settings.superUsers().contains(anonymous)
                || settings.allowEveryoneIfNoAclIsFound()) {
            return;
        }
        AclBindingFilter permissions = new AclBindingFilter(
                new ResourcePatternFilter(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, PatternType.MATCH),
                new AccessControlEntryFilter(null, null, AclOperation.ANY, AclPermissionType.ALLOW));
        boolean allowed = acls.acls().matching(permissions).stream()
                .map(acl -> acl.entry())
                .filter(entry ->
                        entry.operation() == AclOperation.ALL || entry.operation() == AclOperation.CLUSTER_ACTION)
                .map(AccessControlEntry::principal)
                .anyMatch(principal -> principal.equals(anonymous) || principal.equals(AccessControlEntry.EVERYBODY));
        if (!allowed) {
            LOG.warn(
                    "Other brokers connect to this one as {} and may not replicate from it. Add this principal to"
                            + " super.users, or allow it ClusterAction on the cluster with kafka-acls.sh",
                    anonymous);
        }
    }

    Authorizer authorizer() {
        return authorizer;
    }

    /** Logs the denials that were only counted, and ends the authorizer's own session. */
    @Override
    public void close() {
        log.report();
        if (ownStore != null) {
            ownStore.close();
        }
    }
}
