package io.barnabas.server;

import io.barnabas.common.Time;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.diagnosis.LeaderlessPartition;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.request.BrokerCallers.Caller;
import io.barnabas.server.request.SlowRequest;
import io.barnabas.server.security.listener.BrokerSecurity;
import io.barnabas.storage.log.LogDir;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The parts of a broker that its {@link HttpListener} reads, from before the load of its logs on.
 *
 * @param brokerId this broker
 * @param clusterId the cluster that it belongs to
 * @param certificates see {@link io.barnabas.server.security.listener.CertificateWatch}
 * @param logDirs its log directories
 * @param whyNotStarted what its start is still waiting for; empty once it serves clients. The text needs no login
 * @param isReady whether it is registered in ZooKeeper, and has got metadata from a controller
 * @param whyNotCaughtUp see {@link io.barnabas.server.replica.CatchUpProbe#whyNotCaughtUp}
 * @param zooKeeperProblem see {@link io.barnabas.coordination.ClusterCoordination#connectionProblem}
 * @param slowRequests the last ones, beginning with the newest
 * @param brokerCallers the clients that have claimed to be brokers; empty unless the console has actions
 * @param storedElection see {@link io.barnabas.coordination.ClusterCoordination#storedElection}
 */
public record BrokerView(
        int brokerId,
        String clusterId,
        KafkaConfig config,
        Broker broker,
        Metrics metrics,
        BrokerSecurity security,
        Supplier<List<WatchedCertificate>> certificates,
        Collection<LogDir> logDirs,
        Supplier<Optional<String>> whyNotStarted,
        BooleanSupplier isReady,
        Supplier<Optional<String>> whyNotCaughtUp,
        Supplier<Optional<String>> zooKeeperProblem,
        Supplier<List<SlowRequest>> slowRequests,
        Supplier<Set<Caller>> brokerCallers,
        Function<LeaderlessPartition, CompletableFuture<Optional<LeaderlessPartition.Stored>>> storedElection,
        Time time) {}
