package io.barnabas.server;

import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.server.config.BrokerReconfigurable;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.TopicConfigs;
import io.barnabas.server.config.keys.LogCleanerConfigs;
import io.barnabas.server.config.keys.NetworkConfigs;
import io.barnabas.server.config.keys.RemoteLogConfigs;
import io.barnabas.server.config.keys.ReplicationConfigs;
import io.barnabas.server.config.keys.TransactionConfigs;
import io.barnabas.server.fetcher.LeaderFetchers;
import io.barnabas.server.network.SocketServer;
import io.barnabas.server.security.listener.BrokerSecurity;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.cleaner.LogCleaner;
import io.barnabas.storage.manager.LogManager;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** The parts of a broker that follow changed settings while it runs. */
final class BrokerReconfigurables {
    private BrokerReconfigurables() {}

    private record Part(Set<String> reconfigurableConfigs, Consumer<KafkaConfig> follow)
            implements BrokerReconfigurable {
        @Override
        public void reconfigure(KafkaConfig before, KafkaConfig after) {
            follow.accept(after);
        }
    }

    /** Applies changed topic defaults to all logs at once. */
    static BrokerReconfigurable logs(LogManager logManager) {
        return new Part(
                TopicConfigs.brokerKeys(),
                config -> logManager.reconfigureDefaultLogConfig(LogConfig.of(config.topicConfigDefaults())));
    }

    /** Applies a changed expiration time of idle producers. It applies from the next check on. */
    static BrokerReconfigurable producers(LogManager logManager) {
        return new Part(
                names(TransactionConfigs.PRODUCER_ID_EXPIRATION_MS),
                config -> logManager.updateProducerIdExpirationMs(
                        config.get(TransactionConfigs.PRODUCER_ID_EXPIRATION_MS)));
    }

    /**
     * Marks the verification of transactions as reconfigurable. There is nothing to apply, because every transactional request reads the
     * setting.
     */
    static BrokerReconfigurable verification() {
        return new Part(names(TransactionConfigs.TRANSACTION_PARTITION_VERIFICATION_ENABLE), config -> {});
    }

    /** Marks the limits of tiered storage as reconfigurable. There is nothing to apply, because they are read at each use. */
    static BrokerReconfigurable tier() {
        return new Part(
                names(
                        RemoteLogConfigs.REMOTE_FETCH_MAX_WAIT_MS,
                        RemoteLogConfigs.REMOTE_LOG_INDEX_FILE_CACHE_TOTAL_SIZE_BYTES,
                        RemoteLogConfigs.REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND,
                        RemoteLogConfigs.REMOTE_LOG_MANAGER_FETCH_MAX_BYTES_PER_SECOND),
                config -> {});
    }

    /** Applies changed connection limits. */
    static BrokerReconfigurable connections(SocketServer socketServer) {
        return new Part(
                names(
                        NetworkConfigs.MAX_CONNECTIONS,
                        NetworkConfigs.MAX_CONNECTIONS_PER_IP,
                        NetworkConfigs.MAX_CONNECTIONS_PER_IP_OVERRIDES,
                        NetworkConfigs.MAX_CONNECTION_CREATION_RATE,
                        NetworkConfigs.LISTENERS),
                config -> socketServer.updateConnectionLimits(Listeners.connectionLimits(config)));
    }

    /** Applies changed certificates to listeners and links. */
    static BrokerReconfigurable certificates(BrokerSecurity security, Time time) {
        return new Part(security.reconfigurableConfigs(), config -> security.reconfigure(config, time.milliseconds()));
    }

    /** Applies changed threads, memory and speed to the log cleaner. */
    static BrokerReconfigurable cleaner(LogCleaner cleaner) {
        return new Part(
                names(
                        LogCleanerConfigs.LOG_CLEANER_THREADS,
                        LogCleanerConfigs.LOG_CLEANER_DEDUPE_BUFFER_SIZE,
                        LogCleanerConfigs.LOG_CLEANER_IO_BUFFER_LOAD_FACTOR,
                        LogCleanerConfigs.LOG_CLEANER_IO_BUFFER_SIZE,
                        LogCleanerConfigs.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND,
                        LogCleanerConfigs.LOG_CLEANER_BACKOFF_MS),
                config -> cleaner.reconfigure(LogSettings.cleaner(config)));
    }

    /** Applies a changed number of fetchers per leader. */
    static BrokerReconfigurable fetchers(LeaderFetchers fetchers) {
        return new Part(
                names(ReplicationConfigs.NUM_REPLICA_FETCHERS),
                config -> fetchers.resize(config.get(ReplicationConfigs.NUM_REPLICA_FETCHERS)));
    }

    private static Set<String> names(ConfigKey<?>... keys) {
        Set<String> names = new HashSet<>();
        for (ConfigKey<?> key : keys) {
            names.add(key.name());
        }
        return names;
    }
}
