package io.barnabas.server;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.link.BrokerLinks;
import io.barnabas.server.replica.logs.PartitionLogs;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.threads.BrokerExecutors;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.validation.SchemaIds;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The external dependencies of a {@link Broker}. A simulation provides deterministic versions.
 *
 * @param coordination its access to the cluster's metadata and controller
 * @param links its connections to other brokers
 * @param storage its disks and its remote store
 * @param executors its threads
 * @param time its clock
 * @param uuids fresh random ids
 * @param sessionIds fresh ids of fetch sessions, 1 or more
 * @param schemaIds the ids that a schema registry knows
 * @param authorizer decides what clients may do
 * @param observer sees every request
 * @param auditor sees changes, denials and failed logins
 * @param certificates the certificates of its connections, whose expiry it reports
 * @param metrics the registry for the metrics of its components
 * @param plugins third-party code that takes part in requests
 */
public record BrokerPorts(
        ClusterCoordination coordination,
        BrokerLinks links,
        Storage storage,
        BrokerExecutors executors,
        Time time,
        Supplier<Uuid> uuids,
        IntSupplier sessionIds,
        SchemaIds schemaIds,
        Authorizer authorizer,
        RequestObserver observer,
        Auditor auditor,
        Supplier<List<WatchedCertificate>> certificates,
        Metrics metrics,
        BrokerPlugins plugins) {
    /**
     * The places where a broker keeps records.
     *
     * @param logManager the logs behind {@code logs}
     * @param logFeatures the result of {@link BrokerFeatures#ofLogs}
     * @param store the remote store of tiered storage; null if that is off
     */
    public record Storage(PartitionLogs logs, LogManager logManager, BrokerFeatures logFeatures, StoreCalls store) {}
}
