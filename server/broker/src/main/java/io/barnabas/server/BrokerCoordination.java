package io.barnabas.server;

import io.barnabas.common.Time;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.TopicAdminConfig;
import io.barnabas.coordination.broker.FileRegistrationMemory;
import io.barnabas.coordination.broker.StoreClusterCoordination;
import io.barnabas.coordination.broker.SystemEnvironment;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.coordination.zookeeper.ZooKeeperConnector;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.BrokerSecrets;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.TopicConfigs;
import io.barnabas.server.config.TopicDefaults;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the broker to ZooKeeper, and reads the dynamic broker configuration that is stored there. */
final class BrokerCoordination {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.KafkaServer");

    private BrokerCoordination() {}

    /**
     * Connects to ZooKeeper. Blocks, at most twice zookeeper.connection.timeout.ms.
     *
     * @param metrics gets the values of the session and of the controller
     * @throws io.barnabas.coordination.CoordinationException if it fails; the message says what to check
     */
    static ClusterCoordination connect(KafkaConfig config, BrokerIdentity identity, Time time, Metrics metrics) {
        ZooKeeperConfig zooKeeper = config.zooKeeper();
        LOG.info("Connecting to zookeeper on {}", zooKeeper.connect());
        CoordinationEnvironment environment = SystemEnvironment.create(
                time, new FileRegistrationMemory(config.logDirs().get(0)), metrics);
        TopicDefaults topics = config.topicDefaults();
        return new StoreClusterCoordination(
                ZooKeeperConnector.connectBroker(
                        zooKeeper,
                        metrics,
                        id -> id.ifPresentOrElse(identity::throwIfOtherCluster, identity::throwIfInAnyCluster)),
                environment,
                new TopicAdminConfig(
                        topics.numPartitions(),
                        topics.replicationFactor(),
                        InterBrokerProtocol.parse(
                                        config.interBrokerProtocolVersion().toString())
                                .isTopicIdsSupported(),
                        (topic, overrides) -> TopicConfigs.validate(config, overrides)));
    }

    /**
     * The configuration of the file with what is stored for this broker and for all brokers on top of it (KIP-226). What
     * cannot be used is named in the log and left out. Secrets of the old password.encoder.secret are encrypted with the
     * new one. Blocks, at most zookeeper.connection.timeout.ms for each access.
     */
    static BrokerConfigs withStoredOverrides(KafkaConfig config, int brokerId, ConfigStore store) {
        long limitMs = config.zooKeeper().connectionTimeoutMs();
        BrokerSecrets secrets = new BrokerSecrets(config);
        Map<String, String> ofAll = read(store, ConfigEntity.defaultBroker(), limitMs);
        Map<String, String> ofBroker = withRotatedSecrets(store, ConfigEntity.broker(brokerId), secrets, limitMs);
        Consumer<String> onIgnored = ignored -> LOG.error("{}", ignored);
        return BrokerConfigs.of(config)
                .withStoredOverrides(
                        secrets.decrypt(ofAll, onIgnored), secrets.decrypt(ofBroker, onIgnored), onIgnored);
    }

    private static Map<String, String> withRotatedSecrets(
            ConfigStore store, ConfigEntity entity, BrokerSecrets secrets, long limitMs) {
        Map<String, String> stored = read(store, entity, limitMs);
        Optional<Map<String, String>> rotated = secrets.rotate(stored);
        if (rotated.isEmpty()) {
            return stored;
        }
        LOG.info("Storing the secrets of broker {} encrypted with the new password.encoder.secret", entity.name());
        return await(
                "the re-encrypted secrets",
                // After a concurrent change, the next start tries it again.
                store.alter(entity, present -> present.equals(stored) ? rotated.get() : present),
                limitMs);
    }

    private static Map<String, String> read(ConfigStore store, ConfigEntity entity, long limitMs) {
        return await("the stored configuration of " + entity.name(), store.read(entity), limitMs);
    }

    /**
     * Waits for something that the broker needs before it starts.
     *
     * @param what its name in the message of a failure
     * @throws StartupException if it cannot be read in time
     */
    static <T> T await(String what, CompletableFuture<T> read, long limitMs) {
        return await(what, read, limitMs, () -> false);
    }

    /**
     * Waits for a read of all znodes of a kind. Its time grows with the cluster, so the limit applies only without a connection. A
     * ZooKeeper that stops responding loses the connection.
     *
     * @param connectionProblem see {@link ClusterCoordination#connectionProblem}
     * @throws StartupException if the read fails, or if there is no connection after a multiple of the limit
     */
    static <T> T awaitAll(
            String what, CompletableFuture<T> read, long limitMs, Supplier<Optional<String>> connectionProblem) {
        return await(what, read, limitMs, () -> connectionProblem.get().isEmpty());
    }

    private static <T> T await(String what, CompletableFuture<T> read, long limitMs, BooleanSupplier mayWaitAgain) {
        try {
            while (true) {
                try {
                    return read.get(limitMs, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    if (!mayWaitAgain.getAsBoolean()) {
                        throw e;
                    }
                    LOG.info("Still reading {} from ZooKeeper", what);
                }
            }
        } catch (ExecutionException e) {
            throw new StartupException(
                    "Could not read " + what + ": " + e.getCause().getMessage(), e);
        } catch (TimeoutException e) {
            throw new StartupException(
                    "ZooKeeper did not give " + what + " within " + limitMs
                            + " ms: is it overloaded, or has it lost its quorum?",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while reading " + what, e);
        }
    }
}
